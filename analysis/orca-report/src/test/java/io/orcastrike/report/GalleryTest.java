package io.orcastrike.report;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.FindingData;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.RunReportDataBuilder;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.ThresholdResultData;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers of the {@link Gallery} for runs, most of them in simulated time, and comparisons. */
@Timeout(120)
class GalleryTest {
  private static final ArrivalRate ARRIVALS =
      LoadProfile.arrivalRate(perSecond(10)).hold(ofSeconds(30));
  private static final Threshold QUICK =
      p95().eachRequest().below(ofSeconds(1)).over(ofSeconds(10));
  private static final Threshold FEW_ERRORS = errorRate().below(0.01);

  private final SimulatedRun run = new SimulatedRun();
  private final Plan.Builder plan = Plan.named("shop");

  @Test
  void passes() throws Exception {
    buyers()
        .scenario("buy", this::buy)
        .threshold(QUICK)
        .threshold(FEW_ERRORS)
        .threshold(errorRate().iterations().below(0.05));

    assertAnswer("passed", report());
  }

  @Test
  void passesWithoutThresholds() throws Exception {
    buyers().scenario("buy", this::buy);

    assertAnswer("passed-without-thresholds", report());
  }

  @Test
  void warnsOfErrors() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              call(it, "catalog", 40);
              if (it.number() % 20 == 0) {
                call(it, "pay", 90, it.number() % 100 < 60 ? "status 500" : "");
              }
            })
        .threshold(errorRate().below(0.05));

    assertAnswer("passed-with-errors", report());
  }

  @Test
  void warnsOfAStall() throws Exception {
    plan.load("clerks", users(5).hold(ofSeconds(30)))
        .scenario("work", it -> call(it, "search", run.millis() / 1_000 == 10 ? 9_000 : 200))
        .threshold(p95().below(ofSeconds(1)));

    assertAnswer("passed-with-stall", report());
  }

  @Test
  void warnsOfAMissedPace() throws Exception {
    plan.load("clerks", users(5).hold(ofSeconds(30)).pacing(ofSeconds(1)))
        .scenario("work", it -> call(it, "report", 2_000))
        .threshold(FEW_ERRORS);

    assertAnswer("passed-with-missed-pace", report());
  }

  @Test
  void failsOnTime() throws Exception {
    plan.load("customers", users(1).rampTo(40, ofSeconds(40)))
        .scenario(
            "visit",
            it -> {
              for (String page : List.of("log in", "profile", "accounts", "operations", "book")) {
                call(it, page, 60 + Math.max(0, run.millis() - 10_000) / page.length());
              }
              call(it, "log out", 30);
            })
        .threshold(QUICK)
        .threshold(FEW_ERRORS);

    assertAnswer("failed-slow", report());
  }

  @Test
  void failsOnAStatus() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              call(it, "catalog", 40);
              if (it.number() % 20 == 0) {
                call(it, "pay", 90, "status 500");
              }
            })
        .threshold(QUICK)
        .threshold(FEW_ERRORS);

    assertAnswer("failed-status", report());
  }

  @Test
  void failsWithoutAServer() throws Exception {
    buyers()
        .scenario(
            "buy",
            it ->
                it.step(
                    "catalog",
                    (Iteration.Action)
                        () -> {
                          throw new ConnectException(
                              "cannot connect to https://shop.example: connection refused");
                        }))
        .threshold(QUICK);

    RunReportDataBuilder report = report();
    assertAnswer("failed-unreachable", report);

    List<String> targets = List.of("https://shop.example", "https://login.example");
    report.info(RunInfoData.toBuilder(report.build().info()).targets(targets).build());
    assertThat(TextSummary.of(report.build()).text()).contains("a server could not be reached");
  }

  @Test
  void failsBetweenRequests() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              buy(it);
              if (it.number() % 4 == 0) {
                Exception failure = new IllegalStateException("the receipt has no order number");
                failure.setStackTrace(
                    new StackTraceElement[0]); // or the answer would name this line
                throw failure;
              }
            });

    assertAnswer("failed-between-requests", report());
  }

  @Test
  void failsOnACheck() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              buy(it);
              it.check("has a price", it.number() % 5 > 0);
            })
        .threshold(Metric.checkRate("has a price").atLeast(0.99));

    assertAnswer("failed-check", report());
  }

  @Test
  void failsOnThroughput() throws Exception {
    buyers()
        .scenario("buy", this::buy)
        .load("clerks", users(2).hold(ofSeconds(30)))
        .scenario("work", it -> call(it, "report", 500))
        .threshold(Metric.throughput().step("report").atLeast(perSecond(10)).over(ofSeconds(5)));

    assertAnswer("failed-throughput", report());
  }

  @Test
  void failsOnASlowdown() throws Exception {
    buyers().scenario("buy", it -> call(it, "search", it.number() < 150 ? 20 : 2_000));

    assertAnswer("failed-slowdown", report());
  }

  @Test
  void failsOnDrops() throws Exception {
    plan.load("buyers", ARRIVALS.maxInFlight(5, ArrivalRate.WhenFull.DROP))
        .scenario("buy", it -> call(it, "pay", 950));

    assertAnswer("failed-dropped", report());
  }

  @Test
  void failsOnEndlessLoops() throws Exception {
    plan.load("clerks", users(5).hold(ofSeconds(10)))
        .scenario(
            "work",
            it -> {
              for (int page = 0; page < 100; page++) {
                call(it, "page", 40);
                it.pause(ofSeconds(2));
              }
            });

    assertAnswer("failed-cut-off", report());
  }

  @Test
  void failsOnLostConnections() throws Exception {
    buyers()
        .scenario(
            "chat",
            it -> {
              call(it, "connect", 40);
              ClientIteration.of(it).opened("websocket").lost("connection reset");
            });

    assertAnswer("failed-connections", report());
  }

  @Test
  void failsWithoutData() throws Exception {
    buyers().scenario("buy", this::buy).threshold(p95().step("payment").below(ofSeconds(1)));

    assertAnswer("failed-no-data", report());
  }

  @Test
  void isUndecided() throws Exception {
    run.throttle(ofMillis(25), ofMillis(188), ofSeconds(30));
    buyers()
        .scenario("buy", it -> call(it, "catalog", it.number() % 2 == 0 ? 195 : 40))
        .threshold(p95().below(ofMillis(200)));

    assertAnswer("invalid-undecided", report());
  }

  @Test
  void isInvalid() throws Exception {
    run.throttle(ofMillis(900), ofMillis(2_150), ofSeconds(30));
    buyers().scenario("buy", this::buy).threshold(FEW_ERRORS);

    assertAnswer("invalid-frozen", report());
  }

  @Test
  void runsOutOfTime() throws Exception {
    plan.load("import", LoadProfile.iterations(400).users(4).maxDuration(ofSeconds(20)))
        .scenario("upload", it -> call(it, "upload", 1_100));

    assertAnswer("not-completed", report());
  }

  @Test
  void namesACause() throws Exception {
    buyers().scenario("buy", it -> call(it, "log in", 2_400)).threshold(QUICK);
    TargetMetric threads = new TargetMetric("shop", "threads", TargetMetric.Kind.WAITING, "");
    String text =
        "38 threads were using the CPU in BCrypt.key, called from Login.authorize (line 60).";

    assertAnswer(
        "failed-with-cause",
        report().findings(List.of(FindingData.builder(text, threads, 1).build())));
  }

  @Test
  void failsOnLostWrites() throws Exception {
    buyers().scenario("buy", this::buy);
    ThresholdResult lost =
        ThresholdResultData.builder(
                Threshold.parse("lost(orders) <= 0"), Origin.DEFAULT, State.FAILED)
            .observed(OptionalDouble.of(2))
            .remark(
                new Remark.Quoted(
                    "2 acknowledged writes are missing, all written between 00:06 and 00:08:"
                        + " a0-300, a0-301"))
            .build();

    assertAnswer(
        "failed-lost-writes",
        report()
            .verdict(Verdict.FAILED)
            .thresholds(List.of(lost))
            .faults(List.of(new Fault.ThresholdNotPassed(lost))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "NO_QUORUM | NO_LOAD | 1 of 3 drones joined within 60 s",
        "NOT_PREPARED | NO_LOAD | drone-1: prepare failed: the secret SHOP_PASSWORD is not set",
        "USAGE | PARTIAL | mistake in the test at Shop.java:31: the plan does not feed users.csv",
        "INTERNAL_ERROR | PARTIAL | the run failed unexpectedly: java.lang.IllegalStateException",
        "INTERRUPTED | PARTIAL | stopped by Ctrl-C",
        "TERMINATED | PARTIAL | stopped by SIGTERM",
        "INCONCLUSIVE | INCOMPLETE | the run continued without drone-2",
        "UNKNOWN | UNKNOWN | the result has values that this version of Orca does not know"
      })
  void endsInAnotherWay(Verdict verdict, Validity validity, String reason) throws Exception {
    buyers().scenario("buy", this::buy);
    RunReportDataBuilder report =
        report().verdict(verdict).validity(validity).faults(List.of(new Fault.RunFailed(reason)));

    assertAnswer(
        verdict.name().toLowerCase(Locale.ROOT).replace('_', '-'),
        validity == Validity.NO_LOAD ? report.measured(StatsData.NONE) : report);
  }

  @ParameterizedTest
  @CsvSource({
    "comparison-worse, 3",
    "comparison-unchanged, 1",
    "comparison-better, 0.3",
    "comparison-may-be-slower, 1.5"
  })
  void compares(String name, double factor) throws Exception {
    RunReport before = new GalleryTest().paying(100);
    RunReport after = paying((int) (100 * factor));

    Gallery.assertIs(
        name,
        TextSummary.of(before, after, RunComparer.runs(before, after, CompareSettings.DEFAULT)));
  }

  private RunReport paying(int millis) throws Exception {
    buyers().scenario("buy", it -> call(it, "pay", millis + it.number() % 7));
    return report().build();
  }

  private Plan.Builder buyers() {
    return plan.load("buyers", ARRIVALS);
  }

  private void buy(Iteration it) throws Exception {
    call(it, "catalog", 40);
    call(it, "pay", 90);
  }

  private void call(Iteration it, String step, long millis) throws Exception {
    call(it, step, millis, "");
  }

  private void call(Iteration it, String step, long millis, String error) throws Exception {
    it.step(
        step,
        () -> {
          run.sleep(millis);
          if (!error.isEmpty()) {
            throw new IOException(error);
          }
        });
  }

  private RunReportDataBuilder report() throws Exception {
    RunReport report = run.run(plan.build(), 1);
    return RunReportData.toBuilder(report)
        .elapsed(ofMillis(run.millis()))
        .info(
            RunInfoData.toBuilder(report.info())
                .startedAt(Instant.parse("2027-01-04T10:15:00Z"))
                .targets(List.of("https://shop.example"))
                .build());
  }

  private static void assertAnswer(String name, RunReportDataBuilder report) throws IOException {
    Gallery.assertIs(name, TextSummary.of(report.build()));
  }
}
