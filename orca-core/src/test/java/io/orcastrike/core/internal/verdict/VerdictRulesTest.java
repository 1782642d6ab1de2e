package io.orcastrike.core.internal.verdict;

import static io.orcastrike.core.internal.verdict.ScriptedRun.notices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.Plans;
import io.orcastrike.core.internal.metrics.IndexedStats;
import io.orcastrike.core.internal.metrics.RunAggregator;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.core.internal.probe.TargetHistory;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.DroneResultDataBuilder;
import io.orcastrike.result.internal.IterationTotalsBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerdictRulesTest {
  private static final String NO_FILES =
      "north ran out of open files 8 times; raise the limit on open files (ulimit -n)";

  private Optional<StopReason> ending = Optional.empty();
  private Optional<String> failure = Optional.empty();
  private boolean complete = true;
  private List<DroneResult> lost = List.of();
  private IterationTotals totals =
      IterationTotalsBuilder.builder()
          .planned(10)
          .started(8)
          .succeeded(6)
          .failed(2)
          .dropped(new IterationTotals.Dropped(1, 0, 0))
          .notReached(1)
          .build();
  private long measured = 8;

  private Map<String, Long> endless = Map.of();
  private boolean lacksFiles;

  private List<ThresholdResult> thresholds = List.of(threshold(State.PASSED));

  private RunReport judgement() {
    RunEnd end =
        RunEndBuilder.builder()
            .ending(ending)
            .failure(failure)
            .complete(complete)
            .lost(lost)
            .workloads(Map.of("shoppers", totals))
            .endless(endless)
            .verified(Verified.NOTHING)
            .build();

    Measurements run =
        measurements(
            Slices.plan(),
            Slices.second(0)
                .iterations(measured, 0, 1)
                .lacking(lacksFiles ? Map.of(Shortage.FILES, 8L) : Map.of()));
    VerdictRules rules = new VerdictRules(new ValidityCheck(run, Duration.ZERO), end, thresholds);
    return RunReportData.builder(RunInfoData.builder("run", "plan").build(), rules.verdict())
        .validity(rules.validity(rules.faults()))
        .faults(rules.faults())
        .measured(run.measured())
        .build();
  }

  private static Measurements measurements(Plan plan, Slices content) {
    List<Stats> seconds = new ArrayList<>();
    RunAggregator sums =
        new RunAggregator(1, Set.of(), (second, _) -> seconds.add(second.measured()));
    sums.add(0, content.build(), true);
    return new Measurements(
        new LoadPeriods(Plans.runPlan(plan), _ -> 1),
        new IndexedStats(seconds.getFirst()),
        sums.whole(),
        sums.drones(),
        List.of("north"),
        new TargetHistory(Set.of(), 0),
        List.of(),
        List.of(),
        false);
  }

  private static ThresholdResult threshold(State state) {
    return ThresholdResultData.builder(Threshold.parse("p95 < 5 ms"), Origin.PLAN, state)
        .remark(new Remark.Quoted("because"))
        .build();
  }

  private void thresholds(State... states) {
    thresholds = Stream.of(states).map(VerdictRulesTest::threshold).toList();
  }

  private void ends(Verdict verdict) {
    ending = Optional.of(new StopReason(verdict, new Fault.Stopped("why it ended"), true));
  }

  private void everythingIsWrong() {
    failure = Optional.of("drone north was lost");
    complete = false;
    endless = Map.of("shoppers", 3L);
    lacksFiles = true;
    thresholds(State.FAILED, State.NO_DATA, State.INCONCLUSIVE);
  }

  @Test
  void passesWithoutAReason() {
    assertThat(judgement().verdict()).isEqualTo(Verdict.PASSED);
    assertThat(notices(judgement())).isEmpty();
  }

  @Test
  void failsOnLostWriteAlthoughTheGeneratorLagged() {
    lacksFiles = true;
    thresholds(State.FAILED);
    assertThat(judgement().verdict()).isEqualTo(Verdict.INVALID);

    thresholds =
        List.of(
            ThresholdResultData.builder(
                    Threshold.parse("lost(orders) <= 0"), Origin.PLAN, State.FAILED)
                .observed(OptionalDouble.of(2))
                .build());

    assertThat(judgement().verdict()).isEqualTo(Verdict.FAILED);
    assertThat(notices(judgement()))
        .map(ReportedFault::toString)
        .contains(NO_FILES)
        .anyMatch(reason -> reason.startsWith("the number of lost writes of \"orders\" was 2"));
  }

  @Test
  void givesPrecedenceToStopReason() {
    everythingIsWrong();
    for (Verdict verdict :
        List.of(
            Verdict.INTERNAL_ERROR,
            Verdict.INTERRUPTED,
            Verdict.TERMINATED,
            Verdict.NOT_COMPLETED)) {
      ends(verdict);
      assertThat(judgement().verdict()).isEqualTo(verdict);
      assertThat(notices(judgement())).map(ReportedFault::toString).startsWith("why it ended");
    }
  }

  @Test
  void ranksNotCompletedAboveInvalid() {
    everythingIsWrong();
    assertThat(judgement().verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(notices(judgement()))
        .map(ReportedFault::toString)
        .startsWith("drone north was lost")
        .contains("3 iterations of workload \"shoppers\" did not stop when interrupted");
  }

  @Test
  void ranksNotCompletedAboveThresholdAbort() {
    everythingIsWrong();
    ends(Verdict.FAILED);
    assertThat(judgement().verdict()).isEqualTo(Verdict.NOT_COMPLETED);
  }

  @Test
  void reportsNotCompletedForMissingData() {
    complete = false;
    assertThat(judgement().verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(notices(judgement()))
        .map(ReportedFault::toString)
        .containsExactly("data from a drone is missing");
  }

  @Test
  void reportsNotCompletedForUnbalancedCounts() {
    totals =
        IterationTotalsBuilder.builder()
            .planned(10)
            .started(8)
            .succeeded(6)
            .failed(2)
            .dropped(IterationTotals.Dropped.ZERO)
            .notReached(1)
            .build();
    assertThat(judgement().verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(notices(judgement()))
        .map(ReportedFault::toString)
        .singleElement()
        .asString()
        .contains("do not balance");
  }

  @Test
  void reportsNotCompletedForUndeliveredIterationsWithoutLostDrone() {
    totals =
        IterationTotalsBuilder.builder()
            .planned(10)
            .started(8)
            .succeeded(6)
            .failed(2)
            .dropped(new IterationTotals.Dropped(1, 0, 0))
            .undelivered(1)
            .build();
    assertThat(judgement().verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(notices(judgement()))
        .map(ReportedFault::toString)
        .singleElement()
        .asString()
        .contains("do not balance");
  }

  @Test
  void reportsWhatBecameOfIterationsOfLostDrones() {
    assertThat(reasonAfterLosing(drone("a", DroneResult.State.COMPLETE, 18, 0)))
        .isEqualTo("the run continued without a, which ended with 18 iterations interrupted");
    assertThat(reasonAfterLosing(drone("a", DroneResult.State.COMPLETE, 0, 1)))
        .isEqualTo("the run continued without a, which ended with 1 iteration undelivered");
    assertThat(reasonAfterLosing(drone("a", DroneResult.State.INCOMPLETE, 0, 0)))
        .isEqualTo("the run continued without a; what happened after the last report is unknown");
    assertThat(
            reasonAfterLosing(
                drone("a", DroneResult.State.COMPLETE, 18, 600),
                drone("b", DroneResult.State.INCOMPLETE, 2, 600)))
        .isEqualTo(
            "the run continued without a, b, which ended with 20 iterations interrupted and 1,200"
                + " iterations undelivered; what happened after the last report is unknown");
  }

  private String reasonAfterLosing(DroneResult... drones) {
    lost = List.of(drones);
    return judgement().reasons().getFirst();
  }

  private static DroneResult drone(
      String name, DroneResult.State state, long interrupted, long undelivered) {
    IterationTotals its =
        IterationTotalsBuilder.builder(IterationTotals.ZERO)
            .interrupted(interrupted)
            .undelivered(undelivered)
            .build();
    return DroneResultDataBuilder.builder().name(name).state(state).iterationTotals(its).build();
  }

  @Test
  void ranksInvalidAboveFailed() {
    lacksFiles = true;
    thresholds(State.FAILED);
    assertThat(judgement().verdict()).isEqualTo(Verdict.INVALID);
    ends(Verdict.FAILED);
    assertThat(judgement().verdict()).isEqualTo(Verdict.INVALID);
    assertThat(notices(judgement())).map(ReportedFault::toString).contains(NO_FILES);
  }

  /** Missing samples do not excuse what failed for certain. */
  @Test
  void ranksFailedAboveInconclusive() {
    thresholds(State.INCONCLUSIVE, State.FAILED);
    assertThat(judgement().verdict()).isEqualTo(Verdict.FAILED);
    thresholds(State.INCONCLUSIVE, State.NO_DATA);
    assertThat(judgement().verdict()).isEqualTo(Verdict.FAILED);
  }

  @Test
  void ranksInconclusiveAbovePassed() {
    thresholds(State.PASSED, State.INCONCLUSIVE);
    assertThat(judgement().verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(notices(judgement()))
        .map(ReportedFault::toString)
        .containsExactly("p95 of all requests is uncertain: because");
  }

  @Test
  void reportsInvalidWithAdviceForUndecidedThreshold() {
    thresholds(State.UNDECIDED, State.PASSED);
    assertThat(judgement().verdict()).isEqualTo(Verdict.INVALID);
    assertThat(notices(judgement()))
        .map(ReportedFault::toString)
        .containsExactly(
            "p95 of all requests is uncertain: it might pass without Orca's own delays",
            "Orca could not keep up; give Orca more free CPU, or lower the load");
    thresholds(State.UNDECIDED, State.FAILED);
    assertThat(judgement().verdict()).isEqualTo(Verdict.FAILED);
  }

  @Test
  void neverPassesWithoutMeasurements() {
    measured = 0;
    assertThat(judgement().verdict()).isEqualTo(Verdict.FAILED);
    assertThat(notices(judgement()))
        .map(ReportedFault::toString)
        .containsExactly("nothing was measured: no request began and ended after the warm-up");
  }

  @Test
  void neverPassesThresholdWithoutData() {
    thresholds(State.NO_DATA);
    assertThat(judgement().verdict()).isEqualTo(Verdict.FAILED);
    assertThat(notices(judgement()))
        .map(ReportedFault::toString)
        .containsExactly("p95 of all requests has no data: because");
  }

  @Test
  void failsAfterThresholdAbortEvenIfWindowWasDiscarded() {
    ends(Verdict.FAILED);
    assertThat(judgement().verdict()).isEqualTo(Verdict.FAILED);
  }

  @Test
  void givesAProblemOfADroneItsPart() {
    lacksFiles = true;

    assertThat(notices(judgement()))
        .extracting(ReportedFault::part, ReportedFault::toString)
        .containsExactly(tuple(Part.TRUST, NO_FILES));
  }

  @Test
  void givesEachReasonItsPart() {
    ends(Verdict.INTERRUPTED);
    complete = false;
    thresholds(State.FAILED);

    assertThat(notices(judgement()))
        .extracting(ReportedFault::part, ReportedFault::toString)
        .containsExactly(
            tuple(Part.WHY, "why it ended"),
            tuple(Part.TRUST, "data from a drone is missing"),
            tuple(Part.LIMIT, "p95 of all requests was unknown, limit 5 ms: because"));
  }

  @Test
  void failsAnInvalidRunOnlyIfNoRequestSucceeded() {
    assertThat(verdictOnABadDrone(Slices.second(0).iterations(1, 99, 1)))
        .isEqualTo(Verdict.INVALID);
    assertThat(verdictOnABadDrone(Slices.second(0).iterations(0, 100, 1)))
        .isEqualTo(Verdict.FAILED);
  }

  /** Returns the verdict if a threshold on errors failed and the drone ran out of files. */
  private Verdict verdictOnABadDrone(Slices content) {
    Measurements run = measurements(Slices.plan(), content.lacking(Map.of(Shortage.FILES, 8L)));
    RunEnd end =
        RunEndBuilder.builder()
            .complete(true)
            .workloads(Map.of("shoppers", totals))
            .verified(Verified.NOTHING)
            .build();
    ValidityCheck check = new ValidityCheck(run, Duration.ZERO);
    ThresholdResult errors =
        ThresholdResultData.builder(Metric.errorRate().below(0.01), Origin.PLAN, State.FAILED)
            .build();
    return new VerdictRules(check, end, List.of(errors)).verdict();
  }

  @Test
  void reportsInvalidIfLagExplainsWhyFixedIterationsRanOutOfTime() {
    VerdictRules rules = outOfTime(80);

    assertThat(rules.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(rules.faults()).map(Fault::kind).containsExactly("UsersDelayed", "OutOfTime");
  }

  @Test
  void reportsNotCompletedIfLagIsTooSmallToExplainMissingIterations() {
    VerdictRules rules = outOfTime(40);

    assertThat(rules.verdict()).isEqualTo(Verdict.NOT_COMPLETED);

    assertThat(rules.faults()).map(Fault::kind).containsExactly("OutOfTime");
  }

  @Test
  void reportsLagOnceIfItAlreadyMakesTheRunInvalid() {
    assertThat(outOfTime(200).faults())
        .map(Fault::kind)
        .containsExactly("UsersDelayed", "OutOfTime");
  }

  @ParameterizedTest
  @CsvSource({
    "40, load other, NOT_COMPLETED, OutOfTime OutOfTime",
    "80, load other, INVALID, UsersDelayed OutOfTime OutOfTime",
    "80, other load, NOT_COMPLETED, OutOfTime UsersDelayed OutOfTime",
    "200, other load, INVALID, UsersDelayed OutOfTime OutOfTime"
  })
  void blamesLagForTheFirstWorkloadThatItExplainsAndForLaterOnes(
      long lateMillis, String workloads, Verdict verdict, String reasons) {
    VerdictRules rules = outOfTime(lateMillis, workloads.split(" "));

    assertThat(rules.verdict()).isEqualTo(verdict);
    assertThat(rules.validity(rules.faults()))
        .isEqualTo(verdict == Verdict.INVALID ? Validity.NOT_AS_PLANNED : Validity.PARTIAL);
    assertThat(rules.faults()).map(Fault::kind).containsExactly(reasons.split(" "));
  }

  private static VerdictRules outOfTime(long lateMillis) {
    return outOfTime(lateMillis, "load");
  }

  /**
   * Judges workloads of one user, each of whom started 95 of 100 iterations in 1 s. In the workload
   * "load", one pause ended late.
   */
  private static VerdictRules outOfTime(long lateMillis, String... workloads) {
    Plan.Builder plan = Plan.named("plan");
    for (String name : workloads) {
      plan.load(name, LoadProfile.iterations(100).maxDuration(Duration.ofSeconds(1)))
          .scenario(name.equals("load") ? "a" : "b", _ -> {});
    }
    Measurements run =
        measurements(
            plan.build(), Slices.second(0).iterations(95, 0, 1).late(0).paused(1, lateMillis));
    IterationTotals counts =
        IterationTotalsBuilder.builder(IterationTotals.ZERO)
            .planned(100)
            .started(95)
            .succeeded(95)
            .notReached(5)
            .build();
    RunEnd end =
        RunEndBuilder.builder()
            .complete(true)
            .workloads(Stream.of(workloads).collect(Collectors.toMap(name -> name, _ -> counts)))
            .verified(Verified.NOTHING)
            .build();
    return new VerdictRules(new ValidityCheck(run, Duration.ZERO), end, List.of());
  }

  @Test
  void passesIfNoWriteWasLost() {
    thresholds =
        List.of(
            ThresholdResultData.builder(
                    Threshold.parse("lost(orders) <= 0"), Origin.PLAN, State.PASSED)
                .build());

    assertThat(judgement().verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void reportsNoLoadOnlyIfTheDronesAreNotTheCause() {
    totals = IterationTotals.ZERO;
    measured = 0;
    assertThat(judgement().validity()).isEqualTo(Validity.NO_LOAD);

    lacksFiles = true;
    assertThat(judgement().validity()).isEqualTo(Validity.NOT_AS_PLANNED);

    lacksFiles = false;
    complete = false;
    assertThat(judgement().validity()).isEqualTo(Validity.PARTIAL);
  }

  @Test
  void reportsIncompleteDataOfALostDroneUnlessTheRunIsInvalid() {
    lost = List.of(drone("a", DroneResult.State.INCOMPLETE, 0, 0));
    complete = false;
    assertThat(judgement().validity()).isEqualTo(Validity.INCOMPLETE);

    lacksFiles = true;
    assertThat(judgement().validity()).isEqualTo(Validity.NOT_AS_PLANNED);
  }
}
