package io.orcastrike.core.internal.protocol;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Warns once of each reason for dropping messages, and of a limited number of reasons, so that no
 * sender can flood the log.
 *
 * <p>Used by one thread at a time.
 */
public final class DropLog {
  static final int MAX_REASONS = 20;

  private final Set<String> logged = new HashSet<>();
  private final Consumer<String> warn;

  /** Creates a log that passes its warnings on. */
  public DropLog(Consumer<String> warn) {
    this.warn = warn;
  }

  /** Warns, unless the reason is known or the limit is reached. */
  public void add(String reason) {
    if (logged.size() < MAX_REASONS && logged.add(reason)) {
      warn.accept(reason + (logged.size() < MAX_REASONS ? "" : "; further ones are not logged"));
    }
  }
}
