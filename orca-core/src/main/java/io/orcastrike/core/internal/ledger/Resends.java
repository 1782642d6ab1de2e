package io.orcastrike.core.internal.ledger;

/**
 * Tells from an iteration's requests whether a client may have sent a write twice. Times are
 * nanoseconds of one clock.
 *
 * <p>Safe for use by many threads.
 */
public final class Resends {
  private volatile long unsafeAt = Long.MIN_VALUE;
  private volatile long unsafeResentAt = Long.MIN_VALUE;
  private volatile long safeResentAt = Long.MIN_VALUE;

  /** Notes a request; see {@link io.orcastrike.api.Iteration#sent}. */
  public void sent(long now, boolean isSafe, int times) {
    if (!isSafe) {
      unsafeAt = now;
    }
    if (times > 1 && isSafe) {
      safeResentAt = now;
    } else if (times > 1) {
      unsafeResentAt = now;
    }
  }

  /** Tells whether a write that began at a time, and ends now, was resent. */
  public boolean since(long begin) {
    // Without another request, a safe one is the write, as with a tracking pixel.
    return unsafeResentAt >= begin || (safeResentAt >= begin && unsafeAt < begin);
  }
}
