package io.orcastrike.core.internal.engine;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.UsageException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A virtual user: it runs one iteration at a time, and keeps state from one to the next.
 *
 * <p>Safe for use by many threads: those that an iteration starts act for its user.
 */
public final class User {
  private static final int MAX_TOKENS = 16;

  private final long number;
  private volatile List<String> tokens = List.of();
  private volatile @Nullable RunningIteration running;

  /** The newest state. A linked list, since there are many users with few keys each. */
  private @Nullable State states;

  /** The resource that was created last. */
  private @Nullable Resource kept;

  /** The thread that is closing a resource. */
  private @Nullable Thread closing;

  private record Resource(AutoCloseable resource, @Nullable Resource before) {}

  /**
   * The value of one key. Each is its own lock, since a factory may wait for threads that need
   * other keys.
   */
  private static final class State {
    final Object key;
    @Nullable State before;
    @Nullable Object value;
    boolean isCreated;
    boolean wasReset;

    State(Object key, @Nullable State before) {
      this.key = key;
      this.before = before;
    }
  }

  public User(long number) {
    this.number = number;
  }

  long number() {
    return number;
  }

  /** Returns the last tokens that clients have reported, which no output may show. */
  public List<String> tokens() {
    return tokens;
  }

  /** A token that is still in use moves to the front, so that newer ones do not displace it. */
  synchronized void addToken(String token) {
    int index = tokens.indexOf(token);
    if (index < 0 || index >= MAX_TOKENS / 2) {
      tokens =
          Stream.concat(Stream.of(token), tokens.stream()).distinct().limit(MAX_TOKENS).toList();
    }
  }

  void begins(RunningIteration iteration) {
    running = iteration;
  }

  void ends() {
    running = null;
  }

  /** Returns the iteration that it runs now, if any. */
  @Nullable RunningIteration running() {
    return running;
  }

  /** Tells whether it is still in an iteration that was cut off. */
  boolean isCutOff() {
    RunningIteration current = running;
    return current != null && current.wasCutOff();
  }

  /** Rejects a step of an iteration that was kept in user state, which would go unrecorded. */
  void requireCurrent(long iteration, String step) {
    RunningIteration current = running;
    if (current != null && current.number() != iteration && current.isOwnThread()) {
      throw keptIteration(step);
    }
  }

  /** Returns the error for a step that one iteration makes in the name of an earlier one. */
  static UsageException keptIteration(String step) {
    return new UsageException(
        "step \"%s\" belongs to an iteration that has ended; do not keep an Iteration, or an object that holds one such as HttpUser, in a field or in user state"
            .formatted(step));
  }

  /** Returns the user's state for a key, creating it if absent. */
  @SuppressWarnings({"unchecked", "NullAway"}) // each key always maps to one type
  public <T extends @Nullable Object, E extends Exception> T keep(
      Object key, Iteration.Factory<T, E> factory) throws E {
    State state = state(key);
    if (Thread.holdsLock(state)) {
      throw new IllegalStateException(
          "the factory of user state \"%s\" asks for the same key; use another key".formatted(key));
    }
    synchronized (state) {
      if (state.wasReset) {
        return keep(key, factory); // it was reset while this thread waited for the lock
      }
      if (!state.isCreated) {
        state.value = factory.create();
        state.isCreated = true;
        if (state.value instanceof AutoCloseable resource) {
          closeLater(resource);
        }
      }
      return (T) state.value;
    }
  }

  /** Forgets the user's state for a key, and closes it if it is a resource. */
  void reset(Object key) throws Exception {
    State state = state(key);
    Object value;
    synchronized (state) {
      value = state.value;
      state.value = null;
      state.wasReset = true;
      unlink(state);
    }
    if (value instanceof AutoCloseable resource) {
      synchronized (this) {
        kept = without(kept, resource);
      }
      resource.close();
    }
  }

  private synchronized void unlink(State state) {
    if (state.equals(states)) {
      states = state.before;
    }
    for (State each = states; each != null; each = each.before) {
      if (state.equals(each.before)) {
        each.before = state.before;
      }
    }
  }

  @SuppressWarnings("ReferenceEquality") // two resources may be equal
  private static @Nullable Resource without(@Nullable Resource list, AutoCloseable resource) {
    if (list == null) {
      return null;
    }
    return list.resource == resource
        ? list.before
        : new Resource(list.resource, without(list.before, resource));
  }

  private synchronized State state(Object key) {
    for (State each = states; each != null; each = each.before) {
      if (each.key.equals(key)) {
        return each;
      }
    }
    states = new State(key, states);
    return states;
  }

  private synchronized void closeLater(AutoCloseable resource) {
    kept = new Resource(resource, kept);
  }

  /** Removes the newest resource. After the last one, the user forgets all its state. */
  private synchronized @Nullable AutoCloseable nextToClose() {
    Resource newest = kept;
    if (newest == null) {
      states = null;
      closing = null;
      return null;
    }
    closing = Thread.currentThread();
    kept = newest.before;
    return newest.resource;
  }

  /** Avoids the slow identity hash, since each arrival adds its user to a set. */
  @Override
  public int hashCode() {
    return Long.hashCode(number);
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  /**
   * Ends the user and closes its resources, newest first.
   *
   * @return the first exception that a resource threw
   */
  public @Nullable Throwable end() {
    Throwable first = null;
    for (AutoCloseable resource = nextToClose(); resource != null; resource = nextToClose()) {
      try {
        resource.close();
      } catch (Throwable e) {
        first = first == null ? e : first;
      }
    }
    return first;
  }

  /** Interrupts the closing of a resource; false if none is being closed. */
  synchronized boolean interruptClosing() {
    if (closing != null) {
      closing.interrupt();
    }
    return closing != null;
  }
}
