package io.orcastrike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which failed requests {@code --http-log} keeps. */
class HttpLogTest {
  private static final String TEST =
      """
      import io.orcastrike.api.*;
      import io.orcastrike.api.client.*;
      import io.orcastrike.http.*;
      import java.time.Duration;
      import java.util.concurrent.*;

      public final class Shop implements LoadTest {
        private Http http;
        private Http lenient;
        private String password;

        public Plan plan(Parameters parameters) {
          password = parameters.secret("password").reveal();
          return Plan.named("shop")
              .load("load", LoadProfile.iterations(40).users(1))
              .scenario("buy", it -> {
                long n = it.number();
                HttpUser user = http.user(it);
                ClientIteration client = ClientIteration.of(it);
                %s
              })
              .build();
        }

        public void prepare(DroneContext drone) {
          String target = drone.parameters().text("target");
          http = Http.to(target).sharedConnections(4).open(drone);
          lenient = Http.to(target).sharedConnections(4).continueOnFailure().open(drone);
        }
      }
      """;

  @TempDir Path folder;

  private final HttpServer server;

  HttpLogTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", HttpLogTest::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private static void answer(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().readAllBytes();
    switch (exchange.getRequestURI().getPath()) {
      case "/silent" -> {
        return;
      }
      case "/broken" -> {}
      case "/moved" -> {
        exchange.getResponseHeaders().add("Location", "/refused");
        exchange.sendResponseHeaders(307, -1);
      }
      case "/refused" -> exchange.sendResponseHeaders(400, -1);
      default -> exchange.sendResponseHeaders(200, -1);
    }
    exchange.close();
  }

  @Test
  void keepsTheFirstTenFailuresOnceEachAndNoLaterSuccess() throws IOException {
    List<String> log =
        run(
            """
            user.get("/quote");
            user.step("order").form("n", n + password).post(n % 3 == 0 ? "/refused" : "/");
            """);

    assertThat(failures(log))
        .extracting(entry -> entry.lines().findFirst().orElseThrow())
        .containsExactlyElementsOf(
            Stream.of(0, 3, 6, 9, 12, 15, 18, 21, 24, 27)
                .map(
                    "load / buy, iteration %s: \"order\" FAILED: http 400 from POST /refused"
                        ::formatted)
                .toList());
    for (int n = 0; n < 40; n++) {
      String body = "\nn=" + n + "***\n";
      assertThat(log)
          .filteredOn(entry -> entry.contains(body))
          .as(body)
          .hasSize(n < 10 || (n % 3 == 0 && n <= 27) ? 1 : 0);
    }
    assertThat(log).filteredOn(entry -> entry.contains("GET /quote")).hasSize(10);
    assertThat(log).noneMatch(entry -> entry.contains("hunter22"));
  }

  @Test
  void keepsWhatWasSentWhateverTheFailure() throws IOException {
    List<String> log =
        run(
            """
            HttpCall call = user.request().form("n", "" + n);
            switch ((int) n) {
              case 11 -> call.post("/moved");
              case 12 -> call.require(HttpCheck.that("is empty", response -> false)).post("/");
              case 13 -> call.timeout(Duration.ofMillis(100)).post("/silent");
              case 14 -> call.post("/broken");
              case 15 -> it.step("group", () -> {
                call.post("/");
                return lenient.user(it).request().form("lenient", "yes").post("/refused");
              });
              case 16 -> {
                try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                  threads.submit(() -> call.post("/refused"));
                  user.get("/quote");
                }
              }
              case 17 -> {
                call.post("/");
                long begin = System.nanoTime();
                client.exchange(() -> "of no request");
                client.exchange(() -> "> PING");
                client.request("ping").record(begin, System.nanoTime(), new Exception("no pong"));
              }
              case 18 -> call.post("/").json("/id", int.class);
              default -> call.post("/");
            }
            """);

    assertThat(failures(log))
        .satisfiesExactly(
            moved ->
                assertThat(moved)
                    .containsSubsequence(
                        "POST /moved HTTP", "n=11", "307", "POST /refused HTTP", "n=11", "400"),
            required -> assertThat(required).containsSubsequence("FAILED", "is empty", "n=12"),
            silent -> assertThat(silent).contains("POST /silent HTTP", "n=13", "Timeout"),
            broken -> assertThat(broken).contains("POST /broken HTTP", "n=14"),
            lenient -> assertThat(lenient).contains("lenient=yes").doesNotContain("n=15"),
            parallel -> assertThat(parallel).contains("n=16").doesNotContain("/quote"),
            recorded -> assertThat(recorded).endsWith("no pong\n> PING"),
            unread -> assertThat(unread).containsSubsequence("iteration 18", "FAILED", "n=18"));
  }

  private static List<String> failures(List<String> log) {
    return log.stream().filter(entry -> entry.contains("FAILED")).toList();
  }

  /** Returns the entries of the log. */
  private List<String> run(String scenario) throws IOException {
    Files.writeString(folder.resolve("Shop.java"), TEST.formatted(scenario));
    TestConsole console =
        new TestConsole().toleratingLag().in(folder).with("ORCA_SECRET_PASSWORD", "hunter22");
    String target = "target=http://127.0.0.1:" + server.getAddress().getPort();

    assertThat(
            console.run("run", "Shop.java", "--out", "out", "--http-log", "log", "--param", target))
        .as(console.err())
        .isEqualTo(99);
    return Stream.of(Files.readString(folder.resolve("log"), UTF_8).split("(?m)^--- ", -1))
        .map(String::strip)
        .toList();
  }
}
