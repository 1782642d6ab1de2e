package io.orcastrike.api;

import io.orcastrike.api.internal.CheckReturnValue;
import io.orcastrike.api.internal.Formats;
import java.time.Duration;
import java.util.Optional;

/**
 * A pass/fail rule on the merged results. It compares a metric with a bound, over the whole run or
 * at the end of every sliding window. Create one from a {@link Metric}.
 *
 * <p>Immutable. Values are checked by {@link Plan.Builder#build()}.
 *
 * @param metric the metric to check
 * @param comparison on which side of the bound it passes
 * @param bound in the {@linkplain Kind#unit unit} of the metric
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
  @Experimental
  public Threshold {}

  /** What a threshold checks. Later versions may add kinds. */
  public enum Kind {
    /** A response time or a service time. */
    LATENCY(Unit.MILLISECONDS),
    /** The iterations, steps or requests per second that did not fail. */
    THROUGHPUT(Unit.PER_SECOND),
    /** The factor by which a step slowed down. */
    SLOWDOWN(Unit.NONE),
    /** The share of iterations that were dropped. */
    DROPPED(Unit.SHARE),
    /** The share of arrivals that were cut off before they had finished. */
    INTERRUPTED(Unit.SHARE),
    /** The share of the users' time that was spent in failed iterations or stalls. */
    FAILED_TIME(Unit.SHARE),
    /** The share of iterations, steps or requests that failed. */
    ERROR_RATE(Unit.SHARE),
    /** The share of sockets and streams that were lost. */
    LOST_CONNECTIONS(Unit.SHARE),
    /** The share of checks that passed. */
    CHECK_RATE(Unit.SHARE),
    /** A custom counter. */
    COUNTER(Unit.NONE),
    /** A custom distribution, whose unit Orca does not know. */
    DISTRIBUTION(Unit.NONE),
    /** A metric that a probe reads from the system under test. */
    TARGET(Unit.NONE),
    /** What an iteration costs the system under test. */
    COST(Unit.NONE),
    /** The lost, duplicated or unexpected writes of a ledger. */
    LEDGER(Unit.NONE),
    /** The violations of a final check, 0 or 1. It occurs only in results. */
    FINAL_CHECK(Unit.NONE),
    /** A kind that only a later version knows. It occurs only in results read from files. */
    OTHER(Unit.NONE);

    private final Unit unit;

    Kind(Unit unit) {
      this.unit = unit;
    }

    /** Returns the unit of the bound and of the observed value. */
    public Unit unit() {
      return unit;
    }

    /** Tells whether {@code over}, {@code holdingFor} and {@code abort} are available. */
    @Experimental
    public boolean hasWindows() {
      return switch (this) {
        case LATENCY, THROUGHPUT, DROPPED, ERROR_RATE, CHECK_RATE, COUNTER, DISTRIBUTION -> true;
        case SLOWDOWN,
            INTERRUPTED,
            FAILED_TIME,
            LOST_CONNECTIONS,
            TARGET,
            COST,
            LEDGER,
            FINAL_CHECK,
            OTHER ->
            false;
      };
    }

    /** Tells whether a failure suggests that the target was too slow. */
    @Experimental
    public boolean measuresSpeed() {
      return switch (this) {
        case LATENCY, THROUGHPUT, SLOWDOWN, DROPPED, FAILED_TIME -> true;
        case ERROR_RATE,
            INTERRUPTED,
            LOST_CONNECTIONS,
            CHECK_RATE,
            COUNTER,
            DISTRIBUTION,
            TARGET,
            COST,
            LEDGER,
            FINAL_CHECK,
            OTHER ->
            false;
      };
    }
  }

  /** The unit of a bound. */
  public enum Unit {
    /** Milliseconds. */
    MILLISECONDS("ms"),
    /** Events per second. */
    PER_SECOND("/s"),
    /** A share, 0 to 1, which is printed as a percentage. */
    SHARE("%"),
    /** A plain number. */
    NONE("");

    private final String symbol;

    Unit(String symbol) {
      this.symbol = symbol;
    }

    /** Returns what is printed after a number: {@code ms}, {@code /s}, {@code %} or nothing. */
    public String symbol() {
      return symbol;
    }
  }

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

  /**
   * Also evaluates every sliding window of this length, and fails if any of them fails. For a
   * counter, the bound then applies to each window instead of the total.
   *
   * @param window whole seconds
   */
  @CheckReturnValue
  public Threshold over(Duration window) {
    return new Threshold(metric, comparison, bound, Optional.of(window), holdingFor, aborts);
  }

  /**
   * Tolerates breaches for this long in total. That many of the worst seconds are left out, and the
   * rest of the run is evaluated. A continuous breach that lasts longer fails in any case.
   *
   * @param time whole seconds
   */
  @CheckReturnValue
  public Threshold holdingFor(Duration time) {
    return new Threshold(metric, comparison, bound, over, time, aborts);
  }

  /**
   * Aborts the run as soon as this threshold is breached. With a window and {@link #holdingFor},
   * that takes one continuous breach; shorter ones are added up at the end of the run.
   */
  @CheckReturnValue
  public Threshold abort() {
    return new Threshold(metric, comparison, bound, over, holdingFor, true);
  }

  /** Returns the rule as people read it, such as {@code p95(checkout) < 800 ms over 30 s}. */
  @Override
  public String toString() {
    return metric + " " + comparison.symbol() + " " + limitText();
  }

  /** Returns the part of the rule after the operator, such as {@code 800 ms over 30 s}. */
  @Experimental
  public String limitText() {
    return boundText()
        + over.map(window -> " over " + Formats.duration(window)).orElse("")
        + (holdingFor.isZero() ? "" : " holding for " + Formats.duration(holdingFor))
        + (aborts ? " or abort" : "");
  }

  private String boundText() {
    Unit unit = metric.kind().unit();
    return switch (unit) {
      case MILLISECONDS -> Formats.exact(bound) + " " + unit.symbol();
      case SHARE -> Formats.exact(bound * 100) + unit.symbol();
      case PER_SECOND, NONE -> Formats.exact(bound) + unit.symbol();
    };
  }
}
