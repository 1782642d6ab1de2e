package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Averages.mean;
import static io.orcastrike.probes.internal.diagnosis.Averages.median;
import static java.util.stream.Collectors.toMap;

import io.orcastrike.probes.internal.diagnosis.SlowSeconds.Second;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.TargetSeries.Point;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * What one series shows in the slow seconds and in the fast ones. Only seconds in which it has data
 * count, because an overloaded target often fails to answer a probe.
 *
 * @param slow its mean in the slow seconds; for a capacity or calls to other services, its median
 * @param fast its mean in the fast seconds; 0 without any
 * @param before its mean in the fast seconds; without any, its first value
 * @param standsStill whether it had one value in nearly all slow seconds, although the number of
 *     requests in flight varied
 * @param trend its {@linkplain Averages#trend trend} in the slow seconds
 */
record Evidence(
    TargetMetric metric,
    double slow,
    double fast,
    double before,
    boolean standsStill,
    double trend) {
  /** Leaves out the series that have no data in the slow seconds. */
  static List<Evidence> of(List<TargetSeries> series, SlowSeconds seconds) {
    return series.stream().flatMap(one -> of(one, seconds).stream()).toList();
  }

  private static Optional<Evidence> of(TargetSeries series, SlowSeconds seconds) {
    Map<Integer, Double> values =
        series.points().stream().collect(toMap(Point::fromSecond, Point::mean, Math::max));
    List<Second> slow = covered(seconds.slow(), values);
    List<Second> fast = covered(seconds.fast(), values);
    if (slow.isEmpty()) {
      return Optional.empty();
    }
    ToDoubleFunction<Second> value = s -> values.getOrDefault(s.slot().fromSecond(), 0.0);
    double before = fast.isEmpty() ? series.points().getFirst().mean() : mean(fast, value);
    // Use the median where one second would distort the mean. A capacity cannot exceed 100%, so one
    // partly slow second would pull a full capacity below the limit. And the whole time of a long
    // call counts for the second in which it ends.
    boolean isMedian = series.metric().kind() == Kind.SHARE || isCalls(series.metric());
    double level = isMedian ? median(slow, value) : mean(slow, value);
    boolean standsStill =
        Bottleneck.steadyLevel(slow.stream().mapToDouble(value)) > 0
            && Bottleneck.steadyLevel(slow.stream().mapToDouble(Second::waiting)) == 0;
    return Optional.of(
        new Evidence(
            series.metric(),
            level,
            mean(fast, value),
            before,
            standsStill,
            Averages.trend(slow, value)));
  }

  boolean isCalls() {
    return isCalls(metric);
  }

  private static boolean isCalls(TargetMetric metric) {
    return metric.kind() == Kind.PENDING
        && (metric.cause() == Finding.Kind.HTTP_CALL || metric.cause() == Finding.Kind.NETWORK_IO);
  }

  /** Returns by how much the slow seconds exceed the fast ones. */
  double excess() {
    return slow - fast;
  }

  /**
   * Tells whether the value at least doubled, and grew by at least this amount. Steady background
   * activity does neither.
   */
  boolean rose(double amount) {
    return slow >= 2 * before && slow - before >= amount;
  }

  /** Returns an amount for each source that has a series of this name. */
  Map<String, Double> inAllSources(List<Evidence> all, ToDoubleFunction<Evidence> amount) {
    return all.stream()
        .filter(each -> each.metric.name().equals(metric.name()))
        .collect(toMap(each -> each.metric.source(), amount::applyAsDouble, Math::max));
  }

  /** Returns a candidate that quotes this series, and names its source if there are several. */
  CandidateFinding candidate(double share, List<Evidence> all) {
    return new CandidateFinding(new Link.Measured(metric, slow), share)
        .on(inAllSources(all, Evidence::slow));
  }

  private static List<Second> covered(List<Second> seconds, Map<Integer, Double> values) {
    return seconds.stream().filter(s -> values.containsKey(s.slot().fromSecond())).toList();
  }
}
