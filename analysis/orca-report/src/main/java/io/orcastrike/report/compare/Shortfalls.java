package io.orcastrike.report.compare;

import static io.orcastrike.api.internal.Formats.threeDigits;

import io.orcastrike.api.Selector;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.report.internal.parameter.RunLoad;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds where the later of two runs asked less of the target: less load, or a scenario, step or
 * check that was reached less often. Such a run cannot show that the target is no worse.
 */
final class Shortfalls {
  /**
   * A scenario, step or check is a shortfall if it is reached at most this share as often as
   * before.
   */
  private static final double MAX_REACH = 0.75;

  /** The false-positive rate for two equal runs, over all steps and checks together. */
  private static final double FALSE_ALARMS = 0.01;

  /** Users that make at most this share of their earlier requests are less load. */
  private static final double MAX_RATE = 0.9;

  private static final int MAX_REASONS = 10;
  private static final String ITERATIONS = "iterations";
  private static final String REQUESTS = "requests";

  private final RunReport before;
  private final RunReport after;
  private final Set<String> ignoredParameters;
  private final RunSamples was;
  private final RunSamples is;
  private final List<String> reasons = new ArrayList<>();
  private final Set<String> lessLoaded = new HashSet<>();
  private final Set<String> withRarerSteps = new HashSet<>();
  private final Map<String, Double> largestBursts = new HashMap<>();
  private final Set<Selector> unreached = new LinkedHashSet<>();
  private final double significance;

  Shortfalls(RunReport before, RunReport after, Set<String> ignoredParameters) {
    this.ignoredParameters = ignoredParameters;
    this.before = before;
    this.after = after;
    was = new RunSamples(before);
    is = new RunSamples(after);
    Set<String> scenarios = RunSamples.scenarios(before);
    List<Selector> steps =
        scenarios.stream().flatMap(scenario -> was.steps(scenario).stream()).toList();
    significance = Math.log((steps.size() + before.checks().size()) / FALSE_ALARMS);
    if (after.info().scale() < before.info().scale()) {
      reasons.add(
          "less load: scale from %s to %s".formatted(before.info().scale(), after.info().scale()));
    }
    for (String workload : before.workloads().keySet()) {
      if (addLoad(workload)) {
        lessLoaded.addAll(was.shares(workload).keySet());
      }
      addScenarios(workload);
    }
    steps.forEach(step -> addStep(step, Subjects.words(step, steps)));
    before.checks().forEach(this::addCheck);
  }

  /** Returns the shortfalls in plain words, those of load first. */
  List<String> reasons() {
    return reasons.stream().limit(MAX_REASONS).toList();
  }

  /** Tells whether the later run planned less load for a scenario. */
  boolean hasLessLoad(String scenario) {
    return lessLoaded.contains(scenario);
  }

  /** Tells whether the later run reached a step of a scenario less often. */
  boolean hasRarerSteps(String scenario) {
    return withRarerSteps.contains(scenario);
  }

  /** Returns the scenarios and requests that the later run never reached, and not by chance. */
  List<Selector> unreached() {
    return List.copyOf(unreached);
  }

  private boolean addLoad(String workload) {
    if (!after.workloads().containsKey(workload)) {
      return reasons.add("workload %s is missing".formatted(workload));
    }
    OfferedLoad load = OfferedLoad.of(workload, before, after);
    if (load.hasFallen()) {
      return reasons.add(
          "less load in workload %s: %s".formatted(workload, load.text("users on average")));
    }
    // Different settings may make the same number of users pause for longer, so compare their
    // request rates. With equal settings, a lower rate is the target's fault, and ChangeDetector
    // reports it as lower throughput.
    if (load.isRate() || RunLoad.isSame(before, after, ignoredParameters)) {
      return false;
    }
    EventRate earlier = was.requestRate(workload);
    EventRate now = is.requestRate(workload);
    return was.hasRates()
        && is.hasRates()
        && now.value() <= MAX_RATE * earlier.value()
        && earlier.isAbove(now, RunSamples.SURE)
        && reasons.add(
            "workload %s made fewer requests, with different settings: from %s to %s per second"
                .formatted(workload, threeDigits(earlier.value()), threeDigits(now.value())));
  }

