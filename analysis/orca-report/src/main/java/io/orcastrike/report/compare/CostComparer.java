package io.orcastrike.report.compare;

import io.orcastrike.api.Cost;
import io.orcastrike.report.compare.Comparison.CostChange;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.Comparison.StatementChange;
import io.orcastrike.report.internal.format.CostFormat;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.CostResultData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;

/** Compares each cost of an iteration, among the runs that had the same {@link CostSources}. */
final class CostComparer {

  /**
   * The smallest increase of a counter per iteration that matters. Without it, rare background work
   * would count as a change of a counter that is nearly 0.
   */
  private static final double MIN_EVENTS = 0.05;

  /** How the later runs' load relates to the earlier ones'. */
  enum Load {
    SAME,
    /**
     * The load is higher. Background work is then divided among more iterations, which lowers every
     * cost, so only the rise of a counter is certain.
     */
    HIGHER,
    OTHER,
    /** A run was invalid or overloaded, so its work and its iterations do not match. */
    UNSOUND
  }

  private final List<RunReport> before;
  private final List<RunReport> after;

  /** The earlier runs, without those before the last accepted one. */
  private final List<RunReport> recent;

  private final History history;
  private final Load load;
  private final double minChange;

  private final Set<String> names = new LinkedHashSet<>();
  private final List<CostChange> changes = new ArrayList<>();
  private final List<String> unjudged = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<String> doubts = new ArrayList<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private List<StatementChange> heavierCalls = List.of();

  CostComparer(
      List<RunReport> before, List<RunReport> after, History history, Load load, double minChange) {
    this.minChange = minChange;
    this.before = before;
    this.after = after;
    this.history = history;
    this.load = load;

    this.recent = history.sinceAccepted();
    Set<String> ofOtherProbes = new LinkedHashSet<>();
    for (RunReport run : Stream.concat(after.stream(), recent.stream()).toList()) {
      for (CostResult cost : run.costs()) {
        if (before.stream().noneMatch(earlier -> hasSources(earlier, cost.name()))) {
          ofOtherProbes.add(cost.name());
        } else if (hasSources(run, cost.name())) {
          names.add(cost.name());
        }
      }
    }
    if (names.isEmpty() && ofOtherProbes.isEmpty()) {
      return;
    }
    if (load == Load.UNSOUND) {
      omit("costs", "Costs are not compared, because a run was invalid or overloaded.");
      compareBlocksPerCall();
    } else if (load == Load.OTHER) {
      omit("costs", "Costs are not compared, because the runs had different loads.");
    } else if (names.isEmpty()) {
      omit("costs", "Costs are not compared, because the runs had different probes.");
    } else {
      for (String name : ofOtherProbes) {
        String title = new CostFormat(name).title();
        omit(
            title,
            "Orca cannot compare %s, because the runs had different probes.".formatted(title));
      }
      String blocks = Cost.DATABASE_BLOCKS.id();
      if (figures(recent, blocks).isEmpty() || figures(after, blocks).isEmpty()) {
        compareBlocksPerCall();
      }
      List<String> unknown = names.stream().filter(this::isUnknown).toList();
      if (!unknown.isEmpty()) {
        explain(unknown);
      }
      // Compare the database's costs first. If the database reads more, no method is blamed for a
      // rise in CPU time.
      names.stream()
          .filter(name -> !unknown.contains(name))
          .sorted(Comparator.comparing(name -> !new CostFormat(name).isOfDatabase()))
          .forEachOrdered(this::compare);
    }
  }

  List<CostChange> changes() {
    return changes;
  }

  /**
   * Returns the statements that read more per call, where blocks per iteration are not compared.
   */
  List<StatementChange> heavierCalls() {
    return heavierCalls;
  }

  /**
   * Tells whether a cost is worse. Statements that read more per call count too, if the runs were
   * sound.
   */
  boolean isWorse() {
    return changes.stream().anyMatch(each -> each.outcome() == Outcome.WORSE)
        || (!heavierCalls.isEmpty() && load != Load.UNSOUND);
  }

  /** Returns the titles of the costs that could not be judged. */
  List<String> unjudged() {
    return unjudged;
  }

  /** Describes the costs that rose far, but not beyond their allowances. */
  List<String> warnings() {
    return warnings;
  }

  /** Returns the reasons why a regression may have been missed. */
  List<String> doubts() {
    return doubts;
  }

  List<String> notes() {
    return List.copyOf(notes);
  }

  private void omit(String title, String note) {
    unjudged.add(title);
    notes.add(note);
  }

  private void compareBlocksPerCall() {
    heavierCalls = new GrownStatements(recent, after.getLast()).readingPerCall();
  }

  /** Tells whether a cost is unknown although its probes worked. */
  private boolean isUnknown(String name) {
    return isPartlyMeasured(figures(after, name).isEmpty() ? after : recent, name);
  }

