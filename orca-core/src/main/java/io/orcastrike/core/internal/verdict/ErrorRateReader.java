package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.internal.SelectedSeries;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the share of iterations, steps or requests that failed.
 *
 * @param isLeftOut matches the steps that do not count among all requests
 */
record ErrorRateReader(Selector of, Predicate<SeriesKey> isLeftOut) implements MetricReader {
  private static final int MAX_MESSAGE_LENGTH = 80;

  ErrorRateReader(Selector of) {
    this(of, key -> false);
  }

  @Override
  public Sample sample(RunPlan plan, GeneratorLag lag, Optional<Breaches> breaches) {
    Second second = lag.second();
    MetricsAggregator counts = second.counts();
    Predicate<SeriesKey> selected =
        of.step().isPresent() ? Selection.calls(of, second.whole()) : this::counts;
    long failed = counts.count(selected.and(key -> key.outcome() == IterationOutcome.FAILED));
    Sample sample = Sample.of(failed, counts.count(selected.and(key -> !isIgnored(key, plan))));
    sample.load(counts.totals(Selection.workloadNames(plan, of), false), of, lag);
    if (failed > 0) {
      sample.excused = Math.min(failed, lag.timeouts(of));
      // Journeys that fail end before those that succeed, so at first only their requests count.
      sample.premature =
          of.scope() == Selector.Scope.ITERATIONS
                  && Selection.mostAreStillRunning(Selection.workloads(plan, of), second)
              ? Math.clamp(
                  failed - counts.errorsOutsideOfSteps(of::covers),
                  0L,
                  second.whole().failedRequests(of::covers))
              : 0;
      // Requests that never got an answer are not a passing breach, although they end together.
      if (breaches.isPresent() && !counts.hasStuck()) {
        breaches.get().add(second.number(), Sample.of(failed, failed));
      }
    }
    return sample;
  }

  @Override
  public Sample whole(Sample seconds, Measurements run) {
    Sample whole = new Sample().add(seconds);
    whole.premature = 0;
    for (SeriesCount series : run.whole().counts()) {
      SeriesKey key = series.key();
      if (key.isIteration() && key.outcome() == IterationOutcome.FAILED && counts(key)) {
        whole.premature +=
            (double)
                Math.min(series.count(), run.failedOnlyAsRequests(key.workload(), key.scenario()));
      }
    }
    return whole;
  }

  @Override
  public Optional<MetricReading> readSecond(Sample sample, RunPlan plan, int second) {
    return read(Sample.of((long) sample.count, sample.total), 0);
  }

  private static boolean isIgnored(SeriesKey key, RunPlan plan) {
    return key.outcome() == IterationOutcome.INTERRUPTED
        && plan.schedule(key.workload()).ignoresInterrupted();
  }

  /** An iteration that lasted until it was interrupted counts, even if it began in the warm-up. */
  private boolean counts(SeriesKey key) {
    if (key.warmUp() && key.outcome() != IterationOutcome.INTERRUPTED) {
      return false;
    }
    return of.scope() == Selector.Scope.ALL_REQUESTS
        ? key.kind() == SeriesKey.Kind.REQUEST && of.covers(key.scenario()) && !isLeftOut.test(key)
        : SelectedSeries.matches(of, key);
  }

  @Override
  public Optional<MetricReading> read(Sample sample, long missing) {
    if (sample.total == 0) {
      return Optional.empty();
    }
    double known = 1 - sample.unknown(missing);
    double failed = Math.max(0, sample.count - sample.premature);
    double rate = failed / sample.total;
    double low = Math.max(0, failed - sample.excused) / sample.total * known;
    return Optional.of(new MetricReading(rate, low, rate * known + (1 - known), failed));
  }

  @Override
  public String explain(Sample whole, Measurements run, boolean passed) {
    if (passed) {
      return "";
    }
    return switch (of.scope()) {
      case ITERATIONS ->
          Stream.of(
                  count(whole, "iterations"),
                  mostCommonError(run, key -> of.covers(key.scenario())))
              .filter(text -> !text.isEmpty())
              .collect(Collectors.joining(", "));
      case ALL_REQUESTS -> count(whole, "requests") + worstRequest(run);
      case STEP, EACH_REQUEST ->
          mostCommonError(
              run, key -> of.covers(key.scenario()) && of.step().orElseThrow().equals(key.step()));
    };
  }

  private static String count(Sample whole, String what) {
    return "%s of the run's %s %s failed"
        .formatted(Formats.count((long) whole.count), Formats.count((long) whole.total), what);
  }

  /** Names the request that failed most often, and says how to allow that if the test caught it. */
  private String worstRequest(Measurements run) {
    Map<Selector, Long> failures = new TreeMap<>(Comparator.comparing(Selector::toString));
    for (SeriesCount series : run.whole().counts()) {
      if (series.key().outcome() == IterationOutcome.FAILED && counts(series.key())) {
        failures.merge(Selection.of(series.key()), series.count(), Long::sum);
      }
    }
    return failures.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(worst -> describe(run, worst.getKey(), worst.getValue()))
        .orElse("");
  }

  private static String describe(Measurements run, Selector request, long failed) {
    String scenario = request.scenario().orElseThrow();
    String step = request.step().orElseThrow();
    String error =
        mostCommonError(run, key -> key.scenario().equals(scenario) && key.step().equals(step));
    long iterations =
        run.whole()
            .count(
                key ->
                    key.isIteration()
                        && key.outcome() == IterationOutcome.FAILED
                        && key.scenario().equals(scenario));
    return ", "
        + (error.isEmpty() ? "most often in " + Selection.name(scenario, step) : error)
        + (failed > iterations
            ? "; if the test retries it, give the step its own limit: errorRate().step(\"%s\").atMost(...)"
                .formatted(step)
            : "");
  }

  /** Describes the selected error that explains most failures; empty if there is none. */
  static String mostCommonError(Measurements run, Predicate<ErrorKey> selected) {
    return run.whole().errors().stream()
        .filter(error -> selected.test(error.key()))
        .max(Comparator.comparingDouble(error -> explained(run, error)))
        .map(
            error ->
                "most often in %s: %s"
                    .formatted(
                        Selection.name(error.key().scenario(), error.key().step()),
                        TextClipper.text(error.message(), MAX_MESSAGE_LENGTH)))
        .orElse("");
  }

  /** An error that is far more frequent than its scenario's failures was mostly caught. */
  private static double explained(Measurements run, ErrorGroup error) {
    double failed =
        run.whole()
            .count(
                key ->
                    key.isIteration()
                        && key.outcome() == IterationOutcome.FAILED
                        && key.scenario().equals(error.key().scenario()));
    return Math.min(
        (double) error.count(), (failed + 1) * (failed + 1) / Math.max(1, error.count()));
  }
}
