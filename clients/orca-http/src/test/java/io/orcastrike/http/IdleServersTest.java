package io.orcastrike.http;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.fixtures.FreePort;
import io.orcastrike.result.RunReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Real servers that close a connection after an idle second, just when its user posts again. */
@Tag("machine")
@Timeout(120)
class IdleServersTest {
  private static final Duration IDLE = Duration.ofSeconds(1);

  private interface Start {
    RunningServer in(Path folder) throws Exception;
  }

  static Stream<Named<Start>> servers() {
    return Stream.of(
        named(
            "nginx", folder -> RunningServer.nginx(folder, "keepalive_timeout 1s;", "return 200;")),
        named("Node.js", folder -> node(folder, 1_000)),
        named("Apache", IdleServersTest::apache),
        named("gunicorn", IdleServersTest::gunicorn),
        named("a TCP proxy", IdleServersTest::tcpProxy));
  }

  @ParameterizedTest
  @MethodSource("servers")
  void failsFewerThanOnePostInAHundredAndRepeatsNone(Start start, @TempDir Path folder)
      throws Exception {
    try (RunningServer server = start.in(folder);
        Http http = Http.to(server.url()).connectionsPerUser(1).open()) {
      Plan plan =
          Plan.named("idle")
              .load("all", users(100).hold(Duration.ofSeconds(20)).pauseBetween(IDLE, IDLE))
              .scenario("order", it -> http.user(it).request().json("{}").post("/"))
              .threshold(errorRate().below(0.01))
              .build();
      RunReport report =
          Orca.test(() -> _ -> plan)
              .jvmWarmUp(JvmWarmUp.NONE)
              .maxLag(Duration.ofHours(1))
              .start()
              .await();

      assertThat(report).passed();
      assertThat(report.counters()).doesNotContainKey("http retries");
    }
  }

  private static RunningServer node(Path folder, int idleMillis) throws Exception {
    int port = FreePort.find();
    String script =
        """
        require('http')
          .createServer({keepAliveTimeout: %s, keepAliveTimeoutBuffer: 0},
            (request, response) => request.resume().on('end', () => response.end()))
          .listen(%s, '127.0.0.1');
        """;
    return RunningServer.start(port, folder, "node", "-e", script.formatted(idleMillis, port));
  }

  private static RunningServer apache(Path folder) throws Exception {
    int port = FreePort.find();
    String configuration =
        """
        LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so
        LoadModule authz_core_module /usr/lib/apache2/modules/mod_authz_core.so
        LoadModule alias_module /usr/lib/apache2/modules/mod_alias.so
        ServerName localhost
        Listen 127.0.0.1:%s
        PidFile pid
        ErrorLog errors
        KeepAliveTimeout 1
        Redirect 200 /
        """;
    Files.writeString(folder.resolve("httpd.conf"), configuration.formatted(port));
    return RunningServer.start(
        port, folder, "apache2", "-DFOREGROUND", "-d", folder.toString(), "-f", "httpd.conf");
  }

  private static RunningServer gunicorn(Path folder) throws Exception {
    int port = FreePort.find();
    Files.writeString(
        folder.resolve("shop.py"),
        """
        def application(request, respond):
            request['wsgi.input'].read()
            respond('200 OK', [('Content-Length', '0')])
            return []
        """);
    return RunningServer.start(
        port,
        folder,
        "gunicorn",
        "--chdir=" + folder,
        "--bind=127.0.0.1:" + port,
        "--threads=4",
        "--keep-alive=1",
        "--graceful-timeout=1",
        "shop");
  }

  /** The proxy closes long before the time that the server behind it states. */
  private static RunningServer tcpProxy(Path folder) throws Exception {
    RunningServer behind = node(Files.createDirectory(folder.resolve("behind")), 60_000);
    int port = FreePort.find();
    Path configuration = folder.resolve("haproxy.cfg");
    Files.writeString(
        configuration,
        """
        listen all
          mode tcp
          timeout connect 10s
          timeout client 1s
          timeout server 30s
          bind 127.0.0.1:%s
          server behind %s
        """
            .formatted(port, behind.url().substring("http://".length())));
    RunningServer proxy =
        RunningServer.start(port, folder, "haproxy", "-f", configuration.toString());
    return new RunningServer(
        proxy.url(),
        () -> {
          proxy.close();
          behind.close();
        });
  }
}
