package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.verdict.Track.Figure;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import io.orcastrike.result.internal.wording.MetricWords;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;

/** Derives a threshold's result from its {@link Tracks}, at one moment. It changes nothing. */
final class Judgement {
  private final Tracks tracks;
  private final Criterion criterion;
  private final Threshold threshold;
  private final MetricReader reader;
  private final Origin origin;
  private final Measurements run;
  private final List<Schedule> makers;

  /** The totals of the run, if they are more exact than the sum of its seconds. */
  private final Optional<Sample> totals;

  /** The whole run as it was measured. */
  private final Sample measured;

  Judgement(Tracks tracks, Origin origin, Measurements run) {
    this.tracks = tracks;
    this.criterion = tracks.criterion();
    this.threshold = criterion.threshold();
    this.reader = criterion.reader();
    this.origin = origin;
    this.run = run;
    this.makers = Selection.makers(run.plan(), criterion.of(), run.whole());
    this.totals =
        Selection.hasPeriod(threshold)
            ? Optional.empty()
            : reader.whole(run, tracks.measured().sum());
    this.measured = whole(tracks.measured());
  }

  /**
   * Returns the result.
   *
   * @param missing iterations that may have ended without being reported
   * @param period is asked only if the measured figure fails
   */
  ThresholdResult result(long missing, Supplier<Optional<FailurePeriod>> period) {
    if (needsCases() && measured.badCases < Math.max(1, minCases())) {
      return ThresholdResultData.builder(threshold, origin, State.PASSED).build();
    }
    if (!hasData()) {
      return builder(State.NO_DATA)
          .faults(new ThresholdFaults(run).ofNoData(threshold, criterion.of()))
          .remark(unknownName().orElseGet(Remark.NotMeasured::new))
          .build();
    }
    Figure figure = tracks.measured().deciding(measured, minCases(), 0);
    State state = state(figure, 0);
    Optional<Remark> doubt = doubt(figure, state, missing);
    ThresholdResultDataBuilder result =
        doubt.isPresent() ? builder(State.INCONCLUSIVE).remark(doubt) : explained(figure, state);
    return result
        .observed(reader.observed(figure.value(), run))
        .windowStart(figure.window().map(it -> Duration.ofSeconds(it.from())))
        .windowEnd(figure.window().map(it -> Duration.ofSeconds(it.until())))
        .period(figure.fails() ? period.get() : Optional.empty())
        .build();
  }

  private ThresholdResultDataBuilder builder(State state) {
    return ThresholdResultData.builder(threshold, origin, state)
        .step(criterion.of().step())
        .words(MetricWords.of(threshold, criterion.of()));
  }

  private boolean needsCases() {
    return origin == Origin.DEFAULT && reader.needsCases(run);
  }

  private long minCases() {
    return measured.badCases > 0 && needsCases() ? run.minCases(threshold.metric()) : 0;
  }

  private boolean hasData() {
    boolean isRecorded =
        switch (threshold.metric().kind()) {
          case THROUGHPUT -> run.select(criterion.of()).throughput().isPresent();
          case SHARE -> unknownName().isEmpty(); // the name may be that of a distribution
          case COUNT, COUNTER -> measured.amount != 0 || !isMisspelled();
          default -> true;
        };
    return isRecorded && reader.read(measured, 0).isPresent();
  }

  private boolean isMisspelled() {
    return RecordedNames.of(run.whole()).isMisspelled(threshold.metric());
  }

  private Optional<Remark> unknownName() {
    return origin == Origin.DEFAULT || threshold.metric().subject().isEmpty()
        ? Optional.empty()
        : RecordedNames.of(run.whole()).unknown(threshold.metric());
  }

  /** A pass is undecided too if the iterations with an unknown outcome could have failed it. */
  private State state(Figure figure, long missing) {
    if (figure.fails()) {
      return deciding(tracks.excused(), missing).fails() ? State.FAILED : State.UNDECIDED;
    }
    if (criterion.isCountPerWindow() && figure.window().isPresent()) {
      return State.PASSED;
    }
    double worst = reader.read(measured, missing).orElseThrow().worst(threshold);
    return criterion.passes(worst) ? State.PASSED : State.UNDECIDED;
  }

  /** Returns what the run lacks, if that could have changed the state. */
  private Optional<Remark> doubt(Figure figure, State state, long missing) {
    if (state == State.PASSED && criterion.failsWhenIdle() && skippedIdleTime()) {
      return Optional.of(new Remark.HeldUntilUsersLeft());
    }
    if (missing > 0 && state != state(figure, missing)) {
      return Optional.of(new Remark.DataMissing());
    }
    return Optional.empty();
  }

  private boolean skippedIdleTime() {
    return run.uncut().seconds(makers, threshold) > run.periods().seconds(makers, threshold);
  }

  private ThresholdResultDataBuilder explained(Figure figure, State state) {
    ThresholdResultDataBuilder result =
        builder(state).remark(unknownName().or(() -> remark(figure, state == State.PASSED)));
    if (state == State.FAILED) {
      result.faults(new ThresholdFaults(run).of(threshold, reader));
      if (reader.failedOnlyBetweenRequests(run)) {
        result.words(MetricWords.betweenRequests(threshold, criterion.of()));
      }
    }
    if (figure.fails() && !tracks.bestCase().hasOutliers()) {
      result.bestCase(passingBestCase());
    }
    return result;
  }

  private Optional<Remark> remark(Figure figure, boolean passed) {
    if (figure.window().isEmpty()) {
      return reader.remark(measured, run, passed);
    }
    return !passed && criterion.isMinimumTotal() && run.hasRamps()
        ? Optional.of(new Remark.RampsJudged())
        : Optional.empty();
  }

  /**
   * Returns the best case if it passes. If it can, a time stays above the fastest call measured.
   */
  private OptionalDouble passingBestCase() {
    double best = deciding(tracks.bestCase(), 0).value();
    if (threshold.metric().kind() == Threshold.Kind.LATENCY) {
      double fastest = measured.values.build().min().orElse(0) / 1e3;
      if (criterion.passes(fastest) || best == 0) {
        best = Math.max(best, fastest);
      }
    }
    return Double.isFinite(best) && criterion.passes(best)
        ? OptionalDouble.of(best)
        : OptionalDouble.empty();
  }

  private Figure deciding(Track track, long missing) {
    return track.deciding(whole(track), minCases(), missing);
  }

  /** Returns the sum of a track's seconds, with what only the run's totals have. */
  private Sample whole(Track track) {
    Sample sum = track.sum();
    Sample whole =
        totals
            .map(all -> sum.minus(tracks.measured().sum()).add(all))
            .orElseGet(() -> new Sample().add(sum));
    List<Schedule> workloads =
        makers.isEmpty() ? Selection.workloads(run.plan(), criterion.of()) : makers;
    whole.seconds = run.periods().seconds(workloads, threshold);
    return whole;
  }
}
