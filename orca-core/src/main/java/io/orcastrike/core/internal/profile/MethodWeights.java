package io.orcastrike.core.internal.profile;

import io.orcastrike.result.CostResult.Method;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds up weighted samples by method.
 *
 * <p>Used by one thread at a time.
 */
public final class MethodWeights {
  private static final int MAX_METHODS = 10_000;
  private static final int MAX_REPORTED = 100;

  private final Map<Site, Weight> methods = new HashMap<>();
  private double total;

  private record Weight(double sum, double squares) {
    Weight plus(Weight other) {
      return new Weight(sum + other.sum, squares + other.squares);
    }
  }

  /** Adds a sample. One without a site counts only towards the total. */
  public void add(Optional<Site> site, double weight) {
    total += weight;
    site.filter(at -> methods.size() < MAX_METHODS || methods.containsKey(at))
        .ifPresent(at -> methods.merge(at, new Weight(weight, weight * weight), Weight::plus));
  }

  /**
   * Returns the largest shares. Samples arrive at random, so the variance of a method's sum is the
   * sum of its squared weights.
   */
  public List<Method> largest() {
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
