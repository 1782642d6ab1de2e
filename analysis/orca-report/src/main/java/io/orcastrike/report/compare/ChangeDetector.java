package io.orcastrike.report.compare;

import io.orcastrike.api.Selector;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Change.Kind;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects changes in the key figures of the scenarios and steps that two runs share. A change must
 * be larger than the sampling error of the two runs. If there are enough runs, it must also exceed
 * the {@link Spread} between them. In a {@link History}, each figure is compared with the run that
 * sets its level.
 */
final class ChangeDetector {
  /** The false-positive rate for two equal runs, over all figures together. */
  private static final double FALSE_ALARMS = 0.05;

  /** The figure that stands for all latencies in a summary. */
  static final String HEADLINE = "p95";

  private static final List<Integer> OF_SCENARIO = List.of(50, 95, 99);
  private static final List<Integer> OF_STEP = List.of(50, 95);

  /**
   * The significance for error rates, in standard deviations. It is low, because a healthy run has
   * no errors at all: a rise from 0 of 40 to 5 of 40 must count.
   */
  private static final double DEVIATIONS_OF_ERRORS = 2.1;

  /** The smallest change in error rate that matters. */
  private static final double MIN_ERRORS = 0.001;

  /** The factor by which latency growth from first to last third must exceed the earlier run's. */
  private static final double MIN_GROWTH = 1.25;

  /** Relative changes of this size or more count as undetectable. */
  private static final double MAX_SMALLEST = 100;

  private final RunSamples before;
  private final RunSamples after;
  private final CompareSettings settings;
  private final List<RunSamples> allBefore;
  private final List<RunSamples> allAfter;
  private final @Nullable History history;
  private final List<Figure> found = new ArrayList<>();
  private boolean fellBehind;

  /** The names of scenarios, by the note that says what was not compared for them. */
  private final Map<String, List<String>> omissions = new LinkedHashMap<>();

  /** A change between two runs, and the spread of its figure among all runs. */
  private record Figure(Change change, Optional<Spread> spread) {}

  /** The earlier run with which a figure is compared. */
  private record Reference(RunSamples run, Optional<Spread> spread) {}

  ChangeDetector(
      List<RunReport> before,
      List<RunReport> after,
      @Nullable History history,
      CompareSettings settings) {
    this.history = history;
    this.before = new RunSamples(history == null ? RunComparer.median(before) : before.getLast());
    this.after = new RunSamples(RunComparer.median(after));
    this.allBefore = before.stream().map(RunSamples::new).toList();
    this.allAfter = after.stream().map(RunSamples::new).toList();
    this.settings = settings;
  }

  /**
   * Returns the changes scenario by scenario, each followed by its steps.
   *
   * @param otherLoad the scenarios whose load differs, so that their throughput cannot be compared
   * @param otherSteps the scenarios whose mix of steps differs, so that their requests can be
   *     compared only step by step
   */
  List<Change> of(
      Set<String> scenarios, Predicate<String> otherLoad, Predicate<String> otherSteps) {
    int figures =
        scenarios.stream().mapToInt(each -> overallKeys(each, otherSteps).size()).sum()
            * (OF_SCENARIO.size() + 1);
    double deviations = deviations(figures);
    for (String scenario : scenarios) {
      figures += steps(scenario).size() * OF_STEP.size();
    }
    double deviationsOfSteps = deviations(figures);
    List<List<Figure>> byScenario = new ArrayList<>();
    for (String scenario : scenarios) {
      found.clear();
      boolean isSameLoad = !otherLoad.test(scenario) && before.hasLoadOf(after, scenario);
      noteOmissions(scenario, isSameLoad, otherSteps.test(scenario));
      List<Selector> keys = overallKeys(scenario, otherSteps);
      for (Selector overall : keys) {
        addErrors(overall);
        if (overall.equals(keys.getFirst())) {
          addChecks(scenario);
        }
        // For short iterations, compare only the throughput of iterations. Their requests come in
        // bursts, which the test for random events would mistake for a change.
        if (isSameLoad
            && coverSameParts(scenario)
            && (overall.equals(keys.getLast()) || !isShort(scenario))) {
          addThroughput(overall, deviations);
        }
        addLatencies(overall, OF_SCENARIO, deviations);
        addGrowth(overall, deviations);
      }
      for (Selector step : steps(scenario)) {
        addErrors(step);
        addLatencies(step, OF_STEP, deviationsOfSteps);
      }
      byScenario.add(List.copyOf(found));
    }
    int family = byScenario.stream().mapToInt(List::size).sum();
    List<Change> all = new ArrayList<>();
    for (List<Figure> scenario : byScenario) {
      List<Change> changes = scenario.stream().map(each -> againstSpread(each, family)).toList();
      all.addAll(
          fails(changes)
              ? changes.stream().map(ChangeDetector::withoutImprovement).toList()
              : changes);
    }
    return all;
  }

  /** Tells whether {@link #of} found that the target completed less than was due. */
  boolean fellBehind() {
    return fellBehind;
  }

