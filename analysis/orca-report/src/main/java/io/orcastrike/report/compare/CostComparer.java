package io.orcastrike.report.compare;

import io.orcastrike.api.Cost;
import io.orcastrike.report.compare.Comparison.CostChange;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.CostFormat;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.CostResultData;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares what an iteration cost the target, among the runs that had the same probes. */
final class CostComparer {
  private static final double MIN_BYTES = 0.03;
  private static final double MIN_COUNTER = 0.05;

  /** Keeps rare background work from counting where a counter is 0, or nearly so. */
  private static final double MIN_EVENTS = 0.05;

  private final List<RunReport> before;
  private final List<RunReport> after;
  private final CompareSettings settings;
  private final boolean isHistory;
  private final Set<String> names = new LinkedHashSet<>();
  private final List<CostChange> changes = new ArrayList<>();
  private final List<String> doubts = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private boolean knowsSpread = true;

  /**
   * Compares the costs.
   *
   * @param isSameLoad whether the load was the same; otherwise background work would weigh
   *     differently
   * @param isHistory whether the earlier runs are of successive builds, the oldest first
   */
  CostComparer(
      List<RunReport> before,
      List<RunReport> after,
      boolean isSameLoad,
      CompareSettings settings,
      boolean isHistory) {
    List<String> probes = SetupDifferences.probes(after.getLast());
    Predicate<RunReport> isAlike = run -> SetupDifferences.probes(run).equals(probes);
    this.before = before.stream().filter(isAlike).toList();
    this.after = after.stream().filter(isAlike).toList();
    this.settings = settings;
    this.isHistory = isHistory;
    if (isSameLoad && !this.before.isEmpty()) {
      Stream.concat(this.after.stream(), this.before.stream())
          .forEach(run -> run.costs().forEach(cost -> names.add(cost.name())));
      names.forEach(this::compare);
    } else if (Stream.concat(before.stream(), after.stream())
        .anyMatch(run -> !run.costs().isEmpty())) {
      notes.add(
          "Costs are not compared, because the runs had different %s."
              .formatted(isSameLoad ? "probes" : "loads"));
    }
  }

  List<CostChange> changes() {
    return changes;
  }

  /** Returns the reasons why a regression may have been missed. */
  List<String> doubts() {
    return doubts;
  }

  List<String> notes() {
    return notes;
  }

  /** Tells whether each cost had enough runs to know their spread. */
  boolean knowsSpread() {
    return knowsSpread;
  }

  private void compare(String name) {
    List<CostResult> was = figures(before, name);
    List<CostResult> is = figures(after, name);
    String title = new CostFormat(name).title();
    boolean mayBeRemoved =
        Cost.withId(name).isEmpty() && after.stream().allMatch(run -> isAbsent(run, name));
    if (is.isEmpty() && !mayBeRemoved) {
      doubts.add(
          "the later run measured %s for less than half of its iterations; check its probes"
              .formatted(title));
    } else if (is.isEmpty() || was.isEmpty()) {
      notes.add("Only one side has a figure for %s.".formatted(title));
    } else {
      List<List<CostResult>> levels = isHistory ? levels(was) : List.of(was);
      changes.add(change(levels, is));
      knowsSpread &= spread(levels, is).isPresent();
    }
  }

  /** Many counters appear on a page only with their first event, so a well-known one is 0 then. */
  private static List<CostResult> figures(List<RunReport> runs, String name) {
    boolean mayBeZero = Cost.withId(name).isPresent() && new CostFormat(name).isCounter();
    CostResult zero = new CostResultData(name, 0, 0, 1, List.of());
    return runs.stream()
        .flatMap(
            run -> mayBeZero && isAbsent(run, name) ? Stream.of(zero) : run.cost(name).stream())
        .filter(CostResultData::coversRun)
        .toList();
  }

  /** Tells whether the target did not have a cost, although all probes worked. */
  private static boolean isAbsent(RunReport run, String name) {
    return run.cost(name).isEmpty() && run.probes().stream().allMatch(ProbeResult::hasData);
  }

  /** Splits a history before each run that was better than its predecessors. */
  private List<List<CostResult>> levels(List<CostResult> history) {
    List<List<CostResult>> levels = new ArrayList<>();
    for (CostResult run : history) {
      if (levels.isEmpty() || startsLevel(change(levels, List.of(run)))) {
        levels.add(new ArrayList<>());
      }
      levels.getLast().add(run);
    }
    return levels;
  }

  /**
   * A quiet minute on a busy machine lowers processor time too. As a level, it would make all later
   * runs worse, and none of those is stored to correct it.
   */
  private static boolean startsLevel(CostChange change) {
    boolean isTime = new CostFormat(change.name()).is(Cost.PROCESSOR_MILLIS);
    return change.outcome() == Outcome.BETTER && (!isTime || change.after() <= change.before() / 2);
  }

  /** Compares with the last level. Earlier ones only tell the spread. */
  private CostChange change(List<List<CostResult>> levels, List<CostResult> later) {
    List<CostResult> earlier = levels.getLast();
    CostFormat cost = new CostFormat(later.getFirst().name());
    boolean isTime = cost.is(Cost.PROCESSOR_MILLIS);

    double margin =
        spread(levels, later)
            .map(spread -> spread.margin(names.size()))
            .orElse(isTime ? Double.POSITIVE_INFINITY : chanceWithinRuns(earlier, later));
    DoubleUnaryOperator unscaled = isTime ? Math::exp : DoubleUnaryOperator.identity();
    double was = unscaled.applyAsDouble(Spread.mean(scaled(earlier)));
    double is = unscaled.applyAsDouble(Spread.mean(scaled(later)));
    DoubleUnaryOperator smallest =
        from -> Math.max(minIncrease(cost, from), isTime ? from * Math.expm1(margin) : margin);

    Outcome outcome =
        ChangeDetector.outcome(
            is - was > smallest.applyAsDouble(was), was - is > smallest.applyAsDouble(is));
    GrownMethods methods =
        outcome == Outcome.WORSE ? GrownMethods.of(earlier, later, is - was) : GrownMethods.NONE;
    return new CostChangeData(
        cost.name(),
        was,
        is,
        smallest.applyAsDouble(was),
        outcome,
        methods.labels(),
        Math.min(1, methods.explained()));
  }

  private static Optional<Spread> spread(List<List<CostResult>> levels, List<CostResult> later) {
    return Spread.of(
        levels.subList(0, levels.size() - 1).stream().map(CostComparer::scaled).toList(),
        scaled(levels.getLast()),
        scaled(later));
  }

  private static double[] scaled(List<CostResult> runs) {
    boolean isTime = new CostFormat(runs.getFirst().name()).is(Cost.PROCESSOR_MILLIS);
    return runs.stream()
        .mapToDouble(run -> isTime ? Spread.ofTime(run.perIteration()) : run.perIteration())
        .toArray();
  }

  private double minIncrease(CostFormat cost, double from) {
    if (cost.isCounter()) {
      return minIncreaseOfCounter(from);
    }
    return from * (cost.is(Cost.ALLOCATED_BYTES) ? MIN_BYTES : settings.minChange());
  }

  static double minIncreaseOfCounter(double from) {
    return Math.max(MIN_EVENTS, MIN_COUNTER * from);
  }

  private static double chanceWithinRuns(List<CostResult> earlier, List<CostResult> later) {
    return RunSamples.SURE * Math.sqrt(varianceOfMean(earlier) + varianceOfMean(later));
  }

  private static double varianceOfMean(List<CostResult> runs) {
    return runs.stream().mapToDouble(run -> Math.pow(run.standardError() / runs.size(), 2)).sum();
  }
}
