package io.orcastrike.api;

import io.orcastrike.api.Profiles.UsersData;
import io.orcastrike.api.internal.CheckReturnValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The closed model: users, each running one iteration after another.
 *
 * <p>If an exception ends an iteration and no pause followed the failure, the user waits as long as
 * one of the scenario's pauses takes on average, so that failures do not raise the load. Until the
 * scenario has paused, or one iteration has succeeded without a failed step, the wait is 1 s. These
 * waits count as {@link Metric#failedTime}. If the scenario succeeds without pauses, the user waits
 * until the failed iteration has lasted as long as an average successful one, but at most 1 s. Both
 * {@link #pacing} and {@link #pauseBetween} replace the wait. Neither they nor the wait of a
 * scenario without pauses count as failed time. An exception outside any step is seen only when it
 * ends the iteration, so a pause in a {@code finally} block does not replace the wait.
 *
 * <p>A user whom a ramp down removes finishes its iteration, within the {@linkplain #grace grace
 * period}.
 *
 * <p>Immutable. Values are checked by {@link Plan.Builder#build()}.
 */
public sealed interface Users extends LoadProfile permits UsersData {

  /**
   * The range of the pause after each iteration.
   *
   * @param min the shortest pause
   * @param max the longest pause
   */
  @Experimental
  record Pause(Duration min, Duration max) {}

  /** Ramps linearly to the target number of users. */
  @CheckReturnValue
  default Users rampTo(int target, Duration duration) {
    return then(new Stage(target, duration));
  }

  /** Holds the current number of users. */
  @CheckReturnValue
  default Users hold(Duration duration) {
    return then(new Stage(Stage.reached(start(), stages()), duration));
  }

  /**
   * Sets the minimum time between the starts of a user's iterations. If an iteration takes longer,
   * the next one starts right after it. The users' first starts are spread over one such interval,
   * so 30 users with a pacing of 10 s start 3 iterations a second. A run that reaches less than 80%
   * of that rate gets a warning.
   */
  @CheckReturnValue
  default Users pacing(Duration pacing) {
    return new UsersData(start(), stages(), pacing, pause(), hasSessionPerIteration(), bounds());
  }

  /**
   * Makes each user pause after every iteration, whether it failed or not. The length is chosen and
   * scaled as by {@link Iteration#pause(Duration, Duration)}. The pause is not part of the
   * iteration, and ends as soon as the load ends for its user. It cannot be combined with {@link
   * #pacing}.
   */
  @Experimental
  @CheckReturnValue
  default Users pauseBetween(Duration min, Duration max) {
    return new UsersData(
        start(),
        stages(),
        pacing(),
        Optional.of(new Pause(min, max)),
        hasSessionPerIteration(),
        bounds());
  }

  /**
   * Makes each iteration a new visitor. After each one, the user's {@linkplain Iteration#userState
   * state} is closed and forgotten, including its cookies, its cache and its own connections.
   */
  @CheckReturnValue
  default Users newSessionPerIteration() {
    return new UsersData(start(), stages(), pacing(), pause(), true, bounds());
  }

  @Override
  @CheckReturnValue
  default Users maxDuration(Duration maximum) {
    return with(Profiles.withMaxDuration(bounds(), maximum));
  }

  @Override
  @CheckReturnValue
  default Users grace(Duration grace) {
    return with(Profiles.withGrace(bounds(), grace));
  }

  @Override
  @CheckReturnValue
  default Users warmUp(Duration warmUp) {
    return with(Profiles.withWarmUp(bounds(), warmUp));
  }

  @Experimental
  @Override
  @CheckReturnValue
  default Users times(double factor) {
    return new UsersData(
        (int) Profiles.roundUp(start() * factor),
        Stage.map(stages(), users -> Profiles.roundUp(users * factor)),
        pacing(),
        pause(),
        hasSessionPerIteration(),
        bounds());
  }

  /** Returns the number of users at the start. */
  int start();

  /** Returns the stages of the curve, in order. */
  List<Stage> stages();

  /** Returns the minimum time between the starts of a user's iterations; zero means no pacing. */
  Duration pacing();

  /** Returns the pause after each iteration, if any. */
  @Experimental
  Optional<Pause> pause();

  /** Tells whether each iteration starts without the state of earlier ones. */
  @Experimental
  boolean hasSessionPerIteration();

  @Override
  default Duration duration() {
    return Stage.duration(stages(), bounds());
  }

  /** Returns the peak number of concurrent users. */
  default int maxUsers() {
    return (int) Math.ceil(stages().stream().mapToDouble(Stage::target).reduce(start(), Math::max));
  }

  private Users then(Stage stage) {
    return new UsersData(
        start(),
        Stage.append(stages(), stage),
        pacing(),
        pause(),
        hasSessionPerIteration(),
        bounds());
  }

  private Users with(Bounds changed) {
    return new UsersData(start(), stages(), pacing(), pause(), hasSessionPerIteration(), changed);
  }
}
