package io.orcastrike.report.internal.capacity;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.Totals;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Evaluates a run at a steady rate as a trial.
 *
 * <p>Immutable.
 *
 * @param arrivals the names of the workloads whose rate is searched
 */
public record TrialEvaluator(Set<String> arrivals) {
  /**
   * A trial fails if a larger share of its arrivals is dropped at the in-flight limit. This is the
   * same share that a drone itself may drop.
   */
  private static final double MAX_AT_LIMIT = 0.001;

  /** Copies the names. */
  public TrialEvaluator {
    arrivals = Set.copyOf(arrivals);
  }

  /**
   * Returns the trial, or empty if the run did not take place as planned.
   *
   * @param rate the requested rate per second
   */
  public Optional<Trial> of(double rate, RunReport report) {
    double atLimit = shareAtLimit(report);
    boolean isFull = atLimit > MAX_AT_LIMIT;
    String full = Formats.percent(atLimit) + " of arrivals hit the in-flight limit";
    return switch (report.verdict()) {
      case PASSED ->
          Optional.of(
              trial(rate, report, isFull ? Outcome.FAILED : Outcome.PASSED, isFull ? full : ""));
      case FAILED ->
          Optional.of(trial(rate, report, Outcome.FAILED, isFull ? full : reason(report)));
      case INCONCLUSIVE, INVALID ->
          Optional.of(trial(rate, report, Outcome.INVALID, reason(report)));
      case INTERNAL_ERROR, USAGE, NO_QUORUM, NOT_PREPARED, NOT_COMPLETED, INTERRUPTED, TERMINATED ->
          Optional.empty();
    };
  }

  private Trial trial(double rate, RunReport report, Outcome outcome, String reason) {
    Distribution successes =
        report.series().stream()
            .filter(judged(key -> key.outcome() == io.orcastrike.result.IterationOutcome.SUCCEEDED))
            .map(SeriesStats::judged)
            .reduce(Distribution.EMPTY, Distribution::plus);
    long failed =
        count(report, key -> key.outcome() == io.orcastrike.result.IterationOutcome.FAILED);
    long ended = failed + successes.count();
    double seconds = report.rates().seconds();
    long arrived = count(report, key -> arrivals.contains(key.workload()));
    // A target that fell behind finished some iterations only after the load.
    double served = report.rates().throughput() + failed / seconds;
    return TrialDataBuilder.builder()
        .rate(rate)
        .achieved(seconds <= 0 ? 0 : Math.min(arrived / seconds, served))
        .p50Micros(successes.percentile(50))
        .p95Micros(successes.percentile(95))
        .p99Micros(successes.percentile(99))
        .errorRate(ended == 0 ? 0 : (double) failed / ended)
        .outcome(outcome)
        .reason(reason)
        .diagnosis(diagnosis(report))
        .runId(report.info().runId())
        .build();
  }

  private static List<String> diagnosis(RunReport report) {
    if (!report.findings().isEmpty()) {
      return report.findings().stream().map(Finding::text).toList();
    }
    return report.warnings().stream()
        .filter(warning -> warning.kind() == Notice.Kind.DIAGNOSIS)
        .map(Notice::toString)
        .toList();
  }

  private static long count(RunReport report, Predicate<SeriesKey> which) {
    return report.series().stream().filter(judged(which)).mapToLong(SeriesStats::count).sum();
  }

  private static Predicate<SeriesStats> judged(Predicate<SeriesKey> which) {
    return series ->
        series.key().isIteration() && !series.key().warmUp() && which.test(series.key());
  }

  private double shareAtLimit(RunReport report) {
    Totals totals =
        report.workloads().entrySet().stream()
            .filter(entry -> arrivals.contains(entry.getKey()))
            .map(java.util.Map.Entry::getValue)
            .reduce(Totals.ZERO, Totals::plus);
    return totals.planned() == 0 ? 0 : (double) totals.dropped().limit() / totals.planned();
  }

  private static String reason(RunReport report) {
    return report.reasons().isEmpty() ? "" : report.reasons().get(0).toString();
  }
}
