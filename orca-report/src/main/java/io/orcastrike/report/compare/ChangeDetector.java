package io.orcastrike.report.compare;

import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Change.Kind;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.SeriesKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.Predicate;

/** Detects changes in the key figures of the scenarios and steps that two runs share. */
final class ChangeDetector {
  /** The false-positive rate for two equal runs, over all figures together. */
  private static final double FALSE_ALARMS = 0.05;

  private static final List<Integer> OF_SCENARIO = List.of(50, 95, 99);
  private static final List<Integer> OF_STEP = List.of(50, 95);

  /** A healthy run has no errors, so a few are significant: 5 of 40, up from none. */
  private static final double DEVIATIONS_OF_ERRORS = 2.1;

  /** The smallest change in error rate that matters. */
  private static final double MIN_ERRORS = 0.001;

  /** The factor by which latency growth from first to last third must exceed the earlier run's. */
  private static final double MIN_GROWTH = 1.25;

  private final RunSamples before;
  private final RunSamples after;
  private final CompareSettings settings;
  private final List<Change> changes = new ArrayList<>();

  ChangeDetector(RunSamples before, RunSamples after, CompareSettings settings) {
    this.before = before;
    this.after = after;
    this.settings = settings;
  }

  /**
   * Returns the changes scenario by scenario, each followed by its steps.
   *
   * @param otherLoad the scenarios whose load differs, so that their throughput says nothing
   */
  List<Change> of(Set<SeriesKey> scenarios, Predicate<SeriesKey> otherLoad) {
    int figures = scenarios.size() * (OF_SCENARIO.size() + 1);
    double deviations = deviations(figures);
    for (SeriesKey scenario : scenarios) {
      figures += steps(scenario).size() * OF_STEP.size();
    }
    double deviationsOfSteps = deviations(figures);
    List<Change> all = new ArrayList<>();
    for (SeriesKey scenario : scenarios) {
      changes.clear();
      addErrors(scenario);
      addChecks(scenario);
      if (!otherLoad.test(scenario)) {
        addThroughput(scenario, deviations);
      }
      addLatencies(scenario, OF_SCENARIO, deviations);
      addGrowth(scenario, deviations);
      for (SeriesKey step : steps(scenario)) {
        addErrors(step);
        addLatencies(step, OF_STEP, deviationsOfSteps);
      }
      all.addAll(
          fails(changes)
              ? changes.stream().map(ChangeDetector::withoutImprovement).toList()
              : changes);
    }
    return all;
  }

  /** Tells whether a scenario fails more often, takes less of the load, or slows down. */
  private static boolean fails(List<Change> scenario) {
    return scenario.stream()
        .anyMatch(change -> change.outcome() == Outcome.WORSE && change.kind() != Kind.LATENCY);
  }

  /**
   * Downgrades an improvement to noise: failures may be fast, and the remaining successes are not
   * comparable.
   */
  private static Change withoutImprovement(Change change) {
    return change.outcome() == Outcome.BETTER
        ? new ChangeData(
            change.key(),
            change.kind(),
            change.figure(),
            change.before(),
            change.after(),
            change.smallest(),
            Outcome.NOISE)
        : change;
  }

  /**
   * Returns the significance threshold in standard deviations. For x ≥ 2.4, noise exceeds x with a
   * probability below e^(−x²/2) / 3. For any of m figures, the bound is m times that.
   */
  private static double deviations(int figures) {
    return Math.sqrt(2 * Math.log(figures / (3 * FALSE_ALARMS)));
  }

  private List<SeriesKey> steps(SeriesKey scenario) {
    List<SeriesKey> steps = new ArrayList<>(after.steps(scenario));
    steps.retainAll(before.steps(scenario));
    return steps;
  }

  private void addErrors(SeriesKey key) {
    addShare(key, Kind.ERRORS, "errors", before.errors(key), after.errors(key));
  }

  private void addChecks(SeriesKey scenario) {
    for (CheckResult check : after.checks(scenario)) {
      String figure = "check \"%s\"".formatted(check.name());
      addShare(scenario, Kind.CHECK, figure, before.failed(check), after.failed(check));
    }
  }

