package io.orcastrike.report.compare;

import static io.orcastrike.api.internal.Formats.threeDigits;
import static io.orcastrike.result.IterationOutcome.FAILED;
import static io.orcastrike.result.IterationOutcome.SUCCEEDED;

import io.orcastrike.report.compare.OfferedLoad.Range;
import io.orcastrike.report.internal.format.StepSummary;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesKey.Kind;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.TimeSeries;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds where the later of two runs asked less of the target: less load, or a scenario, step or
 * check that was reached less often. Such a run cannot show that the target is no worse.
 */
final class Shortfalls {
  /** Something that is reached at most this often, relative to before, is reached less often. */
  private static final double MAX_REACH = 0.75;

  /** The false-positive rate for two equal runs, over all scenarios, steps and checks together. */
  private static final double FALSE_ALARMS = 0.01;

  private static final int MAX_REASONS = 10;
  private static final String ITERATIONS = "iterations";
  private static final String REQUESTS = "requests";

  private final RunReport before;
  private final RunReport after;
  private final RunSamples was;
  private final RunSamples is;
  private final List<String> reasons = new ArrayList<>();
  private final Set<SeriesKey> lessLoaded = new HashSet<>();
  private final Set<SeriesKey> withRarerSteps = new HashSet<>();
  private final double significance;

  Shortfalls(RunReport before, RunReport after, CompareSettings settings) {
    this.before = before;
    this.after = after;
    was = new RunSamples(before);
    is = new RunSamples(after);
    Set<SeriesKey> scenarios = RunSamples.scenarios(before);
    int steps = scenarios.stream().mapToInt(scenario -> was.steps(scenario).size()).sum();
    significance = Math.log((scenarios.size() + steps + before.checks().size()) / FALSE_ALARMS);
    if (after.info().scale() < before.info().scale()) {
      reasons.add(
          "less load: scale from %s to %s".formatted(before.info().scale(), after.info().scale()));
    }
    for (String workload : before.workloads().keySet()) {
      if (addLoad(workload, settings)) {
        scenarios.stream().filter(key -> key.workload().equals(workload)).forEach(lessLoaded::add);
      }
    }
    for (SeriesKey scenario : scenarios) {
      addScenario(scenario);
      was.steps(scenario).forEach(this::addStep);
    }
    before.checks().forEach(this::addCheck);
  }

  /** Returns the shortfalls in plain words, those of load first. */
  List<String> reasons() {
    return reasons.stream().limit(MAX_REASONS).toList();
  }

  /** Tells whether the later run planned less load for a scenario. */
  boolean hasLessLoad(SeriesKey scenario) {
    return lessLoaded.contains(scenario);
  }

  /** Tells whether the later run reached a step of a scenario less often. */
  boolean hasRarerSteps(SeriesKey scenario) {
    return withRarerSteps.contains(scenario);
  }

  private boolean addLoad(String workload, CompareSettings settings) {
    if (!after.workloads().containsKey(workload)) {
      return reasons.add("workload %s is missing".formatted(workload));
    }
    OfferedLoad first = new OfferedLoad(before, workload);
    OfferedLoad second = new OfferedLoad(after, workload);
    if (first.hasDueTimes() || second.hasDueTimes()) {
      return addIfLess(workload, first.arrivals(), second.arrivals(), "iterations per second");
    }
    if (addIfLess(workload, first.users(), second.users(), "users on average")) {
      return true;
    }
    // The same users may pause for longer. With the same orders, throughput is compared instead.
    boolean isCutOff =
        RunSamples.scenarios(before).stream()
            .filter(key -> key.workload().equals(workload))
            .anyMatch(this::isCutOff);
    EventRate earlier = isCutOff ? was.requestRate(workload) : first.started();
    EventRate now = isCutOff ? is.requestRate(workload) : second.started();
    if (!SetupDifferences.sameOrders(before, after)
        && now.value() <= (1 - settings.minChange()) * earlier.value()
        && earlier.isAbove(now, RunSamples.SURE)) {
      return reasons.add(
          "workload %s started fewer %s, with different settings: from %s to %s per second"
              .formatted(
                  workload,
                  isCutOff ? REQUESTS : ITERATIONS,
                  threeDigits(earlier.value()),
                  threeDigits(now.value())));
    }
    return false;
  }

  private boolean addIfLess(String workload, Range first, Range second, String unit) {
    return second.isBelow(first)
        && reasons.add(
            "less load in workload %s: from %s to %s %s"
                .formatted(
                    workload, threeDigits(first.value()), threeDigits(second.value()), unit));
  }

  private void addScenario(SeriesKey scenario) {
    Predicate<SeriesKey> workload = key -> key.workload().equals(scenario.workload());
    EventShare first = new EventShare(was.total(scenario), count(before, Kind.ITERATION, workload));
    EventShare second = new EventShare(is.total(scenario), count(after, Kind.ITERATION, workload));
    if (addIfRarer("scenario " + scenario.scenario(), first, second, ITERATIONS, 1)) {
      lessLoaded.add(scenario);
    }
  }

