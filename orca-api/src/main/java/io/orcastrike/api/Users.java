package io.orcastrike.api;

import io.orcastrike.api.internal.CheckReturnValue;
import java.time.Duration;
import java.util.List;

/**
 * The closed model: users, each running one iteration after another.
 *
 * <p>Immutable. Values are checked by {@link Plan.Builder#build()}.
 *
 * @param start users at the start
 * @param stages the stages of the curve, in order
 * @param pacing the time between the due times of a user's iterations; zero means no pacing
 * @param bounds the workload's time limits
 */
public record Users(
    int start, @Experimental List<Stage> stages, Duration pacing, @Experimental Bounds bounds)
    implements LoadProfile {

  /** Copies the stages. */
  @Experimental
  public Users {
    stages = List.copyOf(stages);
  }

  static Users startingWith(int start) {
    return new Users(start, List.of(), Duration.ZERO, Bounds.DEFAULT);
  }

  /** Ramps linearly to the target number of users. */
  @CheckReturnValue
  public Users rampTo(int target, Duration duration) {
    return then(new Stage(target, duration));
  }

  /** Holds the current number of users. */
  @CheckReturnValue
  public Users hold(Duration duration) {
    return then(new Stage(Stage.reached(start, stages), duration));
  }

  /**
   * Makes a user's iterations due at this interval, counted from the user's start. An iteration
   * waits for the previous one to end, and is dropped if that makes it more than 1 s late.
   */
  @CheckReturnValue
  public Users pacing(Duration pacing) {
    return new Users(start, stages, pacing, bounds);
  }

  @Override
  @CheckReturnValue
  public Users maxDuration(Duration maximum) {
    return with(bounds.withMaxDuration(maximum));
  }

  @Override
  @CheckReturnValue
  public Users grace(Duration grace) {
    return with(bounds.withGrace(grace));
  }

  @Override
  @CheckReturnValue
  public Users warmUp(Duration warmUp) {
    return with(bounds.withWarmUp(warmUp));
  }

  @Override
  public Duration duration() {
    return Stage.duration(stages, bounds);
  }

  /** Returns the peak number of concurrent users. */
  public int maxUsers() {
    return (int) Math.ceil(stages.stream().mapToDouble(Stage::target).reduce(start, Math::max));
  }

  private Users then(Stage stage) {
    return new Users(start, Stage.append(stages, stage), pacing, bounds);
  }

  private Users with(Bounds changed) {
    return new Users(start, stages, pacing, changed);
  }
}
