package io.orcastrike.samples.leaks;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.fixtures.Await;
import io.orcastrike.fixtures.FreePort;
import io.orcastrike.junit.LoadTestRunner;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Three drones count the same leaks as the server does. */
@Tag("machine")
@Timeout(120)
class PlantedLeaksTest {
  private static final String NGINX =
      """
      daemon off;
      master_process off;
      pid nginx.pid;
      error_log stderr;
      events {}
      http {
        client_body_temp_path temp;
        proxy_temp_path temp;
        fastcgi_temp_path temp;
        uwsgi_temp_path temp;
        scgi_temp_path temp;
        proxy_cache_path cache keys_zone=pages:1m;
        log_format owners '$request_method $http_x_account $sent_http_x_owner';
        access_log access.log owners;
        gzip on;
        gzip_types application/json;
        server {
          listen 127.0.0.1:%s;
          location /mended {
            proxy_pass %s;
            proxy_cache pages;
            proxy_cache_valid 1s;
          }
          location /empty {
            return 200 '[]';
          }
        }
      }
      """;

  private static ConfigurableApplicationContext application;
  private static String url;

  @TempDir Path folder;

  @BeforeAll
  static void start() {
    application = SpringApplication.run(Notes.class, "--server.port=0");
    url = "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port");
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/field", "/thread-local", "/cache"})
  void countsTheLeaksOfTheApplication(String version) throws Exception {
    Notes notes = application.getBean(Notes.class);
    long before = notes.leaks();
    RunReport report = run(url + version);
    assertLeaks(report, notes.leaks() - before);
  }

  @Test
  void countsTheLeaksOfNginxsCache() throws Exception {
    RunReport report = runBehindNginx("/mended");
    assertLeaks(
        report,
        Files.readAllLines(folder.resolve("access.log")).stream()
            .map(line -> line.split(" ", -1))
            .filter(words -> words[0].equals("GET") && !words[1].equals(words[2]))
            .count());
  }

  @Test
  void doesNotPassIfNobodySawTheirOwnMark() throws Exception {
    RunReport report = runBehindNginx("/empty");
    assertThat(report.errors()).isEmpty();
    assertThat(report.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  void passesTwiceWithTheSameDatabaseAndSeed() throws Exception {
    for (int i = 0; i < 2; i++) {
      RunReport report = run(url + "/mended");
      assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    }
  }

  private static void assertLeaks(RunReport report, long expected) {
    assertThat(expected).isPositive();
    assertThat(report.checks()).map(CheckResult::failed).containsExactly(expected);
    assertThat(report.errors()).map(ErrorGroup::count).containsExactly(expected);
    assertThat(report.errors().getFirst().response()).isEmpty();
    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
  }

  private RunReport runBehindNginx(String path) throws Exception {
    int port = FreePort.find();
    Path file = Files.writeString(folder.resolve("nginx.conf"), NGINX.formatted(port, url));
    Process nginx =
        new ProcessBuilder("nginx", "-p", folder.toString(), "-c", file.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      Await.until(() -> Files.exists(folder.resolve("nginx.pid"))); // written once it listens
      return run("http://127.0.0.1:" + port + path);
    } finally {
      nginx.destroy();
      assertThat(nginx.waitFor(10, TimeUnit.SECONDS)).isTrue();
    }
  }

  private static RunReport run(String server) throws InterruptedException {
    return LoadTestRunner.run(
        Orca.test(NotesTest::new)
            .drones(3)
            .seed(1)
            .parameter("server", server)
            .maxLag(Duration.ofSeconds(5))
            .jvmWarmUp(JvmWarmUp.NONE));
  }
}
