package io.orcastrike.core.internal.drone;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.ResponseDetails;
import io.orcastrike.spi.Clock;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The loop of {@link Iteration#poll}.
 *
 * <p>Runs on one thread; any thread may ask whether it is waiting.
 */
public final class Polling {
  private final Clock clock;
  private final long interval;
  private final long timeout;
  private volatile boolean waiting;

  /**
   * Creates a loop.
   *
   * @throws IllegalArgumentException if interval or timeout is not positive
   */
  public Polling(Clock clock, String name, Duration interval, Duration timeout) {
    if (!interval.isPositive() || !timeout.isPositive()) {
      throw new IllegalArgumentException(
          "interval and timeout must be positive, were %s and %s (poll \"%s\")"
              .formatted(interval, timeout, name));
    }
    this.clock = clock;
    this.interval = TimeUnit.NANOSECONDS.convert(interval); // saturates
    this.timeout = TimeUnit.NANOSECONDS.convert(timeout);
  }

  /** Returns the first result that meets the condition. */
  public <T extends @Nullable Object> T run(Callable<T> attempt, Predicate<? super T> until)
      throws Exception {
    long begin = clock.nanos();
    for (long attempts = 1; ; attempts++) {
      T result = attempt.call();
      if (until.test(result)) {
        return result;
      }
      long now = clock.nanos();
      long left = timeout - (now - begin);
      if (left <= 0) {
        throw timedOut(attempts, result);
      }
      waiting = true;
      try {
        clock.sleepUntil(now + Math.min(interval, left));
      } finally {
        waiting = false;
      }
    }
  }

  /** Tells whether the loop is between two attempts. */
  boolean isWaiting() {
    return waiting;
  }

  private TimeoutException timedOut(long attempts, @Nullable Object last) {
    return new TimeoutException(
        String.format(
            Locale.ROOT,
            "condition not met within %s s (%,d %s); last result: %s",
            BigDecimal.valueOf(timeout, 9).stripTrailingZeros().toPlainString(),
            attempts,
            attempts == 1 ? "attempt" : "attempts",
            last instanceof ResponseDetails response ? response.responseText() : last));
  }
}
