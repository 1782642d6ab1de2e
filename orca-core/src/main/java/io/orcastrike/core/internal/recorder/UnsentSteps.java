package io.orcastrike.core.internal.recorder;

import static java.util.stream.Collectors.joining;

import io.orcastrike.core.internal.metrics.TextClipper;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * The first few steps whose calls were built but never sent. A call without a name is the empty
 * string.
 *
 * <p>Safe for use by many threads.
 */
public final class UnsentSteps {
  /** How many names are kept, and shown. */
  public static final int MAX_NAMES = 10;

  private static final int MAX_LENGTH = 200;

  private final Set<String> names = ConcurrentHashMap.newKeySet();

  /** Adds a step, unless there are enough. */
  public void add(String step) {
    if (names.size() < MAX_NAMES) {
      names.add(step);
    }
  }

  /** Returns the names in order, with secrets masked. */
  public List<String> names(UnaryOperator<String> mask) {
    return names.stream()
        .map(name -> TextClipper.text(mask.apply(name), MAX_LENGTH))
        .sorted()
        .limit(MAX_NAMES)
        .toList();
  }

  /** Says that the calls of some steps were not sent, and what to do. */
  public static String describe(Collection<String> steps) {
    return "built but never sent: %s; end each call with a method that sends it, such as post or await"
        .formatted(
            steps.stream()
                .distinct()
                .sorted()
                .limit(MAX_NAMES)
                .map(step -> step.isEmpty() ? "a call without a step name" : "step \"" + step + '"')
                .collect(joining(", ")));
  }
}
