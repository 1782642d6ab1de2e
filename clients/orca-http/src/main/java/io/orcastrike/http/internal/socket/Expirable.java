package io.orcastrike.http.internal.socket;

import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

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
  private volatile @Nullable BooleanSupplier waiver;

  /**
   * The limit for all deadlines. Written before {@link #due}, which publishes it to the watcher.
   */
  private long limit = NEVER;

  /** Aborts the overdue operation. The watcher calls this at most once. */
  protected abstract void end();

  /** Sets the deadline, as a {@link System#nanoTime} value. An earlier limit wins. */
  public final void dueAt(long nanoTime) {
    long earlier = limited(nanoTime);
    due = earlier == NEVER ? NEVER - 1 : earlier;
  }

  /** Sets a limit for a series of operations. It also applies between them. */
  public final void limitTo(long nanoTime) {
    limit = nanoTime;
    due = nanoTime;
  }

  /** Lets deadlines pass while a condition holds, which must not block. The limit still applies. */
  public final void waiveWhile(BooleanSupplier condition) {
    waiver = condition;
  }

  private boolean isWaived() {
    BooleanSupplier condition = waiver;
    return condition != null && condition.getAsBoolean() && !isPastLimit();
  }

  /** Clears the limit, the deadline and the waiver. */
  public final void clearLimit() {
    limitTo(NEVER);
    waiver = null;
  }

  /** Tells whether there is a limit and it has passed. */
  public final boolean isPastLimit() {
    return limit != NEVER && System.nanoTime() - limit >= 0;
  }

  /** Returns the given time, or the limit if that is earlier. */
  public final long limited(long nanoTime) {
    return limit != NEVER && limit - nanoTime < 0 ? limit : nanoTime;
  }

  /**
   * Clears the deadline, but not the limit. {@link #isOverdue} tells whether it had already
   * expired.
   */
  public final void notDue() {
    due = limit;
  }

  /** Tells whether it was ended, or is about to be. */
  public final boolean isOverdue() {
    return overdue;
  }

  /** Ends it if it is overdue. */
  final void expireIfDue(long nanoTime) {
    long seen = due;
    if (seen == NEVER || nanoTime - seen < 0 || overdue || isWaived()) {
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
