package io.orcastrike.core.metrics;

import io.orcastrike.api.Plan;
import io.orcastrike.report.DroneLoss;
import io.orcastrike.report.DroneResult;
import io.orcastrike.report.DroneResultBuilder;
import io.orcastrike.report.Progress;
import io.orcastrike.report.ProgressBuilder;
import io.orcastrike.report.ThresholdResult;
import io.orcastrike.report.Totals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Converts aggregated metrics into the records of a report.
 *
 * <p>Used by one thread at a time.
 */
public final class RunResults {
  private static final int SHOWN_SECONDS = 60;

  private final RunAggregator aggregation;
  private final List<String> names;
  private final ValidityCheck validity;

  /**
   * Creates the results of a run.
   *
   * @param names of the drones, in the order of the team
   * @param maxLag the p99 lag up to which a drone counts as on time
   */
  public RunResults(Plan plan, RunAggregator aggregation, List<String> names, Duration maxLag) {
    this.aggregation = aggregation;
    this.names = List.copyOf(names);
    this.validity = new ValidityCheck(plan, maxLag);
  }

  /**
   * Returns the run's progress.
   *
   * @param load how it is steered
   * @param heard tells whether a drone's heartbeats arrive
   * @param losses drones that were lost
   */
  public Progress progress(
      Duration elapsed,
      Duration planned,
      Progress.State state,
      Progress.Steering load,
      IntPredicate heard,
      List<DroneLoss> losses) {
    List<Progress.DroneStatus> drones = new ArrayList<>();
    long oldestMicros = 0;
    for (int i = 0; i < names.size(); i++) {
      DroneAggregator sum = aggregation.drone(i);
      oldestMicros = Math.max(oldestMicros, sum.last().oldestMicros());
      drones.add(
          new Progress.DroneStatus(
              names.get(i),
              heard.test(i),
              !sum.isFinished() && sum.covered() + 3 < elapsed.toSeconds(),
              sum.last().inFlight(),
              sum.last().health(),
              sum.lag().percentile(99)));
    }
    return ProgressBuilder.builder()
        .elapsed(elapsed)
        .planned(planned)
        .state(state)
        .steering(load)
        .totals(aggregation.whole().totals(workload -> true, true))
        .series(aggregation.whole().series(key -> !key.warmUp()))
        .recent(aggregation.timeline().last(SHOWN_SECONDS))
        .oldestRunning(Duration.ofNanos(oldestMicros * 1_000))
        .thresholds(thresholds(elapsed, 0))
        .errors(aggregation.errors().groups())
        .drones(drones)
        .losses(losses)
        .invalid(invalid())
        .build();
  }

  /** Returns how many iterations succeeded or failed after the warm-up. */
  public long measured() {
    Totals judged = aggregation.whole().totals(workload -> true, false);
    return judged.succeeded() + judged.failed();
  }

  /** Tells whether most iterations failed for reasons other than the drones. */
  public boolean mostFailed() {
    Totals all = aggregation.whole().totals(workload -> true, true);
    long excused = ValidityCheck.unresolved(aggregation.drones());
    return (all.failed() - excused) * 2 > all.started();
  }

  /** Returns why the load was not generated as planned; empty if it was. */
  public List<String> invalid() {
    return validity.reasons(aggregation.whole(), names, aggregation.drones());
  }

  /**
   * Returns the threshold results.
   *
   * @param missing iterations that may have ended without being reported
   */
  public List<ThresholdResult> thresholds(Duration elapsed, long missing) {
    return aggregation.judge().results(aggregation.whole(), elapsed.toNanos() / 1e9, missing);
  }

  /** Returns the counts received from each drone. */
  public List<CountAggregator> countsByDrone() {
    return IntStream.range(0, names.size()).mapToObj(i -> aggregation.drone(i).sums()).toList();
  }

  /** Returns a drone's result with what was measured of the drone itself. */
  public DroneResult drone(
      int drone,
      String process,
      DroneResult.State state,
      Totals totals,
      long startSkewMicros,
      long startSkewBoundMicros,
      Map<String, String> results,
      List<String> warnings) {
    DroneAggregator sum = aggregation.drone(drone);
    List<String> all = new ArrayList<>(ValidityCheck.warnings(sum));
    all.addAll(warnings);
    return DroneResultBuilder.builder()
        .number(drone)
        .name(names.get(drone))
        .process(process)
        .state(state)
        .totals(totals)
        .lag(sum.lag())
        .probe(sum.probe())
        .startSkewMicros(startSkewMicros)
        .startSkewBoundMicros(startSkewBoundMicros)
        .health(sum.worst())
        .results(results)
        .warnings(all)
        .build();
  }

  /** Returns the aggregation. */
  public RunAggregator aggregation() {
    return aggregation;
  }
}
