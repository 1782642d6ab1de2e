package io.orcastrike.core.internal.probe;

import io.orcastrike.result.CostResult.Method;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Adds up weighted samples by method.
 *
 * <p>Used by one thread at a time.
 */
final class MethodWeights {
  private static final int MAX_METHODS = 10_000;
  private static final int MAX_REPORTED = 100;

  private final Map<Name, Weight> methods = new HashMap<>();
  private double total;

  private record Name(String method, String label) {}

  private record Weight(double sum, double squares) {
    Weight plus(Weight other) {
      return new Weight(sum + other.sum, squares + other.squares);
    }
  }

  /** Adds a sample. One without a method counts only towards the total. */
  void add(String method, String label, double weight) {
    total += weight;
    Name name = new Name(method, label);
    if (!method.isEmpty() && (methods.size() < MAX_METHODS || methods.containsKey(name))) {
      methods.merge(name, new Weight(weight, weight * weight), Weight::plus);
    }
  }

  /**
   * Returns the largest shares. Samples arrive at random, so the variance of a method's sum is the
   * sum of its squared weights.
   */
  List<Method> largest() {
    return methods.entrySet().stream()
        .map(
            each ->
                new Method(
                    each.getKey().method(),
                    each.getKey().label(),
                    each.getValue().sum() / total,
                    Math.sqrt(each.getValue().squares()) / total))
        .sorted(Comparator.comparingDouble(Method::share).reversed().thenComparing(Method::name))
        .limit(MAX_REPORTED)
        .toList();
  }
}
