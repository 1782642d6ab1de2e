package io.orcastrike.report.capacity;

import io.orcastrike.report.capacity.Capacity.Trial;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The outcomes of the trials, grouped by rate. */
final class TrialsByRate {
  private final NavigableMap<Double, RateOutcomes> rates = new TreeMap<>();

  TrialsByRate(Collection<Trial> trials) {
    for (Trial trial : trials) {
      rates.merge(
          trial.rate(),
          RateOutcomes.NONE.plus(trial.outcome()),
          (before, one) -> before.plus(trial.outcome()));
    }
  }

  boolean none() {
    return rates.isEmpty();
  }

  RateOutcomes at(double rate) {
    return rates.getOrDefault(rate, RateOutcomes.NONE);
  }

  /** The lowest rate that needs another trial to break a tie. */
  OptionalDouble open() {
    return lowest(RateOutcomes::isOpen);
  }

  /** The lowest rate that the drones do not reach. */
  OptionalDouble outOfReach() {
    return lowest(RateOutcomes::isOutOfReach);
  }

  /** The lowest rate that failed more often than it passed. */
  OptionalDouble mostlyBroken() {
    return lowest(RateOutcomes::leansBroken);
  }

  /** The highest rate below a limit that passed more often than it failed. */
  OptionalDouble mostlyKept(double below) {
    return highest(rates.headMap(below, false), RateOutcomes::leansKept);
  }

  /** The lowest rate that ever failed. */
  OptionalDouble everBroken() {
    return lowest(votes -> votes.broken() > 0);
  }

  /** The highest rate that ever passed. */
  OptionalDouble everKept() {
    return highest(rates, votes -> votes.kept() > 0);
  }

  /** The highest rate that always passed, as did every rate below it. */
  OptionalDouble low() {
    double below = Math.min(orElseInfinite(everBroken()), orElseInfinite(outOfReach()));
    return highest(rates.headMap(below, false), votes -> votes.kept() > 0);
  }

  /** The lowest rate that always failed, as did every rate above it. */
  OptionalDouble high() {
    double above = everKept().orElse(0);
    return lowest(
        rates.tailMap(above, false), votes -> votes.broken() > 0 && !votes.isOutOfReach());
  }

  static double orElseInfinite(OptionalDouble rate) {
    return rate.orElse(Double.POSITIVE_INFINITY);
  }

  private OptionalDouble lowest(Predicate<RateOutcomes> which) {
    return lowest(rates, which);
  }

  private static OptionalDouble lowest(
      NavigableMap<Double, RateOutcomes> of, Predicate<RateOutcomes> which) {
    return of.entrySet().stream()
        .filter(entry -> which.test(entry.getValue()))
        .mapToDouble(Map.Entry::getKey)
        .findFirst();
  }

  private static OptionalDouble highest(
      NavigableMap<Double, RateOutcomes> of, Predicate<RateOutcomes> which) {
    return lowest(of.descendingMap(), which);
  }
}
