package io.orcastrike.core.internal.drone;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A virtual user: it runs one iteration at a time, and keeps state from one to the next.
 *
 * <p>Safe for use by many threads: those that an iteration starts act for its user.
 */
public final class User {
  private static final Logger LOG = LoggerFactory.getLogger(User.class);

  private final long number;
  private volatile @Nullable IterationRun running;

  /** The newest resource. A linked list, since there are many users with few resources each. */
  private @Nullable Resource kept;

  private record Resource(Object key, AutoCloseable resource, @Nullable Resource before) {}

  public User(long number) {
    this.number = number;
  }

  long number() {
    return number;
  }

  void begins(IterationRun iteration) {
    running = iteration;
  }

  void ends() {
    running = null;
  }

  /** Returns the iteration that it runs now, if any. */
  @Nullable IterationRun running() {
    return running;
  }

  /** Returns the user's resource for a key, creating it if absent. */
  @SuppressWarnings("unchecked") // each key always maps to one type
  synchronized <T extends AutoCloseable> T keep(Object key, Supplier<T> factory) {
    for (Resource each = kept; each != null; each = each.before) {
      if (each.key.equals(key)) {
        return (T) each.resource;
      }
    }
    T made = factory.get();
    kept = new Resource(key, made, kept);
    return made;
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

  /** Ends the user and closes its resources, newest first. */
  public synchronized void end() {
    while (kept != null) {
      AutoCloseable resource = kept.resource;
      kept = kept.before;
      try {
        resource.close();
      } catch (Exception e) {
        // Debug only: the iterations are already counted, and this may occur for every user.
        LOG.debug("failed to close state of user {}: {}", number, resource, e);
      }
    }
  }
}
