package io.orcastrike.result;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * The result of evaluating a threshold.
 *
 * <p>Immutable.
 *
 * @param expression the rule as people read it, such as {@code p95(checkout) < 800 ms}
 * @param metric the part of the rule before the operator, such as {@code p95(checkout)}
 * @param limit the part of the rule after the operator, such as {@code 800 ms over 30 s}
 * @param kind what is checked
 * @param subject the name of the step, check, custom metric, target's metric, ledger or final
 *     check; may be empty
 * @param origin where the rule comes from
 * @param comparison on which side of the bound it passes
 * @param bound the bound
 * @param unit of the bound and the observed value; a share is 0 to 1
 * @param state the outcome
 * @param observed the evaluated value, in the bound's unit; with windows, the worst one
 * @param firstBreach the second of the run at which it first failed: the end of the first failing
 *     window or, without windows, of the second from which its own values failed, disregarding
 *     brief spikes
 * @param loadAtBreach the planned load of all workloads at that time, such as {@code 120/s} or
 *     {@code 40 users}; may be empty
 * @param explanation the reason for the state, if the numbers do not show it; may be empty
 */
@RecordBuilder
public record ThresholdResult(
    String expression,
    String metric,
    String limit,
    Threshold.Kind kind,
    String subject,
    Origin origin,
    Threshold.Comparison comparison,
    double bound,
    Threshold.Unit unit,
    State state,
    OptionalDouble observed,
    OptionalLong firstBreach,
    String loadAtBreach,
    String explanation) {

  private static final int MAX_DIGITS = 9;

  /** Where a threshold comes from. */
  public enum Origin {
    /** The test's author stated it, in the plan or for this run. */
    PLAN,
    /** Orca applies it unless the plan replaces it. Its expression ends with "by default". */
    DEFAULT
  }

  /** The outcome of a threshold. */
  public enum State {
    /** The threshold was met. */
    PASSED,
    /** The threshold was breached. */
    FAILED,
    /** Its metric has no measurements. This never counts as a pass. */
    NO_DATA,
    /** The drones' own delays or dropped iterations could change the outcome. */
    UNDECIDED,
    /** Data was lost that could change it. */
    INCONCLUSIVE
  }

  /** Returns a builder with the rule and the state set. The rest is empty. */
  public static ThresholdResultBuilder builder(Threshold threshold, Origin origin, State state) {
    Metric metric = threshold.metric();
    return ThresholdResultBuilder.builder()
        .expression(threshold + (origin == Origin.DEFAULT ? " by default" : ""))
        .metric(metric.toString())
        .limit(threshold.limitText())
        .kind(metric.kind())
        .subject(metric.subject().orElse(""))
        .origin(origin)
        .comparison(threshold.comparison())
        .bound(threshold.bound())
        .unit(metric.kind().unit())
        .state(state)
        .loadAtBreach("")
        .explanation("");
  }

  /** Returns the same result with this load at its first breach. */
  public ThresholdResult withLoadAtBreach(String load) {
    return ThresholdResultBuilder.builder(this).loadAtBreach(load).build();
  }

  /**
   * Returns a value in the unit of the bound, such as {@code 17.4 ms}. It has three digits, or as
   * many as it takes to tell it from the bound.
   */
  public String text(double value) {
    double scale = unit == Threshold.Unit.SHARE ? 100 : 1;
    int digits = 3;
    while (digits < MAX_DIGITS
        && value != bound
        && Formats.number(value * scale, digits).equals(Formats.number(bound * scale, digits))) {
      digits++;
    }
    String number = Formats.number(value * scale, digits);
    return number + (unit == Threshold.Unit.MILLISECONDS ? " " : "") + unit.symbol();
  }

  /** Returns the observed value as text. An infinite value is shown as over the bound. */
  public String observedText() {
    if (observed.isPresent()) {
      return text(observed.getAsDouble());
    }
    return switch (state) {
      case NO_DATA -> "no data";
      case INCONCLUSIVE -> "unknown";
      case PASSED, FAILED, UNDECIDED -> "over " + text(bound);
    };
  }

  /**
   * Returns the distance between the observed value and the bound, as a fraction of the bound. It
   * is negative for a breach, and empty if nothing was observed or the bound is 0.
   */
  public OptionalDouble margin() {
    if (observed.isEmpty() || bound == 0 || Double.isNaN(bound)) {
      return OptionalDouble.empty();
    }
    double distance = (bound - observed.getAsDouble()) / Math.abs(bound);
    return OptionalDouble.of(comparison.isMinimum() ? -distance : distance);
  }

  /** Returns the margin in words, such as {@code margin 94%}; empty where there is none. */
  public String marginText() {
    if (margin().isEmpty()) {
      return "";
    }
    if (observed.getAsDouble() == bound) {
      return "equal to the limit";
    }
    double margin = margin().getAsDouble();
    if (margin < -1 && !comparison.isMinimum()) {
      return Formats.number(1 - margin) + " times the limit";
    }
    String amount = Formats.percent(Math.abs(margin));
    if (margin >= 0) {
      return "margin " + amount;
    }
    return amount + (comparison.isMinimum() ? " below the limit" : " over the limit");
  }
}
