package io.orcastrike.report.internal.history;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.CostChange;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.CostResultData;
import io.orcastrike.result.internal.StatsData;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A figure of a run.
 *
 * @param subject the name of a scenario's iterations, of its requests, of one of them, or of a cost
 * @param allowed the value beyond which the figure would be worse; empty if it had none
 */
public record Measure(Kind kind, String subject, double value, OptionalDouble allowed) {
  /** The limit for requests and iterations, and for costs, which keeps a record small. */
  private static final int MAX_SUBJECTS = 20;

  /** How many parts that got worse a record has, beyond that limit. */
  private static final int MAX_WORSE = 5;

  /** What is measured, in the unit that a {@link Comparison} uses. */
  public enum Kind {
    P50,
    P95,
    ERRORS,
    THROUGHPUT,
    COST
  }

  /** Returns the known figures of a run, beginning with those of the parts that got worse. */
  static List<Measure> of(RunReport report, Optional<Comparison> comparison) {
    List<Change> changes = comparison.map(Comparison::changes).orElse(List.of());
    List<CostChange> costs = comparison.map(Comparison::costs).orElse(List.of());
    Set<Selector> parts = Subjects.all(report.measured()).collect(Collectors.toSet());
    Stream<Selector> worse =
        comparison.stream()
            .flatMap(it -> it.largestChanges().stream())
            .filter(change -> change.outcome() == Comparison.Outcome.WORSE)
            .map(Change::key)
            .filter(parts::contains)
            .distinct()
            .limit(MAX_WORSE);
    Stream<Measure> ofScenarios =
        Stream.concat(worse, Subjects.overall(report.measured()).limit(MAX_SUBJECTS))
            .distinct()
            .flatMap(key -> of(key, report, changes));
    Stream<Measure> ofCosts =
        report.costs().stream()
            .filter(CostResultData::coversRun)
            .limit(MAX_SUBJECTS)
            .map(cost -> of(cost, costs));
    return Stream.concat(ofScenarios, ofCosts).filter(each -> Double.isFinite(each.value)).toList();
  }

  /** Returns the known figures of a run's parts with some names, without allowances. */
  static Stream<Measure> ofSubjects(RunReport report, Predicate<String> isWanted) {
    return Subjects.all(report.measured())
        .filter(key -> isWanted.test(Subjects.name(key)))
        .flatMap(key -> of(key, report, List.of()))
        .filter(each -> Double.isFinite(each.value));
  }

  private static Stream<Measure> of(Selector key, RunReport report, List<Change> changes) {
    Stats figures = StatsData.select(report.measured(), key);
    String subject = Subjects.name(key);
    double p50 = Formats.toMillis(figures.timesMicros().percentile(50));
    double p95 = Formats.toMillis(figures.timesMicros().percentile(95));
    double errors = figures.errorRate().orElse(Double.NaN);
    double rate = figures.throughput().orElse(Double.NaN);
    List<Change> its = changes.stream().filter(change -> change.key().equals(key)).toList();
    return Stream.of(
        new Measure(Kind.P50, subject, p50, allowed(its, Change.Kind.LATENCY, "p50")),
        new Measure(Kind.P95, subject, p95, allowed(its, Change.Kind.LATENCY, "p95")),
        new Measure(Kind.ERRORS, subject, errors, allowed(its, Change.Kind.ERRORS, "")),
        new Measure(Kind.THROUGHPUT, subject, rate, allowed(its, Change.Kind.THROUGHPUT, "")));
  }

  private static Measure of(CostResult cost, List<CostChange> changes) {
    OptionalDouble allowed =
        changes.stream()
            .filter(change -> change.name().equals(cost.name()))
            .mapToDouble(CostChange::allowed)
            .filter(Double::isFinite)
            .findFirst();
    return new Measure(Kind.COST, cost.name(), cost.perIteration().orElseThrow(), allowed);
  }

  /** Returns the allowed value of a figure, which may be left empty if the kind has only one. */
  private static OptionalDouble allowed(List<Change> changes, Change.Kind kind, String figure) {
    return changes.stream()
        .filter(each -> each.kind() == kind && (figure.isEmpty() || each.figure().equals(figure)))
        .mapToDouble(Change::allowed)
        .filter(Double::isFinite)
        .findFirst();
  }
}
