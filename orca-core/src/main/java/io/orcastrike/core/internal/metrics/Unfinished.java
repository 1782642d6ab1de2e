package io.orcastrike.core.internal.metrics;

/**
 * How many iterations of a scenario did not finish, by cause. They are in its series as well.
 *
 * <p>Immutable.
 *
 * @param stuck those that failed because a request got no answer after the load
 * @param interrupted those that were cut off while making progress, without holds, and unless the
 *     run was stopped or is a trial
 * @param interruptedMicros how long those had run in total, pauses included, each since its last
 *     call of {@code isActive()} or else since its start
 * @param looping how many of those had called {@code isActive()}
 * @param withAnswers how many of those had waited for a streamed answer
 */
public record Unfinished(
    String workload,
    String scenario,
    long stuck,
    long interrupted,
    long interruptedMicros,
    long looping,
    long withAnswers) {
  /** Returns the sum of both counts of a scenario. */
  public Unfinished plus(Unfinished other) {
    return new Unfinished(
        workload,
        scenario,
        stuck + other.stuck,
        interrupted + other.interrupted,
        interruptedMicros + other.interruptedMicros,
        looping + other.looping,
        withAnswers + other.withAnswers);
  }
}
