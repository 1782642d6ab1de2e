package io.orcastrike.core.internal.probe;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.Interval;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * What findings need to know of the load in one or more seconds.
 *
 * @param started how many iterations
 * @param ended how many iterations succeeded or failed
 * @param inFlight how many iterations were running at its end, pausing or not
 * @param requests how many ended; an iteration without steps counts as one
 * @param failed how many of them
 * @param latency their p95 in its slowest second, in seconds, so that merging cannot hide a stall
 * @param waited their total time, in seconds
 */
@RecordBuilder
public record LoadSlot(
    int fromSecond,
    int toSecond,
    long started,
    long ended,
    long inFlight,
    long requests,
    long failed,
    double latency,
    double waited) {

  /** Takes the times of all requests that ended, since one that timed out has waited too. */
  static LoadSlot of(Interval second, Distribution micros) {
    return LoadSlotBuilder.builder()
        .fromSecond(second.fromSecond())
        .toSecond(second.toSecond())
        .started(second.started())
        .ended(second.succeeded() + second.failed())
        .inFlight(second.inFlight())
        .requests(micros.count())
        .failed(second.failedRequests())
        .latency(micros.percentile(95) / 1e6)
        .waited(micros.mean() * micros.count() / 1e6)
        .build();
  }

  LoadSlot join(LoadSlot later) {
    return LoadSlotBuilder.builder(later)
        .fromSecond(fromSecond)
        .started(started + later.started)
        .ended(ended + later.ended)
        .requests(requests + later.requests)
        .failed(failed + later.failed)
        .latency(Math.max(latency, later.latency))
        .waited(waited + later.waited)
        .build();
  }

  int seconds() {
    return toSecond - fromSecond;
  }
}
