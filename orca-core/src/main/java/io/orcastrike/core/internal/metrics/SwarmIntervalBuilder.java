package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Interval;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Merges the whole team's seconds into intervals.
 *
 * <p>Used by one thread at a time.
 */
public final class SwarmIntervalBuilder {
  private final Consumer<Interval> closed;
  private @Nullable Interval open;

  /** Creates a builder that passes on each interval once it is complete. */
  public SwarmIntervalBuilder(Consumer<Interval> closed) {
    this.closed = closed;
  }

  /** Adds a second, in order. */
  public void add(Interval second) {
    open = open == null ? second : open.join(second);
    if (open.toSecond() % DroneIntervalMerger.SECONDS == 0) {
      close();
    }
  }

  /** Closes the interval as it is. */
  public void close() {
    if (open != null) {
      closed.accept(open);
      open = null;
    }
  }
}
