package io.orcastrike.elasticsearch;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** Capped exponential backoff. Each wait is a random 50 to 100% of the current delay. */
final class Backoff {
  private static final long FIRST_MILLIS = 500;
  private static final long MAX_MILLIS = 15_000;

  private long max = FIRST_MILLIS;

  /** Returns how long to wait before the next try. */
  Duration next() {
    long wait = max / 2 + ThreadLocalRandom.current().nextLong(max / 2 + 1);
    max = Math.min(2 * max, MAX_MILLIS);
    return Duration.ofMillis(wait);
  }
}
