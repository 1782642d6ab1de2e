package io.orcastrike.report.compare;

import io.orcastrike.api.Selector;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Change.Kind;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.FigureComparer.Rating;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Detects changes in the key figures of the scenarios and steps that two runs share, and in the
 * {@link LimitedTimes}. Each {@link SharedScenario} says which figures can be compared, and a
 * {@link FigureComparer} rates them.
 */
final class ChangeDetector {
  /** The false-positive rate for two equal runs, over all figures together. */
  private static final double FALSE_ALARMS = 0.05;

  /** The figure that stands for all latencies in a summary. */
  static final String HEADLINE = "p95";

  private static final List<Double> OF_SCENARIO = List.of(50.0, 95.0, 99.0);
  private static final List<Double> OF_STEP = List.of(50.0, 95.0);

  private final FigureComparer figures;
  private final LimitedTimes limited;
  private final double deviationsOfScenarios;
  private final double deviationsOfSteps;

  /**
   * What changed.
   *
   * @param changes scenario by scenario, each followed by its steps, and then custom distributions
   * @param possible the figures that moved, but not far enough to count
   * @param fellBehind whether the target completed less than was due
   */
  record Detected(List<Change> changes, List<Change> possible, boolean fellBehind) {
    Detected without(Predicate<Change> omitted) {
      return new Detected(
          changes.stream().filter(omitted.negate()).toList(),
          possible.stream().filter(omitted.negate()).toList(),
          fellBehind);
    }
  }

  private ChangeDetector(
      List<SharedScenario> scenarios, LimitedTimes limited, FigureComparer figures) {
    this.figures = figures;
    this.limited = limited;
    int overall = 0;
    int others = limited.distributions().size() * OF_SCENARIO.size();
    for (SharedScenario scenario : scenarios) {
      for (Selector key : scenario.overallKeys()) {
        overall += limited.percentiles(key, OF_SCENARIO).size() + 1; // and the throughput
      }
      for (Selector key : stepsAndPhases(scenario)) {
        others += limited.percentiles(key, OF_STEP).size();
      }
    }
    this.deviationsOfScenarios = deviations(overall);
    this.deviationsOfSteps = deviations(overall + others);
  }

  static Detected detect(
      List<SharedScenario> scenarios, LimitedTimes limited, FigureComparer figures) {
    ChangeDetector detector = new ChangeDetector(scenarios, limited, figures);
    List<Detected> all = new ArrayList<>(scenarios.stream().map(detector::detectIn).toList());
    if (!scenarios.isEmpty()) {
      all.add(detected(detector.rateDistributions(), /* hasPlannedRate= */ false));
    }
    return new Detected(
        all.stream().flatMap(each -> each.changes().stream()).toList(),
        ChangeOrder.named(all.stream().flatMap(each -> each.possible().stream()).toList()),
        all.stream().anyMatch(Detected::fellBehind));
  }

  /** Tells whether a change is of the p95 of a scenario's requests or iterations. */
  static boolean isHeadline(Change change) {
    return change.key().step().isEmpty() && change.figure().equals(HEADLINE);
  }

  private Detected detectIn(SharedScenario scenario) {
    return detected(withoutFalseGains(rate(scenario)), scenario.hasPlannedRate());
  }

  private static Detected detected(List<Rating> ratings, boolean hasPlannedRate) {
    List<Change> changes = ratings.stream().<Change>map(Rating::change).toList();
    List<Change> possible =
        ratings.stream()
            .filter(each -> each.tendency() != Outcome.NOISE)
            .<Change>map(each -> each.change().rated(each.tendency()))
            .filter(each -> changes.stream().noneMatch(change -> alreadyShows(change, each)))
            .toList();
    boolean completedLess =
        changes.stream()
            .anyMatch(each -> each.kind() == Kind.THROUGHPUT && each.outcome() == Outcome.WORSE);
    return new Detected(changes, possible, completedLess && hasPlannedRate);
  }

  /** Rates the figures of a scenario, in the order in which they are shown. */
  private List<Rating> rate(SharedScenario scenario) {
    List<Rating> ratings = new ArrayList<>();
    List<Selector> keys = scenario.overallKeys();
    for (Selector key : keys) {
      figures.errors(key).ifPresent(ratings::add);
      if (key.equals(keys.getFirst())) {
        ratings.addAll(checks(scenario));
      }
      throughput(scenario, key).ifPresent(ratings::add);
      ratings.addAll(latencies(key, OF_SCENARIO, deviationsOfScenarios));
    }
    growth(scenario).ifPresent(ratings::add);
    for (Selector step : scenario.steps()) {
      figures.errors(step).ifPresent(ratings::add);
      ratings.addAll(latencies(step, OF_STEP, deviationsOfSteps));
    }
    for (Selector phase : limited.phases(scenario.name())) {
      ratings.addAll(latencies(phase, OF_STEP, deviationsOfSteps));
    }
    return ratings;
  }

  private List<Selector> stepsAndPhases(SharedScenario scenario) {
    return Stream.concat(scenario.steps().stream(), limited.phases(scenario.name()).stream())
        .toList();
  }

  private List<Rating> rateDistributions() {
    List<Rating> ratings = new ArrayList<>();
    for (Map.Entry<String, Double> limit : limited.distributions().entrySet()) {
      for (double percent : OF_SCENARIO) {
        figures
            .distribution(limit.getKey(), limit.getValue(), percent, deviationsOfSteps)
            .ifPresent(ratings::add);
      }
    }
    return ratings;
  }

  private List<Rating> checks(SharedScenario scenario) {
    return scenario.checks().stream()
        .flatMap(check -> figures.check(scenario.name(), check).stream())
        .toList();
  }

  private Optional<Rating> throughput(SharedScenario scenario, Selector key) {
    return scenario.hasComparableThroughput(key)
        ? figures.throughput(key, scenario.hasPlannedRate(), deviationsOfScenarios)
        : Optional.empty();
  }

  private List<Rating> latencies(Selector key, List<Double> usual, double deviations) {
    return limited.percentiles(key, usual).stream()
        .flatMap(percent -> figures.latency(key, percent, deviations).stream())
        .toList();
  }

  /** Prefers the iterations: the median of unlike requests jumps from one step to another. */
  private Optional<Rating> growth(SharedScenario scenario) {
    return scenario.overallKeys().reversed().stream()
        .flatMap(key -> figures.growth(key, deviationsOfScenarios).stream())
        .findFirst();
  }

  /**
   * Discounts the gains of a scenario that fails more often, takes less of the load, or slows down.
   * Failures may be fast, and the remaining successes are not comparable.
   */
  private static List<Rating> withoutFalseGains(List<Rating> ratings) {
    boolean fails =
        ratings.stream()
            .map(Rating::change)
            .anyMatch(change -> change.outcome() == Outcome.WORSE && change.kind() != Kind.LATENCY);
    return fails ? ratings.stream().map(Rating::withoutGain).toList() : ratings;
  }

  /** Tells whether a change makes it needless to mention a possible one of the same scenario. */
  private static boolean alreadyShows(Change change, Change possible) {
    return change.outcome() == possible.outcome()
        && (possible.key().step().isEmpty() || possible.key().equals(change.key()));
  }

  /**
   * Returns the significance threshold in standard deviations. For x ≥ 2.4, noise exceeds x with a
   * probability below e^(−x²/2) / 3. For any of m figures, the bound is m times that.
   */
  private static double deviations(int figures) {
    return Math.sqrt(2 * Math.log(figures / (3 * FALSE_ALARMS)));
  }
}
