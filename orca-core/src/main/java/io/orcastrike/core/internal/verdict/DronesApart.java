package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.core.internal.metrics.DroneAggregator;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.verdict.DefaultThresholds.Breach;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds a drone whose figures do not overlap those of the others. It compares only the calls of one
 * request, since drones may have different shares and scenarios.
 */
record DronesApart(Measurements run) {
  /** With so many cases on each side, chance separates them less than once in 10,000 runs. */
  private static final int MIN_CASES = 10;

  /** A few users with bad data, or one lost connection, can cause fewer errors on one drone. */
  private static final double MIN_ERROR_RATE = 0.2;

  /** How many times the drone's error rate must be that of the others. */
  private static final int MIN_ERROR_RATIO = 20;

  /** The share of the others' calls that may be nearly as slow as the drone's fastest. */
  private static final double MAX_OVERLAP = 0.1;

  /** Returns at most one fault for errors, and one for the thresholds on time. */
  List<Fault> faults(List<Breach> unmet) {
    Optional<Fault> errors =
        worst(
                key -> key.isRequest() && !key.warmUp() && key.outcome() == IterationOutcome.FAILED,
                SeriesCount::count)
            .flatMap(key -> drones().flatMap(i -> failedAlone(i, key).stream()).findFirst());
    Stream<Fault> delays =
        unmet.stream()
            .filter(each -> each.result().kind() == Threshold.Kind.LATENCY)
            .filter(each -> each.result().state() == ThresholdResult.State.FAILED)
            .flatMap(each -> slowAlone(each).stream());
    return Stream.concat(errors.stream(), delays.limit(1)).toList();
  }

  private Optional<Fault> failedAlone(int drone, SeriesKey failures) {
    SeriesKey successes =
        new SeriesKey(
            failures.workload(),
            failures.scenario(),
            failures.kind(),
            failures.parent(),
            failures.step(),
            IterationOutcome.SUCCEEDED,
            false);
    DroneAggregator its = run.drones().get(drone);
    long failed = its.count(failures);
    long total = failed + its.count(successes);
    long othersFailed = run.whole().count(failures::equals) - failed;
    long others = othersFailed + run.whole().count(successes::equals) - (total - failed);
    double rate = (double) failed / Math.max(1, total);
    boolean isApart =
        failed >= MIN_CASES
            && rate >= MIN_ERROR_RATE
            && rate * others >= Math.max(MIN_CASES, MIN_ERROR_RATIO * othersFailed);
    return isApart
        ? Optional.of(
            new Fault.DroneFailedAlone(
                run.names().get(drone), place(failures), failed, total, othersFailed, others))
        : Optional.empty();
  }

  /** Looks at the request with the most calls beyond the limit. */
  private Optional<Fault> slowAlone(Breach breach) {
    ThresholdResult result = ThresholdResults.worst(breach.result());
    long limit = Math.round(result.bound() * 1e3);
    double allowance = SlowTime.allowance(breach.threshold());
    return worst(
            PoolWaits.series(result, SeriesKey.Kind.REQUEST, SeriesKey::step)
                .and(key -> key.outcome() == IterationOutcome.SUCCEEDED),
            each -> times(each.key()).countFrom(limit))
        .filter(key -> times(key).countFrom(limit) > allowance * times(key).count())
        .flatMap(
            key -> drones().flatMap(i -> slowAlone(i, key, limit, allowance).stream()).findFirst());
  }

  private Optional<Fault> slowAlone(int drone, SeriesKey request, long limit, double allowance) {
    Distribution all = times(request);
    long own = run.drones().get(drone).count(request);
    long others = all.count() - own;
    long fastest = run.drones().get(drone).fastestMicros(request);
    long overlap = all.countFrom(Math.min(limit, fastest - fastest / 10)) - own;
    if (Math.min(own, others) < MIN_CASES || overlap > Math.min(allowance, MAX_OVERLAP) * others) {
      return Optional.empty();
    }
    long median = all.percentile(50.0 * others / all.count()).orElseThrow();
    return Optional.of(
        new Fault.DroneSlowAlone(
            run.names().get(drone),
            place(request),
            Durations.ofMicros(fastest),
            Durations.ofMicros(median)));
  }

  private Optional<SeriesKey> worst(Predicate<SeriesKey> among, ToLongFunction<SeriesCount> cases) {
    return run.whole().counts().stream()
        .filter(each -> among.test(each.key()))
        .max(Comparator.comparingLong(cases).thenComparing(each -> each.key().toString()))
        .map(SeriesCount::key);
  }

  private Stream<Integer> drones() {
    return IntStream.range(0, run.drones().size()).boxed();
  }

  private Distribution times(SeriesKey series) {
    return run.whole().times(series.step(), series::equals);
  }

  private Fault.Place place(SeriesKey series) {
    return run.place(series.scenario(), series.step());
  }
}