  /** Tells whether no run has a figure for a cost, although the probes of one have read it. */
  private boolean isPartlyMeasured(List<RunReport> runs, String name) {
    return figures(runs, name).isEmpty()
        && runs.stream()
            .filter(run -> hasSources(run, name) && new CostSources(run, name).worked())
            .flatMap(run -> run.cost(name).stream())
            .anyMatch(cost -> cost.perIteration().isEmpty());
  }

  /**
   * Says once why costs are unknown. If the earlier runs had those costs, a regression may have
   * been missed, so it is a doubt. Otherwise it is only a note.
   */
  private void explain(List<String> unknown) {
    boolean inEarlier = unknown.stream().anyMatch(name -> isPartlyMeasured(recent, name));
    boolean inLater = unknown.stream().anyMatch(name -> isPartlyMeasured(after, name));
    String runs =
        inEarlier && inLater ? "both runs" : inLater ? "the later run" : "the earlier run";
    String why = whyUnknown(inLater ? after : recent, runs);
    String costs = unknown.size() < names.size() ? "some costs" : "costs";
    if (unknown.stream().allMatch(name -> figures(recent, name).isEmpty())) {
      omit(costs, "Orca cannot compare %s per iteration, %s.".formatted(costs, why));
    } else {
      doubts.add("%s per iteration are unknown, %s".formatted(costs, why));
    }
  }

  /** A result tells of a process that a probe missed only in one of the probe's warnings. */
  private static String whyUnknown(List<RunReport> reports, String runs) {
    List<Fault> faults = reports.stream().flatMap(run -> run.faults().stream()).toList();
    if (faults.stream().anyMatch(Fault.SeveralAddresses.class::isInstance)) {
      return "because a probe of %s watched only one of several addresses".formatted(runs);
    }
    if (faults.stream()
        .anyMatch(each -> each instanceof Fault.Message it && it.topic() == Fault.Topic.PROBE)) {
      return ("because a probe of %s missed an instance, or too many iterations were cut off or too"
              + " long; see the probes' warnings")
          .formatted(runs);
    }
    return ("because too many iterations of %s were cut off or too long; run much longer than an"
            + " iteration, or leave out the warm-up and let every iteration finish")
        .formatted(runs);
  }

  private void compare(String name) {
    CostFormat cost = new CostFormat(name);
    String title = cost.title();
    List<CostResult> was = figures(before, name);
    List<CostResult> is = figures(after, name);
    if (is.isEmpty()
        && !(cost.isCounter()
            && !cost.isOfDatabase()
            && after.stream().allMatch(run -> isAbsent(run, name)))) {
      doubts.add(
          "the later run measured %s for less than half of its iterations; check its probes"
              .formatted(title));
    } else if (is.isEmpty()) {
      if (was.stream().anyMatch(run -> run.perIteration().orElseThrow() > MIN_EVENTS)) {
        omit(title, "The counter of %s is gone; check the target's metrics.".formatted(title));
      }
    } else if (!was.isEmpty()) {
      compareWithLevel(name, is);
    } else if (isZeroBefore(name)) {
      List<CostResult> zero = List.of(new CostResultData(name, 0, 0, 1, List.of()));
      compare(zero, 0, is, new History.Level(0, List.of(), List.of()));
    } else {
      omit(title, "Only one side has a figure for %s.".formatted(title));
    }
  }

  private void compareWithLevel(String name, List<CostResult> later) {
    List<Optional<CostResult>> runs = before.stream().map(run -> figure(run, name)).toList();
    double[] values =
        runs.stream()
            .mapToDouble(run -> run.map(CostComparer::amount).orElse(Double.NaN))
            .toArray();
    String title = new CostFormat(name).title();
    history
        .level(values)
        .ifPresentOrElse(
            level ->
                compare(
                    level.peers().stream().flatMap(run -> runs.get(run).stream()).toList(),
                    values[level.run()],
                    later,
                    level),
            () -> omit(title, "Only one side has a figure for %s.".formatted(title)));
  }

