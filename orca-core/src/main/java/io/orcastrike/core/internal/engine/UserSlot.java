package io.orcastrike.core.internal.engine;

import org.jspecify.annotations.Nullable;

/**
 * The place of one user on a drone. It has a thread while the user is in the load.
 *
 * <p>Safe for use by many threads.
 */
final class UserSlot {
  private final User user;
  private volatile boolean isTaken;
  private volatile boolean hasStarted;
  private volatile boolean hasLeftForGood;

  /** The user's thread, while it waits between two iterations. */
  private @Nullable Thread waiting;

  UserSlot(long user) {
    this.user = new User(user);
  }

  User user() {
    return user;
  }

  boolean isTaken() {
    return isTaken;
  }

  void setTaken(boolean isTaken) {
    this.isTaken = isTaken;
  }

  /** Tells whether the user has ever begun an iteration. */
  boolean hasStarted() {
    return hasStarted;
  }

  void setStarted() {
    hasStarted = true;
  }

  boolean hasLeftForGood() {
    return hasLeftForGood;
  }

  void setLeftForGood() {
    hasLeftForGood = true;
  }

  /** Lets {@link #wake} interrupt the calling thread. */
  synchronized void beginWait() {
    waiting = Thread.currentThread();
  }

  /** Makes sure that no wake-up reaches the next iteration. */
  synchronized void endWait() {
    waiting = null;
    Thread.interrupted();
  }

  /** Ends the user's wait between two iterations. It never interrupts test code. */
  synchronized void wake() {
    if (waiting != null) {
      waiting.interrupt();
    }
  }
}
