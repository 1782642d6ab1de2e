package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.FreePort;
import io.orcastrike.http.internal.wire.Certificates;
import io.orcastrike.testkit.FakeIteration;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Against nginx, which must be installed, and whose log gives the expected values: run with {@code
 * -Pmachine}.
 */
@Tag("machine")
@Timeout(120)
class Http2NginxTest {
  private static final String LONG = "0123456789".repeat(500_000);

  @TempDir private static Path folder;
  private static RunningServer nginx;
  private static String secure;

  @BeforeAll
  static void start() throws Exception {
    new Certificates(folder, "dns:localhost").writePem(folder.resolve("both.pem"));
    Files.writeString(folder.resolve("long"), LONG);
    int port = FreePort.find();
    secure = "https://localhost:" + port;
    nginx =
        RunningServer.nginx(
            folder,
            "",
            """
            listen 127.0.0.1:%s ssl http2;
            ssl_certificate both.pem;
            ssl_certificate_key both.pem;
            ssl_protocols TLSv1.3;
            root .;
            location /count { access_log $scheme.log; return 200 $connection; }
            location /session { return 200 $ssl_session_reused; }
            location /upload { dav_methods PUT; client_max_body_size 0; }
            """
                .formatted(port));
  }

  @AfterAll
  static void stop() throws Exception {
    nginx.close();
  }

  static Stream<String> urls() {
    return Stream.of(nginx.url(), secure);
  }

  @ParameterizedTest
  @MethodSource("urls")
  void countsNoErrorForGoAwayAfterEveryThousandRequests(String url) throws Exception {
    Set<String> connections = ConcurrentHashMap.newKeySet();
    try (Http http = Http.to(url).http2().trustAll().sharedConnections(1).open();
        ExecutorService users = Executors.newVirtualThreadPerTaskExecutor()) {
      Callable<Boolean> post =
          () ->
              connections.add(
                  http.user(new FakeIteration()).request().json("1").post("/count").text());
      for (Future<Boolean> each : users.invokeAll(Collections.nCopies(3_500, post))) {
        each.get();
      }
      http.user(new FakeIteration()).get("/session"); // by now, all are logged
    }
    assertThat(connections).hasSize(4);
    assertThat(Files.readAllLines(folder.resolve(URI.create(url).getScheme() + ".log")))
        .hasSize(3_500)
        .allMatch(line -> line.contains("\"POST /count HTTP/2.0\" 200"));
  }

  @ParameterizedTest
  @MethodSource("urls")
  void transfersBodiesLargerThanTheWindows(String url) throws Exception {
    try (Http http = Http.to(url).http2().trustAll().sharedConnections(1).open();
        FakeIteration it = new FakeIteration()) {
      http.user(it).request().body(out -> out.write(LONG.getBytes(UTF_8)), "a/b").put("/upload");
      assertThat(folder.resolve("upload")).hasSameBinaryContentAs(folder.resolve("long"));
      assertThat(http.user(it).get("/long").text().equals(LONG)).isTrue();
    }
  }

  @Test
  void usersResumeOnlyTheirOwnTlsSessions() throws Exception {
    try (Http http =
            Http.to(secure).http2().trustAll().connectionsPerUser(1).withoutKeepAlive().open();
        FakeIteration ann = new FakeIteration();
        FakeIteration ben = new FakeIteration()) {
      StringBuilder resumed = new StringBuilder();
      for (FakeIteration it : List.of(ann, ben, ann, ben)) {
        resumed.append(http.user(it).get("/session").text());
      }
      assertThat(resumed).hasToString("..rr");
    }
  }
}
