package io.orcastrike.core.internal.recorder;

import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.Fault;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * The first few steps whose calls were built but never sent, or that outlasted their iteration. A
 * call without a name is the empty string.
 *
 * <p>Safe for use by many threads.
 */
public final class UnsentSteps {
  /** How many names are kept, and shown. */
  public static final int MAX_NAMES = 10;

  private static final int MAX_LENGTH = 200;
  private static final String REMEDY =
      "end each call with a method that sends it, such as post or await";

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

  /** Returns the error of an iteration that sent none of its calls. */
  public static String failure(String step) {
    return "built but never sent: %s; %s".formatted(name(step), REMEDY);
  }

  /** Returns the fault of some steps that were not recorded. */
  public static Fault fault(Collection<String> steps) {
    return new Fault.CallsNotRecorded(steps.stream().distinct().sorted().limit(MAX_NAMES).toList());
  }

  private static String name(String step) {
    return step.isEmpty() ? "a call without a step name" : "step \"" + step + '"';
  }
}
