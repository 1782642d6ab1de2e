package io.orcastrike.result.internal.wording;

import io.orcastrike.api.Rate;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;

/** A threshold and its limit, as every output words them. */
public record ThresholdLabels(ThresholdResult result) {
  private static final int MAX_DIGITS = 9;

  /** Returns the figure that is limited, with its window. */
  public String figure() {
    return result.description() + span().map(" (worst %s window)"::formatted).orElse("");
  }

  /** Returns the length of the windows in which it was judged, such as {@code 10 s}, if any. */
  public Optional<String> span() {
    Duration start = result.windowStart().orElse(Duration.ZERO);
    return result.windowEnd().map(end -> Formats.duration(end.minus(start)));
  }

  /** Returns the rule, such as {@code p95: limit 1 s}. */
  public String rule() {
    return figure() + ": " + limit();
  }

  /** Returns the measured figure with its limit, or the wait that broke it, as a clause. */
  public String breach() {
    if (mustSucceedOnce()) {
      return "%s was %s, but it must succeed once".formatted(result.description(), observed());
    }
    if (result.faults().stream().anyMatch(Fault.UsersWaited.class::isInstance)) {
      return FaultWording.text(result.faults()) + ", which breaks " + result.expression();
    }
    String measured = figure() + " was " + observed();
    String limit = ", " + limit() + byDefault();
    return switch (result.kind()) {
      case FINAL_CHECK -> "the " + result.description() + " failed";
      case LEDGER -> "the number of " + measured + (result.bound() == 0 ? "" : limit);
      case ERROR_RATE, LOST_CONNECTIONS, REDIRECTED, DROPPED -> "the share of " + measured + limit;
      default -> measured + limit;
    };
  }

  /** Returns the limit, such as {@code limit 1 s}. */
  public String limit() {
    return side() + bound();
  }

  /** Tells whether it is a default on errors that does not pass at its bound. */
  public boolean mustSucceedOnce() {
    return isDefault()
        && result.kind() == Threshold.Kind.ERROR_RATE
        && !result.comparison().passes(result.bound(), result.bound());
  }

  /** Returns the limit for a column with that title. */
  public String limitCell() {
    if (result.kind() == Threshold.Kind.FINAL_CHECK) {
      return "";
    }
    if (mustSucceedOnce()) {
      return "must succeed once";
    }
    String side =
        switch (result.comparison()) {
          case ABOVE -> "above ";
          case AT_LEAST -> "at least ";
          case BELOW -> result.observed().equals(OptionalDouble.of(result.bound())) ? "below " : "";
          case AT_MOST -> "";
        };
    return side + bound() + byDefault();
  }

  /**
   * Returns a value in the unit of the bound. It is rounded as in the tables, but has as many
   * digits as it takes to tell it from the bound.
   */
  public String value(double value) {
    Threshold.Unit unit = result.unit();
    if (unit == Threshold.Unit.SHARE
        && !Formats.percent(value).equals(Formats.percent(result.bound()))) {
      return Formats.percent(value);
    }
    if (unit == Threshold.Unit.MILLISECONDS
        && (value >= 1_000 || result.kind() == Threshold.Kind.RECOVERY)) {
      return Formats.apart(value / 1e3, result.bound() / 1e3) + " s";
    }
    if (unit == Threshold.Unit.PER_SECOND) {
      return Formats.apart(inRateUnit(value), inRateUnit(result.bound())) + Formats.per(rateUnit());
    }
    double scale = unit == Threshold.Unit.SHARE ? 100 : 1;
    String number = Formats.apart(value * scale, result.bound() * scale);
    return number + (unit == Threshold.Unit.MILLISECONDS ? " " : "") + unit.symbol();
  }

  /** Returns the observed value, or why there is none. */
  public String observed() {
    if (ThresholdResults.failingSince(result).isPresent()) {
      return "not tested";
    }
    if (result.observed().isPresent()) {
      return earliestRecovery().map(it -> value(it) + " to ").orElse("")
          + value(result.observed().getAsDouble());
    }
    if (Breach.isRecovery(result)) {
      return ThresholdResults.lastTrouble(result)
          .filter(DisruptionWording::wasAnswering)
          .map(it -> Breach.Topic.of(it.broken()))
          .map(topic -> topic == Breach.Topic.SPEED ? "answering, but too slow" : "still wrong")
          .orElse("not back");
    }
    return result.state() == State.NO_DATA ? "no data" : "unknown";
  }

  /** Returns the shortest time that a recovery may have taken, if that would have passed. */
  private Optional<Double> earliestRecovery() {
    if (result.remark().orElse(null) instanceof Remark.RecoveredBetween(Duration earliest)) {
      return Optional.of((double) earliest.toMillis());
    }
    return result.bestCase().stream()
        .filter(_ -> result.kind() == Threshold.Kind.RECOVERY)
        .boxed()
        .findAny();
  }

  /**
   * Says what lag could explain of a failure, as in {@code might be 418 ms without Orca's own
   * delays}; empty if it explains none.
   */
  public String bestCase() {
    boolean passes =
        result.observed().stream().anyMatch(it -> result.comparison().passes(it, result.bound()));
    if (passes || (result.bestCase().isEmpty() && result.state() != State.UNDECIDED)) {
      return "";
    }
    return "might %s without Orca's own %s"
        .formatted(
            result.bestCase().isEmpty() ? "pass" : "be " + value(result.bestCase().getAsDouble()),
            result.kind() == Threshold.Kind.DROPPED ? "delays and limits" : "delays");
  }

  private String bound() {
    boolean inSeconds = result.bound() >= 1_000;
    return switch (result.unit()) {
      case MILLISECONDS ->
          Formats.number(result.bound() / (inSeconds ? 1e3 : 1), MAX_DIGITS)
              + (inSeconds ? " s" : " ms");
      case SHARE -> Formats.exact(100 * result.bound()) + "%";
      case PER_SECOND ->
          Formats.number(inRateUnit(result.bound()), MAX_DIGITS) + Formats.per(rateUnit());
      case NONE -> Formats.number(result.bound(), MAX_DIGITS);
    };
  }

  /** Converts a rate to the unit of the limit. A value of any other limit stays as it is. */
  public double inRateUnit(double perSecond) {
    return perSecond * rateUnit().toSeconds(1);
  }

  /** Returns the unit of time in which a limit on a rate was written; otherwise seconds. */
  public TimeUnit rateUnit() {
    return result.boundRate().map(Rate::unit).orElse(TimeUnit.SECONDS);
  }

  private boolean isDefault() {
    return result.origin() == ThresholdResult.Origin.DEFAULT;
  }

  private String byDefault() {
    return isDefault() ? " by default" : "";
  }

  private String side() {
    return result.comparison().isMinimum() ? "minimum " : "limit ";
  }
}
