package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.IterationOutcome;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the share of iterations or steps that failed. */
record ErrorRateReader(Selector of) implements MetricReader {
  private static final int MAX_MESSAGE_LENGTH = 80;

  @Override
  public Sample sample(RunPlan plan, GeneratorLag lag, Optional<Breaches> breaches) {
    Second second = lag.second();
    MetricsAggregator counts = second.counts();
    long failed = counts.count(Selection.series(of, IterationOutcome.FAILED));
    Sample sample =
        Sample.of(failed, failed + counts.count(Selection.series(of, IterationOutcome.SUCCEEDED)));
    sample.load(counts.totals(Selection.workloadNames(plan, of), false), of, lag);
    if (failed > 0) {
      sample.excused =
          Math.min(
              failed,
              lag.timeouts(of) + lag.doubtful(Selection.series(of, IterationOutcome.FAILED)));

      // Iterations that never finished are not a passing breach, although they end together.
      if (breaches.isPresent() && !counts.hasUnfinished()) {
        breaches.get().add(second.number(), Sample.of(failed, failed));
      }
    }
    return sample;
  }

  @Override
  public Optional<MetricReading> read(Sample sample, long missing) {
    if (sample.total == 0) {
      return Optional.empty();
    }
    double known = 1 - sample.unknown(missing);
    double rate = sample.count / sample.total;
    double low = Math.max(0, sample.count - sample.excused) / sample.total * known;
    return Optional.of(new MetricReading(rate, low, rate * known + (1 - known), sample.count));
  }

  @Override
  public String explain(Sample whole, Measurements run, boolean passed) {
    return passed
        ? ""
        : mostCommonError(
            run,
            key -> of.covers(key.scenario()) && of.step().map(key.step()::equals).orElse(true));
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
