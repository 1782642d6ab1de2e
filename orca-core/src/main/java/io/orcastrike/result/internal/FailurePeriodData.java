package io.orcastrike.result.internal;

import io.orcastrike.result.FailurePeriod;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The implementation of {@link FailurePeriod}. */
public record FailurePeriodData(
    Duration from,
    Optional<Duration> until,
    double arrivalRate,
    long users,
    boolean recovered,
    boolean beganInSteadyLoad,
    List<Duration> bursts)
    implements FailurePeriod {
  /** Copies the list. */
  public FailurePeriodData {
    bursts = List.copyOf(bursts);
  }
}
