package io.orcastrike.result;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * One interval of the run's timeline. Starts are counted when they actually happen, and outcomes
 * and latencies when the iteration ends.
 *
 * <p>Immutable.
 *
 * @param fromSecond of the run
 * @param toSecond of the run, exclusive
 * @param target iterations that were due
 * @param started iterations begun
 * @param succeeded iterations
 * @param failed iterations
 * @param dropped iterations, whatever the cause
 * @param inFlight iterations running at the end of the interval
 * @param response microseconds, of successful iterations
 * @param service microseconds, of successful iterations
 */
@RecordBuilder
public record Interval(
    int fromSecond,
    int toSecond,
    long target,
    long started,
    long succeeded,
    long failed,
    long dropped,
    long inFlight,
    Distribution response,
    Distribution service) {

  /** Merges this interval with a later one. */
  public Interval join(Interval later) {
    return IntervalBuilder.builder()
        .fromSecond(fromSecond)
        .toSecond(later.toSecond)
        .target(target + later.target)
        .started(started + later.started)
        .succeeded(succeeded + later.succeeded)
        .failed(failed + later.failed)
        .dropped(dropped + later.dropped)
        .inFlight(later.inFlight)
        .response(response.plus(later.response))
        .service(service.plus(later.service))
        .build();
  }

  /** Returns an equal interval whose distributions are {@linkplain Distribution#packed packed}. */
  public Interval packed() {
    return IntervalBuilder.builder(this)
        .response(response.packed())
        .service(service.packed())
        .build();
  }

  /** Returns how many seconds it spans. */
  public int seconds() {
    return toSecond - fromSecond;
  }
}
