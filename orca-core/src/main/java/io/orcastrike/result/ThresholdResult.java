package io.orcastrike.result;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The result of evaluating a threshold.
 *
 * <p>Immutable.
 *
 * @param expression the rule, such as {@code p95(checkout) < 800 ms}
 * @param state the outcome
 * @param observed the evaluated value, in the bound's unit; with windows, the worst one
 * @param bound the bound
 * @param firstBreach the second of the run at which it first failed: the end of the first failing
 *     window or, without windows, of the second from which its own values failed, disregarding
 *     brief spikes
 * @param loadAtBreach the planned load of all workloads at that time, such as {@code 120/s} or
 *     {@code 40 users}; may be empty
 * @param explanation the reason for the state, if the numbers do not show it; may be empty
 */
public record ThresholdResult(
    String expression,
    State state,
    OptionalDouble observed,
    double bound,
    OptionalLong firstBreach,
    String loadAtBreach,
    String explanation) {

  private static final int MAX_DIGITS = 9;

  /** Matches the last operator, since the name of a final check may look like a threshold. */
  private static final Pattern UNIT = Pattern.compile("[<>]=? \\S+? ?(ms|%|/s)(?: [^<>]*)?$");

  /** Matches the last operator, since the name of a sub-step contains one too. */
  private static final Pattern MINIMUM = Pattern.compile(" >=? [^<>]*$");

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

  /** Creates a result without the load at its first breach. */
  public ThresholdResult(
      String expression,
      State state,
      OptionalDouble observed,
      double bound,
      OptionalLong firstBreach,
      String explanation) {
    this(expression, state, observed, bound, firstBreach, "", explanation);
  }

  /** Returns the same result with this load at its first breach. */
  public ThresholdResult withLoadAtBreach(String load) {
    return new ThresholdResult(expression, state, observed, bound, firstBreach, load, explanation);
  }

  /**
   * Returns the bound's unit in the expression: {@code ms}, {@code %}, {@code /s} or none. For
   * {@code %}, the bound and the observed value are fractions, 0 to 1.
   */
  public String unit() {
    Matcher matcher = UNIT.matcher(expression);
    return matcher.find() ? matcher.group(1) : "";
  }

  /**
   * Returns a value in the unit of the bound, such as {@code 17.4 ms}. It has three digits, or as
   * many as it takes to tell it from the bound.
   */
  public String text(double value) {
    String unit = unit();
    double scale = unit.equals("%") ? 100 : 1;
    int digits = 3;
    while (digits < MAX_DIGITS
        && value != bound
        && round(value * scale, digits).equals(round(bound * scale, digits))) {
      digits++;
    }
    String number = round(value * scale, digits);
    return unit.equals("ms") ? number + " " + unit : number + unit;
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

  private static String round(double value, int digits) {
    if (Math.abs(value) >= Math.pow(10, digits - 1) - 0.05 || value == 0) {
      return String.format(Locale.ROOT, "%,.0f", value);
    }
    return new BigDecimal(value)
        .round(new MathContext(digits, RoundingMode.HALF_UP))
        .stripTrailingZeros()
        .toPlainString();
  }

  /** Tells whether the bound is one that the value must stay above. */
  public boolean isMinimum() {
    return MINIMUM.matcher(expression).find();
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
    return OptionalDouble.of(isMinimum() ? -distance : distance);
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
    if (margin < -1 && !isMinimum()) {
      return round(1 - margin, 3) + " times the limit";
    }
    double percent = Math.abs(margin) * 100;
    String amount = round(percent < 9.95 ? percent : Math.rint(percent), 3) + "%";
    if (margin >= 0) {
      return "margin " + amount;
    }
    return amount + (isMinimum() ? " below the limit" : " over the limit");
  }
}
