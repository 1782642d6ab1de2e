package io.orcastrike.http;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Rate.perSecond;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.orcastrike.api.ArrivalRate.WhenFull;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.RequirementException;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.LoginWords;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.fixtures.DocPage;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Verdict;
import io.orcastrike.testkit.OrcaAssertions;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the HTTP figures in a run's result with what the server saw. */
@Timeout(120)
class HttpRunTest {
  @TempDir Path requestLog;

  private static final String TRACE_URL = "http://localhost:16686/trace/{traceId}";

  private final Target target = new Target();
  private final AtomicLong served = new AtomicLong();
  private Http http;
  private boolean isTraced;

  HttpRunTest() throws IOException {}

  @AfterEach
  void stop() {
    target.close();
  }

  @Test
  @Tag("slow")
  void namesTheServicesThatWereCalled() throws Exception {
    try (Target other = new Target()) {
      serve("/away", 302, "", "Location", other.url() + "/?key=s3cret");
      RunReport report = run(iterations(3), it -> http.user(it).get("/away"));
      assertThat(report.info().targets()).containsExactly(target.url(), other.url());
    }
  }

  @Test
  @Tag("slow")
  void endsTheRunIfAValueIsMissingFromTheStart() throws Exception {
    serve("/orders", 200, "{}");

    RunReport report = run(iterations(40).users(1), this::orderAndLook);

    assertThat(report.verdict()).isEqualTo(Verdict.USAGE);
    assertThat(report.reasons().getFirst()).contains("an empty Optional", "/items/{id}", "orElse");
  }