  private void addShare(SeriesKey key, Kind kind, String figure, EventShare was, EventShare is) {
    if (was.all() > 0 && is.all() > 0) {
      double smallest =
          smallest(
              MIN_ERRORS,
              more -> isMore(new EventShare((was.value() + more) * is.all(), is.all()), was));
      Outcome outcome = outcome(isMore(is, was), isMore(was, is));
      changes.add(new ChangeData(key, kind, figure, was.value(), is.value(), smallest, outcome));
    }
  }

  private boolean isMore(EventShare errors, EventShare than) {
    double min = Math.max(MIN_ERRORS, settings.minChange() * than.value());
    return errors.value() - than.value() >= min && errors.isAbove(than, DEVIATIONS_OF_ERRORS);
  }

  private void addThroughput(SeriesKey scenario, double deviations) {
    EventRate was = before.throughput(scenario);
    EventRate is = after.throughput(scenario);
    if (was.events() + is.events() > 0 && before.hasLoadOf(after, scenario)) {
      double smallest =
          smallest(
              settings.minChange(),
              less ->
                  isLess(new EventRate(was.events() * (1 - less), was.seconds()), was, deviations));
      Outcome outcome = outcome(isLess(is, was, deviations), isLess(was, is, deviations));
      changes.add(
          new ChangeData(
              scenario, Kind.THROUGHPUT, "throughput", was.value(), is.value(), smallest, outcome));
    }
  }

  private boolean isLess(EventRate rate, EventRate than, double deviations) {
    double min = settings.minChange() * than.value();
    return than.value() - rate.value() >= min && than.isAbove(rate, deviations);
  }

  private void addLatencies(SeriesKey key, List<Integer> percents, double deviations) {
    if (!before.hasSucceeded(key) || !after.hasSucceeded(key)) {
      return; // reported as errors
    }
    for (int percent : percents) {
      LatencySample was = before.times(key, percent);
      LatencySample is = after.times(key, percent);
      Outcome outcome =
          outcome(isLonger(is, was, percent, deviations), isLonger(was, is, percent, deviations));
      double smallest =
          smallest(
              settings.minChange(),
              more ->
                  isLonger(was.times(1 + more), was, percent, deviations)
                      && isLonger(is.times(1 + more), is, percent, deviations));
      changes.add(
          new ChangeData(
              key,
              Kind.LATENCY,
              "p" + percent,
              was.percentile(percent) / 1e3,
              is.percentile(percent) / 1e3,
              smallest,
              outcome));
    }
  }

  private boolean isLonger(
      LatencySample times, LatencySample than, int percent, double deviations) {
    double min =
        Math.max(settings.minChange() * than.percentile(percent), settings.minDifferenceMicros());
    return times.areLonger(than, percent, min, deviations);
  }

  /** Detects latency that grows during the run, as with a leaking or overloaded target. */
  private void addGrowth(SeriesKey scenario, double deviations) {
    LatencySample first = after.atFirst(scenario);
    LatencySample last = after.atLast(scenario);
    double was = before.atLast(scenario).percentile(50) / before.atFirst(scenario).percentile(50);
    double is = last.percentile(50) / first.percentile(50);
    if (was > 0 && is > 0) {
      LatencySample expected = first.times(Math.max(1, was));
      double min =
          Math.max((MIN_GROWTH - 1) * expected.percentile(50), settings.minDifferenceMicros());
      Outcome outcome = outcome(last.areLonger(expected, 50, min, deviations), false);
      changes.add(new ChangeData(scenario, Kind.GROWTH, "growth", was, is, Double.NaN, outcome));
    }
  }

  private static Outcome outcome(boolean worse, boolean better) {
    if (worse) {
      return Outcome.WORSE;
    }
    return better ? Outcome.BETTER : Outcome.NOISE;
  }

  /** Returns the smallest detectable change, or infinity if it is a hundredfold or more. */
  private static double smallest(double from, DoublePredicate isSeen) {
    for (double change = Math.max(0.001, from); change < 100; change *= 1.05) {
      if (isSeen.test(change)) {
        return change;
      }
    }
    return Double.POSITIVE_INFINITY;
  }
}
