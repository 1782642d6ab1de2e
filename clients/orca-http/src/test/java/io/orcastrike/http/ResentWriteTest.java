package io.orcastrike.http;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A ledger does not blame the server for a duplicate that the client caused. */
@Timeout(30)
class ResentWriteTest {
  private static final Ledger ORDERS = Ledger.named("orders");

  private final List<String> stored = new CopyOnWriteArrayList<>();
  private final Target target;
  private final Http http;

  ResentWriteTest() throws IOException {
    target = new Target();
    http = Http.to(target.url()).sharedConnections(1).open();
  }

  @AfterEach
  void close() {
    http.close();
    target.close();
  }

  /** Stores the id in the query, and returns the number of rows. */
  private int store(HttpExchange exchange) {
    stored.add(exchange.getRequestURI().getQuery());
    return stored.size();
  }

  private void answerOnlyEverySecondRequest(String path) {
    AtomicInteger requests = new AtomicInteger();
    target.on(
        path,
        exchange -> {
          if (requests.incrementAndGet() % 2 == 0) {
            Target.answer(exchange, 200, "done");
          }
        });
  }

  private void putTwoOrders(Iteration it) throws Exception {
    for (int i = 0; i < 2; i++) {
      it.write(ORDERS, id -> http.user(it).step("order").rawQuery(id).put("/orders"));
    }
  }

  private RunReport run(Scenario body) throws Exception {
    Plan plan =
        Plan.named("shop")
            .load("buyers", iterations(2).users(1))
            .scenario("buy", body)
            .verify(ORDERS, Duration.ZERO, (_, found) -> stored.forEach(found))
            .build();
    return Orca.test(() -> _ -> plan)
        .jvmWarmUp(JvmWarmUp.NONE)
        .maxLag(Duration.ofHours(1))
        .clock(new FreezeProofClock())
        .start()
        .await();
  }

  @Test
  void allowsDuplicateOfPutResentAfterReusedConnectionClosed() throws Exception {
    target.on(
        "/orders",
        exchange -> {
          if (store(exchange) != 2) { // closing an exchange without an answer disconnects
            Target.answer(exchange, 200, "stored");
          }
        });
    RunReport report = run(this::putTwoOrders);

    assertThat(stored).hasSize(5).element(2).isEqualTo(stored.get(1));
    assertThat(report).passed().counter("http retries").isEqualTo(1);
    assertThat(report.ledgers().getFirst().resent().orElseThrow()).isEqualTo(1);
  }

  @Test
  void storesAPostOnceAndFailsItIfTheServerDropsTheConnection() throws Exception {
    target.on(
        "/orders",
        exchange -> {
          if (store(exchange) != 2) {
            Target.answer(exchange, 200, "stored");
          }
        });
    RunReport report =
        run(it -> it.write(ORDERS, id -> http.user(it).step("order").rawQuery(id).post("/orders")));

    assertThat(stored).hasSize(2).doesNotHaveDuplicates();
    assertThat(report.measured().failed()).isEqualTo(1);
    assertThat(report.ledgers().getFirst().recovered().orElseThrow().ids())
        .containsExactly(stored.getLast());
  }

  @Test
  void failsForDuplicateOfAnotherWriteInTheSameIteration() throws Exception {
    target.on(
        "/orders",
        exchange -> {
          int rows = store(exchange);
          if (rows == 5) {
            store(exchange);
          }
          if (rows != 3) {
            Target.answer(exchange, 200, "stored");
          }
        });
    RunReport report = run(this::putTwoOrders);

    LedgerResult orders = report.ledgers().getFirst();
    assertThat(stored).hasSize(6).element(3).isEqualTo(stored.get(2));
    assertThat(orders.resent().orElseThrow()).isEqualTo(1);
    assertThat(orders.duplicated().orElseThrow().ids()).containsExactly(stored.getLast());
    assertThat(report)
        .hasVerdict(Verdict.FAILED)
        .hasReason("duplicated writes of \"orders\" was 1");
  }

