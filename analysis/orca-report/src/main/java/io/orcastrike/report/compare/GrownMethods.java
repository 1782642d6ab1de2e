package io.orcastrike.report.compare;

import io.orcastrike.result.CostResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The methods whose amount per iteration accounts for the increase of a cost.
 *
 * @param labels the largest increase first
 * @param explained their share of the increase
 */
record GrownMethods(List<String> labels, double explained) {
  static final GrownMethods NONE = new GrownMethods(List.of(), 0);

  private static final int MAX_METHODS = 3;

  /** A method must account for this share of the increase. */
  private static final double MIN_SHARE = 0.15;

  private record Amount(String label, double mean, double variance) {
    Amount plus(Amount other) {
      return new Amount(label, mean + other.mean, variance + other.variance);
    }
  }

  /**
   * Compares a cost in earlier and later runs. Runs without samples are left out.
   *
   * @param common the factor by which all methods may have grown alike, as on a busier machine
   */
  static GrownMethods of(
      List<CostResult> earlier, List<CostResult> later, double increase, double common) {
    List<CostResult> before = earlier.stream().filter(run -> !run.methods().isEmpty()).toList();
    List<CostResult> after = later.stream().filter(run -> !run.methods().isEmpty()).toList();
    if (before.isEmpty()) {
      return NONE;
    }
    Map<String, Amount> was = amounts(before);
    List<Amount> grown = new ArrayList<>();
    amounts(after)
        .forEach(
            (name, is) -> {
              Amount old = was.getOrDefault(name, new Amount("", 0, 0));
              // A method that the earlier samples missed by chance has no variance of its own.
              double variance = Math.max(old.variance, is.variance * after.size() / before.size());
              double growth = is.mean - old.mean;
              if (growth >= MIN_SHARE * increase
                  && is.mean - common * old.mean
                      > RunSamples.SURE * Math.sqrt(is.variance + variance)) {
                grown.add(new Amount(is.label, growth, 0));
              }
            });
    List<Amount> largest =
        grown.stream()
            .sorted(Comparator.comparingDouble(Amount::mean).reversed())
            .limit(MAX_METHODS)
            .toList();
    return new GrownMethods(
        largest.stream().map(Amount::label).distinct().toList(),
        largest.stream().mapToDouble(Amount::mean).sum() / increase);
  }

  private static Map<String, Amount> amounts(List<CostResult> runs) {
    Map<String, Amount> amounts = new TreeMap<>();
    for (CostResult run : runs) {
      double weight = run.perIteration().orElseThrow() / runs.size();
      for (CostResult.Method method : run.methods()) {
        double error = weight * method.standardError();
        amounts.merge(
            method.name(),
            new Amount(method.label(), weight * method.share(), error * error),
            Amount::plus);
      }
    }
    return amounts;
  }
}
