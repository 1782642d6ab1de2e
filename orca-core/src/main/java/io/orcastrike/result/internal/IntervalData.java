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

  /** Returns an equal interval whose distributions are {@linkplain Distribution#packed packed}. */
  public static Interval packed(Interval interval) {
    return IntervalDataBuilder.builder((IntervalData) interval)
        .iterationTimesMicros(interval.iterationTimesMicros().packed())
        .requestTimesMicros(interval.requestTimesMicros().packed())
        .build();
  }
}
