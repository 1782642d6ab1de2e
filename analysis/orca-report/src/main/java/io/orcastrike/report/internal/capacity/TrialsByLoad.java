package io.orcastrike.report.internal.capacity;

import io.orcastrike.report.capacity.Capacity.Trial;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The outcomes of the trials, grouped by load. */
final class TrialsByLoad {
  private final NavigableMap<Double, LoadOutcomes> loads = new TreeMap<>();

  TrialsByLoad(Collection<Trial> trials) {
    for (Trial trial : trials) {
      loads.put(trial.load(), at(trial.load()).plus(trial.outcome()));
    }
  }

  boolean none() {
    return loads.isEmpty();
  }

  LoadOutcomes at(double load) {
    return loads.getOrDefault(load, LoadOutcomes.NONE);
  }

  /** The lowest load that needs another trial to break a tie. */
  OptionalDouble open() {
    return lowest(LoadOutcomes::isOpen);
  }

  /** The lowest load that the drones do not reach. */
  OptionalDouble outOfReach() {
    return lowest(LoadOutcomes::isOutOfReach);
  }

  /** Tells whether a load below the upper end could not be measured. */
  boolean isLimited() {
    return orElseInfinite(outOfReach()) < orElseInfinite(high());
  }

  /** The lowest load that failed more often than it passed. */
  OptionalDouble mostlyFailed() {
    return lowest(LoadOutcomes::mostlyFailed);
  }

  /** The highest load below a limit that passed more often than it failed. */
  OptionalDouble mostlyPassed(double below) {
    return highest(loads.headMap(below, false), LoadOutcomes::mostlyPassed);
  }

  /** The lowest load that ever failed. */
  OptionalDouble everFailed() {
    return lowest(votes -> votes.failed() > 0);
  }

  /** The highest load that ever passed. */
  OptionalDouble everPassed() {
    return highest(loads, votes -> votes.passed() > 0);
  }

  /** The highest load that always passed, as did every load below it. */
  OptionalDouble low() {
    double below = Math.min(orElseInfinite(everFailed()), orElseInfinite(outOfReach()));
    return highest(loads.headMap(below, false), votes -> votes.passed() > 0);
  }

  /** The lowest load that always failed, as did every load above it. */
  OptionalDouble high() {
    double above = everPassed().orElse(0);
    return lowest(
        loads.tailMap(above, false), votes -> votes.failed() > 0 && !votes.isOutOfReach());
  }

  static double orElseInfinite(OptionalDouble load) {
    return load.orElse(Double.POSITIVE_INFINITY);
  }

  private OptionalDouble lowest(Predicate<LoadOutcomes> which) {
    return lowest(loads, which);
  }

  private static OptionalDouble lowest(
      NavigableMap<Double, LoadOutcomes> of, Predicate<LoadOutcomes> which) {
    return of.entrySet().stream()
        .filter(entry -> which.test(entry.getValue()))
        .mapToDouble(Map.Entry::getKey)
        .findFirst();
  }

  private static OptionalDouble highest(
      NavigableMap<Double, LoadOutcomes> of, Predicate<LoadOutcomes> which) {
    return lowest(of.descendingMap(), which);
  }
}
