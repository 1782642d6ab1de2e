package io.orcastrike.api;

import io.orcastrike.api.Profiles.IterationsData;
import io.orcastrike.api.internal.CheckReturnValue;
import io.orcastrike.api.internal.Durations;
import java.time.Duration;

/**
 * A fixed number of iterations, shared by users. Each user runs at least one, if there are enough.
 * Each user starts its next iteration at once, also after a failure, unless it has a {@link
 * #pacing}. Without a maximum duration, it ends after 10 minutes, plus the time that ramp-up and
 * pacing need.
 *
 * <p>Immutable. Values are checked by {@link Plan.Builder#build()}.
 */
public sealed interface Iterations extends LoadProfile permits IterationsData {

  /** Shares the iterations among that many users. */
  @CheckReturnValue
  default Iterations users(int users) {
    return new IterationsData(
        total(), users, rampUp(), pacing(), hasSessionPerIteration(), bounds());
  }

  /** Starts the users one by one, the first at once and the last after this time. */
  @CheckReturnValue
  default Iterations rampUp(Duration rampUp) {
    return new IterationsData(
        total(), users(), rampUp, pacing(), hasSessionPerIteration(), bounds());
  }

  /**
   * Sets the minimum time between the starts of a user's iterations, as {@link Users#pacing} does.
   */
  @CheckReturnValue
  default Iterations pacing(Duration pacing) {
    return new IterationsData(
        total(), users(), rampUp(), pacing, hasSessionPerIteration(), bounds());
  }

  /** Makes each iteration a new visitor, as {@link Users#newSessionPerIteration} does. */
  @CheckReturnValue
  default Iterations newSessionPerIteration() {
    return new IterationsData(total(), users(), rampUp(), pacing(), true, bounds());
  }

  @Override
  @CheckReturnValue
  default Iterations maxDuration(Duration maximum) {
    return with(Profiles.withMaxDuration(bounds(), maximum));
  }

  @Override
  @CheckReturnValue
  default Iterations grace(Duration grace) {
    return with(Profiles.withGrace(bounds(), grace));
  }

  @Override
  @CheckReturnValue
  default Iterations warmUp(Duration warmUp) {
    return with(Profiles.withWarmUp(bounds(), warmUp));
  }

  @Experimental
  @Override
  @CheckReturnValue
  default Iterations times(double factor) {
    return new IterationsData(
        (long) Profiles.roundUp(total() * factor),
        (int) Profiles.roundUp(users() * factor),
        rampUp(),
        pacing(),
        hasSessionPerIteration(),
        bounds());
  }

  /** Returns the number of iterations in the whole swarm. */
  long total();

  /** Returns the number of users in the whole swarm that share the iterations. */
  int users();

  /** Returns the time from the start of the first user to that of the last. */
  Duration rampUp();

  /** Returns the minimum time between the starts of a user's iterations; zero means no pacing. */
  Duration pacing();

  /** Tells whether each iteration starts without the state of earlier ones. */
  @Experimental
  boolean hasSessionPerIteration();

  @Override
  default Duration duration() {
    // In floating point, so that no value overflows before it has been checked.
    double planned =
        Durations.seconds(rampUp())
            + Durations.seconds(pacing()) * Math.ceil((double) total() / users());
    return bounds().maxDuration().orElse(Duration.ofSeconds((long) Math.ceil(planned + 600)));
  }

  private Iterations with(Bounds changed) {
    return new IterationsData(
        total(), users(), rampUp(), pacing(), hasSessionPerIteration(), changed);
  }
}
