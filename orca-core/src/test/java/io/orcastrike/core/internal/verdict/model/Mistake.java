package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.IterationOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A mistake that is planted to show that the judge finds it. */
public enum Mistake {
  NONE(ModelRun.Family.HEALTHY),
  /** Every iteration that is stuck at the end counts as interrupted. */
  STUCK_NEVER_FAIL(ModelRun.Family.BROKEN),
  /** Every iteration that is cut off at the end counts as failed. */
  UNFINISHED_ALWAYS_FAIL(ModelRun.Family.HEALTHY),
  /** The drones do not notice that they are late. */
  BLIND_PROBE(ModelRun.Family.DISTURBED),
  /** There is no default on slowdown. */
  NO_SLOWDOWN(ModelRun.Family.BROKEN),
  /** There is no default on the users' time. */
  NO_FAILED_TIME(ModelRun.Family.BROKEN),
  /** Failed checks are not counted. */
  CHECKS_ALWAYS_PASS(ModelRun.Family.BROKEN),
  /** No breach is tolerated. */
  NO_TOLERANCE(ModelRun.Family.HEALTHY),
  /** Breaches are tolerated for as long as the run lasts. */
  ENDLESS_TOLERANCE(ModelRun.Family.BROKEN);

  /** The family of runs in which it gives wrong verdicts. */
  final ModelRun.Family showsIn;

  Mistake(ModelRun.Family showsIn) {
    this.showsIn = showsIn;
  }

  /** Returns how a drone records an iteration. */
  IterationOutcome outcomeOf(History.Trip trip) {
    if (this == STUCK_NEVER_FAIL && trip.isStuck) {
      return IterationOutcome.INTERRUPTED;
    }
    return this == UNFINISHED_ALWAYS_FAIL && trip.outcome == IterationOutcome.INTERRUPTED
        ? IterationOutcome.FAILED
        : trip.outcome;
  }

  /** Returns thresholds with which the real rules behave like the mistaken ones. */
  List<Threshold> applyTo(List<Threshold> thresholds, Design design) {
    List<Threshold> all = new ArrayList<>(thresholds);
    switch (this) {
      case NO_SLOWDOWN -> {
        if (design.loads().stream().anyMatch(Design.Load::hasArrivals)) {
          all.add(Metric.slowdown().below(1e9));
        }
      }
      case NO_FAILED_TIME ->
          design.loads().stream()
              .filter(load -> !load.hasArrivals())
              .forEach(load -> all.add(Metric.failedTime(load.name()).atMost(1)));
      case NO_TOLERANCE -> all.replaceAll(each -> each.holdingFor(Duration.ZERO));
      case ENDLESS_TOLERANCE ->
          all.replaceAll(
              each ->
                  each.holdingFor().isZero()
                      ? each
                      : each.holdingFor(Duration.ofSeconds(design.measured() - 2L)));
      default -> {}
    }
    return all;
  }
}
