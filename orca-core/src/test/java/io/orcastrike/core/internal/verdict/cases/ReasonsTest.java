package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.p95;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.Breach;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import io.orcastrike.result.internal.wording.ThresholdLabels;
import java.util.List;

/** The names and figures beside a verdict are true. */
class ReasonsTest extends Cases {
  @Case
  void excusesNoMoreThanTheLag(int drones) throws Exception {
    // A freeze of 25 ms can delay both the start and the end of a call, but cannot explain 85 ms.
    run.throttle(ofMillis(25), ofMillis(188), ofSeconds(30));
    plan.load("api", open(30, 15).warmUp(ofSeconds(3)))
        .scenario("call", it -> call(it, "catalog", it.number() % 12 == 0 ? 235 : 40))
        .threshold(p95().below(ofMillis(150)))
        .threshold(p95().below(ofMillis(220)));

    RunReport report = assertFails(drones, Kind.LATENCY);

    assertThat(failed(report)).singleElement().returns(150.0, ThresholdResult::bound);
    ThresholdResult near = report.thresholds().get(1);
    assertThat(near.state()).isEqualTo(ThresholdResult.State.UNDECIDED);
    assertThat(near.observedTime().orElseThrow()).isBetween(ofMillis(235), ofMillis(262));
    assertThat(near.bestCaseTime().orElseThrow()).isBetween(ofMillis(150), ofMillis(220));
    assertThat(near.explanation())
        .contains(new ThresholdLabels(near).value(near.bestCase().orElseThrow()));
    assertThat(report.validity()).isEqualTo(Validity.UNDECIDED);
    assertThat(new Breach(report, near).inFull())
        .startsWith("undecided: ")
        .contains("limit 220 ms");
    assertThat(report.reasons().getFirst())
        .contains("limit 150 ms")
        .doesNotContain("undecided", "by default");
  }

  @Case
  void doesNotBlameTheTargetForTheGapThatAFreezeLeavesAJourneyLater(int drones) throws Exception {
    run.throttle(ofMillis(900), ofSeconds(15), ofSeconds(20));
    plan.load("guests", open(20, 40).warmUp(ofSeconds(12)))
        .scenario(
            "stay",
            it -> {
              call(it, "home", 5);
              it.pause(ofMillis(10_500));
            })
        .threshold(Metric.throughput().iterations().above(Rate.perSecond(19)).over(ofSeconds(3)));

    assertVerdict(drones, Verdict.INVALID);
  }

  @Case
  void doesNotBlameTheTargetForArrivalsDroppedWhileCatchingUp(int drones) throws Exception {
    run.throttle(ofMillis(400), ofSeconds(5), ofSeconds(40));
    plan.load("api", open(60, 40).maxInFlight(6, ArrivalRate.WhenFull.DROP))
        .scenario("call", it -> call(it, "home", 20))
        .threshold(Metric.throughput().above(Rate.perSecond(59)));

    assertVerdict(drones, Verdict.INVALID);
  }

  @Case
  void saysThatAFigureIsThatOfAWindow(int drones) throws Exception {
    plan.load("shoppers", users(20).hold(ofSeconds(21)))
        .scenario(
            "browse",
            it -> {
              for (String page : List.of("catalog", "product")) {
                call(it, page, now() > 7 && now() < 14 ? 14_000 - run.millis() : 40);
                it.pause(ofMillis(300), ofMillis(700));
              }
            })
        .threshold(p95().below(ofMillis(500)).over(ofSeconds(10)));

    assertThat(reasons(assertFails(drones, Kind.LATENCY))).containsAnyOf("window", "worst");
  }

  @Case
  void givesThePeriodOfTheRequestThatItShows(int drones) throws Exception {

    plan.load("people", users(10).hold(ofSeconds(10)))
        .scenario(
            "visit",
            it -> {
              for (int i = 0; i < 8; i++) {
                call(it, "list", 900);
              }
              call(it, "export", 5000);
            })
        .threshold(p95().eachRequest().below(ofMillis(500)));

    ThresholdResult result = failed(assertFails(drones, Kind.LATENCY)).getFirst();
    assertThat(result.step()).hasValue("export");
    assertThat(result.requests())
        .map(each -> each.period().orElseThrow().from().toSeconds())
        .containsExactly(12L, 0L);
    assertThat(result.period()).isEqualTo(result.requests().getFirst().period());
  }

  @Case
  void namesBothScenariosThatFailAlike(int drones) throws Exception {
    loseSockets();

    assertThat(reasons(assertFails(drones, Kind.LOST_CONNECTIONS))).contains("chat", "alerts");
  }

  @Case
  void warnsOfBothScenariosThatFailAlike(int drones) throws Exception {
    loseSockets()
        .load("viewers", open(20, 10))
        .scenario(
            "watch",
            it -> {
              call(it, "connect", 1);
              ClientIteration.of(it).opened("websocket").closed();
            })
        .threshold(Metric.lostConnections().below(0.5));

    assertThat(reasons(assertPasses(drones, Part.SERVICE_WARNING))).contains("chat", "alerts");
  }

  @Case
  void countsEveryDroppedArrivalOnABusyMachine(int drones) throws Exception {
    run.throttle(ofMillis(25), ofMillis(188), ofSeconds(30));
    plan.load("api", open(30, 15).maxInFlight(18, ArrivalRate.WhenFull.DROP))
        .scenario("call", it -> call(it, "catalog", 890));

    RunReport report = assertFails(drones, Kind.DROPPED);

    assertThat(reasons(report)).contains(report.iterationTotals().dropped().limit() + " of 450");
    assertThat(report.validity()).isEqualTo(Validity.NOT_AS_PLANNED);
  }

  @Case
  void givesBothTimesOfASlowdown(int drones) throws Exception {
    plan.load("l", open(10, 20)).scenario("s", it -> call(it, "call", now() < 10 ? 20 : 2000));

    assertThat(reasons(assertFails(drones, Kind.SLOWDOWN)))
        .containsPattern("\\b20(\\.\\d)? ms")
        .containsPattern("\\b2(,0\\d\\d ms|(\\.0\\d?)? s)")
        .doesNotContain("times slower");
  }

  private Plan.Builder loseSockets() {
    Scenario body =
        it -> {
          call(it, "connect", 1);
          ClientIteration.of(it).opened("websocket").lost("connection reset");
        };
    return plan.load("people", iterations(20))
        .scenario("chat", body)
        .load("watchers", iterations(20))
        .scenario("alerts", body);
  }
}
