package io.orcastrike.http2.internal;

import io.orcastrike.http.internal.socket.Expirable;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An operation for which one thread waits, until its deadline at most. */
class Blocked extends Expirable {
  private volatile @Nullable Thread waiting;
  private volatile boolean expired;

  /**
   * Waits for a condition. Whoever may have met it calls {@link #wake}.
   *
   * @throws IOException if the deadline passes, or the thread is interrupted, which it remains
   */
  final void await(BooleanSupplier condition) throws IOException {
    waiting = Thread.currentThread();
    try {
      while (!expired && !Thread.currentThread().isInterrupted()) {
        if (condition.getAsBoolean()) {
          return;
        }
        LockSupport.park(this);
      }
      throw new IOException("aborted");
    } finally {
      waiting = null;
    }
  }

  final void wake() {
    LockSupport.unpark(waiting);
  }

  @Override
  protected final void end() {
    expired = true;
    wake();
  }
}
