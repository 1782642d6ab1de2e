package io.orcastrike.report.compare;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Change.Kind;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import java.util.ArrayList;
import java.util.Comparator;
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

/**
 * Detects changes in the key figures of the scenarios and steps that two runs share. A change must
 * be larger than the sampling error of the two runs. Except for errors, it must also exceed the
 * {@link Allowance}. Each figure is compared with the run that sets its level in the {@link
 * History}.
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

  /** The smallest relative change in error rate that matters. */
  private static final double MIN_MORE_ERRORS = 0.1;

  /** The longest iteration that is short, as a share of the load's duration. */
  private static final double SHORT = 0.1;

  /** A time has no allowance if not even this multiple would be significant. */
  private static final double MAX_FACTOR = 100;

  private static final int BISECTIONS = 20;

  /** The mean size of fewer answers says little. */
  private static final int MIN_ANSWERS = 10;

  private final RunSamples before;
  private final RunSamples after;
  private final Set<String> ignoredParameters;
  private final CompareSettings settings;
  private final List<RunSamples> allBefore;
  private final List<RunSamples> allAfter;
  private final History history;
  private final List<ChangeData> found = new ArrayList<>();
  private final List<Change> possible = new ArrayList<>();
  private final List<Resized> resized = new ArrayList<>();
  private boolean fellBehind;

  /** The names of scenarios, by the note that says what was not compared for them. */
  private final Map<String, List<String>> omissions = new LinkedHashMap<>();

  /**
   * The run that sets a figure's level, the run that is judged, and the factor allowed between
   * them.
   */
  private record Pair(RunSamples was, RunSamples is, double factor) {}

  /** The mean size of a step's answers, in bytes. */
  private record Resized(Selector step, double was, double is) {
    String sentence(List<Selector> among) {
      return "the answers of %s %s from %s to %s; the result holds only if that is intended"
          .formatted(
              Subjects.words(step, among),
              is < was ? "shrank" : "grew",
              Formats.bytes(Math.round(was)),
              Formats.bytes(Math.round(is)));
    }
  }

  ChangeDetector(
      RunReport reference,
      List<RunReport> before,
      List<RunReport> after,
      History history,
      Set<String> ignoredParameters,
      CompareSettings settings) {
    this.history = history;
    this.before = new RunSamples(reference);
    this.after = new RunSamples(RunComparer.median(after));
    this.allBefore = before.stream().map(RunSamples::new).toList();
    this.allAfter = after.stream().map(RunSamples::new).toList();
    this.ignoredParameters = ignoredParameters;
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
    List<Change> all = new ArrayList<>();
    for (String scenario : scenarios) {
      found.clear();
      boolean isSameLoad =
          !otherLoad.test(scenario) && before.hasLoadOf(after, scenario, ignoredParameters);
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
          pair(run -> run.total(overall) > 0 ? -run.throughput(overall).value() : Double.NaN)
              .ifPresent(pair -> addThroughput(overall, pair, deviations));
        }
        addLatencies(overall, OF_SCENARIO, deviations);
      }
      // Prefer the iterations: the median of unlike requests jumps from one step to another.
      for (Selector key : keys.reversed()) {
        Optional<Pair> pair = pair(run -> run.growth(key));
        if (pair.isPresent()) {
          addGrowth(key, pair.get(), deviations);
          break;
        }
      }
      for (Selector step : steps(scenario)) {
        addErrors(step);
        addSize(step);
        addLatencies(step, OF_STEP, deviationsOfSteps);
      }
      // Failures may be fast, and the remaining successes are not comparable.
      boolean fails = fails(found);
      possible.removeIf(
          each ->
              fails
                  && each.outcome() == Outcome.BETTER
                  && each.key().scenario().equals(Optional.of(scenario)));
      found.forEach(
          each ->
              all.add(
                  fails && each.outcome() == Outcome.BETTER ? each.rated(Outcome.NOISE) : each));
    }
    for (Change each : all) {
      if (each.outcome() != Outcome.NOISE) {
        possible.removeIf(
            other ->
                other.outcome() == each.outcome()
                    && other.key().scenario().equals(each.key().scenario())
                    && (other.key().step().isEmpty() || other.key().equals(each.key())));
      }
    }
    return all;
  }

  /** Describes the answers that changed in size. */
  List<String> warnings(List<Selector> among) {
    return resized.stream()
        .sorted(Comparator.comparingDouble(each -> each.is() / each.was()))
        .limit(ChangeOrder.MAX_NAMED)
        .map(each -> each.sentence(among))
        .toList();
  }

  /** Returns the figures that moved, but not far enough to count. */
  List<Change> possible() {
    return ChangeOrder.named(possible);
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
        .noneMatch(run -> run.isCutOff(scenario) || run.relativeLength(scenario) > SHORT);
  }

  /**
   * Returns the runs in which to compare a figure, unless one side lacks it.
   *
   * @param figure the higher the worse; NaN if a run does not have it
   */
  private Optional<Pair> pair(ToDoubleFunction<RunSamples> figure) {
    Allowance allowance = Allowance.ofTimes(settings.minChange());
    return history
        .level(allBefore.stream().mapToDouble(figure).toArray())
        .flatMap(
            level ->
                History.judged(allAfter, figure)
                    .map(
                        later ->
                            new Pair(
                                allBefore.get(level.run()),
                                later,
                                allowance.factor(level.changes()))));
  }

  /** Tells whether a scenario fails more often, takes less of the load, or slows down. */
  private static boolean fails(List<ChangeData> scenario) {
    return scenario.stream()
        .anyMatch(change -> change.outcome() == Outcome.WORSE && change.kind() != Kind.LATENCY);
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
    pair(run -> share.apply(run).value())
        .ifPresent(
            pair -> {
              EventShare was = share.apply(pair.was());
              EventShare is = share.apply(pair.is());
              DoublePredicate isWorse =
                  value -> isMore(new EventShare(value * is.all(), is.all()), was);
              double allowed = allowed(was.value(), is.value(), 1, isWorse);
              Outcome outcome = outcome(is.value() > allowed, isMore(was, is));
              found.add(
                  new ChangeData(key, kind, figure, was.value(), is.value(), allowed, outcome));
            });
  }

  private static boolean isMore(EventShare errors, EventShare than) {
    double min = Math.max(MIN_ERRORS, MIN_MORE_ERRORS * than.value());
    return errors.value() - than.value() >= min && errors.isAbove(than, DEVIATIONS_OF_ERRORS);
  }

  private void addThroughput(Selector key, Pair pair, double deviations) {
    EventRate was = pair.was().throughput(key);
    EventRate is = pair.is().throughput(key);
    if (was.value() + is.value() > 0) {
      // Arrivals come at their planned rate however fast the machine is.
      boolean isPlanned = after.hasOnlyArrivals(key.scenario().orElseThrow());
      double factor = isPlanned ? 1 + settings.minChange() : pair.factor();
      double allowed =
          -allowed(
              -was.value() / factor,
              -is.value(),
              0,
              negated -> was.isAbove(new EventRate(-negated, is.seconds()), deviations));
      Outcome outcome =
          outcome(
              is.value() < allowed,
              is.value() > factor * was.value() && is.isAbove(was, deviations));
      fellBehind |= outcome == Outcome.WORSE && isPlanned;
      boolean isLower =
          was.value() > (1 + settings.minChange()) * is.value() && was.isAbove(is, deviations);
      add(
          new ChangeData(
              key, Kind.THROUGHPUT, "throughput", was.value(), is.value(), allowed, outcome),
          outcome(isLower, false));
    }
  }

  private void addLatencies(Selector key, List<Integer> percents, double deviations) {
    for (int percent : percents) {
      pair(run -> run.millis(key, percent))
          .ifPresent(pair -> addLatency(key, percent, pair, deviations));
    }
  }

  private void addLatency(Selector key, int percent, Pair pair, double deviations) {
    LatencySample earlier = pair.was().times(key, percent);
    LatencySample later = pair.is().times(key, percent);
    double was = earlier.percentile(percent) / 1e3;
    double is = later.percentile(percent) / 1e3;
    double minDifference = settings.minDifferenceMicros() / 1e3;
    boolean isFaster = isLonger(earlier, later, percent, deviations);
    // Scaling up a much faster run would magnify its jitter, and with it the allowance.
    DoublePredicate isSlower =
        value ->
            isLonger(
                isFaster ? earlier.times(value / was) : later.times(value / is),
                earlier,
                percent,
                deviations);
    double allowed = allowed(pair.factor() * was, is, MAX_FACTOR * (was + minDifference), isSlower);
    Outcome outcome = outcome(is > allowed, isFaster && was > pair.factor() * is);
    ChangeData change = new ChangeData(key, Kind.LATENCY, "p" + percent, was, is, allowed, outcome);
    add(change, outcome(isSlower.test(is), isFaster));
  }

  /** Adds a change, and the outcome that it would have with the smallest allowance. */
  private void add(ChangeData change, Outcome atSmallest) {
    found.add(change);
    possible.add(change.rated(atSmallest));
  }

  private boolean isLonger(
      LatencySample times, LatencySample than, int percent, double deviations) {
    double min =
        Math.max(settings.minChange() * than.percentile(percent), settings.minDifferenceMicros());
    return times.areLonger(than, percent, min, deviations);
  }

  /** Detects latency that grows during the run, as with a leaking or overloaded target. */
  private void addGrowth(Selector key, Pair pair, double deviations) {
    double was = pair.was().growth(key);
    double is = pair.is().growth(key);
    double usual = Math.max(1, was);
    LatencySample expected = pair.is().atFirst(key).times(usual);
    LatencySample last = pair.is().atLast(key);
    double allowed =
        allowed(
            pair.factor() * usual,
            is,
            MAX_FACTOR * usual,
            value -> isLonger(last.times(value / is), expected, 50, deviations));
    add(
        new ChangeData(key, Kind.GROWTH, "growth", was, is, allowed, outcome(is > allowed, false)),
        outcome(isLonger(last, expected, 50, deviations), false));
  }

  private void addSize(Selector step) {
    double was = answerBytes(before.measured(step));
    double is = answerBytes(after.measured(step));
    if (was != is && Math.max(was, is) >= 2 * Math.min(was, is)) {
      resized.add(new Resized(step, was, is));
    }
  }

  private static double answerBytes(Stats step) {
    return step.succeeded() < Math.max(MIN_ANSWERS, 2 * step.failed())
        ? Double.NaN
        : (double) step.receivedBytes() / step.count();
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

  /**
   * Returns the value above which a figure is both more than tolerated and significant, or NaN if
   * not even {@code max} is. The search starts at the measured value, so that value exceeds the
   * result exactly if it meets both conditions.
   */
  private static double allowed(
      double tolerated, double measured, double max, DoublePredicate isSignificant) {
    boolean isWorse = measured > tolerated && isSignificant.test(measured);
    double low = isWorse ? tolerated : Math.max(tolerated, measured);
    double high = isWorse ? measured : max;
    if (isSignificant.test(low)) {
      return low;
    }
    if (high <= low || !isSignificant.test(high)) {
      return Double.NaN;
    }
    for (int i = 0; i < BISECTIONS; i++) {
      double middle = (low + high) / 2;
      if (isSignificant.test(middle)) {
        high = middle;
      } else {
        low = middle;
      }
    }
    return low;
  }
}
