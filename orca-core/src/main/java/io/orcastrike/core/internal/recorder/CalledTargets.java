package io.orcastrike.core.internal.recorder;

import io.orcastrike.api.Target;
import io.orcastrike.api.internal.Addresses;
import io.orcastrike.core.internal.text.ForeignText;
import io.orcastrike.result.internal.wording.Origins;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.UnaryOperator;

/**
 * The first few services that a test's clients called.
 *
 * <p>Safe for use by many threads.
 */
public final class CalledTargets {
  private static final int MAX_TARGETS = 10;
  private static final int MAX_LENGTH = 300;

  private final Set<String> origins = new CopyOnWriteArraySet<>();

  /** Adds an origin, such as {@code https://shop.example}. Only a new one takes a lock. */
  public void add(String origin) {
    if (origins.size() < MAX_TARGETS && !origins.contains(origin)) {
      synchronized (this) {
        if (origins.size() < MAX_TARGETS) {
          origins.add(origin);
        }
      }
    }
  }

  /** Tells whether one of the origins has the host and port of a target. */
  public boolean includes(Target target) {
    return addresses().contains(target);
  }

  /** Returns the host and port of each origin that has them. */
  private List<Target> addresses() {
    return origins.stream().flatMap(Origins::address).toList();
  }

  /** Returns the origins in the order of their first calls, safe to print. */
  public List<String> names(UnaryOperator<String> mask) {
    return origins.stream()
        .map(origin -> ForeignText.line(origin, mask.andThen(Addresses::serverOnly), MAX_LENGTH))
        .distinct()
        .toList();
  }
}