  /** Says which figures {@link #of} left out, and why. */
  List<String> notes() {
    return omissions.entrySet().stream()
        .map(each -> each.getKey().formatted(String.join(", ", each.getValue())))
        .toList();
  }

  private void noteOmissions(String scenario, boolean isSameLoad, boolean hasOtherSteps) {
    String timing = "the runs differ in duration or warm-up";
    boolean isAligned = coverSameParts(scenario);
    if (!isSameLoad || !isAligned) {
      omit(
          "The throughput of %s was not compared: ",
          isAligned ? "the load or a parameter differs" : timing, scenario);
    }
    if (!steps(scenario).isEmpty() && (hasOtherSteps || !isAligned)) {
      omit(
          "The requests of %s were compared only step by step: ",
          isAligned ? "the mix of steps differs" : timing, scenario);
    }
  }

  private void omit(String what, String why, String scenario) {
    omissions.computeIfAbsent(what + why + ".", any -> new ArrayList<>()).add(scenario);
  }

  /**
   * Tells whether both runs measured the same parts of a scenario's iterations. If not, rates and
   * the mix of requests differ whatever the target does.
   */
  private boolean coverSameParts(String scenario) {
    return before.hasSameTiming(after, scenario) || isShort(scenario);
  }

  /**
   * Tells whether a scenario's iterations are so short that the start and the end of the load
   * cannot look like a change. Those edges shift a rate by at most the length of an iteration
   * divided by the length of the load.
   */
  private boolean isShort(String scenario) {
    return Stream.of(before, after)
        .noneMatch(
            run -> run.isCutOff(scenario) || run.relativeLength(scenario) > settings.minChange());
  }

  /**
   * Returns what to compare a figure with.
   *
   * @param figure the higher the worse; NaN if a run does not have it
   */
  private Reference reference(ToDoubleFunction<RunSamples> figure) {
    if (history == null) {
      return new Reference(before, Spread.of(values(figure, allBefore), values(figure, allAfter)));
    }
    return history
        .level(allBefore.stream().mapToDouble(figure).toArray(), figure.applyAsDouble(after))
        .map(level -> new Reference(allBefore.get(level.run()), level.spread()))
        .orElse(new Reference(before, Optional.empty()));
  }

  /**
   * Downgrades a change to noise if the spread between runs can explain it. Against a history whose
   * spread is not known yet, only errors and checks can change.
   *
   * @param family the number of figures that are tested together
   */
  private Change againstSpread(Figure figure, int family) {
    Change change = figure.change();
    boolean isShare = change.kind() == Kind.ERRORS || change.kind() == Kind.CHECK;
    if (figure.spread().isEmpty() && (history == null || isShare)) {
      return change;
    }
    double margin =
        figure.spread().map(spread -> spread.margin(family)).orElse(Double.POSITIVE_INFINITY);
    double rise = figure.spread().map(Spread::difference).orElse(0.0);
    double smallest =
        switch (change.kind()) {
          case ERRORS, CHECK -> margin;
          case THROUGHPUT -> margin / change.before();
          case LATENCY, GROWTH -> Math.expm1(margin);
        };
    return new ChangeData(
        change.key(),
        change.kind(),
        change.figure(),
        change.before(),
        change.after(),
        Math.max(change.smallest(), smallest < MAX_SMALLEST ? smallest : Double.POSITIVE_INFINITY),
        (change.outcome() == Outcome.WORSE ? rise : -rise) > margin
            ? change.outcome()
            : Outcome.NOISE);
  }

