package io.orcastrike.core.internal.probe;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.Interval;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * What findings need to know of the load in one or more seconds.
 *
 * @param inFlight how many iterations were running at its end
 * @param latency the p95 of its slowest second, in seconds, so that merging cannot hide a stall
 * @param waited the total time of the iterations that ended, in seconds
 */
@RecordBuilder
public record LoadSlot(
    int fromSecond,
    int toSecond,
    long started,
    long succeeded,
    long failed,
    long inFlight,
    double latency,
    double waited) {

  /** Takes the times of all iterations that ended, since one that timed out has waited too. */
  static LoadSlot of(Interval second, Distribution micros) {
    return LoadSlotBuilder.builder()
        .fromSecond(second.fromSecond())
        .toSecond(second.toSecond())
        .started(second.started())
        .succeeded(second.succeeded())
        .failed(second.failed())
        .inFlight(second.inFlight())
        .latency(micros.percentile(95) / 1e6)
        .waited(micros.mean() * micros.count() / 1e6)
        .build();
  }

  LoadSlot join(LoadSlot later) {
    return LoadSlotBuilder.builder(later)
        .fromSecond(fromSecond)
        .started(started + later.started)
        .succeeded(succeeded + later.succeeded)
        .failed(failed + later.failed)
        .latency(Math.max(latency, later.latency))
        .waited(waited + later.waited)
        .build();
  }

  int seconds() {
    return toSecond - fromSecond;
  }
}
