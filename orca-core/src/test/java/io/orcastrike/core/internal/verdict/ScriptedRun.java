package io.orcastrike.core.internal.verdict;

import static io.orcastrike.result.IterationOutcome.SUCCEEDED;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Workload;
import io.orcastrike.core.internal.leader.RunResults;
import io.orcastrike.core.internal.load.Plans;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.MetricsSnapshotBuilder;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Totals;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.SeriesStatsData;
import io.orcastrike.result.internal.TotalsBuilder;
import java.time.Duration;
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
    this.results = new RunResults(() -> runPlan, names, maxLag, second -> {});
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
    Plan.Builder plan = Plan.named("plan").load("load", profile).scenario("a", iteration -> {});
    List.of(thresholds).forEach(plan::threshold);
    return plan.build();
  }

  ScriptedRun add(int drone, Slices snapshot) {
    for (SeriesStats series : snapshot.build().series()) {
      SeriesKey key = series.key();
      // A scenario without steps has a warning. A phase in the warm-up changes no figure.
      if (key.isIteration() && key.outcome() == SUCCEEDED && haveStep.add(key.scenario())) {
        snapshot.series(
            key.withStep(SeriesKey.Kind.PHASE, "", "first > part").with(SUCCEEDED, true), 1, 1);
      }
    }
    results.aggregation().add(drone, withLoadEnd(snapshot.build()), true);
    return this;
  }

  /** What ends in a second after the load has not ended during it. */
  private MetricsSnapshot withLoadEnd(MetricsSnapshot snapshot) {
    if (snapshot.from() < plan.duration().toSeconds()) {
      return snapshot;
    }
    return MetricsSnapshotBuilder.builder(snapshot)
        .series(
            snapshot.series().stream()
                .<SeriesStats>map(
                    each ->
                        new SeriesStatsData(
                            each.key(), each.response(), each.service(), each.pausedMicros(), 0))
                .toList())
        .build();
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

  State state() {
    return result().state();
  }

  /** Returns the state of the first threshold if a lost drone did not deliver some iterations. */
  State stateWithMissing(long iterations) {
    Totals lost = TotalsBuilder.builder(Totals.ZERO).undelivered(iterations).build();
    return report(end -> end.complete(false).lost(List.of("d2")).workloads(Map.of("load", lost)))
        .thresholds()
        .getFirst()
        .state();
  }

  Verdict verdict() {
    return report().verdict();
  }

  /** Returns the report for a regular end after the seconds so far. */
  RunReport report() {
    return report(end -> end);
  }

  RunReport report(UnaryOperator<RunEndBuilder> change) {
    results.aggregation().close();
    Map<String, Totals> totals = new HashMap<>();
    for (Workload workload : plan.workloads()) {
      totals.put(
          workload.name(), results.aggregation().whole().totals(workload.name()::equals, true));
    }
    RunEnd end =
        change
            .apply(
                RunEndBuilder.builder().verified(Verified.NOTHING).complete(true).workloads(totals))
            .build();
    return results.report(RunInfoData.builder("run", "plan").build(), end, Map.of(), List.of());
  }
}
