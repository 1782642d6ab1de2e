package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.internal.SeriesStatsData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Iterations of a scenario that were still running at the end of the grace period. The leader
 * decides whether they failed or were interrupted, since one drone sees too few iterations.
 *
 * <p>Immutable.
 *
 * @param iterations their times so far, with the outcome {@code INTERRUPTED}
 * @param ages microseconds since they started, with all pauses but one that is still running
 * @param step the step that they were in for the whole grace period; empty if there is none
 * @param stepTimes microseconds since that step began
 * @param oldest the one that started first, which has failed if any has
 */
public record Unfinished(
    SeriesStats iterations,
    Distribution ages,
    String step,
    Distribution stepTimes,
    ErrorGroup.Example oldest) {
  /** The error type of those that failed. */
  private static final String ERROR = "unfinished";

  private static final Comparator<Unfinished> OLDEST_FIRST =
      Comparator.comparingLong((Unfinished each) -> -each.ages.max())
          .thenComparing(Unfinished::oldest, ErrorGroup.Example.ORDER);

  /** Returns how many there are. */
  public long count() {
    return iterations.count();
  }

  /** Returns what two instances must have in common to be added. */
  SeriesKey key() {
    return iterations.key().withStep(step);
  }

  Unfinished withStep(String other) {
    return new Unfinished(iterations, ages, other, stepTimes, oldest);
  }

  Unfinished plus(Unfinished other) {
    return new Unfinished(
        new SeriesStatsData(
            iterations.key(),
            iterations.response().plus(other.iterations.response()).packed(),
            iterations.service().plus(other.iterations.service()).packed(),
            iterations.pausedMicros() + other.iterations.pausedMicros()),
        ages.plus(other.ages).packed(),
        step,
        stepTimes.plus(other.stepTimes).packed(),
        OLDEST_FIRST.compare(this, other) <= 0 ? oldest : other.oldest);
  }

  /** Returns the series in which the longest count as failed and the others as interrupted. */
  List<SeriesStats> series(long failed) {
    List<SeriesStats> series = new ArrayList<>(split(iterations, failed));
    if (!step.isEmpty()) {
      series.addAll(split(new SeriesStatsData(key(), Distribution.EMPTY, stepTimes, 0), failed));
    }
    return series;
  }

  /** Returns the error of those that failed. */
  MetricsSnapshot.Failures error(long failed) {
    String message =
        step.isEmpty()
            ? "never finished: still running at the end of the grace period"
            : "no response within the grace period";
    ErrorKey key = new ErrorKey(iterations.key().scenario(), step, ERROR, 0, "");
    return new MetricsSnapshot.Failures(key, failed, List.of(message), "", List.of(oldest));
  }

  private static List<SeriesStats> split(SeriesStats all, long failed) {
    long interrupted = all.count() - failed;
    return Stream.of(
            slice(all, IterationOutcome.INTERRUPTED, 0, interrupted),
            slice(all, IterationOutcome.FAILED, interrupted, all.count()))
        .filter(series -> series.count() > 0)
        .toList();
  }

  private static SeriesStats slice(SeriesStats all, IterationOutcome outcome, long from, long to) {
    return new SeriesStatsData(
        all.key().with(outcome, all.key().warmUp()),
        slice(all.response(), from, to),
        slice(all.service(), from, to),
        Math.round((double) all.pausedMicros() * (to - from) / all.count()));
  }

  /** Returns the values with the given ranks, counted from the smallest. */
  private static Distribution slice(Distribution values, long from, long to) {
    DistributionBuilder slice = new DistributionBuilder();
    long rank = 0;
    for (Distribution.Bucket bucket : values.buckets()) {
      long taken = Math.min(to, rank + bucket.count()) - Math.max(from, rank);
      if (taken > 0) {
        slice.record(bucket.upTo(), taken);
      }
      rank += bucket.count();
    }
    return slice.build();
  }
}
