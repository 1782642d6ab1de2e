package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.core.internal.verdict.ScriptedRun.notices;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Users;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the result says if pacing, failures or Orca's default limit changed the load. */
class PlannedLoadTest {
  private static final Users TWENTY = users(20).hold(ofSeconds(10));

  @Test
  void warnsBesideVerdictIfUnderFourFifthsOfPaceWereReached() {
    RunReport report = paced(15);

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.validity()).isEqualTo(Validity.NOT_AS_PLANNED);
    assertThat(notices(report))
        .singleElement()
        .asString()
        .startsWith("workload \"load\" reached only 75% of its pace (150 of 200 iterations)");
  }

  @Test
  void showsPaceThatWasNearlyReachedWithoutWarning() {
    RunReport report = paced(17);

    assertThat(report.validity()).isEqualTo(Validity.AS_PLANNED);
    assertThat(report.warnings()).isEmpty();
    assertThat(report.rates().plannedPerSecond().orElseThrow()).isBetween(19.99, 20.01);
    assertThat(report.rates().startedPerSecond()).hasValue(17);
    assertThat(report.workloads().get("load").plannedUsers().orElseThrow()).isBetween(19.99, 20.01);
  }

  @Test
  void tellsWhenTheWarmUpEndsIfThereIsOne() {
    assertThat(ScriptedRun.of(TWENTY.warmUp(ofSeconds(4))).idle(1).report().rates().warmUpEnd())
        .hasValue(ofSeconds(4));
    assertThat(paced(17).rates().warmUpEnd()).isEmpty();
  }

  @Test
  void expectsNoStartsWhileTheLastFixedIterationsFinish() {
    ScriptedRun run =
        ScriptedRun.of(iterations(10).users(10).pacing(ofSeconds(10)))
            .seconds(10, s -> s.iterations(1, 0, 5))
            .idle(7);

    assertThat(run.report().warnings()).isEmpty();
  }

  @Test
  void expectsNoPaceOfFixedIterationsWhileTheLastUsersJoin() {
    ScriptedRun run =
        ScriptedRun.of(iterations(100).users(20).rampUp(ofSeconds(60)).pacing(ofSeconds(2)))
            .seconds(20, s -> s.iterations(3, 0, 1))
            .seconds(40, s -> s.iterations(1, 0, 1));

    assertThat(run.report().warnings()).isEmpty();
  }

  @Test
  void warnsOfFixedIterationsThatMissTheirPaceAfterRampUp() {
    ScriptedRun run =
        ScriptedRun.of(iterations(1_000).users(100).rampUp(ofSeconds(300)).pacing(ofSeconds(10)))
            .seconds(500, s -> s.iterations(2, 0, 1));

    assertThat(run.report().warnings()).singleElement().asString().contains("of its pace");
  }

  @Test
  void doesNotBlameTargetForDefaultLimitInThresholdOnDrops() {
    ScriptedRun run =
        ScriptedRun.of(
                arrivalRate(perSecond(100)).hold(ofSeconds(10)), Metric.dropped().below(0.01))
            .seconds(10, s -> s.iterations(50, 0, 5).load(50, 0, 50));

    assertThat(run.verdict()).isEqualTo(Verdict.INVALID);
  }

  @Test
  void saysWhichDroneUsedUpItsShareOfTheRows() {
    assertThat(notices(withRows(5, 3)))
        .singleElement()
        .asString()
        .contains("on d1 used up their drone's share of the rows");
    assertThat(withRows(5, 5).warnings()).isEmpty();
    assertThat(withRows(4, 3).warnings()).isEmpty();
  }

  @Test
  void dividesFailedTimeByTheTimeOfAllUsers() {
    ScriptedRun run =
        ScriptedRun.of(TWENTY, Metric.failedTime("load").below(0.2))
            .seconds(9, s -> s.iterations(100, 0, 5))
            .second(s -> s.iterations(100, 20, 0).lostToFailures(60_000));

    assertThat(run.result().observed().orElseThrow()).isBetween(0.299, 0.301);
    assertThat(run.verdict()).isEqualTo(Verdict.FAILED);
  }

  @Test
  void makesRunInvalidIfDefaultLimitDroppedArrivals() {
    RunReport report = limited(5);

    assertThat(report.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(notices(report))
        .singleElement()
        .asString()
        .contains("500 of 1,000 arrivals", "default limit of 10,000", "maxInFlight");
  }

  @Test
  void failsDespiteDefaultLimitIfThresholdFailedOnWhatWasSent() {
    assertThat(limited(500).verdict()).isEqualTo(Verdict.FAILED);
  }

  private static RunReport withRows(int onFirstDrone, int onSecondDrone) {
    Feeder<Integer> rows = Feeder.of("rows", IntStream.range(0, 10).boxed().toList()).untilUsedUp();
    Plan plan = Plan.named("plan").load("load", TWENTY).scenario("a", _ -> {}).feed(rows).build();
    return new ScriptedRun(plan, 2)
        .add(0, Slices.second(0).iterations(onFirstDrone, 0, 5))
        .add(1, Slices.second(0).iterations(onSecondDrone, 0, 5))
        .report();
  }

  private static RunReport paced(int perSecond) {
    return ScriptedRun.of(TWENTY.pacing(ofSeconds(1)))
        .seconds(10, s -> s.iterations(perSecond, 0, 5))
        .report();
  }

  private static RunReport limited(long millis) {
    return ScriptedRun.of(
            arrivalRate(perSecond(100)).hold(ofSeconds(10)), Metric.p95().below(ofMillis(100)))
        .seconds(10, s -> s.iterations(50, 0, millis).load(50, 0, 50))
        .report();
  }
}
