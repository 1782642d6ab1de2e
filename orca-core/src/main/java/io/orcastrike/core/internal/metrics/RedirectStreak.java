package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Stats;

/**
 * The latest successful calls of a request, if they all had an unexpected redirect. They include
 * the warm-up.
 *
 * <p>Immutable.
 *
 * @param path where they ended; {@link Stats#OTHER} if that varied
 * @param wasServed whether an earlier call was served directly, apart from those in a looping
 *     user's first iteration
 * @param fromMicros when the first of them ended, from the start of the run
 * @param toMicros when the last one ended whose iteration had begun after that; {@code fromMicros}
 *     if none had
 * @param longestEarlierMicros the length of the longest streak that a direct call has ended
 */
public record RedirectStreak(
    Request request,
    String path,
    boolean wasServed,
    long calls,
    long fromMicros,
    long toMicros,
    long longestEarlierMicros) {
  /** The most that a drone reports at once. */
  public static final int MAX_REPORTED = 20;

  /** The requests of one name in a scenario of a workload. */
  public record Request(String workload, String scenario, String name) {}

  /**
   * Returns the streak that this and that of another drone have in common, with all their calls.
   */
  public RedirectStreak and(RedirectStreak other) {
    return new RedirectStreak(
        request,
        path.equals(other.path) ? path : Stats.OTHER,
        wasServed || other.wasServed,
        calls + other.calls,
        Math.max(fromMicros, other.fromMicros),
        Math.max(toMicros, other.toMicros),
        Math.max(longestEarlierMicros, other.longestEarlierMicros));
  }
}
