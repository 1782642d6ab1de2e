package io.orcastrike.core.internal.verdict;

import static io.orcastrike.core.internal.verdict.Measurements.MIN_CASES;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.verdict.Track.Tick;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Evaluates a threshold on what the drones measure, each second during the run and at the end.
 *
 * <p>It adds each second to its {@link Tracks}, from which a {@link Judgement} decides whether the
 * threshold failed. The tracker itself finds out when it failed, and whether it held at the end.
 *
 * <p>Used by one thread at a time.
 */
final class ThresholdTracker implements ThresholdEvaluator {
  private final Criterion criterion;
  private final Origin origin;
  private final WorstStretch worstStretch = new WorstStretch();
  private final Bursts bursts = new Bursts();
  private final LastSeconds lastSeconds = new LastSeconds();

  /** Empty until the first second tells whether the run ignores some lag. */
  private Tracks tracks;

  private int nextSecond;

  /** Creates a tracker with the usual reader of its threshold's metric. */
  ThresholdTracker(Threshold threshold, Origin origin, Selector of) {
    this(new Criterion(threshold, of, readerOf(threshold, of)), origin);
  }

  ThresholdTracker(Criterion criterion, Origin origin) {
    this.criterion = criterion;
    this.origin = origin;
    this.tracks = Tracks.of(criterion, false);
  }

  @Override
  public void add(LoadPeriods periods, GeneratorLag lag) {
    if (nextSecond == 0) {
      tracks = Tracks.of(criterion, lag.ignoresSome());
    }
    Second second = lag.second();
    List<Schedule> makers = Selection.makers(periods.plan(), criterion.of(), second.whole());
    if (criterion.threshold().over().isPresent()) {
      // Windows also need the seconds before the first request of this name.
      for (int earlier = nextSecond; earlier < second.number(); earlier++) {
        addEmpty(new Tick(earlier, true, periods, makers));
      }
    }
    Tick tick = new Tick(second.number(), second.endsExactly(), periods, makers);
    Sample sample = criterion.reader().sample(periods.plan(), second);
    lastSeconds.add(periods, tick.second(), sample);
    if (criterion.covers(tick.second())) {
      tracks.add(tick, sample, lag);
      addExcess(tick, sample);
    } else {
      addEmpty(tick);
    }
    nextSecond = tick.end();
  }

  private void addEmpty(Tick tick) {
    tracks.addEmpty(tick);
    addExcess(tick, new Sample());
  }

  private void addExcess(Tick tick, Sample sample) {
    OptionalDouble excess = criterion.reader().excess(sample, criterion.threshold());
    excess.ifPresent(it -> worstStretch.add(tick.second(), it, tick.isExact()));
    if (sample.total > 0) {
      excess.ifPresent(it -> bursts.add(tick.second(), it));
    }
  }

  @Override
  public Optional<Threshold> abortDemanded() {
    boolean aborts =
        criterion.threshold().aborts()
            && tracks.measured().hasFailedWindow()
            && tracks.excused().hasFailedWindow();
    return aborts ? Optional.of(criterion.threshold()) : Optional.empty();
  }

  @Override
  public ThresholdResult result(Measurements run, long missing, FailurePeriods periods) {
    return new Judgement(tracks, origin, run).result(missing, () -> period(run, periods));
  }

  /** Returns the worst stretch or, for a metric without an allowance, the first failing windows. */
  private Optional<FailurePeriod> period(Measurements run, FailurePeriods periods) {
    return worstStretch
        .stretch()
        .or(tracks.measured()::firstFailedWindows)
        .map(failed -> periods.of(failed, metAtEnd(run), bursts.starts(failed)));
  }

  @Override
  public boolean heldAtEnd(Measurements run) {
    if (criterion.reader().needsWholeRun()) {
      return ThresholdEvaluator.super.heldAtEnd(run);
    }
    return !criterion.endsAfter(LastSeconds.start(run.periods()))
        || !criterion.failsOnCounts(atEnd(run), origin == Origin.DEFAULT ? MIN_CASES : 0);
  }

  /** Tells whether the last seconds had data that meets the limit, even if its period was over. */
  private boolean metAtEnd(Measurements run) {
    Sample last = atEnd(run);
    return (last.total > 0 || last.amount > 0)
        && !criterion.reader().needsWholeRun()
        && !criterion.failsOnCounts(last, 0);
  }

  private Sample atEnd(Measurements run) {
    List<Schedule> makers = Selection.makers(run.plan(), criterion.of(), run.whole());
    Sample last = lastSeconds.sum();
    last.seconds =
        run.periods().seconds(makers, LastSeconds.start(run.periods()), Double.POSITIVE_INFINITY);
    return last;
  }

  /** Returns the reader of a threshold on what the drones measure. */
  static MetricReader readerOf(Threshold threshold, Selector of) {
    Metric metric = threshold.metric();
    return switch (metric.kind()) {
      case LATENCY, DISTRIBUTION, SHARE -> new StatisticReader(threshold, of);
      case THROUGHPUT ->
          new TotalReader(threshold, of, (calls, _, _) -> calls.throughput().orElse(0));
      case COUNT ->
          new TotalReader(threshold, of, (calls, _, soFar) -> TotalReader.count(calls, soFar));
      case COUNTER -> {
        String name = metric.subject().orElseThrow();
        yield new TotalReader(
            threshold, of, (_, all, _) -> (double) all.counters().getOrDefault(name, 0L));
      }
      case ERROR_RATE -> new ShareReader.Errors(of, false);
      case INTERRUPTED -> new ShareReader.Interrupted(of, _ -> true);
      case LOST_CONNECTIONS -> new ShareReader.LostConnections(of);
      case CHECK_RATE ->
          new ShareReader.Checks(metric.subject().orElseThrow(), false, Coverage.NONE);
      case DROPPED ->
          new ShareReader.Dropped(
              name -> metric.subject().orElse(name).equals(name), Coverage.NONE);
      case FAILED_TIME -> new ShareReader.FailedTime(metric.subject().orElseThrow(), Coverage.NONE);
      case SLOWDOWN, STALLED_TIME, REDIRECTED, TARGET, COST, LEDGER, RECOVERY, FINAL_CHECK ->
          throw new IllegalArgumentException("not read from samples: " + metric);
    };
  }
}