  @Test
  void allowsDuplicateOfResentGetThatIsTheWrite() throws Exception {
    target.on(
        "/pixel",
        exchange -> {
          if (store(exchange) != 2) {
            Target.answer(exchange, 200, "stored");
          }
        });
    RunReport report =
        run(it -> it.write(ORDERS, id -> http.user(it).step("pixel").rawQuery(id).get("/pixel")));

    assertThat(stored).hasSize(3);
    assertThat(report).passed();
  }

  @Test
  void failsForDuplicateOfPostWhoseRedirectWasResent() throws Exception {
    target.on(
        "/orders",
        exchange -> {
          store(exchange);
          store(exchange);
          exchange.getResponseHeaders().set("Location", "/receipt");
          Target.answer(exchange, 303, "stored");
        });
    answerOnlyEverySecondRequest("/receipt");
    RunReport report =
        run(it -> it.write(ORDERS, id -> http.user(it).step("order").rawQuery(id).post("/orders")));

    assertThat(report).counter("http retries").isEqualTo(2);
    assertThat(report)
        .hasVerdict(Verdict.FAILED)
        .hasReason("duplicated writes of \"orders\" was 2");
  }

  @Test
  void failsForDuplicateOfPostBesideResentPutWithoutTheId() throws Exception {
    target.on(
        "/orders",
        exchange -> {
          store(exchange);
          store(exchange);
          Target.answer(exchange, 200, "stored");
        });
    answerOnlyEverySecondRequest("/cart");
    RunReport report =
        run(
            it ->
                it.write(
                    ORDERS,
                    id -> {
                      http.user(it).step("order").rawQuery(id).post("/orders");
                      http.user(it).step("cart").json("[]").put("/cart");
                    }));

    assertThat(report).counter("http retries").isEqualTo(2);
    assertThat(report)
        .hasVerdict(Verdict.FAILED)
        .hasReason("duplicated writes of \"orders\" was 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"header", "body", "gzip", "file"})
  void allowsDuplicateWhereverTheResentRequestHasTheId(String place, @TempDir Path folder)
      throws Exception {
    AtomicReference<String> current = new AtomicReference<>();
    target.on(
        "/orders",
        exchange -> {
          stored.add(current.get());
          if (stored.size() != 2) {
            Target.answer(exchange, 200, "stored");
          }
        });
    RunReport report =
        run(
            it ->
                it.write(
                    ORDERS,
                    id -> {
                      current.set(id);
                      HttpCall call = http.user(it).step("order");
                      HttpCall withId =
                          switch (place) {
                            case "header" -> call.header("Idempotency-Key", id);
                            case "body" -> call.json(Map.of("ref", id));
                            case "gzip" ->
                                call.header("Content-Encoding", "gzip")
                                    .body(gzip(id), "text/plain");
                            default ->
                                call.body(
                                    Files.writeString(folder.resolve("order"), id), "text/plain");
                          };
                      withId.put("/orders");
                    }));

    assertThat(report).passed();
    assertThat(report.ledgers().getFirst().resent().orElseThrow()).isEqualTo(1);
  }

  private static byte[] gzip(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }

  /** A 401 says that the request was not carried out, so only a broken service stores it. */
  @Test
  void failsForDuplicateOfPostThatWasStoredAndAnsweredWith401() throws Exception {
    target.on("/token", exchange -> Target.answer(exchange, 200, "{\"access_token\": \"t\"}"));
    target.on("/orders", exchange -> Target.answer(exchange, store(exchange) == 2 ? 401 : 200, ""));
    AccessToken token = http.oauth(target.url() + "/token", "client", "secret").token();
    RunReport report =
        run(
            it ->
                it.write(
                    ORDERS,
                    id -> http.user(it).step("order").bearer(token).rawQuery(id).post("/orders")));

    assertThat(stored).hasSize(3).element(2).isEqualTo(stored.get(1));
    assertThat(report).counter("http retries after 401").isEqualTo(1);
    assertThat(report)
        .hasVerdict(Verdict.FAILED)
        .hasReason("duplicated writes of \"orders\" was 1");
  }
}
