package io.orcastrike.api;

import java.time.Duration;
import java.util.Optional;

/**
 * A pass/fail rule on the merged results. It compares a metric with a bound, over the whole run or
 * at the end of every sliding window. Create one with {@code below} or {@code above} on a {@link
 * Metric}.
 *
 * <p>Immutable. Values are checked by {@link Plan.Builder#build()}.
 *
 * @param metric the metric to check
 * @param comparison on which side of the bound it passes
 * @param bound milliseconds for latencies, per second for throughput, 0 to 1 for shares
 * @param over the length of the sliding window; empty: the whole run
 * @param holdingFor how many seconds of breaches are tolerated
 * @param aborts whether the run ends as soon as it is breached
 */
public record Threshold(
    Metric metric,
    Comparison comparison,
    double bound,
    Optional<Duration> over,
    Duration holdingFor,
    boolean aborts) {

  /** On which side of the bound a metric passes. */
  public enum Comparison {
    /** Less than the bound. */
    BELOW("<"),
    /** Less than or equal to the bound. */
    AT_MOST("<="),
    /** More than the bound. */
    ABOVE(">"),
    /** More than or equal to the bound. */
    AT_LEAST(">=");

    private final String symbol;

    Comparison(String symbol) {
      this.symbol = symbol;
    }

    /** Returns the operator, such as {@code <=}. */
    public String symbol() {
      return symbol;
    }

    /** Tells whether the bound is a minimum rather than a maximum. */
    public boolean isMinimum() {
      return this == ABOVE || this == AT_LEAST;
    }

    /** Tells whether a value passes. */
    public boolean passes(double value, double bound) {
      return switch (this) {
        case BELOW -> value < bound;
        case AT_MOST -> value <= bound;
        case ABOVE -> value > bound;
        case AT_LEAST -> value >= bound;
      };
    }
  }

  /**
   * Parses a threshold in the format of {@link #toString}, such as {@code p95(checkout) < 800 ms}.
   *
   * @throws IllegalArgumentException if the text is not a threshold
   */
  public static Threshold parse(String text) {
    return ThresholdParser.parse(text);
  }

  static Threshold of(Metric metric, Comparison comparison, double bound) {
    return new Threshold(metric, comparison, bound, Optional.empty(), Duration.ZERO, false);
  }

  static Threshold below(Metric metric, double bound) {
    return of(metric, Comparison.BELOW, bound);
  }

  static Threshold above(Metric metric, double bound) {
    return of(metric, Comparison.ABOVE, bound);
  }

  /**
   * Also evaluates every sliding window of this length, and fails if any of them fails. For a
   * counter, the bound then applies to each window instead of the total.
   *
   * @param window whole seconds
   */
  public Threshold over(Duration window) {
    return new Threshold(metric, comparison, bound, Optional.of(window), holdingFor, aborts);
  }

  /**
   * Tolerates breaches for this long in total. That many of the worst seconds are left out, and the
   * rest of the run is evaluated. A continuous breach that lasts longer fails in any case.
   *
   * @param time whole seconds
   */
  public Threshold holdingFor(Duration time) {
    return new Threshold(metric, comparison, bound, over, time, aborts);
  }

  /**
   * Aborts the run as soon as this threshold is breached. With a window and {@link #holdingFor},
   * that takes one continuous breach; shorter ones are added up at the end of the run.
   */
  public Threshold abort() {
    return new Threshold(metric, comparison, bound, over, holdingFor, true);
  }

  /** Returns the rule as people read it, such as {@code p95(checkout) < 800 ms over 30 s}. */
  @Override
  public String toString() {
    return metric
        + " "
        + comparison.symbol()
        + " "
        + boundText()
        + over.map(window -> " over " + ValueFormat.text(window)).orElse("")
        + (holdingFor.isZero() ? "" : " holding for " + ValueFormat.text(holdingFor))
        + (aborts ? " or abort" : "");
  }

  private String boundText() {
    return switch (metric) {
      case Metric.Latency latency -> ValueFormat.text(bound) + " ms";
      case Metric.Throughput throughput -> ValueFormat.text(bound) + "/s";
      case Metric.ErrorRate errorRate -> percent();
      case Metric.CheckRate checkRate -> percent();
      case Metric.Dropped dropped -> percent();
      case Metric.FailedTime failedTime -> percent();
      case Metric.Slowdown slowdown -> ValueFormat.text(bound);
      case Metric.Counter counter -> ValueFormat.text(bound);
      case Metric.OfTarget target -> ValueFormat.text(bound);
      case Metric.OfLedger ledger -> ValueFormat.text(bound);
      case Metric.Distribution distribution -> ValueFormat.text(bound);
    };
  }

  private String percent() {
    return ValueFormat.text(bound * 100) + "%";
  }
}
