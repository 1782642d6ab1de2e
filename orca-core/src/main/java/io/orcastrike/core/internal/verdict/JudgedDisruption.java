package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Inspection.PlannedDisruption;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.core.internal.load.DisruptionEvent;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.verdict.TroubleFinder.Trouble;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.DisruptionResultData;
import io.orcastrike.result.internal.DisruptionResultDataBuilder;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import io.orcastrike.result.internal.period.ExcusedPeriods.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is known of one disruption: what its code did, and how soon the service was back.
 *
 * <p>Used by one thread at a time.
 */
final class JudgedDisruption {
  private final PlannedDisruption planned;
  private final Threshold threshold;
  private final Span span;
  private final Duration maxLag;
  private final RecoveryTrack measured;
  private final RecoveryTrack bestCase;

  /** When its code began, and how it ended. */
  private final List<DisruptionEvent> events = new ArrayList<>();

  /** What was failing at its start, and since which second. */
  private Map<Criterion, Integer> failingBefore = Map.of();

  /** Whether a drone reported seconds inside and outside the excused period as one. */
  private boolean isBlurred;

  /** Whether any request ended in the excused period. */
  private boolean hadRequests;

  JudgedDisruption(PlannedDisruption planned, Threshold threshold, Span span, Duration maxLag) {
    this.planned = planned;
    this.threshold = threshold;
    this.span = span;
    this.maxLag = maxLag;
    this.measured = new RecoveryTrack(planned.name(), span);
    this.bestCase = new RecoveryTrack(planned.name(), span);
  }

  RecoveryTrack measured() {
    return measured;
  }

  RecoveryTrack bestCase() {
    return bestCase;
  }

  void add(DisruptionEvent event) {
    events.add(event);
  }

  /** Looks at a second before its trouble is sought. Call once for each, in order. */
  void begin(Second second, TroubleFinder asMeasured) {
    int from = second.number();
    if (from == span.from()) {
      failingBefore = asMeasured.failing();
    }
    // A snapshot of several seconds counts in its first. One second too many is tolerated.
    int to = Math.max(second.end(), second.counts().to());
    int inside = Math.min(to, span.until()) - Math.max(from, span.from());
    isBlurred |= inside > 0 && to - from - inside > 1;
    hadRequests |= inside > 0 && second.measured().count() > 0;
  }

  private DisruptionResult.State state() {
    return events.isEmpty() ? DisruptionResult.State.NOT_BEGUN : events.getLast().state();
  }

  private boolean hasBegun() {
    return state() != DisruptionResult.State.NOT_BEGUN;
  }

  private boolean hasReturned() {
    return state() == DisruptionResult.State.RETURNED;
  }

  /** Returns the excused period, extended for as long as the code runs. */
  Span during() {
    int until =
        switch (state()) {
          case UNFINISHED -> Integer.MAX_VALUE;
          case RETURNED, THREW -> Math.max(span.until(), (int) Math.ceil(endedAt()));
          case NOT_BEGUN, SKIPPED -> events.isEmpty() ? span.until() : span.from();
        };
    return new Span(span.from(), until);
  }

  private double endedAt() {
    return Durations.seconds(events.getLast().at());
  }

  /** The load has not tested what the code did after its end. */
  private boolean outlastedLoad(LoadPeriods periods) {
    return endedAt() >= periods.end();
  }

  /** That the service did not notice is known only at the limit, and only if it was called. */
  private boolean isBack(LoadPeriods periods) {
    return hasBegun()
        && measured.isBack()
        && (measured.seconds() > 0
            || (periods.end() >= span.until()
                && measured.servedCalmlyAfter(endedAt() < span.until() ? endedAt() : 0)));
  }

  /** Returns what became of it, without the figures of its excused period. */
  DisruptionResultDataBuilder result(LoadPeriods periods) {
    Optional<DisruptionEvent> ended = events.stream().skip(1).reduce((_, later) -> later);
    Optional<RecoveryTrack> begun = Optional.of(measured).filter(_ -> hasBegun());
    Optional<Stretch> failed = begun.flatMap(it -> it.failed().seconds());
    Optional<RecoveryTrack> back = begun.filter(_ -> isBack(periods));
    return DisruptionResultData.builder(
            planned.name(), planned.start(), Inspection.limit(threshold), state())
        .begunAt(begun.map(_ -> events.getFirst().at()))
        .endedAt(ended.map(DisruptionEvent::at))
        .thrown(ended.map(DisruptionEvent::thrown).filter(text -> !text.isEmpty()))
        .recoveryTime(back.map(it -> Duration.ofSeconds(it.secondsUntilSeen())))
        .minRecoveryTime(back.map(it -> Duration.ofSeconds(it.seconds())))
        .failedRequests(begun.map(it -> it.failed().count()).orElse(0L))
        .failedFrom(failed.map(it -> Duration.ofSeconds(it.from())))
        .failedUntil(failed.map(it -> Duration.ofSeconds(it.until())));
  }

  /** Returns the result of its threshold while the load runs. */
  ThresholdResult soFar(Measurements run) {
    return threshold(run, false).build();
  }

