package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.client.Phase;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.verdict.DefaultThresholds.Breach;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether thresholds failed, or calls were long, only because requests waited for one of
 * the test's own connections. A slow service fills any pool, so a long wait alone shows nothing.
 *
 * <p>The time of a request without its wait is not recorded. It is estimated from the other phases,
 * each without its slowest calls.
 */
record PoolWaits(Measurements run) {
  /** The least time of a call that spans a stall, whose start is rounded to a second. */
  private static final long LONG_MICROS = (StallDetector.MIN_SECONDS - 1) * 1_000_000L;

  /**
   * Returns the request with the longest wait, among those that were {@linkplain #isQueued queued}.
   */
  Optional<Fault.RequestsQueued> queued() {
    return run.whole().counts().stream()
        .filter(each -> each.maxMicros() >= LONG_MICROS && each.key().isRequest())
        .map(SeriesCount::key)
        .filter(this::isQueued)
        .map(this::queued)
        .max(Comparator.comparing(Fault.RequestsQueued::longest));
  }

  private Fault.RequestsQueued queued(SeriesKey request) {
    Distribution waits = waits(request);
    return new Fault.RequestsQueued(
        run.place(request.scenario(), request.step()),
        waits.countFrom(LONG_MICROS),
        calls(request).count(),
        Durations.ofMicros(waits.max().orElseThrow()));
  }

  /**
   * Tells whether every long call of a request had a long wait, and none took much longer. If a
   * slow service fills the pool, some calls are long without one: those that held the connections.
   */
  boolean isQueued(SeriesKey request) {
    Distribution calls = calls(request);
    Distribution waits = waits(request);
    long longWaits = waits.countFrom(LONG_MICROS);
    return longWaits > 0
        && longWaits == calls.countFrom(LONG_MICROS)
        && calls.max().orElseThrow() < waits.max().orElseThrow() + LONG_MICROS;
  }

  private Distribution calls(SeriesKey request) {
    return timesOf(request.scenario(), request.step());
  }

  private Distribution waits(SeriesKey request) {
    return timesOf(
        request.scenario(), SeriesKey.nameOfPhase(request.step(), Phase.POOL_WAIT.label()));
  }

  private Distribution timesOf(String scenario, String step) {
    return run.whole().times(key -> key.scenario().equals(scenario) && key.step().equals(step));
  }

  /** Returns the wait if it explains every threshold that failed on times or timeouts. */
  Optional<Fault.PoolWait> fault(List<Breach> unmet) {
    List<Optional<Fault.PoolWait>> waits =
        unmet.stream()
            .filter(each -> each.result().state() == ThresholdResult.State.FAILED)
            .flatMap(this::explain)
            .toList();
    return waits.contains(Optional.empty())
        ? Optional.empty()
        : waits.stream()
            .map(Optional::orElseThrow)
            .max(Comparator.comparing(Fault.PoolWait::serviceTime));
  }

  /** Tries to explain each request, or set of requests, that broke a threshold. */
  private Stream<Optional<Fault.PoolWait>> explain(Breach breach) {
    ThresholdResult result = breach.result();
    Selector of = Inspection.selector(breach.threshold().metric());
    if ((of.scope() == Selector.Scope.ITERATIONS && result.kind() == Kind.LATENCY)
        || (of.step().isPresent() && run.select(of).kind() == Stats.Kind.GROUP)) {
      return Stream.empty(); // only requests have phases
    }
    Stream<ThresholdResult> failed =
        ThresholdResults.byRequest(result).filter(it -> it.state() == ThresholdResult.State.FAILED);
    double usual = SlowTime.USUAL_ALLOWANCE;
    return switch (result.kind()) {
      case LATENCY ->
          failed.map(it -> explain(it, SlowTime.allowance(breach.threshold()), it.bound() * 1e3));
      case SLOWDOWN -> failed.map(it -> explain(it, usual, it.bound() * TimeCounts.FLOOR_MICROS));
      case ERROR_RATE, FAILED_TIME ->
          failed.flatMap(it -> timeout(it).map(time -> explain(it, usual, time / 2)).stream());
      default -> Stream.empty();
    };
  }

