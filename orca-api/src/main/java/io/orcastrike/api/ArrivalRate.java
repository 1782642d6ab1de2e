package io.orcastrike.api;

import io.orcastrike.api.Profiles.ArrivalRateData;
import io.orcastrike.api.internal.CheckReturnValue;
import java.time.Duration;
import java.util.List;

/**
 * The open model: iterations start at a given rate, regardless of response times.
 *
 * <p>Immutable. Values are checked by {@link Plan.Builder#build()}.
 */
public sealed interface ArrivalRate extends LoadProfile permits ArrivalRateData {

  /** How arrivals are spaced in time. */
  enum Spacing {
    /** Arrivals follow the rate exactly, so a constant rate spaces them evenly. */
    EVEN,
    /** Arrivals come at random times, like independent users, and match the rate on average. */
    POISSON
  }

  /** What happens to an arrival when the limit on iterations in flight is reached. */
  enum WhenFull {
    /** It is not started, and counted as dropped. */
    DROP,
    /** It waits, and its response time counts from when it was due. */
    QUEUE
  }

  /** Ramps linearly to the target rate. */
  @CheckReturnValue
  default ArrivalRate rampTo(Rate target, Duration duration) {
    return then(target, new Stage(target.perSecond(), duration));
  }

  /** Holds the current rate. */
  @CheckReturnValue
  default ArrivalRate hold(Duration duration) {
    return then(start(), new Stage(rateReached(), duration));
  }

  /** Jumps to a rate, keeps it for a time, and jumps back. */
  @CheckReturnValue
  default ArrivalRate spike(Rate peak, Duration duration) {
    return then(
        peak,
        new Stage(peak.perSecond(), Duration.ZERO),
        new Stage(peak.perSecond(), duration),
        new Stage(rateReached(), Duration.ZERO));
  }

  /**
   * Changes the rate in steps, and holds it after each. A negative increment steps down.
   *
   * @throws IllegalArgumentException if the count is below 1
   */
  @CheckReturnValue
  default ArrivalRate steps(int count, Rate increment, Duration each) {
    if (count < 1) {
      throw new IllegalArgumentException("steps must be >= 1, was " + count);
    }
    Stage[] steps = new Stage[2 * count];
    for (int i = 0; i < count; i++) {
      double exact = rateReached() + (i + 1) * increment.perSecond();
      double target = Math.abs(exact) < 1e-9 ? 0 : exact; // 0.3 - 3 * 0.1 is a little below 0
      steps[2 * i] = new Stage(target, Duration.ZERO);
      steps[2 * i + 1] = new Stage(target, each);
    }
    return then(increment, steps);
  }

  /** Spaces arrivals randomly, keeping the same average rate. */
  @CheckReturnValue
  default ArrivalRate poisson() {
    return new ArrivalRateData(
        start(), stages(), Spacing.POISSON, maxInFlight(), whenFull(), bounds());
  }

  /**
   * Limits the iterations in flight in the whole swarm, including those that pause.
   *
   * <p>Without this, a drone drops arrivals while 10,000 of its iterations are running and not
   * pausing, or 1,000,000 in all. That makes the run invalid, unless a threshold fails for the
   * requests that were sent.
   */
  @CheckReturnValue
  default ArrivalRate maxInFlight(int limit, WhenFull whenFull) {
    return new ArrivalRateData(start(), stages(), spacing(), limit, whenFull, bounds());
  }

  @Override
  @CheckReturnValue
  default ArrivalRate maxDuration(Duration maximum) {
    return with(Profiles.withMaxDuration(bounds(), maximum));
  }

  @Override
  @CheckReturnValue
  default ArrivalRate grace(Duration grace) {
    return with(Profiles.withGrace(bounds(), grace));
  }

  @Override
  @CheckReturnValue
  default ArrivalRate warmUp(Duration warmUp) {
    return with(Profiles.withWarmUp(bounds(), warmUp));
  }

  @Experimental
  @Override
  @CheckReturnValue
  default ArrivalRate times(double factor) {
    return new ArrivalRateData(
        start().times(factor),
        Stage.map(stages(), rate -> rate * factor),
        spacing(),
        maxInFlight(),
        whenFull(),
        bounds());
  }

  /** Returns the rate at the start. */
  Rate start();

  /** Returns the stages of the curve, in order. */
  List<Stage> stages();

  /** Returns how arrivals are spaced in time. */
  Spacing spacing();

  /**
   * Returns the maximum number of concurrent iterations in the whole swarm; 0 if the plan sets
   * none.
   */
  int maxInFlight();

  /** Returns what happens to an arrival when {@link #maxInFlight()} is reached. */
  WhenFull whenFull();

  @Override
  default Duration duration() {
    return Stage.duration(stages(), bounds());
  }

  private double rateReached() {
    return Stage.reached(start().perSecond(), stages());
  }

  /** The start carries the unit of the first rate above zero. */
  private ArrivalRate then(Rate given, Stage... more) {
    boolean isFirst =
        start().perSecond() == 0 && stages().stream().allMatch(each -> each.target() == 0);
    Rate start = isFirst ? new Rate(0, given.unit()) : start();
    return new ArrivalRateData(
        start, Stage.append(stages(), more), spacing(), maxInFlight(), whenFull(), bounds());
  }

  private ArrivalRate with(Bounds changed) {
    return new ArrivalRateData(start(), stages(), spacing(), maxInFlight(), whenFull(), changed);
  }
}
