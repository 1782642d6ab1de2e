package io.orcastrike.result.internal;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.Interval;
import io.soabase.recordbuilder.core.RecordBuilder;

/** The implementation of {@link Interval}. */
@RecordBuilder
public record IntervalData(
    int fromSecond,
    int toSecond,
    long due,
    long started,
    long succeeded,
    long failed,
    long dropped,
    long users,
    Distribution iterationTimes,
    Distribution requestTimes,
    long succeededRequests,
    long failedRequests)
    implements Interval {
  @Override
  public Interval join(Interval later) {
    return IntervalDataBuilder.builder()
        .fromSecond(fromSecond)
        .toSecond(later.toSecond())
        .due(due + later.due())
        .started(started + later.started())
        .succeeded(succeeded + later.succeeded())
        .failed(failed + later.failed())
        .dropped(dropped + later.dropped())
        .users(later.users())
        .iterationTimes(iterationTimes.plus(later.iterationTimes()))
        .requestTimes(requestTimes.plus(later.requestTimes()))
        .succeededRequests(succeededRequests + later.succeededRequests())
        .failedRequests(failedRequests + later.failedRequests())
        .build();
  }

  @Override
  public Interval packed() {
    return IntervalDataBuilder.builder(this)
        .iterationTimes(iterationTimes.packed())
        .requestTimes(requestTimes.packed())
        .build();
  }
}