  @Test
  @Tag("slow")
  void passesIfTheServiceOmitsAValueOnce() throws Exception {
    AtomicLong orders = new AtomicLong();
    target.on(
        "/orders",
        each -> Target.answer(each, 200, orders.incrementAndGet() == 5 ? "{}" : "{\"id\": 7}"));

    RunReport report = run(iterations(40).users(1), this::orderAndLook);

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.iterationTotals().failed()).isOne();
    assertThat(target.asked()).map(Target.Asked::path).containsOnly("/orders", "/items/7");
  }

  private void orderAndLook(Iteration it) throws Exception {
    HttpUser user = http.user(it);
    user.get("/items/{id}", user.post("/orders").json("/id"));
  }

  @Test
  @Tag("slow")
  void tellsApartTheMarksOfUsersWithTheSameNumberInTwoWorkloads() throws Exception {
    target.on("/first", exchange -> Target.answer(exchange, 200, target.asked().getFirst().path()));
    class Load implements LoadTest {
      @Override
      public Plan plan(Parameters parameters) {
        Body body = it -> http.user(it).get("/first/{mark}", http.user(it).mark());
        return Plan.named("http")
            .load("a", iterations(1))
            .scenario("one", body::run)
            .load("b", iterations(1))
            .scenario("other", body::run)
            .build();
      }

      @Override
      public void prepare(DroneContext drone) {
        http = Http.to(target.url()).sharedConnections(1).requireNoLeaks().open(drone);
      }
    }
    assertThat(run(Orca.test(Load::new)).errors())
        .map(each -> each.message())
        .singleElement()
        .asString()
        .contains("user 0 of \"a\"", "user 0 of \"b\"");
  }

  @Test
  @Tag("slow")
  void countsTheLeaksOfAnAccountFromAnEarlierRunAsTheServerDoes() throws Exception {
    AtomicLong leaked = new AtomicLong();
    target.on(
        "/notes",
        exchange -> {
          String cached = target.asked().getFirst().path(); // under a key that lacks the account
          if (!cached.startsWith(exchange.getRequestURI().getPath() + "?")) {
            leaked.incrementAndGet();
          }
          Target.answer(exchange, 200, cached);
        });
    class Load implements LoadTest {
      @Override
      public Plan plan(Parameters parameters) {
        String account = parameters.text("account");
        return Plan.named("http")
            .load("notes", iterations(5))
            .scenario(
                "note",
                it -> {
                  HttpUser user = http.user(it).actAs(account);
                  user.get("/notes/{account}?text={mark}", account, user.mark());
                })
            .build();
      }

      @Override
      public void prepare(DroneContext drone) {
        http = Http.to(target.url()).sharedConnections(1).requireNoLeaks().open(drone);
      }
    }
    for (int i = 0; i < 2; i++) {
      assertThat(run(Orca.test(Load::new).parameter("account", "ann")).errors()).isEmpty();
    }
    assertThat(leaked).hasValue(0);

    RunReport report = run(Orca.test(Load::new).parameter("account", "bob"));

    assertThat(leaked).hasValue(5);
    assertThat(report.checks()).map(CheckResult::failed).containsExactly(leaked.get());
    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
  }

  @ParameterizedTest
  @Tag("machine")
  @ValueSource(booleans = {false, true})
  void failsIfSessionsExpireUnlessTheRedirectIsExpected(boolean isExpected) throws Exception {
    target.on(
        "/account",
        each ->
            Target.answer(
                each, served.incrementAndGet() > 2 ? 302 : 200, "", "Location", "/login"));

    RunReport report =
        run(
            LoadProfile.users(1).hold(Duration.ofSeconds(9)).warmUp(Duration.ofSeconds(2)),
            it -> {
              http.user(it).step("account").acceptStatus(isExpected ? 302 : 404).get("/account");
              it.pause(Duration.ofMillis(100));
            });

    assertThat(report.verdict()).isEqualTo(isExpected ? Verdict.PASSED : Verdict.FAILED);
    assertThat(report.redirects()).hasSize(isExpected ? 1 : 0);
    assertThat(report.errors())
        .map(error -> error.key().type())
        .isEqualTo(isExpected ? List.of() : List.of(LoginWords.ERROR_TYPE));
  }

  @Test
  @Tag("slow")
  void doesNotPassIfNothingWasSearchedForLeaksUnlessScenariosWereLeftOut() throws Exception {
    target.on("/notes", each -> Target.answer(each, 200, each.getRequestURI().getQuery()));
    class Load implements LoadTest {
      @Override
      public Plan plan(Parameters parameters) {
        Plan.Builder plan =
            Plan.named("http")
                .load("guests", iterations(3))
                .scenario("browse", it -> http.user(it).request().withoutClientChecks().get("/"));
        if (parameters.integer("members", 0) > 0) {
          plan.load("members", iterations(3))
              .scenario("note", it -> http.user(it).get("/notes?text={m}", http.user(it).mark()));
        }
        return plan.build();
      }

      @Override
      public void prepare(DroneContext drone) {
        http = Http.to(target.url()).sharedConnections(1).requireNoLeaks().open(drone);
      }
    }

    RunReport unsearched = run(Orca.test(Load::new));

    assertThat(unsearched.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(unsearched.loadAnswer().toString()).contains("could not have noticed a leak");
    assertThat(run(Orca.test(Load::new).parameter("members", "1")).verdict())
        .isEqualTo(Verdict.PASSED);
    assertThat(run(Orca.test(Load::new).parameter("members", "1").only("browse")).verdict())
        .isEqualTo(Verdict.PASSED);
  }

  @Test
  @Tag("slow")
  void failsOnOneLeakInTheWarmUpThatTheTestCatches() throws Exception {
    target.on("/notes", each -> Target.answer(each, 200, each.getRequestURI().getQuery()));
    class Load implements LoadTest {
      @Override
      public Plan plan(Parameters parameters) {
        return Plan.named("http")
            .load(
                "notes",
                LoadProfile.users(1).hold(Duration.ofSeconds(3)).warmUp(Duration.ofSeconds(2)))
            .scenario("note", this::note)
            .threshold(Metric.errorRate().atMost(1))
            .build();
      }

      private void note(Iteration it) throws Exception {
        String bobs = http.user(it).actAs("bob").mark();
        HttpUser ann = http.user(it).actAs("ann");
        try {
          ann.get("/notes?text={mark}", it.number() == 0 ? bobs : ann.mark());
        } catch (RequirementException _) {
          it.count("caught", 1);
        }
        it.pause(Duration.ofMillis(100));
      }

      @Override
      public void prepare(DroneContext drone) {
        http = Http.to(target.url()).sharedConnections(1).requireNoLeaks().open(drone);
      }
    }

    RunReport report = run(Orca.test(Load::new));

    assertThat(report.measured().failed()).isZero();
    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.loadAnswer().toString())
        .contains("leaked data", "account \"ann\" got the mark of account \"bob\"");
    assertThatThrownBy(() -> OrcaAssertions.assertThat(report).works(1))
        .hasMessageContaining("did not work: check \"no leaks\" failed");
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(ints = {1, 2})
  void namesAMissingResourceInTheAnswerWithoutItsQuery(int every) throws Exception {
    serve("/good", 200, "<h1>Tea</h1>", "Content-Type", "text/html");
    serve("/bad", 200, "<img src=/logo.png?sig=hush>", "Content-Type", "text/html");
    serve("/logo.png", 404, "no");

    RunReport report =
        run(
            iterations(50),
            it ->
                http.user(it)
                    .step("page")
                    .withResources()
                    .get(it.number() % every == 0 ? "/bad" : "/good"));

    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.loadAnswer().toString())
        .contains("cannot load /logo.png (http 404)")
        .doesNotContain("hush", "use require");
  }

  @Test
  @Tag("slow")
  void namesAMissingResourceBesideAWarning() throws Exception {
    serve("/good", 200, "<h1>Tea</h1>", "Content-Type", "text/html");
    serve("/bad", 200, "<script src=/app.js></script>", "Content-Type", "text/html");
    serve("/app.js", 404, "no");
    class Pages implements LoadTest {
      @Override
      public Plan plan(Parameters parameters) {
        return Plan.named("pages")
            .load("many", iterations(20))
            .scenario("good", it -> http.user(it).get("/good"))
            .load("few", iterations(2))
            .scenario("bad", it -> http.user(it).get("/bad"))
            .build();
      }

      @Override
      public void prepare(DroneContext drone) {
        http = Http.to(target.url()).connectionsPerUser(2).withResources().open(drone);
      }
    }

    RunReport report = run(Orca.test(Pages::new));

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.loadAnswer().cause().toString()).contains("cannot load /app.js (http 404)");
  }

  @Test
  void reportsTheStatusesAndSizesThatTheServerSaw() throws Exception {
    serve("/token", 200, "{\"access_token\": \"abcdefgh\"}");
    serve("/moved", 307, "elsewhere", "Location", "/orders");
    serve("/orders", 201, "x".repeat(70_000));
    serve("/limited", 429, "slow down");
    serve("/late", 504, "Gateway Timeout");
    serve("/page", 200, "<img src=/a.png><img src=/b.png>", "Content-Type", "text/html");
    serve("/a.png", 200, "a".repeat(300));
    serve("/b.png", 200, "b".repeat(5_000));

    RunReport report =
        run(
            iterations(1),
            it -> {
              HttpUser user = http.user(it);
              AccessToken token = http.oauth(target.url() + "/token", "shop", "secret").token();
              user.step("order").bearer(token).json("[1, 2]").post("/moved");
              user.step("discard").discardBody().get("/orders");
              user.step("limited").acceptStatus(429).get("/limited");
              user.step("page").withResources().get("/page");
              user.step("late").get("/late");
            });

    Stats all = report.measured();
    assertThat(all.statuses())
        .containsExactly(entry("200", 2L), entry("201", 2L), entry("429", 1L), entry("504", 1L));
    assertThat(all.failed()).isOne();
    assertThat(all.timeouts()).isZero();
    assertThat(all.receivedBytes()).isEqualTo(served.get());
    assertThat(all.sentBytes())
        .isEqualTo(target.asked().stream().mapToLong(each -> each.content().length).sum());
    assertThat(all.step("order").sentBytes()).isEqualTo(2 * 6);
    assertThat(all.step("page").receivedBytes()).isEqualTo(32 + 300 + 5_000);
  }

  @Test
  @Tag("slow")
  void countsTheLoginsBeforeAndAfterA401AsRequestsOfTheirOwn() throws Exception {
    serve("/token", 200, "{\"access_token\": \"abcdefgh\"}");
    serve("/never", 401, "");
    Login login = (user, _) -> Grant.of(user.post("/token"));

    RunReport report =
        run(
            iterations(1),
            it ->
                it.step(
                    "all",
                    () ->
                        http.user(it).step("call").bearer(http.token("own", login)).get("/never")));

    assertThat(report.measured().count()).isEqualTo(3);
    assertThat(report.measured().failed()).isOne();
  }

  @Test
  @Tag("slow")
  void listsOnlyTraceIdsThatTheServerSawAndSendsNoneWithOtherIterations() throws Exception {
    serve("/ok", 200, "");
    serve("/broken", 500, "");
    isTraced = true;

    RunReport report =
        run(
            iterations(300).users(1),
            it -> {
              http.user(it).get("/ok");
              http.user(it).get(it.number() == 0 ? "/broken" : "/ok");
            });

    List<String> seen =
        target.asked().stream()
            .flatMap(each -> each.headers().getOrDefault("Traceparent", List.of()).stream())
            .map(header -> header.substring(3, 35))
            .toList();
    assertThat(seen).hasSizeLessThan(target.asked().size());
    assertThat(seen).allSatisfy(id -> assertThat(seen).filteredOn(id::equals).hasSize(2));
    assertThat(report.slowestTraced()).map(SlowIteration::trace).isNotEmpty().isSubsetOf(seen);
    assertThat(report.errors().getFirst().examples().getFirst().trace()).isEqualTo(seen.getFirst());
    assertThat(report.info().traceUrl()).contains(TRACE_URL);
  }

  @Test
  @Tag("slow")
  void rejectsTraceUrlThatIsNoSafeLink() {
    for (String url : List.of("javascript:{traceId}", "http://a:b@c/{traceId}", "http://c/")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Orca.test(() -> _ -> null).traceUrl(url));
    }
  }

  @Test
  @Tag("slow")
  void countsSilenceAsATimeoutButNotARefusal() throws Exception {
    CountDownLatch ended = new CountDownLatch(1);
    target.on("/silent", _ -> await(ended));
    RunReport report;
    try {
      report =
          run(
              iterations(1),
              it -> {
                HttpCall silent = http.user(it).step("silent").timeout(ofMillis(50));
                assertThatIOException().isThrownBy(() -> silent.get("/silent"));
                http.user(it).step("refused").get("http://127.0.0.1:1/");
              });
    } finally {
      ended.countDown();
    }

    assertThat(report.measured().failed()).isEqualTo(2);
    assertThat(report.measured().statuses()).isEmpty();
    assertThat(report.measured().step("silent").timeouts()).isOne();
    assertThat(report.measured().step("refused").timeouts()).isZero();
  }

  @Test
  @Tag("slow")
  void goesOnAfterFailedDeleteInTheRecipeForCleaningUp(@TempDir Path folder) throws Exception {
    AtomicLong ids = new AtomicLong();
    Set<String> things = ConcurrentHashMap.newKeySet();
    target.on(
        "/things",
        exchange -> {
          if (exchange.getRequestMethod().equals("POST")) {
            long id = ids.incrementAndGet();
            things.add("/things/" + id);
            Target.answer(exchange, 201, "{\"id\":" + id + "}");
          } else if (exchange.getRequestURI().getPath().equals("/things/1")) {
            Target.answer(exchange, 500, "");
          } else {
            Target.answer(
                exchange, things.remove(exchange.getRequestURI().getPath()) ? 204 : 404, "");
          }
        });
    DocPage page = DocPage.read("docs/guides/fresh-data.md");
    try (URLClassLoader loader = page.compileClass("ThingsTest", folder)) {
      LoadTest recipe = (LoadTest) loader.loadClass("ThingsTest").getConstructor().newInstance();

      RunReport report = run(Orca.test(() -> recipe).parameter("target", target.url()));

      assertThat(report.measured().succeeded()).isEqualTo(200);
      assertThat(ids).hasValue(200);
      assertThat(things).containsExactly("/things/1");
      assertThat(report.warnings())
          .anySatisfy(warning -> assertThat(warning).contains("1 not deleted"));
    }
  }

  @Test
  @Tag("slow")
  void leavesTheChecksOfRejectedRequestsToTheLimitOnErrors() throws Exception {
    AtomicLong attempts = new AtomicLong();
    target.on(
        "/orders",
        exchange -> {
          boolean isServed = attempts.incrementAndGet() % 2 == 0;
          Target.answer(exchange, isServed ? 201 : 429, isServed ? "ordered" : "slow down");
        });
    Body body =
        it -> http.user(it).step("order").check(HttpCheck.bodyContains("ordered")).post("/orders");

    RunReport report = run(iterations(10), body, errorRate().below(0.7));

    assertThat(report.loadAnswer().outcome()).isEqualTo("PASSED");
    assertThat(report.checks())
        .singleElement()
        .returns(OptionalLong.of(5), CheckResult::failedWithRequest);
  }

  @Test
  @Tag("slow")
  void countsEachRejectionInTheRecipeForRetriesAsFailed(@TempDir Path folder) throws Exception {
    AtomicLong attempts = new AtomicLong();
    target.on(
        "/orders",
        exchange -> {
          int status = attempts.incrementAndGet() % 3 == 0 ? 201 : 429;
          Target.answer(exchange, status, "", "Retry-After", "0");
        });
    DocPage page = DocPage.read("docs/guides/http.md");
    try (URLClassLoader loader = page.compileMethod("Response order(", folder)) {
      Method order = loader.loadClass("Recipe").getMethod("order", Iteration.class, HttpUser.class);
      Body body = it -> it.step("buy", () -> order.invoke(null, it, http.user(it)));

      RunReport report = run(iterations(4), body);

      assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
      Stats all = report.measured();
      assertThat(all.statuses()).containsExactly(entry("201", 4L), entry("429", 8L));
      assertThat(all.count()).isEqualTo(attempts.get());
      assertThat(all.failed()).isEqualTo(8);
      assertThat(all.step("buy").failed()).isEqualTo(4);
      assertThat(all.iterations().succeeded()).isEqualTo(4);

      RunReport allowed =
          run(iterations(4), body, errorRate().below(0.7), errorRate().iterations().below(0.01));

      assertThat(allowed.verdict()).as("%s", allowed.reasons()).isEqualTo(Verdict.PASSED);
      assertThat(allowed.faults(Fault.StepFailed.class)).isEmpty();
    }
  }

  @Test
  @Tag("slow")
  void countsEachCutStreamAsAFailedRequest() throws Exception {
    target.on(
        "/chat",
        exchange -> {
          byte[] event = "data: token\n\n".getBytes(UTF_8);
          boolean isCut = target.asked().size() % 5 == 0;
          exchange.getResponseHeaders().add("Content-Type", "text/event-stream");
          exchange.sendResponseHeaders(200, event.length + (isCut ? 1 : 0));
          exchange.getResponseBody().write(event);
          exchange.getResponseBody().flush();
        });

    RunReport report =
        run(
            iterations(10),
            it -> EventStreamTest.all(http.user(it).step("chat").events("POST", "/chat")),
            errorRate().atMost(0));

    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.measured().failed()).isEqualTo(2);
    assertThat(report.measured().step("chat").failed()).isEqualTo(2);
    assertThat(report.measured().step("chat").receivedBytes()).isEqualTo(130);
    assertThat(report.measured().statuses()).containsExactly(entry("200", 10L));
  }

  @Test
  @Tag("slow")
  void reportsTheStatusAndAddressOfEachReconnect() throws Exception {
    target.on(
        "/news",
        exchange ->
            Target.answer(
                exchange,
                target.asked().size() < 3 ? 200 : 503,
                "retry: 1\ndata: a\n\n",
                "Content-Type",
                "text/event-stream"));

    RunReport report =
        run(
            iterations(1),
            it ->
                EventStreamTest.all(
                    http.user(it).step("news").events("GET", "/news").reconnects(5)));

    assertThat(report.measured().statuses()).containsExactly(entry("200", 2L), entry("503", 1L));
    assertThat(report.measured().step("news").count()).isEqualTo(1);
    assertThat(report.measured().step("news reconnect").count()).isEqualTo(2);
    try (Stream<Path> files = Files.list(requestLog)) {
      assertThat(Files.readAllLines(files.findFirst().orElseThrow()))
          .filteredOn(row -> row.contains("/news,"))
          .hasSize(3);
    }
  }

  @Test
  @Tag("slow")
  void timesEventsFromWhenTheArrivalWasDue() throws Exception {
    serve("/chat", 200, "data: token\n\n", "Content-Type", "text/event-stream");
    Map<Long, Duration> elapsed = new ConcurrentHashMap<>();

    RunReport report =
        run(
            arrivalRate(perSecond(2)).hold(ofSeconds(2)).maxInFlight(1, WhenFull.QUEUE),
            it -> {
              try (EventStream chat = http.user(it).step("chat").events("POST", "/chat")) {
                elapsed.put(it.number(), chat.next().elapsed());
              }
              it.pause(ofMillis(it.number() == 0 ? 1_300 : 0)); // the next is due after 500 ms
            });

    assertThat(elapsed.get(1L)).isGreaterThan(ofMillis(790));
    for (String step : List.of("chat", "chat > first event", "chat > stream")) {
      assertThat(report.measured().step(step).max().orElseThrow()).isGreaterThan(ofMillis(790));
    }
  }

  private void serve(String path, int status, String body, String... header) {
    target.on(
        path,
        exchange -> {
          served.addAndGet(body.length());
          Target.answer(exchange, status, body, header);
        });
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private interface Body {
    void run(Iteration it) throws Exception;
  }

  private RunReport run(LoadProfile load, Body body, Threshold... limits) throws Exception {
    class Load implements LoadTest {
      @Override
      public Plan plan(Parameters parameters) {
        Plan.Builder plan = Plan.named("http").load("load", load).scenario("call", body::run);
        List.of(limits).forEach(plan::threshold);
        return plan.build();
      }

      @Override
      public void prepare(DroneContext drone) {
        HttpBuilder builder = Http.to(target.url()).connectionsPerUser(2);
        http = (isTraced ? builder.traced() : builder).open(drone);
      }
    }
    return run(Orca.test(Load::new).requestLog(requestLog));
  }

  private static RunReport run(Orca.Builder test) throws Exception {
    try (Run run =
        test.traceUrl(TRACE_URL)
            .jvmWarmUp(JvmWarmUp.NONE)
            .maxLag(Duration.ofHours(1))
            .clock(new FreezeProofClock())
            .start()) {
      return run.await();
    }
  }
}
