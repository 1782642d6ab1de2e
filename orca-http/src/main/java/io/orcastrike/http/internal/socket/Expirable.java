package io.orcastrike.http.internal.socket;

import java.util.concurrent.atomic.AtomicLongFieldUpdater;

/**
 * A blocking operation with an optional deadline. Setting the deadline costs one memory write,
 * whereas a timed wait on a virtual thread costs microseconds.
 */
public abstract class Expirable {
  private static final long NEVER = Long.MAX_VALUE;
  private static final AtomicLongFieldUpdater<Expirable> DUE =
      AtomicLongFieldUpdater.newUpdater(Expirable.class, "due");

  private volatile long due = NEVER;
  private volatile boolean overdue;

  /** Aborts the overdue operation. The watcher calls this once per deadline. */
  protected abstract void end();

  /** Sets the deadline, as a {@link System#nanoTime} value. */
  public final void dueAt(long nanoTime) {
    due = nanoTime == NEVER ? NEVER - 1 : nanoTime;
  }

  /** Clears the deadline. {@link #isOverdue} tells whether it had already expired. */
  public final void notDue() {
    due = NEVER;
  }

  /** Tells whether it was ended, or is about to be. */
  public final boolean isOverdue() {
    return overdue;
  }

  /** Ends it if it is overdue. */
  final void expireIfDue(long nanoTime) {
    long seen = due;
    if (seen == NEVER || nanoTime - seen < 0) {
      return;
    }
    // Set first, so that a caller that finishes right now still sees the timeout.
    overdue = true;
    if (DUE.compareAndSet(this, seen, NEVER)) {
      end();
    } else {
      overdue = false;
    }
  }
}
