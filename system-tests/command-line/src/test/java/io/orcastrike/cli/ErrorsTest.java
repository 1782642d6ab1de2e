package io.orcastrike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the errors shown for a target that rejects every request, each time for a different reason.
 */
class ErrorsTest {
  private static final int[] STATUSES = {401, 429, 500, 503};
  private static final String TEST =
      """
      import io.orcastrike.api.*;
      import io.orcastrike.http.Http;

      public final class Pay implements LoadTest {
        private Http http;

        public Plan plan(Parameters parameters) {
          String password = parameters.secret("password").reveal();
          return Plan.named("pay")
              .load("load", LoadProfile.iterations(8).users(1))
              .scenario("pay", it -> http.user(it).request().form("p", password).post("/pay"))
              .build();
        }

        public void prepare(DroneContext drone) {
          http = Http.to(drone.parameters().text("target")).sharedConnections(1).open(drone);
        }
      }
      """;

  @TempDir Path folder;

  private final AtomicInteger asked = new AtomicInteger();
  private final HttpServer server;
  private TestConsole console = new TestConsole().toleratingLag();

  ErrorsTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::refuse);
    server.start();
  }

  @BeforeEach
  void writeTest() throws IOException {
    Files.writeString(folder.resolve("Pay.java"), TEST);
    console = console.in(folder).with("ORCA_SECRET_PASSWORD", "a b&c");
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void refuse(HttpExchange exchange) throws IOException {
    String said = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    byte[] body = "why %s: x%s".formatted(said, "y".repeat(300)).getBytes(UTF_8);
    exchange.sendResponseHeaders(STATUSES[asked.getAndIncrement() % 4], body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @Test
  void reportsEachStatusWithCountLineAndResponse() throws Exception {
    run("run", "Pay.java", "--out", "out", "--http-log", "http.log", "-v");

    JsonNode errors = new ObjectMapper().readTree(folder.resolve("out/result.json").toFile());
    assertThat(errors.get("errors")).hasSize(4);
    for (int status : STATUSES) {
      assertThat(errors.get("errors"))
          .filteredOn(error -> error.at("/key/status").asInt() == status)
          .singleElement()
          .satisfies(
              error -> {
                assertThat(error.get("count").asInt()).isEqualTo(2);
                assertThat(error.at("/key/place").asText()).isEqualTo("Pay.java:11");
                assertThat(error.get("response").asText()).contains("\nwhy p=***: xyyy");
              });
      assertThat(console.out())
          .contains("http %s from POST /pay\n    HTTP/1.1 %s".formatted(status, status))
          .containsIgnoringWhitespaces("why p=***: x" + "y".repeat(300));
      assertThat(folder.resolve("http.log")).content().contains("HTTP/1.1 " + status);
    }
    assertThat(folder.resolve("http.log")).content().contains("POST /pay HTTP/1.1\n", "\np=***\n");
    assertThat(folder.resolve("out/report.html")).content().contains("why p=***");
  }

  @Test
  void checkOnceReportsErrorsAndVerboseAddsRequests() {
    run("check", "--once", "Pay.java");
    assertThat(console.out())
        .contains("pay / POST /pay, Pay.java:11\n", "http 401 from POST /pay\n", "why p=***")
        .containsPattern("step POST /pay .* failed  401 http://127.0.0.1:\\d+/pay\n")
        .doesNotContain("User-Agent", "first byte");
    assertThat(console.err()).containsOnlyOnce("check how the test logs in");

    console = console.again();
    run("check", "--once", "-v", "Pay.java");
    assertThat(console.out())
        .contains("POST /pay HTTP/1.1\n", "User-Agent: ", "p=***\n", "first byte");
  }

  private void run(String... arguments) {
    String[] all = Arrays.copyOf(arguments, arguments.length + 2);
    all[arguments.length] = "--param";
    all[arguments.length + 1] = "target=http://127.0.0.1:" + server.getAddress().getPort();
    assertThat(console.run(all)).as(console.err()).isEqualTo(99);
  }
}
