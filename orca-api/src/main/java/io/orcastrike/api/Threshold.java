package io.orcastrike.api;

import static io.orcastrike.api.Threshold.Trait.MAXIMUM;
import static io.orcastrike.api.Threshold.Trait.MINIMUM;
import static io.orcastrike.api.Threshold.Trait.SPEED;
import static io.orcastrike.api.Threshold.Trait.TOTAL;
import static io.orcastrike.api.Threshold.Trait.WINDOWS;

import io.orcastrike.api.internal.CheckReturnValue;
import io.orcastrike.api.internal.Formats;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A pass/fail rule on the merged results. It compares a metric with a limit, over the whole run or
 * a period of it, and optionally at the end of every sliding window. Create one from a {@link
 * Metric}.
 *
 * <p>Immutable. Values are checked by {@link Plan.Builder#build()}.
 */
public final class Threshold {
  private final Metric metric;
  private final Comparison comparison;
  private final double bound;
  private final TimeUnit rateUnit;
  private final When when;

  /** At which times a threshold applies, and how. */
  private record When(
      Duration from,
      Optional<Duration> until,
      Optional<String> during,
      Optional<Duration> over,
      boolean aborts,
      boolean isByCount) {
    static final When ALWAYS =
        new When(Duration.ZERO, Optional.empty(), Optional.empty(), Optional.empty(), false, false);
  }

  Threshold(Metric metric, Comparison comparison, double bound) {
    this(metric, comparison, bound, TimeUnit.SECONDS, When.ALWAYS);
  }

  Threshold(Metric.Throughput metric, Comparison comparison, Rate bound) {
    this(metric, comparison, bound.perSecond(), bound.unit(), When.ALWAYS);
  }

  private Threshold(
      Metric metric, Comparison comparison, double bound, TimeUnit rateUnit, When when) {
    this.metric = metric;
    this.comparison = comparison;
    this.bound = bound;
    this.rateUnit = rateUnit;
    this.when = when;
  }

  /** What a threshold checks. Later versions may add kinds. */
  public enum Kind {
    /** The time of requests, steps or iterations. */
    LATENCY(Unit.MILLISECONDS, MAXIMUM, WINDOWS, SPEED),
    /** The requests, steps or iterations per second that succeeded. */
    THROUGHPUT(Unit.PER_SECOND, MINIMUM, MAXIMUM, WINDOWS, SPEED, TOTAL),
    /** The number of requests, steps or iterations. */
    COUNT(Unit.NONE, MINIMUM, MAXIMUM, WINDOWS, TOTAL),
    /** The factor by which a step slowed down. */
    SLOWDOWN(Unit.NONE, MAXIMUM, SPEED),
    /** The share of iterations that were dropped. */
    DROPPED(Unit.SHARE, MAXIMUM, WINDOWS, SPEED),
    /** The share of the arrivals, or of the users' time, that was cut off. */
    INTERRUPTED(Unit.SHARE, MAXIMUM),
    /** The share of the users' time that was spent in failed requests and the waits after them. */
    FAILED_TIME(Unit.SHARE, MAXIMUM, SPEED),
    /** The share of a workload's time in which its users waited, and got no response. */
    STALLED_TIME(Unit.SHARE, MAXIMUM, SPEED),
    /** The share of requests, steps or iterations that failed. */
    ERROR_RATE(Unit.SHARE, MAXIMUM, WINDOWS),
    /** The share of sockets and streams that were lost. */
    LOST_CONNECTIONS(Unit.SHARE, MAXIMUM),
    /** The share of a step's successful requests that were redirected unexpectedly. */
    REDIRECTED(Unit.SHARE, MAXIMUM),
    /** The share of checks that passed. */
    CHECK_RATE(Unit.SHARE, MINIMUM, WINDOWS),
    /** A custom counter. */
    COUNTER(Unit.NONE, MINIMUM, MAXIMUM, WINDOWS, TOTAL),
    /** A custom distribution, whose unit Orca does not know. */
    DISTRIBUTION(Unit.NONE, MINIMUM, MAXIMUM, WINDOWS),
    /** A custom share. */
    SHARE(Unit.SHARE, MINIMUM, MAXIMUM, WINDOWS),
    /** A metric that a probe reads from the system under test. */
    TARGET(Unit.NONE, MINIMUM, MAXIMUM),
    /** What an iteration costs the system under test. */
    COST(Unit.NONE, MAXIMUM),
    /** The lost, duplicated or unexpected writes of a ledger. */
    LEDGER(Unit.NONE, MAXIMUM),
    /** The time from the start of a disruption until the service has recovered. */
    RECOVERY(Unit.MILLISECONDS, MAXIMUM),
    /** The violations of a final check, 0 or 1. It occurs only in results. */
    FINAL_CHECK(Unit.NONE, MAXIMUM);

    private final Unit unit;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<Trait> traits;

    Kind(Unit unit, Trait... traits) {
      this.unit = unit;
      this.traits = Set.of(traits);
    }

    /** Returns the unit of the limit and of the observed value. */
    public Unit unit() {
      return unit;
    }

    boolean has(Trait trait) {
      return traits.contains(trait);
    }
  }

  /** A property that a {@link Kind} may have. */
  enum Trait {
    /** It takes a lower limit. */
    MINIMUM,
    /** It takes an upper limit. */
    MAXIMUM,
    /**
     * A period, {@code over} and {@code abort} are available. Its thresholds therefore also define
     * the recovery from a disruption, except for a minimum on a {@link #TOTAL}.
     */
    WINDOWS,
    /** A failure suggests that the target was too slow. */
    SPEED,
    /** Its figure adds up what the load did. */
    TOTAL
  }

  /** The unit of a limit. */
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

  /** On which side of the limit a metric passes. */
  public enum Comparison {
    /** Less than the limit. */
    BELOW("<"),
    /** Less than or equal to the limit. */
    AT_MOST("<="),
    /** More than the limit. */
    ABOVE(">"),
    /** More than or equal to the limit. */
    AT_LEAST(">=");

    private final String symbol;

    Comparison(String symbol) {
      this.symbol = symbol;
    }

    /** Returns the operator, such as {@code <=}. */
    public String symbol() {
      return symbol;
    }

    /** Tells whether the limit is a minimum rather than a maximum. */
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
   * Parses a threshold in the format of {@link #toString}, such as {@code p95(step pay) < 800 ms}.
   *
   * @throws IllegalArgumentException if the text is not a threshold
   */
  public static Threshold parse(String text) {
    return ThresholdParser.parse(text);
  }

  /**
   * Applies this threshold only to measurements that ended after the given time. The warm-up stays
   * excluded.
   *
   * <pre>{@code
   * p95().below(ofMillis(200)).from(ofMinutes(6))  // has it recovered by minute 6?
   * }</pre>
   *
   * <p>Outside its period, it replaces no default threshold.
   *
   * @param time whole seconds since the start of the run
   */
  @CheckReturnValue
  public Threshold from(Duration time) {
    return with(new When(time, until(), during(), over(), aborts(), isByCount()));
  }

  /** Returns when its period begins, counted from the start of the run. */
  public Duration from() {
    return when.from;
  }

  /**
   * Applies this threshold only to measurements that ended before the given time; otherwise as
   * {@link #from}.
   */
  @CheckReturnValue
  public Threshold until(Duration time) {
    return with(new When(from(), Optional.of(time), during(), over(), aborts(), isByCount()));
  }

  /** Returns when its period ends; empty if it lasts until the end of the run. */
  public Optional<Duration> until() {
    return when.until;
  }

  /**
   * Applies this threshold only to measurements that ended in the excused period of a {@linkplain
   * Plan.Builder#disrupt disruption}, which the other thresholds leave out. If the code of the
   * disruption outlasts that period, it applies until the code returns.
   *
   * <pre>{@code
   * errorRate().atMost(0).during("deploy")  // no request may fail
   * }</pre>
   *
   * <p>Requests that begin in the period, end after it, and break such a threshold on times or
   * errors delay the {@linkplain Metric#recovery recovery} instead. It replaces no default, and a
   * run that skips the disruption skips it too. It cannot be combined with {@link #from} or {@link
   * #until}.
   *
   * @param disruption the name of one of the plan's disruptions
   */
  @Experimental
  @CheckReturnValue
  public Threshold during(String disruption) {
    return with(new When(from(), until(), Optional.of(disruption), over(), aborts(), isByCount()));
  }

  /** Returns the disruption whose excused period it judges, if any. */
  @Experimental
  public Optional<String> during() {
    return when.during;
  }

  /**
   * Also evaluates every sliding window of this length, and fails if any of them fails. For a count
   * or a counter, the limit then applies to each window instead of the total. A window that is
   * longer than the run, or than the threshold's period, is the whole run or period.
   *
   * @param window whole seconds
   */
  @CheckReturnValue
  public Threshold over(Duration window) {
    return with(new When(from(), until(), during(), Optional.of(window), aborts(), isByCount()));
  }

  /** Returns the length of the sliding window, if it has one. */
  public Optional<Duration> over() {
    return when.over;
  }

  /**
   * Aborts the run as soon as this threshold is breached. Without a window, the figure so far is
   * evaluated, and a lower limit on a count, a throughput or a highest value is checked only at the
   * end of the run.
   */
  @CheckReturnValue
  public Threshold abort() {
    return with(new When(from(), until(), during(), over(), true, isByCount()));
  }

  /** Tells whether the run ends as soon as it is breached. */
  public boolean aborts() {
    return when.aborts;
  }

  /**
   * Judges a limit on time only by the number of requests that exceed it.
   *
   * <p>Users send nothing while they wait, so a percentile hardly shows a service that freezes.
   * Under users, a limit on a percentile or the mean therefore also fails if most of them waited
   * longer than the limit for too much of the time. Use this method if such waits are normal, as
   * with long polls.
   */
  @Experimental
  @CheckReturnValue
  public Threshold byCount() {
    return with(new When(from(), until(), during(), over(), aborts(), true));
  }

  boolean isByCount() {
    return when.isByCount;
  }

  private Threshold with(When other) {
    return new Threshold(metric, comparison, bound, rateUnit, other);
  }

  /** Returns the metric that it checks. */
  public Metric metric() {
    return metric;
  }

  /** Returns on which side of the limit it passes. */
  public Comparison comparison() {
    return comparison;
  }

  /** Returns the limit, in the {@linkplain Kind#unit unit} of the metric. */
  public double bound() {
    return bound;
  }

  /** Returns the limit of a throughput, with the unit that its author used; otherwise empty. */
  @Experimental
  public Optional<Rate> boundRate() {
    return metric.kind() == Kind.THROUGHPUT
        ? Optional.of(new Rate(bound, rateUnit))
        : Optional.empty();
  }

  /** Tells whether it only judges the whole run at its end. */
  boolean isOfWholeRun() {
    return when.equals(When.ALWAYS);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Threshold that && parts().equals(that.parts());
  }

  @Override
  public int hashCode() {
    return parts().hashCode();
  }

  private List<Object> parts() {
    return List.of(metric, comparison, bound, when);
  }

  /** Returns the rule in readable form, such as {@code p95(step pay) < 800 ms over 30 s}. */
  @Override
  public String toString() {
    return metric + " " + comparison.symbol() + " " + limitText();
  }

  /** Returns the part of the rule after the operator, such as {@code 800 ms over 30 s}. */
  @Experimental
  public String limitText() {
    return boundText()
        + (isByCount() ? " by count" : "")
        + (from().isZero() ? "" : " from " + Formats.duration(from()))
        + until().map(time -> " until " + Formats.duration(time)).orElse("")
        + during().map(name -> " during " + NameList.quote(name)).orElse("")
        + over().map(window -> " over " + Formats.duration(window)).orElse("")
        + (aborts() ? " or abort" : "");
  }

  private String boundText() {
    Unit unit = metric.kind().unit();
    return switch (unit) {
      case MILLISECONDS -> Formats.exact(bound) + " " + unit.symbol();
      case SHARE -> Formats.exact(bound * 100) + unit.symbol();
      case PER_SECOND -> Formats.exact(bound * rateUnit.toSeconds(1)) + Formats.per(rateUnit);
      case NONE -> Formats.exact(bound);
    };
  }
}
