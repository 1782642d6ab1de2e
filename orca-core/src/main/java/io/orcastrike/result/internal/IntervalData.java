package io.orcastrike.result.internal;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.Interval;
import io.soabase.recordbuilder.core.RecordBuilder;

/** The implementation of {@link Interval}. */
@RecordBuilder
public record IntervalData(
    int fromSecond,
    int toSecond,
    long dueIterations,
    long startedIterations,
    long succeededIterations,
    long failedIterations,
    long droppedIterations,
    long users,
    Distribution iterationTimesMicros,
    Distribution requestTimesMicros,
    long succeededRequests,
    long failedRequests)
    implements Interval {
  @Override
  public Interval join(Interval later) {
    return IntervalDataBuilder.builder()
        .fromSecond(fromSecond)
        .toSecond(later.toSecond())
        .dueIterations(dueIterations + later.dueIterations())
        .startedIterations(startedIterations + later.startedIterations())
        .succeededIterations(succeededIterations + later.succeededIterations())
        .failedIterations(failedIterations + later.failedIterations())
        .droppedIterations(droppedIterations + later.droppedIterations())
        .users(later.users())
        .iterationTimesMicros(iterationTimesMicros.plus(later.iterationTimesMicros()))
        .requestTimesMicros(requestTimesMicros.plus(later.requestTimesMicros()))
        .succeededRequests(succeededRequests + later.succeededRequests())
        .failedRequests(failedRequests + later.failedRequests())
        .build();
  }

  @Override
  public Interval packed() {
    return IntervalDataBuilder.builder(this)
        .iterationTimesMicros(iterationTimesMicros.packed())
        .requestTimesMicros(requestTimesMicros.packed())
        .build();
  }
}