  private void addScenarios(String workload) {
    Map<String, Double> shares = is.shares(workload);
    was.shares(workload)
        .forEach(
            (scenario, earlier) -> {
              double now = shares.getOrDefault(scenario, 0.0);
              if (!shares.isEmpty() && now <= MAX_REACH * earlier) {
                addRarer("scenario " + scenario, earlier, now, ITERATIONS);
                lessLoaded.add(scenario);
                if (is.total(Subjects.iterations(scenario)) == 0 && now == 0) {
                  unreached.add(Subjects.iterations(scenario));
                }
              }
            });
  }

  /** Counts the warm-up too, since it may end in the middle of an iteration. */
  private void addStep(Selector step, String name) {
    String scenario = step.scenario().orElseThrow();
    boolean isCutOff = isCutOff(scenario);
    Selector per = isCutOff ? Subjects.requests(scenario) : Subjects.iterations(scenario);
    double now = is.total(step, Stats::succeeded) + is.total(step, Stats::failed);
    // Failed calls may have been retried, so fewer of them are no shortfall.
    double earlier =
        was.total(step, Stats::succeeded) + (now == 0 ? was.total(step, Stats::failed) : 0);
    boolean isRarer =
        addIfRarer(
            "step " + name,
            new EventShare(earlier, was.total(per)),
            new EventShare(now, is.total(per, Stats::succeeded)),
            isCutOff ? REQUESTS : ITERATIONS,
            burst(step));
    if (isRarer) {
      withRarerSteps.add(scenario);
      if (is.total(step) == 0 && was.measured(step).kind() == Stats.Kind.REQUEST) {
        unreached.add(step);
      }
    }
  }

  /** Tells whether a scenario's iterations are no measure of its work, so that requests must be. */
  private boolean isCutOff(String scenario) {
    return was.isCutOff(scenario) || is.isCutOff(scenario);
  }

  private void addCheck(CheckResult check) {
    String scenario = check.scenario();
    boolean isCutOff = isCutOff(scenario);
    Selector per = isCutOff ? Subjects.requests(scenario) : Subjects.iterations(scenario);
    // A measured iteration that began in the warm-up may have evaluated the check there.
    boolean spansWarmUp = !isCutOff && after.warmUp().scenario(scenario).count() > 0;
    double began =
        is.measured(per).succeeded() / (spansWarmUp ? 1 + is.relativeLength(scenario) : 1);
    double now = is.failed(check).all();
    double earlier = check.passed() + (now == 0 ? check.failed() : 0);
    addIfRarer(
        "check \"%s\" of %s".formatted(check.name(), scenario),
        new EventShare(earlier, was.measured(per).count()),
        new EventShare(now, began),
        isCutOff ? REQUESTS : ITERATIONS,
        largestBursts.computeIfAbsent(scenario, this::largestBurst));
  }

  private double largestBurst(String scenario) {
    return was.steps(scenario).stream().mapToDouble(this::burst).max().orElse(1);
  }

  /**
   * Returns how many calls came together in the earlier run, as in a loop that few iterations
   * enter. This is the index of dispersion of the calls over time: about 1 for independent calls.
   */
  private double burst(Selector step) {
    List<Stats.Point> points = was.measured(step).points();
    if (points.isEmpty()) {
      return 1;
    }
    int grain = points.getFirst().toSecond() - points.getFirst().fromSecond();
    long seconds = Math.max(before.elapsed().toSeconds(), points.getLast().fromSecond());
    double[] calls = new double[(int) (seconds / grain) + 1];
    points.forEach(each -> calls[each.fromSecond() / grain] += each.succeeded() + each.failed());
    // Successive differences give a variance that a trend barely affects.
    double squares =
        IntStream.range(1, calls.length)
            .mapToDouble(i -> Math.pow(calls[i] - calls[i - 1], 2))
            .sum();
    return Math.max(1, squares / 2 / Arrays.stream(calls).sum());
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
    return addRarer(what, first.value(), second.value(), per);
  }

  private boolean addRarer(String what, double earlier, double now, String per) {
    return reasons.add(
        "%s is %s: from %s to %s times per 100 %s"
            .formatted(
                what,
                now == 0 ? "no longer reached" : "reached less often",
                threeDigits(100 * earlier),
                threeDigits(100 * now),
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