  /** Counts the warm-up too, since it may end in the middle of an iteration. */
  private void addStep(SeriesKey step) {
    SeriesKey scenario = RunSamples.scenario(step);
    boolean isCutOff = isCutOff(scenario);
    SeriesKey per = isCutOff ? RunSamples.requests(scenario) : scenario;
    double now = is.total(step, SUCCEEDED, FAILED);
    // Failed calls may have been retried, so fewer of them are no shortfall.
    double earlier = now == 0 ? was.total(step, SUCCEEDED, FAILED) : was.total(step, SUCCEEDED);
    boolean isRarer =
        addIfRarer(
            "step " + StepSummary.nameOf(step),
            new EventShare(earlier, was.total(per)),
            new EventShare(now, is.total(per, SUCCEEDED)),
            isCutOff ? REQUESTS : ITERATIONS,
            burst(key -> key.byName().equals(step)));
    if (isRarer) {
      withRarerSteps.add(scenario);
    }
  }

  /** Tells whether a scenario's iterations are no measure of its work, so that requests must be. */
  private boolean isCutOff(SeriesKey scenario) {
    return was.isCutOff(scenario) || is.isCutOff(scenario);
  }

  private void addCheck(CheckResult check) {
    Predicate<SeriesKey> its = key -> key.scenario().equals(check.scenario());
    List<SeriesKey> scenarios = RunSamples.scenarios(before).stream().filter(its).toList();
    boolean isCutOff = scenarios.stream().anyMatch(this::isCutOff);
    Kind per = isCutOff ? Kind.ALL_REQUESTS : Kind.ITERATION;
    // A journey that began during the warm-up may evaluate the check after it.
    boolean withWarmUp =
        !isCutOff && scenarios.stream().anyMatch(each -> was.lastsLongerThan(1 - MAX_REACH, each));
    Predicate<SeriesKey> succeeded = its.and(key -> key.outcome() == SUCCEEDED && !key.warmUp());
    double now = is.failed(check).all();
    double earlier = check.passed() + (now == 0 ? check.failed() : 0);
    addIfRarer(
        "check \"%s\" of %s".formatted(check.name(), check.scenario()),
        new EventShare(earlier, count(before, per, its.and(key -> withWarmUp || !key.warmUp()))),
        new EventShare(now, count(after, per, succeeded)),
        isCutOff ? REQUESTS : ITERATIONS,
        burst(succeeded.and(SeriesKey::isRequestOrGroup)));
  }

  private static double count(RunReport run, Kind kind, Predicate<SeriesKey> which) {
    return run.series().stream()
        .filter(each -> each.key().kind() == kind && which.test(each.key()))
        .mapToLong(SeriesStats::count)
        .sum();
  }

  /**
   * Returns how many calls came together in the earlier run, as in a loop that few iterations
   * enter. This is the index of dispersion of the calls over time: about 1 for independent calls.
   */
  private double burst(Predicate<SeriesKey> steps) {
    double burst = 1;
    for (TimeSeries series : before.timeSeries()) {
      if (!series.key().warmUp() && !series.points().isEmpty() && steps.test(series.key())) {
        int grain = series.points().getFirst().toSecond() - series.points().getFirst().fromSecond();
        long seconds =
            Math.max(before.elapsed().toSeconds(), series.points().getLast().fromSecond());
        double[] calls = new double[(int) (seconds / grain) + 1];
        series.points().forEach(point -> calls[point.fromSecond() / grain] += point.count());
        burst = Math.max(burst, OfferedLoad.varianceOfSum(calls) / Arrays.stream(calls).sum());
      }
    }
    return burst;
  }

  /** Adds a reason if the calls per iteration or request fell by more than chance explains. */
  private boolean addIfRarer(
      String what, EventShare first, EventShare second, String per, double burst) {
    if (!(first.of() > 0 && first.all() > 0 && second.value() <= MAX_REACH * first.value())) {
      return false;
    }
    if (first.value() < 1 && first.of() == second.of()) {
      return false; // such as once per user, however many iterations follow
    }
    boolean alwaysThenNever = first.of() % first.all() == 0 && second.of() == 0;
    double together = Math.max(burst, first.value());
    if (!alwaysThenNever && logLikelihoodRatio(first, second) / together <= significance) {
      return false;
    }
    return reasons.add(
        "%s is %s: from %s to %s times per 100 %s"
            .formatted(
                what,
                second.of() == 0 ? "no longer reached" : "reached less often",
                threeDigits(100 * first.value()),
                threeDigits(100 * second.value()),
                per));
  }

  /**
   * Returns the evidence that two Poisson rates differ. By Chernoff's bound, chance exceeds x with
   * a probability below e^−x, even for few events.
   */
  private static double logLikelihoodRatio(EventShare first, EventShare second) {
    double both = (first.of() + second.of()) / (first.all() + second.all());
    return first.of() * Math.log(first.value() / both)
        + (second.of() == 0 ? 0 : second.of() * Math.log(second.value() / both));
  }
}
