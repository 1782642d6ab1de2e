package io.orcastrike.http.internal.wire;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The time during which one connection takes new requests.
 *
 * <p>Immutable.
 */
public final class Lifetime {
  private static final long UNLIMITED = Long.MAX_VALUE;

  private final long begin = System.nanoTime();
  private final long nanos;

  /**
   * Begins a lifetime of 75 to 100% of a maximum, so that connections that were opened together do
   * not expire together.
   *
   * @param max null for no limit
   */
  public Lifetime(@Nullable Duration max) {
    nanos =
        max == null
            ? UNLIMITED
            : (long) (max.toNanos() * ThreadLocalRandom.current().nextDouble(0.75, 1));
  }

  public boolean isOver() {
    return nanos != UNLIMITED && System.nanoTime() - begin >= nanos;
  }
}