  /** A pass needs the whole excused period, since the service could have relapsed in it. */
  ThresholdResult atEnd(Measurements run, RunEnd end) {
    boolean lacksData = end.missing() > 0 || isBlurred;
    ThresholdResultDataBuilder result =
        threshold(run, lacksData || run.periods().end() < span.until());
    if (result.build().state() == State.INCONCLUSIVE && end.isRegular()) {
      result.remark(doubt(run.periods(), lacksData));
    }
    return result.build();
  }

  private Remark doubt(LoadPeriods periods, boolean lacksData) {
    if (!hasBegun()) {
      return new Remark.NotBegun();
    }
    if (lacksData) {
      return new Remark.DataMissing();
    }
    if (outlastedLoad(periods)) {
      return new Remark.CodeOverran();
    }
    return isBack(periods) && !passes(measured.secondsUntilSeen())
        ? new Remark.RecoveredBetween(Duration.ofSeconds(measured.seconds()))
        : new Remark.NotMeasured();
  }

  private ThresholdResultDataBuilder threshold(Measurements run, boolean isPartial) {
    State state = judge(run.periods(), isPartial);
    ThresholdResultDataBuilder result = ThresholdResultData.builder(threshold, Origin.PLAN, state);
    if (isBack(run.periods())) {
      result.observed(measured.secondsUntilSeen() * 1e3);
    }
    return switch (state) {
      case PASSED -> result.remark(measured.lastTrouble().map(it -> remark(it, false)));
      case FAILED -> explained(result, measured.lastTrouble().orElseThrow(), run);
      case UNDECIDED -> result.bestCase(Math.max(0, bestSeconds()) * 1e3);
      case INCONCLUSIVE, NO_DATA -> result;
    };
  }

  private State judge(LoadPeriods periods, boolean isPartial) {
    if (!hasReturned()) {
      return State.INCONCLUSIVE;
    }
    if (!passes(measured.seconds())) {
      return passes(bestSeconds()) ? State.UNDECIDED : State.FAILED;
    }
    boolean seenInTime = isBack(periods) && passes(measured.secondsUntilSeen());
    return seenInTime && !outlastedLoad(periods) && !isPartial ? State.PASSED : State.INCONCLUSIVE;
  }

  private long bestSeconds() {
    return bestCase.seconds() - lateSeconds();
  }

  /** A leader that begins the code late delays the recovery too. */
  private long lateSeconds() {
    Duration late = events.getFirst().at().minus(planned.start());
    return late.compareTo(maxLag) > 0 ? late.toSeconds() : 0;
  }

  private ThresholdResultDataBuilder explained(
      ThresholdResultDataBuilder result, Trouble last, Measurements run) {
    // The last second before the start is left out, since a drone's clock can be a little off.
    int earlier = failingBefore.getOrDefault(last.broken(), span.from());
    boolean beganEarlier = earlier < span.from() - 1;
    Stretch trouble =
        new Stretch(beganEarlier ? earlier : span.from(), span.from() + measured.seconds());
    if (last.metric().kind() == Kind.ERROR_RATE) {
      Threshold errors =
          Metric.errorRate()
              .atMost(0)
              .from(Duration.ofSeconds(trouble.from()))
              .until(Duration.ofSeconds(trouble.until()));
      result.faults(
          new ThresholdFaults(run).of(errors, new ShareReader.Errors(Selector.ALL, false)));
    }
    return result
        .remark(remark(last, beganEarlier))
        .period(FailurePeriods.withoutRecovery(run.periods()).of(trouble, false));
  }

  private static Remark remark(Trouble last, boolean beganEarlier) {
    Metric metric = last.metric();
    return new Remark.LastTrouble(metric.kind(), metric.subject().orElse(""), beganEarlier);
  }

  private boolean passes(long seconds) {
    return threshold.comparison().passes(seconds * 1e3, threshold.bound());
  }

  /** Returns why a threshold that applies during it cannot be judged, if it cannot. */
  Optional<Remark> doubtOfPeriod(ThresholdResult during) {
    if (!hasBegun()) {
      return Optional.of(new Remark.NotBegun());
    }
    if (during.state() == State.NO_DATA && !hadRequests) { // as when all users pause
      return Optional.of(new Remark.NotMeasured());
    }
    return isBlurred ? Optional.of(new Remark.DataMissing()) : Optional.empty();
  }

  /**
   * Tells whether the test or the leader may be why another threshold failed. Code that has not
   * returned may have kept the service down. Code that Orca began too late may have disturbed it
   * outside the excused period: until as long after its return as the service may take to recover.
   */
  boolean mayHaveBroken(ThresholdResult other) {
    long from = other.period().map(it -> it.from().toSeconds()).orElse((long) span.from());
    if (!hasBegun() || from < span.from()) {
      return false;
    }
    if (!hasReturned()) {
      return true;
    }

    long lasted = Math.max(measured.seconds(), (long) Math.ceil(endedAt()) - span.from() - 1L);
    return !passes(lasted)
        && passes(lasted - lateSeconds())
        && other.during().isEmpty()
        && from <= events.getLast().at().plus(Inspection.limit(threshold)).toSeconds();
  }
}
