package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.IterationOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A mistake that is planted to show that the judge finds it. */
public enum Mistake {
  NONE(ModelRun.Family.HEALTHY),
  /** Every iteration that is cut off at the end counts as interrupted. */
  UNFINISHED_NEVER_FAIL(ModelRun.Family.BROKEN),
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

  /** Returns how a drone records an unfinished iteration; null if it leaves that to the leader. */
  @Nullable IterationOutcome outcomeOfUnfinished() {
    return switch (this) {
      case UNFINISHED_NEVER_FAIL -> IterationOutcome.INTERRUPTED;
      case UNFINISHED_ALWAYS_FAIL -> IterationOutcome.FAILED;
      default -> null;
    };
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