  /** Leaves out the runs that do not have the figure. */
  private static double[] values(ToDoubleFunction<RunSamples> figure, List<RunSamples> runs) {
    return runs.stream().mapToDouble(figure).filter(Double::isFinite).toArray();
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

  /**
   * Returns the keys of a scenario's requests, if they are comparable, and of its iterations. In a
   * scenario without steps, both are the same.
   */
  private List<Selector> overallKeys(String scenario, Predicate<String> otherSteps) {
    if (before.steps(scenario).isEmpty() && after.steps(scenario).isEmpty()) {
      return List.of(Subjects.requests(scenario));
    }
    return steps(scenario).isEmpty() || otherSteps.test(scenario) || !coverSameParts(scenario)
        ? List.of(Subjects.iterations(scenario))
        : List.of(Subjects.requests(scenario), Subjects.iterations(scenario));
  }

  private List<Selector> steps(String scenario) {
    List<Selector> steps = new ArrayList<>(after.steps(scenario));
    steps.retainAll(before.steps(scenario));
    return steps;
  }

  private void addErrors(Selector key) {
    addShare(key, Kind.ERRORS, "errors", run -> run.errors(key));
  }

  private void addChecks(String scenario) {
    for (CheckResult check : after.checks(scenario)) {
      String figure = "check \"%s\"".formatted(check.name());
      addShare(Subjects.requests(scenario), Kind.CHECK, figure, run -> run.failed(check));
    }
  }

  private void addShare(
      Selector key, Kind kind, String figure, Function<RunSamples, EventShare> share) {
    Reference reference = reference(run -> share.apply(run).value());
    EventShare was = share.apply(reference.run());
    EventShare is = share.apply(after);
    if (was.all() > 0 && is.all() > 0) {
      double smallest =
          smallest(
              MIN_ERRORS,
              more -> isMore(new EventShare((was.value() + more) * is.all(), is.all()), was));
      Outcome outcome = outcome(isMore(is, was), isMore(was, is));
      found.add(
          new Figure(
              new ChangeData(key, kind, figure, was.value(), is.value(), smallest, outcome),
              reference.spread()));
    }
  }

  private boolean isMore(EventShare errors, EventShare than) {
    double min = Math.max(MIN_ERRORS, settings.minChange() * than.value());
    return errors.value() - than.value() >= min && errors.isAbove(than, DEVIATIONS_OF_ERRORS);
  }

  private void addThroughput(Selector key, double deviations) {
    Reference reference =
        reference(run -> run.total(key) > 0 ? -run.throughput(key).value() : Double.NaN);
    EventRate was = reference.run().throughput(key);
    EventRate is = after.throughput(key);
    if (was.value() + is.value() > 0) {
      double smallest =
          smallest(
              settings.minChange(),
              less ->
                  isLess(new EventRate(was.value() * (1 - less), was.seconds()), was, deviations));
      Outcome outcome = outcome(isLess(is, was, deviations), isLess(was, is, deviations));
      fellBehind |= outcome == Outcome.WORSE && after.hasOnlyArrivals(key.scenario().orElseThrow());
      found.add(
          new Figure(
              new ChangeData(
                  key, Kind.THROUGHPUT, "throughput", was.value(), is.value(), smallest, outcome),
              reference.spread()));
    }
  }

  private boolean isLess(EventRate rate, EventRate than, double deviations) {
    double min = settings.minChange() * than.value();
    return than.value() - rate.value() >= min && than.isAbove(rate, deviations);
  }

  private void addLatencies(Selector key, List<Integer> percents, double deviations) {
    if (before.measured(key).timesMicros().isEmpty()
        || after.measured(key).timesMicros().isEmpty()) {
      return; // reported as errors
    }
    for (int percent : percents) {
      Reference reference = reference(run -> Spread.ofTime(run.millis(key, percent)));
      LatencySample was = reference.run().times(key, percent);
      LatencySample is = after.times(key, percent);
      Outcome outcome =
          outcome(isLonger(is, was, percent, deviations), isLonger(was, is, percent, deviations));
      double smallest =
          smallest(
              settings.minChange(),
              more ->
                  isLonger(was.times(1 + more), was, percent, deviations)
                      && isLonger(is.times(1 + more), is, percent, deviations));
      Change change =
          new ChangeData(
              key,
              Kind.LATENCY,
              "p" + percent,
              was.percentile(percent) / 1e3,
              is.percentile(percent) / 1e3,
              smallest,
              outcome);
      found.add(new Figure(change, reference.spread()));
    }
  }

  private boolean isLonger(
      LatencySample times, LatencySample than, int percent, double deviations) {
    double min =
        Math.max(settings.minChange() * than.percentile(percent), settings.minDifferenceMicros());
    return times.areLonger(than, percent, min, deviations);
  }

  /** Detects latency that grows during the run, as with a leaking or overloaded target. */
  private void addGrowth(Selector key, double deviations) {
    LatencySample first = after.atFirst(key);
    LatencySample last = after.atLast(key);
    Reference reference = reference(run -> Math.log(run.growth(key)));
    double was = reference.run().growth(key);
    double is = after.growth(key);
    if (was > 0 && is > 0) {
      LatencySample expected = first.times(Math.max(1, was));
      double min =
          Math.max((MIN_GROWTH - 1) * expected.percentile(50), settings.minDifferenceMicros());
      Outcome outcome = outcome(last.areLonger(expected, 50, min, deviations), false);
      found.add(
          new Figure(
              new ChangeData(key, Kind.GROWTH, "growth", was, is, Double.NaN, outcome),
              reference.spread()));
    }
  }

  /** Tells whether a change is of the p95 of a scenario's requests or iterations. */
  static boolean isHeadline(Change change) {
    return change.key().step().isEmpty() && change.figure().equals(HEADLINE);
  }

  static Outcome outcome(boolean worse, boolean better) {
    if (worse) {
      return Outcome.WORSE;
    }
    return better ? Outcome.BETTER : Outcome.NOISE;
  }

  /** Returns the smallest detectable change, or infinity if it is a hundredfold or more. */
  private static double smallest(double from, DoublePredicate isSeen) {
    for (double change = Math.max(0.001, from); change < MAX_SMALLEST; change *= 1.05) {
      if (isSeen.test(change)) {
        return change;
      }
    }
    return Double.POSITIVE_INFINITY;
  }
}
