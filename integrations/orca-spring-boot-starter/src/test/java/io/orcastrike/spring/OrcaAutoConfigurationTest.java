package io.orcastrike.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.fixtures.BrokenSink;
import io.orcastrike.fixtures.FreePort;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.redis.RedisTransport;
import io.orcastrike.report.ProgressLog;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.IntervalSink;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import io.orcastrike.spi.Transport;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.SystemEnvironmentPropertySource;

@ExtendWith(OutputOnFailure.class)
@Tag("slow")
class OrcaAutoConfigurationTest {
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(OrcaAutoConfiguration.class));

  @Test
  void hasNoSwarmAndAllowsNoTestByDefault() {
    application.run(
        context -> {
          assertThat(context).doesNotHaveBean(Transport.class).doesNotHaveBean(Swarm.class);
          assertThatThrownBy(() -> context.getBean(OrcaRuns.class).start("com.acme:shop:1"))
              .hasMessageContaining("no group is allowed");
        });
  }

  @Test
  void startsWhileRedisIsDown() throws Exception {
    application
        .withPropertyValues(
            "orca.redis=redis://127.0.0.1:" + FreePort.find(),
            "orca.namespace=shop",
            "orca.quorum-within=5s")
        .run(
            context -> {
              Swarm swarm = context.getBean(Swarm.class);
              assertThat(context.getBean(RedisTransport.class).isConnected()).isFalse();
              assertThat(swarm.namespace()).isEqualTo("shop");
              assertThat(swarm.quorumWithin()).hasSeconds(5);
            });
  }

  @Test
  void prefersTheApplicationsTransport() {
    application
        .withPropertyValues("orca.redis=redis://unused")
        .withBean(InProcessTransport.class)
        .run(
            context -> {
              assertThat(context).hasSingleBean(Transport.class);
              assertThat(context.getBean(Swarm.class).transport())
                  .isInstanceOf(InProcessTransport.class);
            });
  }

  @Test
  void prefersTheApplicationsSwarm() {
    application
        .withPropertyValues("orca.redis=redis://unused")
        .withBean(Swarm.class, () -> Swarm.on(new InProcessTransport()))
        .run(
            context ->
                assertThat(context).hasSingleBean(Swarm.class).doesNotHaveBean(Transport.class));
  }

  @Test
  void prefersTheApplicationsLoader() {
    TestLoader own =
        _ -> {
          throw new TestNotFoundException("not mine");
        };
    application
        .withBean("tests", TestLoader.class, () -> own)
        .run(
            context -> {
              assertThat(context).hasSingleBean(MavenLoader.class);
              assertThatThrownBy(() -> context.getBean(OrcaRuns.class).start("shop"))
                  .hasMessage("not mine");
            });
  }

  @Test
  void readsTheFolderOfSecretsForEachRun(@TempDir Path secrets) {
    List<String> read = new ArrayList<>();
    ClassPathLoader tests =
        new ClassPathLoader(
            () ->
                parameters -> {
                  read.add(parameters.secret("token").reveal());
                  throw new IllegalStateException("no plan");
                });
    application
        .withPropertyValues("orca.secrets-folder=" + secrets)
        .withBean("tests", TestLoader.class, () -> tests)
        .run(
            context -> {
              for (String value : List.of("first", "second")) {
                Files.writeString(secrets.resolve("token"), value);
                assertThatThrownBy(() -> context.getBean(OrcaRuns.class).start(tests.name()))
                    .hasMessage("no plan");
              }
            });

    assertThat(read).containsExactly("first", "second");
  }

  static List<ResultSink> sinksWithRunState() {
    ResultSink own =
        new ResultSink() {
          @Override
          public String name() {
            return "own";
          }

          @Override
          public boolean keepsRunState() {
            return true;
          }

          @Override
          public void ended(RunReport report) {}
        };
    return List.of(own, new ProgressLog(_ -> {}), IntervalSink.required(new BrokenSink()));
  }

  @ParameterizedTest
  @MethodSource("sinksWithRunState")
  void rejectsSingletonOfASinkThatServesOneRun(ResultSink sink) {
    application
        .withBean("files", ResultSink.class, () -> sink)
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasMessageContaining("\"files\"")
                    .hasMessageContaining("@Scope(\"prototype\")"));
  }

  @ParameterizedTest
  @CsvSource({
    "orca.redis=http://me:hunter2@redis, Redis address must be",
    "orca.redis=redis://me:hunter2%zz@redis, must be percent-encoded",
    "orca.maven.repositories.acme=https://me:hunter2@repo, credentials must be under <server>",
    "orca.redis-user=me, needs orca.redis-password",
    "orca.max-run=2, were left unbound",
    "orca.max-runs=0, orca.max-runs must be at least 1",
    "orca.quorum-within=60, 'orca.quorum-within must be at least 1s, was 60ms'"
  })
  void rejectsInvalidPropertyWithoutShowingAPassword(String property, String message) {
    application
        .withPropertyValues(property)
        .run(
            context -> {
              StringWriter trace = new StringWriter();
              context.getStartupFailure().printStackTrace(new PrintWriter(trace));
              assertThat(trace.toString()).contains(message).doesNotContain("hunter2");
            });
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void showsNoPasswordInTheAnalysisOfAFailedStart(CapturedOutput output) {
    var invalid =
        new SpringApplicationBuilder(OrcaAutoConfiguration.class).web(WebApplicationType.NONE);

    assertThatThrownBy(() -> invalid.run("--orca.max-runs=0", "--orca.redis-password=hunter2"))
        .hasRootCauseInstanceOf(IllegalArgumentException.class);
    assertThat(output).contains("FAILED TO START", "orca.max-runs must").doesNotContain("hunter2");
  }

  @Test
  void readsThePasswordFromTheSameVariableAsTheCommandLine() {
    var environment =
        new SystemEnvironmentPropertySource(
            "systemEnvironment", Map.of("ORCA_REDIS_PASSWORD", "hunter2"));
    application
        .withInitializer(
            context -> context.getEnvironment().getPropertySources().addFirst(environment))
        .run(
            context -> {
              OrcaProperties properties = context.getBean(OrcaProperties.class);
              assertThat(properties.redisPassword()).isEqualTo("hunter2");
              assertThat(properties.toString()).doesNotContain("hunter2");
            });
  }

  @Test
  void describesEveryPropertyForIdes() throws Exception {
    Map<String, String> descriptions = new HashMap<>();
    String file = "META-INF/spring-configuration-metadata.json";
    for (URL url : Collections.list(getClass().getClassLoader().getResources(file))) {
      for (JsonNode property : new ObjectMapper().readTree(url.openStream()).path("properties")) {
        descriptions.put(property.get("name").asText(), property.path("description").asText());
      }
    }
    descriptions.keySet().removeIf(name -> !name.startsWith("orca."));

    assertThat(descriptions)
        .containsKeys("orca.redis", "orca.maven.allow")
        .allSatisfy((name, description) -> assertThat(description).as(name).endsWith("."));
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void reportsAMisspelledKeyWithoutItsValue(CapturedOutput output) {
    SpringApplication starting = new SpringApplication(OrcaAutoConfiguration.class);
    starting.setWebApplicationType(WebApplicationType.NONE);
    starting.setRegisterShutdownHook(false);

    assertThatThrownBy(() -> starting.run("--orca.redis-pasword=hunter2"))
        .hasStackTraceContaining("left unbound");

    assertThat(output.getAll()).contains("orca.redis-pasword").doesNotContain("hunter2");
  }
}
