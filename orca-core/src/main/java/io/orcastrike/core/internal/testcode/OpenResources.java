package io.orcastrike.core.internal.testcode;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.internal.Formats;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The resources that a test has given to {@link DroneContext#closeAtEnd}.
 *
 * <p>Safe for use by many threads.
 */
public final class OpenResources {
  /** Only a test that hands over a resource in each iteration has more. */
  private static final int MAX_RESOURCES = 10_000;

  private final List<AutoCloseable> resources = new ArrayList<>();
  private boolean taken;

  /**
   * Adds a resource, unless the same object was added before, and returns it.
   *
   * @throws IllegalStateException if it is too late or there are too many; the resource is closed
   */
  public <T extends AutoCloseable> T add(T resource) {
    Objects.requireNonNull(resource, "resource");
    try {
      keep(resource);
      return resource;
    } catch (IllegalStateException rejection) {
      try {
        resource.close();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } catch (Exception e) {
        rejection.addSuppressed(e);
      }
      throw rejection;
    }
  }

  @SuppressWarnings("ReferenceEquality") // equal resources may each need closing
  private synchronized void keep(AutoCloseable resource) {
    if (resources.stream().anyMatch(each -> each == resource)) {
      return;
    }
    if (taken) {
      throw new IllegalStateException("cannot open a resource: the run has ended on this drone");
    }
    if (resources.size() == MAX_RESOURCES) {
      throw new IllegalStateException(
          ("too many resources to close at the end (limit %s); open clients once in prepare,"
                  + " and keep a user's own in userState")
              .formatted(Formats.count(MAX_RESOURCES)));
    }
    resources.add(resource);
  }

  /** Returns how many resources were added. */
  public synchronized int count() {
    return resources.size();
  }

  /** Returns the resources to close, newest first. Later calls return none. */
  public synchronized List<AutoCloseable> take() {
    List<AutoCloseable> newestFirst = taken ? List.of() : List.copyOf(resources.reversed());
    taken = true;
    return newestFirst;
  }
}
