package io.orcastrike.report;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.failedTime;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.recovery;
import static io.orcastrike.api.Metric.throughput;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.ConnectionRecorder;
import io.orcastrike.api.client.Phase;
import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.api.internal.BuiltInCounters;
import io.orcastrike.api.internal.ClientLimitTimeoutException;
import io.orcastrike.api.internal.WaitTimeoutException;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.report.internal.answer.Figures;
import io.orcastrike.report.internal.answer.RunAnswer;
import io.orcastrike.report.internal.answer.StyledAnswer;
import io.orcastrike.result.Answer;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Launch;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.Profile;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.DroneResultData;
import io.orcastrike.result.internal.FindingData;
import io.orcastrike.result.internal.ProfileData;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.RunReportDataBuilder;
import io.orcastrike.result.internal.StatementResultData;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.ThresholdResultData;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The answers of the {@link Gallery} for runs, most of them in simulated time. */
@Timeout(120)
@Tag("slow")
class GalleryTest {
  private static final ArrivalRate ARRIVALS =
      LoadProfile.arrivalRate(perSecond(10)).hold(ofSeconds(30));
  private static final Threshold QUICK =
      p95().eachRequest().below(ofSeconds(1)).over(ofSeconds(10));
  private static final Threshold FEW_ERRORS = errorRate().below(0.01);

  private final SimulatedRun run = new SimulatedRun();
  private final Plan.Builder plan = Plan.named("shop");
  private Launch launch =
      new Launch(
          Launch.Tool.COMMAND_LINE,
          "orca run Shop.java",
          "orca find Shop.java",
          "orca check Shop.java",
          "out");

  /** An error response, as an HTTP client reports it. */
  private static final class Refusal extends IOException implements ResponseDetails {
    private static final long serialVersionUID = 1L;
    private static final Map<Integer, String> RESPONSES =
        Map.of(
            401, "Unauthorized\n{\"error\":\"token expired\"}",
            404, "Not Found\nno such order",
            429, "Too Many Requests",
            500,
                "Internal Server Error\n"
                    + "{\"error\":\"duplicate key value violates unique constraint"
                    + " booking_seat_key\"}",
            502, "Bad Gateway");
    private final int status;
    private final String response;

    Refusal(String step, int status) {
      this(step, status, RESPONSES.get(status));
    }

    Refusal(String step, int status, String response) {
      super("http %s from POST /%s".formatted(status, step));
      this.status = status;
      this.response = response;
      setStackTrace(new StackTraceElement[0]); // or a screen would name a line of this file
    }

    @Override
    public int status() {
      return status;
    }

