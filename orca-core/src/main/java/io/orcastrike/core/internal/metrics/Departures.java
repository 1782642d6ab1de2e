package io.orcastrike.core.internal.metrics;

/**
 * The users of a workload who have left for good, warm-up included.
 *
 * <p>Immutable.
 *
 * @param reason the reason that one of them gave
 */
public record Departures(long users, String reason) {
  /** Nobody has left. */
  public static final Departures NONE = new Departures(0, "");

  /** Returns the sum of both, with the first reason. */
  public Departures plus(Departures other) {
    return new Departures(users + other.users, users > 0 ? reason : other.reason);
  }
}