  private Optional<Double> timeout(ThresholdResult result) {
    return ThresholdResults.timeoutMicros(result, run.measured());
  }

  /** Returns the wait if it was most of the time, and the rest is below the limit. */
  private Optional<Fault.PoolWait> explain(
      ThresholdResult result, double allowance, double limitMicros) {
    Predicate<SeriesKey> requests =
        series(result, SeriesKey.Kind.REQUEST, SeriesKey::step)
            .and(key -> key.outcome() != IterationOutcome.INTERRUPTED);
    Distribution all = run.whole().times(requests);
    double waited = times(result, Phase.POOL_WAIT).sum();
    if (2 * waited <= all.sum() || all.isEmpty()) {
      return Optional.empty();
    }
    double rest = Math.max(0, all.sum() - waited);
    // A short failure can come from so few slow calls that the whole run hides them.
    double slowShare = allowance * result.period().map(this::shareOfLoad).orElse(1.0);
    List<Distribution> phases =
        Stream.of(Phase.values())
            .filter(each -> each != Phase.POOL_WAIT)
            .map(each -> times(result, each))
            .toList();
    double inPhases = phases.stream().mapToDouble(Distribution::sum).sum();
    long usual = phases.stream().mapToLong(each -> longest(each, slowShare * rest)).sum();
    List<SeriesStats> failed =
        run.whole().series(requests.and(key -> key.outcome() == IterationOutcome.FAILED));
    boolean areOfTest =
        (failed.isEmpty() || timeout(result).isPresent())
            && failed.stream().allMatch(each -> hadNoTime(each, usual));
    // The time outside of phases is a small overhead of every call. But without phases, or where a
    // failure cut one short, a few calls may have all of it (Markov's inequality).
    boolean isOverhead = inPhases > 0 && areOfTest;
    double micros =
        usual
            + Math.max(0, rest - inPhases)
                / Math.max(1, all.count() * (isOverhead ? 1 : slowShare));
    boolean isOfTime = result.kind() == Kind.LATENCY || result.kind() == Kind.SLOWDOWN;
    return micros < limitMicros && (isOfTime || areOfTest)
        ? Optional.of(
            new Fault.PoolWait(
                Math.min(1, waited / all.sum()), Durations.ofMicros(Math.round(micros))))
        : Optional.empty();
  }

  /** Tells whether, after their waits, even a usual response would have come too late for them. */
  private boolean hadNoTime(SeriesStats timeouts, long usual) {
    Distribution times = timeouts.times();
    Distribution waits = waits(timeouts.key());
    return waits.countFrom((long) (0.998 * times.min().orElse(0)) - usual) >= times.count()
        && times.max().orElse(0) < waits.max().orElse(0) + usual + TimeCounts.FLOOR_MICROS;
  }

  private double shareOfLoad(FailurePeriod period) {
    double end = Math.max(1, run.periods().end());
    double until = period.until().map(it -> (double) it.toSeconds()).orElse(end);
    return Math.max(0, until - period.from().toSeconds()) / end;
  }

  private Distribution times(ThresholdResult result, Phase phase) {
    return run.whole()
        .times(
            series(result, SeriesKey.Kind.PHASE, SeriesKey::parent)
                .and(key -> key.step().equals(SeriesKey.nameOfPhase(key.parent(), phase.label()))));
  }

  /** Selects the measured series of one kind that belong to the requests of a threshold. */
  static Predicate<SeriesKey> series(
      ThresholdResult result, SeriesKey.Kind kind, Function<SeriesKey, String> request) {
    return key ->
        key.kind() == kind
            && !key.warmUp()
            && result.scenario().map(key.scenario()::equals).orElse(true)
            && result.step().map(request.apply(key)::equals).orElse(true);
  }

  /**
   * Returns the longest time after the slowest calls, up to a sum of their times, are left out.
   * Calls count by their time and not by their number, because a small pool lets only a few of them
   * reach a service while it is slow.
   */
  private static long longest(Distribution times, double leftOutMicros) {
    double sum = 0;
    for (Distribution.Bucket bucket : times.buckets().reversed()) {
      sum += (double) bucket.upTo() * bucket.count();
      if (sum > leftOutMicros) {
        return bucket.upTo();
      }
    }
    return 0;
  }
}