    @Override
    public String responseText() {
      return "HTTP/1.1 %s %s".formatted(status, response);
    }
  }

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
                call(it, "pay", 90, it.number() % 100 < 60 ? 500 : 200);
              }
            })
        .threshold(errorRate().below(0.1));

    assertAnswer("passed-with-errors", report());
  }

  @Test
  void warnsOfAStall() throws Exception {
    stallOnceIn(ofSeconds(200));

    assertAnswer("passed-with-stall", report());
  }

  @Test
  void failsOnTheSecondsInWhichUsersWaited() throws Exception {
    stallOnceIn(ofSeconds(30));

    assertAnswer("failed-slow-seconds", report());
  }

  private void stallOnceIn(Duration load) {
    plan.load("clerks", users(5).hold(load))
        .scenario("work", it -> call(it, "search", run.millis() / 1_000 == 10 ? 9_000 : 200))
        .threshold(p95().below(ofSeconds(1)));
  }

  @Test
  void warnsOfAMissedPace() throws Exception {
    plan.load("clerks", users(5).hold(ofSeconds(30)).pacing(ofSeconds(1)))
        .scenario("work", it -> call(it, "report", 2_000))
        .threshold(FEW_ERRORS);

    assertAnswer("passed-with-missed-pace", report());
  }

  @ParameterizedTest
  @CsvSource({"passed-with-users-who-left, 1", "failed-users-left, 8", "failed-all-users-left, 20"})
  void countsTheUsersWhoLeft(String name, int refused) throws Exception {
    plan.load("clerks", users(20).hold(ofSeconds(30)))
        .scenario(
            "work",
            it -> {
              try {
                call(it, "log in", 90, it.number() < refused ? 401 : 200);
              } catch (Refusal _) {
                it.leave("the login failed");
              }
              call(it, "search", 200);
              it.pause(ofSeconds(1));
            });

    assertAnswer(name, report());
  }

  @ParameterizedTest
  @CsvSource({"failed-users-left-without-errors, false", "passed-users-left-without-errors, true"})
  void blamesNeitherCodeNorServiceIfUsersOnlyLeft(String name, boolean hasLimit) throws Exception {
    plan.load("buyers", users(10).hold(ofSeconds(30)))
        .scenario(
            "buy",
            it -> {
              call(it, "search", 200);
              if (it.number() < 4) {
                it.leave("no stock");
              }
            });
    if (hasLimit) {
      plan.threshold(failedTime("buyers").atMost(0.5));
    }

    assertAnswer(name, report());
  }

  @Test
  void failsIfAllUsersLeftWithinTheLimits() throws Exception {
    plan.load("clerks", users(5).hold(ofSeconds(30)))
        .scenario(
            "work",
            it -> {
              call(it, "search", 200);
              if (run.millis() > 28_000) {
                it.leave("the shop no longer shows the name of the user");
              }
            });

    assertAnswer("failed-abandoned", report());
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
                call(it, "pay", 90, 500);
              }
            })
        .threshold(QUICK)
        .threshold(FEW_ERRORS);

    assertAnswer("failed-status", report());
  }

  @Test
  void isSlowAndFailing() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              call(it, "catalog", 2_400);
              call(it, "pay", 90, it.number() % 5 == 0 ? 500 : 200);
            })
        .threshold(p95().eachRequest().below(ofMillis(500)))
        .threshold(FEW_ERRORS);
    RunReportDataBuilder report = report();

    assertAnswer("failed-slow-and-failing", report);
    Gallery.assertVerboseIs("verbose", TextSummary.of(report.drones(List.of()).build()));
  }

  @Test
  void isSlowOnABusyMachine() throws Exception {
    buyers()
        .scenario("buy", it -> call(it, "article", 19_000))
        .threshold(p95().eachRequest().below(ofSeconds(1)));

    assertAnswer(
        "failed-slow-on-busy-machine",
        with(new Fault.MachineBusy(0.98, Optional.empty()), report()));
  }

  @Test
  void pointsToTheLogAfterASuddenChangeOnABusyMachine() throws Exception {
    buyers()
        .scenario("buy", it -> call(it, "pay", run.millis() < 15_000 ? 50 : 2_000))
        .threshold(p95().below(ofMillis(500)));

    assertAnswer(
        "failed-suddenly-on-busy-machine",
        with(new Fault.MachineBusy(0.98, Optional.empty()), report()));
  }

  @Test
  void plansTooFewArrivalsForItsMinimum() throws Exception {
    plan.load("readers", LoadProfile.arrivalRate(Rate.perHour(1_200)).hold(ofSeconds(12)))
        .scenario("read", it -> call(it, "article", 80))
        .threshold(throughput().above(Rate.perHour(3_000)));

    assertAnswer(
        "inconclusive-too-few-arrivals",
        with(new Fault.MachineBusy(0.98, Optional.empty()), report()));
  }

  @Test
  void blamesNoPlanIfTheServiceFellBehindItsArrivals() throws Exception {
    buyers()
        .scenario("buy", it -> call(it, "pay", 2_500))
        .threshold(throughput().above(perSecond(9.5)));

    assertThat(report().build().loadAnswer().next()).anyMatch(it -> it.text().contains("--jvm"));
  }

  @ParameterizedTest
  @CsvSource({"failed-two-requests, false", "failed-two-requests-with-limit, true"})
  void leavesOutDefaultsThatRepeatAWorseLimit(String name, boolean hasLimit) throws Exception {
    plan.load("clerks", users(5).hold(ofSeconds(30)))
        .scenario(
            "work",
            it -> {
              call(it, "home", 50);
              try {
                call(it, "logo", 50, 404);
              } catch (Refusal _) {
                call(it, "admin", 50, 401);
              }
            });
    if (hasLimit) {
      plan.threshold(FEW_ERRORS);
    }

    assertAnswer(name, report());
  }

  @Test
  void quotesTheResponseOfTheFailingPeriod() throws Exception {
    plan.load("buyers", ARRIVALS.warmUp(ofSeconds(5)))
        .scenario(
            "buy",
            it -> {
              long second = run.millis() / 1_000;
              String text = second < 5 ? "cache is still loading" : "too many connections";
              it.step(
                  "pay",
                  () -> {
                    run.sleep(40);
                    if (second < 5 || (second >= 12 && second < 15)) {
                      throw new Refusal(
                          "pay", 500, "Server Error\n%s (request %s)".formatted(text, it.number()));
                    }
                  });
            })
        .threshold(FEW_ERRORS);

    assertAnswer("failed-two-responses", report());
  }

  @Test
  void waitsForItsOwnConnections() throws Exception {
    Scenario buy =
        it ->
            it.step(
                "catalog",
                () -> {
                  run.sleep(4_130);
                  it.recordPhase("catalog", Phase.POOL_WAIT.label(), ofSeconds(4));
                  it.recordPhase("catalog", Phase.FIRST_BYTE.label(), ofMillis(130));
                });
    buyers().scenario("buy", buy).threshold(QUICK);

    assertAnswer("inconclusive-small-pool", report());
  }

  @Test
  void passesOnABusyMachine() throws Exception {
    buyers().scenario("buy", this::buy).threshold(FEW_ERRORS);

    assertAnswer(
        "passed-on-busy-machine", with(new Fault.MachineBusy(0.98, Optional.empty()), report()));
  }

  private static RunReportDataBuilder with(Fault fault, RunReportDataBuilder report) {
    List<Fault> faults = new ArrayList<>(report.build().faults());
    faults.add(fault);
    return report.faults(faults);
  }

  @Test
  void failsOnAHang() throws Exception {
    plan.load("clerks", users(5).hold(ofSeconds(60)))
        .scenario(
            "work",
            it ->
                it.step(
                    "search",
                    () -> {
                      boolean hangs = run.millis() >= 40_000;
                      run.sleep(hangs ? 30_000 : 100);
                      if (hangs) {
                        throw new SocketTimeoutException("no response within 30 s");
                      }
                    }))
        .threshold(FEW_ERRORS);

    RunReportDataBuilder report = report();
    assertAnswer("failed-hang", report);
  }

  @Test
  void blamesNoServiceForLimitOfClient() throws Exception {
    searchesReachLimit(() -> run.sleep(100));

    assertAnswer("inconclusive-client-limit", report());
  }

  @Test
  void blamesNoClientIfServiceTimesOutToo() throws Exception {
    searchesReachLimit(
        () -> {
          run.sleep(100);
          if (run.millis() >= 55_000) {
            throw new SocketTimeoutException("no response");
          }
        });

    assertAnswer("failed-client-limit-and-hang", report());
  }

  private void searchesReachLimit(Iteration.Action browse) {
    Iteration.Action search =
        () -> {
          run.sleep(1_000);
          throw new ClientLimitTimeoutException("never sent; raise channels(...)");
        };
    plan.load("clerks", users(5).hold(ofSeconds(60)))
        .scenario(
            "work",
            it -> {
              it.step("browse", browse);
              it.step("search", search);
            })
        .threshold(FEW_ERRORS);
  }

  @Test
  void isSuspended() throws Exception {
    run.throttle(ofSeconds(7), ofSeconds(10), ofSeconds(15));
    buyers().scenario("buy", this::buy).threshold(FEW_ERRORS);

    RunReportDataBuilder report = report();

    assertAnswer("invalid-suspended", report);
    assertThat(report.build().reasons())
        .isNotEmpty()
        .allMatch(each -> each.contains("suspended") && !each.contains("busy"));
  }

  @Test
  void failsAlthoughOrcaWasFrozen() throws Exception {
    run.throttle(ofMillis(900), ofMillis(2_150), ofSeconds(30));
    buyers()
        .scenario("buy", it -> call(it, "pay", 1_500, it.number() % 3 == 0 ? 500 : 200))
        .threshold(QUICK)
        .threshold(FEW_ERRORS);

    assertAnswer("failed-frozen", report());
  }

  @Test
  void recoversFromAColdStart() throws Exception {
    buyers()
        .scenario("buy", it -> call(it, "product", run.millis() < 12_000 ? 710 : 10))
        .threshold(p95().eachRequest().below(ofMillis(500)));

    assertAnswer("failed-cold-start", report());
  }

  @Test
  void offersAWarmUpIfOnlyTheFirstCallsWereSlow() throws Exception {
    plan.load("visitors", users(4).hold(ofSeconds(10)))
        .scenario(
            "visit",
            it -> {
              call(it, "home", run.millis() < 2_000 ? 2_200 : 4);
              it.pause(ofSeconds(2));
            })
        .threshold(p95().eachRequest().below(ofSeconds(1)));

    RunReportDataBuilder report = report();
    TargetMetric locks =
        new TargetMetric("shop", "locks", TargetMetric.Kind.WAITING, "waiting")
            .withCause(Finding.Kind.LOCK);

    assertAnswer("failed-first-calls", report);
    assertThat(
            report
                .findings(List.of(FindingData.builder("a lock", locks, 1).build()))
                .build()
                .loadAnswer()
                .next()
                .toString())
        .contains("warmUp(")
        .doesNotContain("locked block");
  }

  @Test
  void offersAWarmUpEvenIfOneLateCallWasSlowToo() throws Exception {
    plan.load("visitors", users(4).hold(ofSeconds(60)))
        .scenario(
            "visit",
            it -> {
              call(it, "home", run.millis() < 8_000 || it.number() == 113 ? 1_200 : 4);
              it.pause(ofSeconds(2));
            })
        .threshold(p95().eachRequest().below(ofSeconds(1)));

    RunReport report = report().build();

    assertThat(report.loadAnswer().firstLine()).contains("until").doesNotContain("recovered");
    assertThat(report.loadAnswer().next().toString()).contains("warmUp(");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void namesAPageThatStaysSlowBeforeASlowerLogin(boolean hasOneLimit) throws Exception {
    plan.load("clerks", users(20).hold(ofSeconds(15)))
        .scenario(
            "work",
            it -> {
              if (it.number() < 20) {
                call(it, "log in", 1_500);
              }
              call(it, "invoices", 900);
            });
    if (hasOneLimit) {
      plan.threshold(p95().eachRequest().below(ofMillis(500)));
    } else {
      plan.threshold(p95().step("log in").below(ofMillis(500)))
          .threshold(p95().step("invoices").below(ofMillis(500)));
    }

    Answer answer = report().build().loadAnswer();

    assertThat(answer.firstLine()).contains("\"invoices\" was 900 ms").doesNotContain("until");
    assertThat(answer.next().toString()).contains("--jvm").doesNotContain("warmUp");
  }

  @Test
  void givesTheShareOfJourneysThatBrokeOff() throws Exception {
    buyers()
        .scenario(
            "shop",
            it -> {
              for (int page = 1; page <= 20; page++) {
                call(it, "page", 10, page == 20 && it.number() % 10 == 0 ? 502 : 200);
              }
            })
        .threshold(FEW_ERRORS);

    assertAnswer("failed-journeys", report());
  }

  @Test
  void offersALimitAfterAPassWithAFailedCheck() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              buy(it);
              it.check("cache hit", it.number() >= 10);
            });

    assertAnswer("passed-with-failed-check", report());
  }

  @Test
  void keepsCallsThatNeverLeftOrcaOutOfTheLog() throws Exception {
    buyers()
        .scenario(
            "buy",
            it ->
                it.step(
                    "pay",
                    () -> {
                      run.sleep(100);
                      if (it.number() % 150 == 7) {
                        throw new ClientLimitTimeoutException("never sent; raise channels(...)");
                      }
                    }));
    Fault queued =
        new Fault.RequestsQueued(new Fault.Place("buy", "pay", false), 90, 300, ofSeconds(1));

    Answer answer = with(queued, report()).build().loadAnswer();

    assertThat(answer.firstLine()).startsWith("PASSED").contains("\"pay\" failed 2 of 300 times");
    assertThat(answer.next().toString()).contains("channels(").doesNotContain("log");
  }

  @Test
  void pointsToTheLogFromWhenTheFirstPollThatGaveUpBegan() throws Exception {
    buyers()
        .scenario(
            "convert",
            it ->
                it.poll(
                    "converted",
                    ofSeconds(1),
                    ofSeconds(15),
                    () -> {
                      call(it, "state", 40);
                      return it.number() < 120;
                    },
                    isDone -> isDone));

    assertThat(report().build().loadAnswer().next().toString())
        .containsPattern("log, from 10:15:1[12] UTC")
        .contains("--jvm")
        .doesNotContain("orca check");
  }

  @Test
  void pointsToTheLogFromAnOutageAndNotFromAnEarlierStrayError() throws Exception {
    buyers()
        .scenario(
            "buy", it -> call(it, "pay", 40, it.number() == 5 || it.number() > 254 ? 502 : 200))
        .threshold(FEW_ERRORS);

    assertThat(report().build().loadAnswer().next().toString()).contains("from 10:15:24 UTC");
  }

  @Test
  void pointsToTheLogFromTheFirstErrorsAndNotTheCommonest() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> call(it, "pay", 40, it.number() < 105 ? 200 : it.number() < 150 ? 500 : 502))
        .threshold(FEW_ERRORS);

    assertThat(report().build().loadAnswer().next().toString()).contains("from 10:15:09 UTC");
  }

  @Test
  void failsOnAStall() throws Exception {
    plan.load("clerks", users(5).hold(ofSeconds(30)))
        .scenario("work", it -> call(it, "search", run.millis() / 1_000 == 14 ? 7_000 : 200))
        .threshold(Metric.p99().eachRequest().below(ofSeconds(1)).over(ofSeconds(10)));

    RunReportDataBuilder report = report();

    assertAnswer("failed-stall", report);
    assertThat(report.build().thresholds().getFirst().period().orElseThrow().from())
        .isEqualTo(report.build().faults(Fault.Stall.class).getFirst().since());
  }

  @Test
  void keepsTheUnitOfTheLoad() throws Exception {
    plan.load("readers", LoadProfile.arrivalRate(Rate.perHour(18_000)).hold(ofSeconds(30)))
        .scenario("read", it -> call(it, "article", 1_900))
        .threshold(p95().below(ofSeconds(1)));

    assertAnswer("failed-per-hour", report());
  }

  @ParameterizedTest
  @CsvSource({
    "failed-deployment, 502, 10, 13, 1",
    "failed-expired-token, 401, 12, 99, 1",
    "failed-rate-limit, 429, 0, 99, 3",
    "failed-not-found, 404, 0, 99, 4"
  })
  void explainsAStatus(String name, int status, int from, int until, int every) throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              long second = run.millis() / 1_000;
              boolean fails = second >= from && second < until && it.number() % every == 0;
              call(it, it.number() % 2 == 0 ? "orders" : "cart", 40, fails ? status : 200);
            })
        .threshold(FEW_ERRORS);

    assertAnswer(name, report());
  }

  @Test
  void countsRepeatsAfterA401() throws Exception {
    buyers().scenario("buy", this::buy).threshold(FEW_ERRORS);

    assertAnswer(
        "passed-with-renewed-tokens", report().counters(Map.of("http retries after 401", 12L)));
  }

  @Test
  void showsTheLargestCountersOfTheTestAndAnExemptedStep() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              buy(it);
              it.step("chat", () -> run.sleep(10_000));
              it.count("tokens", 300);
              it.count("kafka messages sent", 3);
              it.count("answers", 2);
              it.count("orders", 1);
              it.count("http resources", 500);
              it.count("confirmations unknown", 500);
            })
        .threshold(p95().eachRequest().except("chat").below(ofMillis(500)));

    assertAnswer("passed-with-counters", report());
  }

  @Test
  void keepsOneLateTimeoutOutOfTheRateOfACounter() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              if (it.number() == 290) {
                it.step("pay", (Iteration.Action) this::timeOutAfter25Seconds);
              }
              buy(it);
              it.count("orders", 1);
            })
        .threshold(FEW_ERRORS);

    assertAnswer("passed-with-counter-and-late-timeout", report());
  }

  @Test
  void includesFeedsThatOutlastTheLoadInTheRateOfACounter() throws Exception {
    buyers()
        .scenario(
            "listen",
            it -> {
              call(it, "prices", 40);
              it.pause(ofSeconds(20));
              it.count("prices", 200);
            });

    assertAnswer("passed-with-counter-of-feeds", report());
  }

  @Test
  void givesTheRateOfALinkThatStaysFullAfterTheLoad() throws Exception {
    buyers()
        .scenario(
            "view",
            it -> {
              ClientRequest picture = ClientIteration.of(it).request("picture");
              picture.run(
                  () -> {
                    run.sleep(199 + 100 * it.number()); // one download ends every 200 ms
                    picture.responded("200", 0, 400_000);
                    return true;
                  });
            })
        .threshold(p95().below(ofSeconds(1)));

    assertAnswer("failed-full-link", report());
  }

  private void timeOutAfter25Seconds() throws Exception {
    run.sleep(25_000);
    throw new TimeoutException("no response within 25 s");
  }

  @Test
  void writesTheNextStepForJUnit() throws Exception {
    launch = Launch.by(Launch.Tool.JUNIT_ANNOTATION);
    buyers().scenario("buy", it -> call(it, "log in", 2_400)).threshold(QUICK);

    assertAnswer("failed-under-junit", report());
  }

  @Test
  void writesTheNextStepForMaven() throws Exception {
    launch = new Launch(Launch.Tool.MAVEN, "mvn orca:run", "", "mvn orca:check", "target/orca");
    buyers().scenario("buy", it -> call(it, "log in", 2_400)).threshold(QUICK);

    assertAnswer("failed-under-maven", report());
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
                              "cannot connect to http://localhost:8080: connection refused");
                        }))
        .threshold(QUICK);

    RunReportDataBuilder report = report();
    assertAnswer("failed-unreachable", report);

    List<String> targets = List.of("https://shop.example", "https://login.example");
    report.info(RunInfoData.toBuilder(report.build().info()).targets(targets).build());
    assertThat(TextSummary.of(report.build()).text())
        .contains("a server of shop could not be reached");
  }

  @Test
  void failsBetweenRequests() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              buy(it);
              if (it.number() % 4 == 0) {
                throw thrownAt(31);
              }
            });

    assertAnswer("failed-between-requests", report());
  }

  @Test
  void failsInAGroupForAWhile() throws Exception {
    buyers()
        .scenario(
            "buy",
            it ->
                it.step(
                    "checkout",
                    () -> {
                      buy(it);
                      if (it.number() / 100 == 1) {
                        throw thrownAt(31);
                      }
                    }))
        .threshold(FEW_ERRORS);

    assertAnswer("failed-in-group", report());
  }

  @Test
  void blamesNeitherSideIfIterationsFailBeforeTheirFirstRequest() throws Exception {
    buyers()
        .scenario(
            "buy",
            _ -> {
              throw thrownAt(31);
            });

    StyledAnswer answer = RunAnswer.of(report().build());
    assertThat(answer.headline())
        .isEqualTo(
            "the run of shop had failures at 10 arrivals a second: scenario \"buy\" failed 300 of"
                + " 300 times");
    assertThat(answer.cause().getFirst().text()).startsWith("An iteration failed at Shop.java:31");
  }

  @Test
  void namesNoLineIfIterationsFailAtSeveral() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              buy(it);
              throw thrownAt(it.number() % 3 == 0 ? 31 : 32);
            });

    assertThat(RunAnswer.of(report().build()).headline())
        .endsWith("scenario \"buy\" failed 300 of 300 times, but no request failed");
  }

  @Test
  void doesNotCallTheFailuresOfTwoGroupsFailedRequests() throws Exception {
    buyers()
        .scenario(
            "buy",
            it ->
                it.step(
                    it.number() % 2 == 0 ? "checkout" : "search",
                    () -> {
                      buy(it);
                      throw thrownAt(31);
                    }))
        .threshold(FEW_ERRORS);

    assertThat(RunAnswer.of(report().build()).headline())
        .endsWith("failed 150 of 150 times in scenario \"buy\", but no request failed");
  }

  @Test
  void namesACheckThatFailsAsOftenAsAnUnrelatedError() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              it.check("has a title", false);
              it.step(
                  "pay",
                  () -> {
                    throw thrownAt(31);
                  });
            });

    assertThat(RunAnswer.of(report().build()).headline())
        .contains(
            "\"pay\" failed 300 of 300 times", "check \"has a title\" failed 300 of 300 times");
  }

  private static Exception thrownAt(int line) {
    Exception failure = new IllegalStateException("the receipt has no order number");
    failure.setStackTrace(
        new StackTraceElement[] {new StackTraceElement("Shop", "buy", "Shop.java", line)});
    return failure;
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

  /** Every fourth request fails with its check, and the check fails as often by itself. */
  private Plan.Builder checksFailWithAndWithoutTheirRequests() {
    return buyers()
        .scenario(
            "buy",
            it -> {
              try {
                call(it, "pay", 90, it.number() % 4 == 0 ? 500 : 200);
              } catch (Refusal _) {
                // as with continueOnFailure()
              }
              it.check("has a price", it.number() % 4 > 1);
            })
        .threshold(errorRate().below(0.3));
  }

  @Test
  void countsACheckAsTheDefaultDoes() throws Exception {
    checksFailWithAndWithoutTheirRequests();
    RunReportDataBuilder report = report();

    assertAnswer("failed-check-and-request", report);
    assertThat(TextSummary.of(report.build()).text())
        .containsIgnoringWhitespaces("buy  has a price  150  75  75");
  }

  @Test
  void countsACheckAsThePlansThresholdDoes() throws Exception {
    checksFailWithAndWithoutTheirRequests().threshold(Metric.checkRate("has a price").atLeast(0.9));

    assertThat(TextSummary.of(report().build()).brief())
        .containsIgnoringWhitespaces("check \"has a price\" failed 150 of 300 times")
        .containsIgnoringWhitespaces("check \"has a price\" 150 of 300")
        .doesNotContain("of 225", "only the request");
  }

  @Test
  void failsOnALeak() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              buy(it);
              it.record("own marks seen", true);
              it.check("no leaks", it.number() != 120);
            });

    assertAnswer("failed-leak", report());
  }

  @Test
  void cannotJudgeLeaksWithoutOwnMarks() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              buy(it);
              it.record("own marks seen", false);
              it.check("no leaks", true);
            });

    assertAnswer("inconclusive-without-own-marks", report());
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

    assertAnswer("inconclusive-cut-off", report());
  }

  @Test
  void failsOnOneRequestThatHangs() throws Exception {
    plan.load("buyers", users(3).hold(ofSeconds(60)))
        .scenario(
            "buy",
            it -> {
              call(it, "catalog", 40);
              it.step(
                  "pay",
                  () -> {
                    boolean hangs = run.millis() >= 35_000;
                    run.sleep(hangs ? 10_000 : 90);
                    if (hangs) {
                      throw new SocketTimeoutException("no response within 10 s");
                    }
                  });
            })
        .threshold(FEW_ERRORS);

    assertAnswer("failed-one-request-hangs", report());
  }

  @Test
  void namesTheThresholdThatReplacesADefault() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              call(it, "catalog", 40);
              it.check("has items", it.number() % 2 == 0);
            })
        .threshold(FEW_ERRORS);

    assertAnswer("failed-default-beside-limit", report());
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
  void suspectsNoRestartIfStreamsAreRejected() throws Exception {
    buyers()
        .scenario(
            "chat",
            it -> {
              call(it, "connect", 40);
              ClientIteration.of(it).opened("grpc").lost("NOT_FOUND");
              IOException rejection = new IOException("NOT_FOUND: no such topic");
              rejection.setStackTrace(new StackTraceElement[0]); // or the answer names this line
              throw rejection;
            });

    assertAnswer("failed-rejected-streams", report());
  }

  @Test
  void saysHowManyUsersOfAFullRoomWereConnected() throws Exception {
    plan.load("guests", users(20).hold(ofSeconds(30)))
        .scenario(
            "chat",
            it -> {
              call(it, "connect", 40);
              ClientIteration client = ClientIteration.of(it);
              ConnectionRecorder socket = client.opened("websocket");
              if (it.user() < 5) {
                it.pause(ofSeconds(30));
                socket.closed();
              } else {
                socket.ended("close code 1000");
                it.count(BuiltInCounters.holdsEndedEarly("websocket"), 1);
                it.pause(ofSeconds(1));
              }
            });

    assertAnswer("passed-with-full-room", report());
  }

  @Test
  void failsOnASlowWaitWithAFastTrigger() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              ClientIteration client = ClientIteration.of(it);
              ConnectionRecorder news = client.opened("sse");
              client
                  .request("notified")
                  .asWait()
                  .run(
                      () -> {
                        call(it, "order", 40);
                        run.sleep(1_960);
                        return "shipped";
                      });
              news.closed();
            })
        .threshold(p95().below(ofMillis(500)));

    assertAnswer("failed-slow-wait", report());
  }

  /** Only timeouts follow the load, which is no outage. Nor is a lost message a slow one. */
  @Test
  void failsOnLostMessages() throws Exception {
    plan.load("buyers", LoadProfile.arrivalRate(perSecond(10)).hold(ofSeconds(10)))
        .scenario("buy", it -> confirm(it, it.number() % 5 == 0 ? Long.MAX_VALUE : 20));

    assertAnswer("failed-lost-messages", report());
  }

  @ParameterizedTest
  @CsvSource({
    "backlog, let Orca watch its threads, true",
    "stuck, let Orca watch its threads, true",
    "silent, Repeat a failed iteration, false",
    "silent, let Orca watch its threads, false"
  })
  void callsMissingMessagesSlowOnlyWithEvidence(String listener, String next, boolean isSlow)
      throws Exception {
    buyers()
        .scenario(
            "buy",
            it ->
                confirm(
                    it,
                    switch (listener) {
                      case "backlog" -> run.millis() / 2;
                      case "stuck" -> run.millis() < 10_000 ? 20 : Long.MAX_VALUE;
                      default -> Long.MAX_VALUE;
                    }));

    Answer answer = report().build().loadAnswer();

    assertThat(answer.next().toString()).contains(next);
    assertThat(answer.cause().toString().contains("slow")).isEqualTo(isSlow);
  }

  /** Places an order, and waits at most 6 s for a confirmation that follows it by some time. */
  private void confirm(Iteration it, long millis) throws Exception {
    ClientIteration.of(it)
        .request("confirmed")
        .timeout(ofSeconds(6))
        .asWait()
        .run(
            () -> {
              call(it, "order", 40);
              run.sleep(Math.min(millis, 5_960));
              if (millis < 5_960) {
                return "confirmed";
              }
              var timeout = new WaitTimeoutException("no reply in confirmations within 6 s", "");
              timeout.setStackTrace(new StackTraceElement[0]);
              throw timeout;
            });
  }

  @Test
  void listsASlowPollButNoOrdinaryGroup() throws Exception {
    buyers()
        .scenario(
            "buy",
            it ->
                it.step(
                    "checkout",
                    () -> {
                      call(it, "order", 200);
                      it.pause(ofSeconds(1));
                      var states = List.of("open", "paid").iterator();
                      it.poll(
                          "paid",
                          ofSeconds(2),
                          ofSeconds(10),
                          () -> {
                            call(it, "state", 40);
                            return states.next();
                          },
                          "paid"::equals);
                    }))
        .threshold(p95().below(ofMillis(500)));

    assertAnswer("passed-with-slow-poll", report());
  }

  @Test
  void failsWithoutData() throws Exception {
    buyers().scenario("buy", this::buy).threshold(p95().step("payment").below(ofSeconds(1)));

    assertAnswer("inconclusive-no-data", report());
  }

  @Test
  void isUndecided() throws Exception {
    run.throttle(ofMillis(25), ofMillis(188), ofSeconds(30));
    buyers()
        .scenario("buy", it -> call(it, "catalog", it.number() % 2 == 0 ? 195 : 40))
        .threshold(p95().below(ofMillis(200)));

    RunReportDataBuilder report = report();
    assertAnswer("invalid-undecided", report);

    TargetMetric threads = new TargetMetric("shop", "threads", TargetMetric.Kind.RUNNING, "");
    Finding finding =
        FindingData.builder("Cart.sum (line 9) was using the CPU", threads, 0.3)
            .kind(Finding.Kind.CPU)
            .method(Optional.of("Cart.sum"))
            .label(Optional.of("Cart.sum (line 9)"))
            .build();
    assertAnswer("invalid-undecided-with-cause", probed(report).findings(List.of(finding)));
  }

  @Test
  void passesAlthoughOrcaWasFrozen() throws Exception {
    run.throttle(ofMillis(900), ofMillis(2_150), ofSeconds(30));
    buyers().scenario("buy", this::buy).threshold(FEW_ERRORS);

    assertAnswer("passed-frozen", report());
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
    String text = "Tickets.chargeCard (line 52) held a lock while sleeping";

    assertAnswer(
        "failed-with-cause",
        report()
            .findings(
                List.of(
                    FindingData.builder(text, threads, 1)
                        .evidence(
                            List.of(
                                "26 threads were waiting for a lock (HashMap)",
                                "called from Tickets.handle (line 34)",
                                "while p95 was above 2 s"))
                        .kind(Finding.Kind.LOCK)
                        .label(Optional.of("Tickets.chargeCard (line 52)"))
                        .build())));
  }

  @Test
  void showsStatementsAndPlacesWithoutAFinding() throws Exception {
    buyers().scenario("buy", it -> call(it, "log in", 2_400)).threshold(QUICK);

    assertAnswer("failed-without-cause", probed(report()));
  }

  @Test
  void showsNoStatementsOrPlacesInAPass() throws Exception {
    buyers().scenario("buy", this::buy).threshold(QUICK);

    assertThat(RunAnswer.of(probed(report()).build()).figures())
        .extracting(Figures::title)
        .doesNotContain("statements", "places");
  }

  private static RunReportDataBuilder probed(RunReportDataBuilder report) {
    Optional<String> none = Optional.empty();
    var place = new Profile.CodePlace("Mail.send (line 7)", none, "sleeping", none, none, 0.7, 0);
    String search =
        "select o1_0.id,o1_0.address,o1_0.city,o1_0.first_name,o1_0.last_name from owners o1_0"
            + " where o1_0.last_name like ? escape ? order by o1_0.id fetch first ? rows only";
    OptionalDouble iterations = OptionalDouble.of(200);
    return report
        .probes(List.of(new ProbeResult("JvmProbe", true), new ProbeResult("PostgresProbe", true)))
        .profiles(
            List.of(new ProfileData("shop", 9, 0, 0, Duration.ZERO, List.of(place), List.of())))
        .statements(
            List.of(
                new StatementResultData(search, 200, 1_000, 4_000, 1_900, iterations, Map.of()),
                new StatementResultData(
                    "update stock set amount = ? where id = ?",
                    400,
                    400,
                    2_400,
                    120,
                    iterations,
                    Map.of()),
                new StatementResultData("COMMIT", 200, 0, 0, 4, iterations, Map.of())));
  }

  @ParameterizedTest
  @CsvSource({
    "passed-recovered, 19, false",
    "passed-recovered-from-hang, 19, true",
    "failed-recovered-late, 27, false",
    "failed-recovered-late-from-hang, 27, true",
    "failed-never-recovered, 99, false"
  })
  void saysHowSoonTheServiceRecovered(String name, int back, boolean hangs) throws Exception {
    plan.load("buyers", ARRIVALS.hold(ofSeconds(10)).maxInFlight(50, ArrivalRate.WhenFull.DROP))
        .scenario(
            "buy",
            it -> {
              call(it, "catalog", 40);
              long down = run.millis() < 5_000 ? 0 : Math.max(0, back * 1_000L - run.millis());
              call(it, "pay", 20 + (hangs ? down : 0), down > 0 && !hangs ? 502 : 200);
            })
        .disrupt("restart the database", ofSeconds(5), () -> {})
        .threshold(recovery("restart the database").below(ofSeconds(20)))
        .threshold(QUICK)
        .threshold(FEW_ERRORS);

    assertAnswer(name, report());
  }

  @ParameterizedTest
  @CsvSource({
    "passed-recovered-from-wrong-answers, check, 8, 20, false",
    "passed-kept-up-with-errors, error, 8, 8.2, false",
    "passed-during, none, 0, 0, true",
    "failed-during, error, 8, 8.2, true",
    "failed-too-slow-during, slow, 8, 14, true",
    "failed-never-recovered-from-slowness, slow, 8, 99, false",
    "failed-never-recovered-from-wrong-answers, check, 8, 99, false",
    "failed-before-the-disruption, error, 2, 99, false"
  })
  void showsWhatWentWrongAroundADeployment(
      String name, String harm, double from, double until, boolean demands) throws Exception {
    plan.load("buyers", ARRIVALS.hold(ofSeconds(10)))
        .scenario(
            "buy",
            it -> {
              String now = run.millis() >= from * 1e3 && run.millis() < until * 1e3 ? harm : "";
              call(it, "catalog", now.equals("slow") ? 3_000 : 40, now.equals("error") ? 502 : 200);
              it.check("has items", !now.equals("check"));
            })
        .disrupt("deploy", ofSeconds(8), () -> {})
        .threshold(recovery("deploy").below(ofSeconds(20)))
        .threshold(p95().below(ofSeconds(1)))
        .threshold(FEW_ERRORS);
    if (demands) {
      plan.threshold(errorRate().atMost(0).during("deploy"))
          .threshold(p95().below(ofSeconds(2)).during("deploy"));
    }

    assertAnswer(name, report());
  }

  @Test
  void givesTheRangeOfARecoveryThatUsersPausedThrough() throws Exception {
    plan.load("buyers", users(6).hold(ofSeconds(70)).pauseBetween(ofSeconds(22), ofSeconds(22)))
        .scenario("buy", it -> call(it, "pay", 20, run.millis() / 10_000 == 2 ? 502 : 200))
        .disrupt("restart", ofSeconds(10), () -> {})
        .threshold(recovery("restart").below(ofSeconds(20)));

    assertAnswer("inconclusive-recovery", report());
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
        "INCONCLUSIVE | INCOMPLETE | the run continued without drone-2"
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
  @CsvSource({"failed-wrong-password, true", "failed-two-faults, false"})
  void showsOneDefaultForEachFault(String name, boolean hasTitle) throws Exception {
    plan.load("clerks", users(5).hold(ofSeconds(30)))
        .scenario(
            "work",
            it -> {
              call(it, "login page", 100);
              it.check("has a title", hasTitle);
              it.step(
                  "log in",
                  (Iteration.Action)
                      () -> {
                        run.sleep(900);
                        it.require("log in: redirected", false);
                      });
            })
        .threshold(FEW_ERRORS);
    RunReportDataBuilder report = report();

    assertAnswer(name, report);
    assertThat(TextSummary.of(report.build()).text()).doesNotContain("pass rate of \"log");
  }

  @Test
  void marksAnUndecidedRequestAboveItsLimit() throws Exception {
    run.throttle(ofMillis(25), ofMillis(188), ofSeconds(30));
    buyers()
        .scenario(
            "buy",
            it -> {
              call(it, "catalog", it.number() % 2 == 0 ? 195 : 40);
              call(it, "cart", 10);
              call(it, "pay", 2_000);
            })
        .threshold(p95().eachRequest().below(ofMillis(200)));

    assertAnswer("failed-beside-undecided", report());
  }

  @ParameterizedTest
  @CsvSource({"5, 'log, from 10:15:16 UTC'", "14, orca find Shop.java", "30, orca find Shop.java"})
  void pointsToTheLogOnlyIfTheLoadWasSteady(int rampSeconds, String next) throws Exception {
    plan.load("clerks", users(1).rampTo(10, ofSeconds(rampSeconds)).hold(ofSeconds(20)))
        .scenario("work", it -> call(it, "search", run.millis() < 15_000 ? 200 : 1_200))
        .threshold(p95().below(ofSeconds(1)));
    RunReport report = report().probes(List.of(new ProbeResult("JvmProbe", true))).build();

    assertThat(report.loadAnswer().next().toString()).contains(next);
  }

  @Test
  void sumsTheOpenConnectionsOfEachProtocol() throws Exception {
    plan.load("readers", LoadProfile.users(10).hold(ofSeconds(30)))
        .scenario("read", this::listen)
        .load("guests", LoadProfile.users(6).hold(ofSeconds(15)))
        .scenario("visit", this::listen);
    assertAnswer("passed-with-connections-of-two-scenarios", report());
  }

  private void listen(Iteration it) throws Exception {
    ConnectionRecorder socket = ClientIteration.of(it).opened("websocket");
    ConnectionRecorder news = ClientIteration.of(it).opened("sse");
    call(it, "join", 100);
    it.pause(ofMillis(900));
    news.closed();
    socket.closed();
  }

  @Test
  void claimsNoOutageWhileSomeRequestsSucceed() throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> call(it, "pay", 40, it.number() < 120 || it.number() % 50 == 0 ? 200 : 502))
        .threshold(FEW_ERRORS);
    assertAnswer("failed-mostly-to-the-end", report());
  }

  private Plan.Builder buyers() {
    return plan.load("buyers", ARRIVALS);
  }

  private void buy(Iteration it) throws Exception {
    call(it, "catalog", 40);
    call(it, "pay", 90);
  }

  private void call(Iteration it, String step, long millis) throws Exception {
    call(it, step, millis, 200);
  }

  private void call(Iteration it, String step, long millis, int status) throws Exception {
    it.step(
        step,
        () -> {
          run.sleep(millis);
          if (status != 200) {
            throw new Refusal(step, status);
          }
        });
  }

  private RunReportDataBuilder report() throws Exception {
    return report(1);
  }

  private RunReportDataBuilder report(int drones) throws Exception {
    RunReport report = run.run(plan.build(), drones);
    return RunReportData.toBuilder(report)
        .elapsed(ofMillis(run.millis()))
        .info(
            RunInfoData.toBuilder(report.info())
                .startedAt(Instant.parse("2027-01-04T10:15:00Z"))
                .targets(List.of("http://localhost:8080"))
                .seed(42)
                .launch(launch)
                .build());
  }

  private static void assertAnswer(String name, RunReportDataBuilder report) throws IOException {
    Gallery.assertIs(name, TextSummary.of(report.build()));
  }

  @ParameterizedTest
  @CsvSource({
    "failed-one-workload-left, 0, 6, true",
    "failed-some-left-at-once, 0, 3, true",
    "failed-some-left-midway, 60, 3, true",
    "failed-logins-recovered, 0, 3, false"
  })
  void saysThatErrorsEndedOnlyIfTheirUsersStayed(
      String name, int first, int refused, boolean leaves) throws Exception {
    buyers()
        .scenario("buy", this::buy)
        .load("clerks", users(6).hold(ofSeconds(30)))
        .scenario(
            "work",
            it -> {
              boolean isRefused = it.number() >= first && it.number() < first + refused;
              try {
                call(it, "log in", 900, isRefused ? 401 : 200);
              } catch (Refusal _) {
                if (leaves) {
                  it.leave("the login failed");
                }
              }
            })
        .threshold(errorRate().step("log in").below(0.01))
        .threshold(failedTime("clerks").atMost(0.9));

    assertAnswer(name, report());
  }

  @Test
  void recognisesASuspensionOnABusyMachine() throws Exception {
    run.throttle(ofMillis(80), ofMillis(20), ofSeconds(30));
    run.throttle(ofSeconds(7), ofSeconds(5), ofSeconds(10));
    buyers().scenario("buy", this::buy).threshold(FEW_ERRORS);
    RunReport report = report().build();

    assertThat(report.loadAnswer().trustText()).contains("suspended").doesNotContain("busy");
    assertThat(report.thresholds())
        .extracting(ThresholdResult::explanation)
        .contains("the iterations that Orca never started could change this");
  }

  @Test
  void recognisesASuspensionForMostOfTheRun() throws Exception {
    run.throttle(ofSeconds(20), ofSeconds(5), ofSeconds(10));
    plan.load("clerks", users(5).hold(ofSeconds(30)))
        .scenario("work", it -> call(it, "search", 200));

    assertThat(report().build().loadAnswer().trustText())
        .contains("suspended")
        .doesNotContain("busy");
  }

  @ParameterizedTest
  @CsvSource({
    "failed-all-left-in-warm-up, 0",
    "failed-all-left-midway, 20",
    "failed-all-left-late, 55"
  })
  void endsEarlyAndSetsNoBaselineOnceAllUsersHaveLeft(
      String name, int second, @TempDir Path baseline) throws Exception {
    plan.load("clerks", users(5).hold(ofSeconds(65)).warmUp(ofSeconds(5)))
        .scenario(
            "work",
            it -> {
              try {
                call(it, "log in", 200, run.millis() >= second * 1_000L ? 401 : 200);
              } catch (Refusal _) {
                it.leave("the login failed");
              }
            })
        .threshold(throughput().above(perSecond(22)))
        .threshold(p95().below(ofSeconds(1)).from(ofSeconds(40)));

    RunReportDataBuilder report = report();

    assertAnswer(name, report);
    assertThat(Baseline.in(baseline).accepting().check(report.build()).exitCode()).isEqualTo(99);
    assertThat(baseline.toFile().list()).containsExactly("history");
  }

  @ParameterizedTest
  @CsvSource({"inconclusive-slow-lookup, 500", "passed-with-slow-lookup, 9000"})
  void pointsToTheNameServerAfterASlowLookup(String name, int limit) throws Exception {
    buyers().scenario("buy", it -> callAfterLookup(it, 40)).threshold(p95().below(ofMillis(limit)));

    assertAnswer(name, report());
  }

  @Test
  void blamesALookupThatTookMostOfAShortRun() throws Exception {
    plan.load("buyers", LoadProfile.arrivalRate(perSecond(10)).hold(ofSeconds(10)))
        .scenario("buy", it -> callAfterLookup(it, 40))
        .threshold(p95().below(ofMillis(500)));

    assertThat(report().build().loadAnswer().next().toString()).contains("name server");
  }

  @Test
  void doesNotBlameASlowLookupForAServiceThatStaysSlow() throws Exception {
    buyers().scenario("buy", it -> callAfterLookup(it, 600)).threshold(p95().below(ofMillis(500)));

    assertThat(report().build().loadAnswer().toString()).doesNotContain("name server", "DNS");
  }

  @ParameterizedTest
  @CsvSource({"failed-on-one-drone, true", "failed-far-drone, false"})
  void namesTheDroneThatDiffers(String name, boolean isFirewalled) throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              boolean isThird = it.number() % 3 == 2;
              it.step(
                  "pay",
                  () -> {
                    if (isThird && isFirewalled) {
                      ConnectException refused = new ConnectException("Connection refused");
                      refused.setStackTrace(new StackTraceElement[0]);
                      throw refused;
                    }
                    run.sleep(isThird ? 190 : 40);
                  });
            })
        .threshold(p95().below(ofMillis(100)));

    assertAnswer(name, report(3));
  }

  @Test
  void namesAStarvedDrone() throws Exception {
    RunReport report = frozen(3).build();
    List<DroneResult> drones = new ArrayList<>(report.drones());
    drones.replaceAll(
        it ->
            it.number() == 0
                ? it
                : DroneResultData.toBuilder(it)
                    .lagMicros(Distribution.EMPTY)
                    .wakeUpLagMicros(Distribution.EMPTY)
                    .build());
    Fault busy = new Fault.MachineBusy(0.99, Optional.of("drone-1"));

    assertThat(report.loadAnswer().next().toString()).doesNotContain("drone-");
    assertAnswer(
        "invalid-starved-drone", with(busy, RunReportData.toBuilder(report).drones(drones)));
  }

  @ParameterizedTest
  @CsvSource({"invalid-held-threads, false, 0.2", "invalid-service-in-same-jvm, true, 1"})
  void saysThatOtherCodeHoldsTheThreads(String name, boolean hostsService, double busy)
      throws Exception {
    RunReportDataBuilder report = frozen(1);
    Fault held = new Fault.ThreadsHeld("drone-1", hostsService, OptionalDouble.of(busy), 2);

    assertAnswer(name, with(held, report));
  }

  @Test
  void asksOnlyForProcessorsIfTheyWereBusy() throws Exception {
    RunReport report = with(new Fault.MachineBusy(0.99, Optional.empty()), frozen(1)).build();

    assertThat(report.loadAnswer().next().toString())
        .contains("more free processors")
        .doesNotContain("virtual threads");
  }

  private RunReportDataBuilder frozen(int drones) throws Exception {
    run.throttle(ofMillis(800), ofMillis(200), ofSeconds(30));
    plan.load("buyers", users(6).hold(ofSeconds(30)))
        .scenario("buy", this::buy)
        .threshold(p95().below(ofMillis(500)));
    return report(drones);
  }

  /** The first lookup ends 7 s into the run. */
  private void callAfterLookup(Iteration it, long millis) throws Exception {
    long lookup = Math.max(0, 7_000 - run.millis());
    it.step(
        "pay",
        () -> {
          run.sleep(lookup + millis);
          it.recordPhase("pay", Phase.DNS.label(), ofMillis(lookup));
        });
  }

  @Test
  void saysThatStallsRecur() throws Exception {
    plan.load("buyers", LoadProfile.arrivalRate(perSecond(10)).hold(ofSeconds(65)))
        .scenario(
            "buy",
            it -> {
              long ofJob = 14_000 - run.millis() % 20_000;
              call(it, "reserve", ofJob > 0 && ofJob < 3_000 ? (int) ofJob : 10);
            })
        .threshold(p95().below(ofMillis(500)));

    assertAnswer("failed-recurring-stalls", report());
  }

  @ParameterizedTest
  @CsvSource({
    "25, 3000, true",
    "25, 25, false",
    "5, 50, false",
    "600, 5, false",
    "600, 600, false"
  })
  void explainsErrorsByAFindingOnlyIfTheyCameLate(int success, int failure, boolean isExplained)
      throws Exception {
    buyers()
        .scenario(
            "buy",
            it -> {
              call(it, "export", 2_000);
              boolean fails = it.number() > 100;
              call(it, "pay", fails ? failure : success, fails ? 500 : 200);
            })
        .threshold(FEW_ERRORS);
    TargetMetric threads = new TargetMetric("shop", "threads", TargetMetric.Kind.WAITING, "");
    Finding leak =
        FindingData.builder("connections may have leaked", threads, 1)
            .kind(Finding.Kind.CONNECTION_LEAK)
            .build();

    var answer = report().findings(List.of(leak)).build().loadAnswer();

    assertThat(answer.cause().getFirst().text()).contains("\"pay\" failed");
    assertThat(answer.cause().getLast().text().contains("leaked")).isEqualTo(isExplained);
    assertThat(answer.next().getFirst().text())
        .contains(isExplained ? "try-with-resources" : "the service's log");
  }
}
