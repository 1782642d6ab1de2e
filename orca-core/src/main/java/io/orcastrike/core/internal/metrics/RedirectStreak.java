package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Stats;

/**
 * The latest successful calls of a request, if they all had an unexpected redirect. They include
 * the warm-up.
 *
 * <p>Immutable.
 *
 * @param path where they ended, without its ids; {@link Stats#OTHER} if that varied, even in an id
 * @param page a digest of that path with its ids
 * @param wasServed whether an earlier call was served directly after the same login. If there was
 *     no login, a looping user's first iteration does not count
 * @param isLockedOut whether no call was ever served, and each login before one had been refused
 * @param fromMicros when the first of them ended, from the start of the run
 * @param toMicros when the last one ended whose iteration had begun after that; {@code fromMicros}
 *     if none had
 * @param longestEarlierMicros the length of the longest streak that a direct call has ended
 */
public record RedirectStreak(
    Request request,
    String path,
    int page,
    boolean wasServed,
    boolean isLockedOut,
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
        path.equals(other.path) && page == other.page ? path : Stats.OTHER,
        page,
        wasServed || other.wasServed,
        isLockedOut && other.isLockedOut,
        calls + other.calls,
        Math.max(fromMicros, other.fromMicros),
        Math.max(toMicros, other.toMicros),
        Math.max(longestEarlierMicros, other.longestEarlierMicros));
  }
}
