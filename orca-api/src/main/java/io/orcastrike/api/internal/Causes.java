package io.orcastrike.api.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads an exception and its causes. The causes may form a cycle, and an exception of a test may
 * throw when it is asked for its cause or its message.
 */
public final class Causes {
  /** The greatest length of a chain that is followed. */
  public static final int MAX_LENGTH = 20;

  private Causes() {}

  /** Returns the exception itself, then its cause, and so on; nothing for null. */
  public static List<Throwable> of(@Nullable Throwable thrown) {
    List<Throwable> chain = new ArrayList<>(2);
    for (Throwable each = thrown; each != null && chain.size() < MAX_LENGTH; each = next(each)) {
      chain.add(each);
    }
    return chain;
  }

  /** Returns the innermost cause, or the exception itself if it has none. */
  public static Throwable root(Throwable thrown) {
    return of(thrown).getLast();
  }

  /** Returns the outermost of an exception and its causes that has the given type. */
  public static <T> Optional<T> find(@Nullable Throwable thrown, Class<T> type) {
    return of(thrown).stream().filter(type::isInstance).map(type::cast).findFirst();
  }

  /** Returns the message of an exception; empty if it has none. */
  public static String message(Throwable thrown) {
    try {
      String message = thrown.getMessage();
      return message == null ? "" : message;
    } catch (RuntimeException | Error e) {
      return "(getMessage() threw " + e.getClass().getSimpleName() + ")";
    }
  }

  /** Returns a name, followed by a colon and the exception's message if it has one. */
  public static String named(String name, Throwable thrown) {
    String message = message(thrown);
    return message.isEmpty() ? name : name + ": " + message;
  }

  /** Returns the direct cause of an exception, if it has one. */
  public static @Nullable Throwable next(Throwable thrown) {
    try {
      return thrown.getCause();
    } catch (RuntimeException | Error _) {
      return null;
    }
  }
}