  /**
   * Compares one cost, and adds its change or a note.
   *
   * @param was the value of the level
   */
  private void compare(
      List<CostResult> earlier, double was, List<CostResult> later, History.Level level) {
    CostFormat cost = new CostFormat(later.getFirst().name());
    boolean isTime = cost.is(Cost.PROCESSOR_MILLIS);
    double is = amount(History.judged(later, CostComparer::amount).orElseThrow());
    double floor = cost.isCounter() ? MIN_EVENTS : 0;
    double chance = chanceWithinRuns(earlier, later) / Math.max(was, MIN_EVENTS);
    Allowance ofAmounts = cost.isCounter() ? Allowance.COUNTER : Allowance.BYTES;
    Allowance allowance = isTime ? Allowance.ofTimes(minChange) : ofAmounts.startingAt(chance);
    double share = allowance.factor(level.changes()) - 1;
    DoubleUnaryOperator allowed = from -> from + Math.max(floor, share * Math.max(floor, from));
    Outcome outcome =
        FigureComparer.outcome(is > allowed.applyAsDouble(was), was > allowed.applyAsDouble(is));
    if (load == Load.HIGHER && !(cost.isCounter() && outcome == Outcome.WORSE)) {
      omit(cost.title(), "At a higher load, only the rise of a counter can be judged.");
      return;
    }
    List<StatementChange> statements = List.of();
    if (cost.is(Cost.DATABASE_STATEMENTS) && outcome == Outcome.WORSE) {
      statements = grown(earlier, later).calling(is - was);
    } else if (cost.is(Cost.DATABASE_BLOCKS) && outcome != Outcome.NOISE) {
      List<StatementChange> heavier =
          (is > was ? grown(earlier, later) : grown(later, earlier))
              .reading(Math.max(floor, allowance.min() * Math.min(was, is)));
      if (heavier.isEmpty() && was > 0) {
        notes.add(
            "Database blocks went from %s to %s per iteration, but no statement changed by more than the size of its tables may explain."
                .formatted(cost.amount(was), cost.amount(is)));
        return;
      }
      statements = is > was ? heavier : List.of();
    } else if (cost.is(Cost.DATABASE_BLOCKS)) {
      // A lost index makes a run erratic, which widens the margin and can hide the increase. Blocks
      // per call do not depend on that margin, so mention them.
      statements = grown(earlier, later).readingPerCall();
    }
    // A busier database slows down all code that shares its processors or waits for it.
    boolean isSideEffect = isTime && changes.stream().anyMatch(CostComparer::readsMore);
    GrownMethods methods =
        outcome == Outcome.WORSE && !isSideEffect
            ? GrownMethods.of(earlier, later, is - was, isTime ? is / was : 1)
            : GrownMethods.NONE;
    changes.add(
        new CostChangeData(
            cost.name(),
            was,
            is,
            allowed.applyAsDouble(was),
            outcome,
            methods.labels(),
            Math.min(1, methods.explained()),
            statements));
    if (outcome == Outcome.NOISE && is - was > Math.max(floor, minChange * was)) {
      warnings.add(
          "%s per iteration rose from %s to %s, which may be chance and does not count"
              .formatted(cost.title(), cost.amount(was), cost.amount(is)));
    }
  }

  private GrownStatements grown(List<CostResult> from, List<CostResult> to) {
    return new GrownStatements(runsWith(from), runsWith(to).getLast());
  }

  private List<RunReport> runsWith(List<CostResult> figures) {
    return Stream.concat(before.stream(), after.stream())
        .filter(run -> figures.stream().anyMatch(run.costs()::contains))
        .toList();
  }

  private static boolean readsMore(CostChange change) {
    return change.outcome() == Outcome.WORSE
        && change.statements().stream()
            .anyMatch(statement -> statement.kind() == StatementChange.Kind.MORE_BLOCKS);
  }

  private List<CostResult> figures(List<RunReport> runs, String name) {
    return runs.stream().flatMap(run -> figure(run, name).stream()).toList();
  }

  private Optional<CostResult> figure(RunReport run, String name) {
    return hasSources(run, name) && ComparedRuns.isSound(run)
        ? run.cost(name).filter(CostResultData::coversRun)
        : Optional.empty();
  }

  private boolean hasSources(RunReport run, String name) {
    return new CostSources(run, name).areAsIn(after.getLast());
  }

  /**
   * Tells whether a counter that the earlier runs lack can be taken as 0. Many counters appear on a
   * metrics page only with their first event. This is assumed only for the counters that Orca
   * knows.
   */
  private boolean isZeroBefore(String name) {
    return Cost.withId(name).isPresent()
        && new CostFormat(name).isCounter()
        && !new CostFormat(name).isOfDatabase()
        && before.stream().anyMatch(run -> hasSources(run, name) && isAbsent(run, name));
  }

  /** Tells whether the target did not have a cost, although its probes worked. */
  private static boolean isAbsent(RunReport run, String name) {
    return run.cost(name).isEmpty() && new CostSources(run, name).worked();
  }

  private static double amount(CostResult cost) {
    return cost.perIteration().orElseThrow();
  }

  private static double chanceWithinRuns(List<CostResult> earlier, List<CostResult> later) {
    return RunSamples.SURE * Math.sqrt(varianceOfMean(earlier) + varianceOfMean(later));
  }

  private static double varianceOfMean(List<CostResult> runs) {
    return runs.stream()
        .mapToDouble(run -> Math.pow(run.standardError().orElse(0) / runs.size(), 2))
        .sum();
  }
}
