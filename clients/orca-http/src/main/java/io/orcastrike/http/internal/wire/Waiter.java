package io.orcastrike.http.internal.wire;

import io.orcastrike.http.internal.socket.Expirable;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A thread that waits for a connection. */
final class Waiter extends Expirable {
  private final ConnectionPool pool;
  private final Thread thread = Thread.currentThread();
  private @Nullable HttpConnection given;
  private volatile State state = State.WAITING;

  private enum State {
    WAITING,
    SERVED,
    LATE,
    REFUSED
  }

  Waiter(ConnectionPool pool) {
    this.pool = pool;
  }

  /** Hands over a connection that was used before. Called while the pool is locked. */
  void release(HttpConnection connection) {
    given = connection;
    transitionTo(State.SERVED);
  }

  /** Lets it open a connection. Called while the pool is locked. */
  void grantSlot() {
    transitionTo(State.SERVED);
  }

  /** Tells the waiter that it will get no connection. */
  void refuse() {
    transitionTo(State.REFUSED);
  }

  @Override
  protected void end() {
    if (pool.withdraw(this)) {
      transitionTo(State.LATE);
    }
  }

  /** Waits for a connection. Returns null if the caller may open a new one. */
  @Nullable HttpConnection await(Timeouts timeouts) throws IOException, InterruptedException {
    while (state == State.WAITING) {
      LockSupport.park(pool);
      if (Thread.interrupted()) {
        leave();
        throw new InterruptedException(
            "interrupted while waiting for a connection to " + pool.origin());
      }
    }
    return switch (state) {
      case WAITING, SERVED -> given;
      case LATE -> throw timedOut(timeouts);
      case REFUSED -> throw pool.closedException();
    };
  }

  private HttpTimeoutException timedOut(Timeouts timeouts) {
    String what =
        String.format(
            Locale.ROOT, "waiting for one of %,d connections to %s", pool.limit(), pool.origin());
    return timeouts.waitTimedOut(this, what);
  }

  /** Leaves the queue, returning any connection or slot received meanwhile. */
  private void leave() {
    if (pool.withdraw(this)) {
      return;
    }
    if (state == State.SERVED && given != null) {
      pool.release(given);
    } else if (state == State.SERVED) {
      pool.freeSlot();
    }
  }

  private void transitionTo(State next) {
    state = next;
    LockSupport.unpark(thread);
  }
}
