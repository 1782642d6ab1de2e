package io.orcastrike.core.internal.verdict;

import static io.orcastrike.result.IterationOutcome.SUCCEEDED;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Workload;
import io.orcastrike.core.ReportFaults;
import io.orcastrike.core.internal.leader.RunResults;
import io.orcastrike.core.internal.load.Plans;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.MetricsSnapshotBuilder;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.metrics.SeriesStatsBuilder;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.DroneResultDataBuilder;
import io.orcastrike.result.internal.IterationTotalsBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.wording.ReportedFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Feeds hand-written snapshots through the real aggregation and evaluation. */
final class ScriptedRun {
  private final Plan plan;
  private final RunResults results;
  private int nextSecond;
  private final Set<String> haveStep = new HashSet<>();

  /** Creates a run with the drones "d1", "d2" and so on. */
  ScriptedRun(Plan plan, int drones, Duration maxLag) {
    RunPlan runPlan = Plans.runPlan(plan);
    List<String> names = IntStream.rangeClosed(1, drones).mapToObj(i -> "d" + i).toList();
    this.plan = plan;
    this.results = new RunResults(() -> runPlan, names, maxLag, _ -> {});
  }

  ScriptedRun(Plan plan, int drones) {
    this(plan, drones, Duration.ZERO);
  }

  /** Returns a run of {@link Slices#plan} on one drone. */
  static ScriptedRun of(Threshold... thresholds) {
    return new ScriptedRun(Slices.plan(thresholds), 1);
  }

  /** Returns a run of {@link #plan} on one drone. */
  static ScriptedRun of(LoadProfile profile, Threshold... thresholds) {
    return new ScriptedRun(plan(profile, thresholds), 1);
  }

  /** Returns a plan with the workload "load" and its scenario "a". */
  static Plan plan(LoadProfile profile, Threshold... thresholds) {
    Plan.Builder plan = Plan.named("plan").load("load", profile).scenario("a", _ -> {});
    List.of(thresholds).forEach(plan::threshold);
    return plan.build();
  }

  /** Returns the key of a measured step of scenario "a". */
  static SeriesKey key(SeriesKey.Kind kind, String parent, String step, IterationOutcome outcome) {
    return new SeriesKey("load", "a", kind, parent, step, outcome, false);
  }

  /** Returns failed requests of scenario "a", of which some timed out. */
  static SeriesStats failures(String request, long count, long timeouts, long millis) {
    SeriesKey key = Slices.key("a", request, IterationOutcome.FAILED);
    SeriesStats all = new SeriesStats(key, Slices.times(count, millis * 1_000));
    return SeriesStatsBuilder.builder(all).timeouts(timeouts).build();
  }

  ScriptedRun add(int drone, Slices snapshot) {
    for (SeriesStats series : snapshot.build().series()) {
      SeriesKey key = series.key();
      // A scenario without steps has a warning. A phase in the warm-up changes no figure.
      if (key.isIteration() && key.outcome() == SUCCEEDED && haveStep.add(key.scenario())) {
        snapshot.series(
            new SeriesKey(
                key.workload(),
                key.scenario(),
                SeriesKey.Kind.PHASE,
                "",
                "first > part",
                SUCCEEDED,
                true),
            1,
            1);
      }
    }
    results.aggregation().add(drone, asRecorded(snapshot.build()), true);
    return this;
  }

  /** What ends in a second after the load has not ended during it, and what was stuck timed out. */
  private MetricsSnapshot asRecorded(MetricsSnapshot snapshot) {
    boolean hasStuck = snapshot.unfinished().stream().anyMatch(each -> each.stuck() > 0);
    List<SeriesStats> series = new ArrayList<>();
    for (SeriesStats each : snapshot.series()) {
      SeriesStatsBuilder recorded = SeriesStatsBuilder.builder(each);
      if (snapshot.from() >= plan.duration().toSeconds()) {
        recorded.duringLoad(0).afterLoad(each.count());
      }
      if (hasStuck && each.key().outcome() == IterationOutcome.FAILED) {
        recorded.timeouts(each.count());
      }
      series.add(recorded.build());
    }
    return MetricsSnapshotBuilder.builder(snapshot).series(series).build();
  }

  /** Adds the next seconds of the first drone. */
  ScriptedRun seconds(int count, UnaryOperator<Slices> each) {
    for (int i = 0; i < count; i++) {
      add(0, each.apply(Slices.second(nextSecond++)));
    }
    return this;
  }

  ScriptedRun second(UnaryOperator<Slices> content) {
    return seconds(1, content);
  }

  /** Adds seconds in which nothing started or ended. */
  ScriptedRun idle(int seconds) {
    return seconds(seconds, second -> second);
  }

  RunResults results() {
    return results;
  }

  boolean aborts() {
    return results.abortDemanded().isPresent();
  }

  /** Returns the result of the plan's first threshold. */
  ThresholdResult result() {
    return report().thresholds().getFirst();
  }

  /** Returns the result of the threshold that begins with this text. */
  ThresholdResult result(String start) {
    return report().thresholds().stream()
        .filter(each -> each.expression().startsWith(start))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the period of the plan's first threshold. */
  FailurePeriod period() {
    return result().period().orElseThrow();
  }

  State state() {
    return result().state();
  }

  /** Returns the state of the first threshold if a lost drone did not deliver some iterations. */
  State stateWithMissing(long iterations) {
    IterationTotals lost =
        IterationTotalsBuilder.builder(IterationTotals.ZERO).undelivered(iterations).build();
    DroneResult drone =
        DroneResultDataBuilder.builder()
            .name("d2")
            .state(DroneResult.State.INCOMPLETE)
            .iterationTotals(lost)
            .build();
    return report(end -> end.complete(false).lost(List.of(drone)).workloads(Map.of("load", lost)))
        .thresholds()
        .getFirst()
        .state();
  }

  Verdict verdict() {
    return report().verdict();
  }

  /** Returns the reasons of the verdict, as a user reads them. */
  List<String> notices() {
    return notices(report()).stream().map(ReportedFault::toString).toList();
  }

  /** Returns the reasons and warnings, but none about the scenarios that a script leaves out. */
  static List<ReportedFault> notices(RunReport report) {
    return ReportFaults.notices(report).stream()
        .filter(each -> each.faults().stream().noneMatch(Fault.ScenarioNotRun.class::isInstance))
        .toList();
  }

  /** Returns the report for a regular end after the seconds so far. */
  RunReport report() {
    return report(end -> end);
  }

  RunReport report(UnaryOperator<RunEndBuilder> change) {
    results.aggregation().close();
    Map<String, IterationTotals> totals = new HashMap<>();
    for (Workload workload : Inspection.workloads(plan)) {
      totals.put(
          workload.name(), results.aggregation().whole().totals(workload.name()::equals, true));
    }
    RunEnd end =
        change
            .apply(
                RunEndBuilder.builder().verified(Verified.NOTHING).complete(true).workloads(totals))
            .build();
    List<DroneResult> drones =
        IntStream.range(0, results.aggregation().drones().size())
            .<DroneResult>mapToObj(i -> results.drone(i).build())
            .toList();
    return results.report(RunInfoData.builder("run", "plan").build(), end, drones);
  }
}
