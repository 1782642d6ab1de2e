package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.spi.Clock;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * The timetable of a run whose process is about to be killed. Docker kills 10 s after SIGTERM.
 * GitHub Actions kills 10 s after SIGINT, and sends SIGTERM only 2.5 s before that. So the times
 * count from the first request to end the run, but apply only once it is terminated.
 *
 * <p>Safe for use by many threads.
 */
public final class Termination {

  /** What the leader waits for, in order. */
  public enum Stage {
    ITERATIONS(1_000, 0),
    DRONES(3_500, 1_000),
    PROBES(4_000, 200),
    SET_UP(4_000, 200),
    TEAR_DOWN(5_500, 1_000),
    SINKS(6_000, 500);

    private final long endNanos;

    /** What a wait gets even if its stage is overdue, since most need less. */
    private final long minNanos;

    Stage(long endMillis, long minMillis) {
      this.endNanos = endMillis * 1_000_000;
      this.minNanos = minMillis * 1_000_000;
    }
  }

  private final Clock clock;
  private OptionalLong askedAt = OptionalLong.empty();
  private OptionalLong terminatedAt = OptionalLong.empty();

  Termination(Clock clock) {
    this.clock = clock;
  }

  /** Notes a request to end the run. */
  synchronized void asked(StopReason ending) {
    if (askedAt.isEmpty()) {
      askedAt = OptionalLong.of(clock.nanos());
    }
    if (terminatedAt.isEmpty() && ending.isTermination()) {
      terminatedAt = OptionalLong.of(clock.nanos());
    }
  }

  /** Tells whether the run is terminated, and the time of a stage is over. */
  synchronized boolean isOverdue(Stage stage) {
    return terminatedAt.isPresent() && clock.nanos() - askedAt.orElseThrow() >= stage.endNanos;
  }

  /** Begins a wait, and returns what tells whether to give it up. */
  public BooleanSupplier begin(Stage stage) {
    long begun = clock.nanos();
    return () -> isOverdue(stage) && waited(begun) >= stage.minNanos;
  }

  private synchronized long waited(long begun) {
    long now = clock.nanos();
    return Math.min(now - begun, now - terminatedAt.orElseThrow());
  }
}
