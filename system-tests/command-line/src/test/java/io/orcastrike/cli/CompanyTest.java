package io.orcastrike.cli;

import static java.util.Collections.frequency;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.Checkout;
import io.orcastrike.fixtures.DocPage;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the recipes of docs/guides/logins.md behind nginx, with a certificate for each user, an
 * OpenID provider whose tokens last 5 s, and a dnsmasq that restarts.
 */
@Tag("machine")
@Timeout(300)
class CompanyTest {
  private static final Path FILES =
      Checkout.file("system-tests/command-line/src/test/resources/company");

  @TempDir static Path root;

  @BeforeAll
  static void installProvider() throws Exception {
    Npm.install(root, "oidc-provider@9.17.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"HTTP/1.1", "HTTP/2.0"})
  void passesWithTheCountsOfTheServers(String protocol) throws Exception {
    Path folder = Files.createTempDirectory(root, "run");
    writeFiles(folder);
    List<String> command =
        words("unshare --map-root-user --net --mount-proc --pid --kill-child bash network");
    command.addAll(
        SwarmProcess.command(
            words(
                "run Company.java --out out --max-lag 1m --http-log http.log --param protocol="
                    + protocol)));

    run(folder, command);

    RunReport report = ResultJson.read(folder.resolve("out/result.json")).report();
    Stats all = report.measured();
    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(all.failed()).isZero();
    assertThat(report.warnings()).anyMatch(each -> each.contains("shop.test"));

    List<String> requests = Files.readAllLines(folder.resolve("access.log"));
    Map.of("order", "/orders", "stock", "/stock")
        .forEach(
            (step, path) -> {
              String served = "%s 200 %s CN=user".formatted(path, protocol);
              assertThat(all.step(step).count()).isEqualTo(75);
              assertThat(requests)
                  .filteredOn(line -> line.startsWith(served))
                  .hasSize(75)
                  .containsOnly(served + 0, served + 1, served + 2);
            });

    List<String> events = Files.readAllLines(folder.resolve("events.log"));
    assertThat(events).noneMatch(event -> event.startsWith("refused"));
    // A login ends at the page. Ann then visits it twice, and Ben's prepared session once.
    assertThat(events).containsOnlyOnce("session of ann", "session of ben");
    assertThat(frequency(events, "page of ann")).isEqualTo(3);
    assertThat(frequency(events, "page of ben")).isEqualTo(2);
    assertThat(all.step("user token").count())
        .isEqualTo(frequency(events, "authorization_code"))
        .isEqualTo(3);
    assertThat(all.step("refresh").count())
        .isEqualTo(frequency(events, "refresh_token"))
        .isGreaterThan(3);
    assertThat(all.step("service token").count())
        .isEqualTo(frequency(events, "client_credentials"))
        .isGreaterThan(1);
    assertThat(Files.readString(folder.resolve("http.log")))
        .contains("/orders")
        .doesNotContain(Files.readAllLines(folder.resolve("tokens.log")));
  }

  private static void writeFiles(Path folder) throws Exception {
    for (String name : List.of("network", "nginx.conf", "servers.mjs")) {
      Files.copy(FILES.resolve(name), folder.resolve(name));
    }
    DocPage page = DocPage.read("docs/guides/logins.md");
    String recipes =
        page.members("logIn(", "class Base64Url", "serviceToken(", "userToken(", "signing(");
    String test =
        Files.readString(FILES.resolve("Company.java"))
            .replace("// IMPORTS", page.imports())
            .replace("// RECIPES", recipes);
    Files.writeString(folder.resolve("Company.java"), test);
    Files.writeString(
        folder.resolve("dns.security"),
        "networkaddress.cache.ttl=1\nnetworkaddress.cache.negative.ttl=1");
  }

  private static List<String> words(String line) {
    return new ArrayList<>(List.of(line.split(" ")));
  }

  private static void run(Path folder, List<String> command) throws Exception {
    Path log = folder.resolve("output.log");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder
        .environment()
        .putAll(
            Map.of(
                "PATH",
                    Path.of(System.getProperty("java.home"), "bin") + ":" + System.getenv("PATH"),
                "JDK_JAVA_OPTIONS", "-Djava.security.properties=dns.security",
                "ORCA_SECRET_KEY", "key-4417",
                "ORCA_SECRET_PASSWORD", "password-4417"));
    Process process = builder.start();
    try {
      assertThat(process.waitFor(4, TimeUnit.MINUTES)).as(Files.readString(log)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(log)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }
}
