package io.orcastrike.core.internal.probe;

import static java.util.stream.Collectors.toMap;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.probe.SlowSeconds.Second;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.TargetSeries.Point;
import io.orcastrike.result.internal.FindingData;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * What one series shows in the slow seconds and in the fast ones. Only seconds in which it has data
 * count, because an overloaded target often fails to answer a probe.
 *
 * @param slow its mean in the slow seconds; for a capacity, its median
 * @param fast its mean in the fast seconds; 0 without any
 * @param before its mean in the fast seconds; without any, its first value
 * @param waiting how many more iterations waited in the slow seconds than in the fast ones
 * @param inFlight how many iterations were under way in the slow seconds, including paused ones
 */
record Evidence(
    TargetMetric metric, double slow, double fast, double before, double waiting, double inFlight) {

  /** Returns nothing if the series has no data in the slow seconds. */
  static Optional<Evidence> of(TargetSeries series, SlowSeconds seconds) {
    Map<Integer, Double> values =
        series.points().stream().collect(toMap(Point::fromSecond, Point::mean, Math::max));
    List<Second> slow = covered(seconds.slow(), values);
    List<Second> fast = covered(seconds.fast(), values);
    if (slow.isEmpty()) {
      return Optional.empty();
    }
    ToDoubleFunction<Second> value = s -> values.getOrDefault(s.slot().fromSecond(), 0.0);
    double waiting = mean(slow, Second::waiting);
    double inFlight = Math.max(waiting, mean(slow, second -> second.slot().inFlight()));
    // With few completions, Little's law underestimates.
    double more = Math.max(waiting - mean(fast, Second::waiting), Math.max(waiting / 2, 0.01));
    double before = fast.isEmpty() ? series.points().getFirst().mean() : mean(fast, value);
    // A capacity cannot exceed 100%, so one second that is only partly slow would hide a full one.
    double level = series.metric().kind() == Kind.SHARE ? median(slow, value) : mean(slow, value);
    return Optional.of(
        new Evidence(series.metric(), level, mean(fast, value), before, more, inFlight));
  }

  /** Returns by how much the slow seconds exceed the fast ones. */
  double excess() {
    return slow - fast;
  }

  /** Returns the part of the waiting iterations that its threads can account for, at most 1. */
  double share() {
    return Math.min(1, excess() / waiting);
  }

  /** Tells whether it at least doubled, and grew by this much. Background activity does not. */
  boolean rose(double amount) {
    return slow >= 2 * before && slow - before >= amount;
  }

  Finding finding(SlowSeconds seconds, double share) {
    double p95 = seconds.slow().stream().mapToDouble(Second::latency).min().orElseThrow();
    String when = seconds.failing() ? "most iterations failed" : "p95 was above " + below(p95);
    return new FindingData("while " + when + ", " + what(), metric, share);
  }

  private String what() {
    String description = metric.description();
    return switch (metric.kind()) {
      case WAITING, RUNNING -> threads(slow) + " " + description;
      case PAUSED ->
          "the target was " + description + " for " + Formats.percent(slow) + " of the time";
      default -> description + " was at " + Formats.percent(slow);
    };
  }

  private static String threads(double mean) {
    String number = Formats.number(mean, mean >= 1 && mean < 3 ? 2 : 1);
    return number + (number.equals("1") ? " thread was" : " threads were");
  }

  /** Returns a round time just below the given one. */
  private static String below(double seconds) {
    BigDecimal round = new BigDecimal(seconds * 0.999, new MathContext(1, RoundingMode.DOWN));
    return Formats.duration(Duration.ofNanos(round.movePointRight(9).longValue()));
  }

  private static List<Second> covered(List<Second> seconds, Map<Integer, Double> values) {
    return seconds.stream().filter(s -> values.containsKey(s.slot().fromSecond())).toList();
  }

  /** Returns the highest value that at least half of the seconds reach. */
  private static double median(List<Second> seconds, ToDoubleFunction<Second> value) {
    return seconds.stream().mapToDouble(value).sorted().toArray()[seconds.size() / 2];
  }

  private static double mean(List<Second> seconds, ToDoubleFunction<Second> value) {
    return seconds.stream().mapToDouble(value).average().orElse(0);
  }
}
