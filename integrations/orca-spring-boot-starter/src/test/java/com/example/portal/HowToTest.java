package com.example.portal;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.Orca;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.transport.SigningKeys;
import io.orcastrike.core.transport.VerifyingTransport;
import io.orcastrike.fixtures.Checkout;
import io.orcastrike.maven.Artifact;
import io.orcastrike.maven.Machine;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.maven.RepositoryFolder;
import io.orcastrike.maven.RepositoryServer;
import io.orcastrike.redis.RedisServer;
import io.orcastrike.redis.RedisTransport;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.spring.OrcaRuns;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

@ExtendWith(OutputCaptureExtension.class)
class HowToTest {
  private static final Pattern BLOCK = Pattern.compile("(?s)```java (\\S+)\\R(.*?)```");
  private static final String PASSWORD = "hunter2";

  @Test
  void showsCodeThatIsTested() throws Exception {
    String code =
        Files.readString(
            Checkout.file(
                "integrations/orca-spring-boot-starter/src/test/java/com/example/portal/Portal.java"));
    String page = Files.readString(Checkout.file("docs/guides/embed.md"));
    List<MatchResult> blocks = BLOCK.matcher(page).results().toList();

    assertThat(blocks).hasSize(1);
    for (MatchResult block : blocks) {
      assertThat(code).containsIgnoringWhitespaces(block.group(2));
    }
  }

  @Test
  @Tag("machine")
  @Timeout(120)
  void leadsASwarmAlthoughRedisStartsLate(@TempDir Path folder, CapturedOutput output)
      throws Exception {
    RepositoryFolder tests = new RepositoryFolder(folder.resolve("repository"));
    tests.deploy(
        Artifact.test("com.example:shop-load:1.0-SNAPSHOT", "com.example.Shop"),
        "20260101.120000",
        1);
    KeyPair keys = SigningKeys.generate();
    Path key = Files.writeString(folder.resolve("leader.key"), SigningKeys.pem(keys.getPrivate()));

    try (RedisServer redis = RedisServer.start("--requirepass", PASSWORD);
        RepositoryServer repository = new RepositoryServer(tests)) {
      redis.kill();
      MavenLoader loader =
          Machine.in(folder.resolve("drone"))
              .loader()
              .repository("acme", repository.url())
              .allow("com.example")
              .snapshots(true)
              .build();
      ApplicationListener<ApplicationStartedEvent> startRedis = _ -> redis.restart();
      try (RedisTransport transport =
              RedisTransport.connectLazily(redis.address().as("", () -> PASSWORD));
          SwarmDrone _ =
              Orca.drone(
                      loader,
                      Swarm.on(new VerifyingTransport(transport, List.of(keys.getPublic())))
                          .namespace("shop"))
                  .name("remote")
                  .jvmWarmUp(JvmWarmUp.NONE)
                  .start();
          ConfigurableApplicationContext application =
              new SpringApplicationBuilder(Portal.class)
                  .web(WebApplicationType.NONE)
                  .listeners(startRedis)
                  .run(
                      "--orca.redis=redis://" + redis.hostAndPort(),
                      "--orca.redis-password=" + PASSWORD,
                      "--orca.namespace=shop",
                      "--orca.sign-with=" + key,
                      "--orca.maven.allow=com.example",
                      "--orca.maven.snapshots=true",
                      "--orca.maven.repositories.acme=" + repository.url(),
                      "--orca.maven.local-repository=" + folder.resolve("downloads"),
                      "--orca.maven.settings=" + Machine.in(folder.resolve("leader")).settings())) {
        RunOutcome outcome = application.getBean(OrcaRuns.class).all().getFirst().outcome();
        RunReport report = outcome.report();

        assertThat(report.info().drones()).containsExactly("remote");
        assertThat(folder.resolve("downloads/com/example/shop-load")).isNotEmptyDirectory();
        assertThat(report.iterationTotals().succeeded()).isEqualTo(1);
        assertThat(output).contains(outcome.answer().firstLine()).doesNotContain(PASSWORD);
      }
    }
  }
}
