package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Threshold;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The result of evaluating a threshold.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
@Experimental
public interface ThresholdResult {
  /** Returns the rule as people read it, such as {@code p95(step pay) < 800 ms}. */
  String expression();

  /** Returns the part of the rule before the operator, such as {@code p95(step pay)}. */
  String metric();

  /** Returns the part of the rule after the operator, such as {@code 800 ms over 30 s}. */
  String limit();

  /** Returns the metric in words, with any period, such as {@code p95 of "pay" from 06:00}. */
  String description();

  /** Returns what is checked. */
  Threshold.Kind kind();

  /**
   * Returns the name of the step, check, workload, custom metric, target's metric, cost, ledger or
   * final check.
   */
  Optional<String> subject();

  /** Returns the scenario that the metric is narrowed to. */
  Optional<String> scenario();

  /** Returns the step that the metric is narrowed to; with {@code eachRequest}, the worst one. */
  Optional<String> step();

  /** Returns whether it limits whole iterations. */
  @Experimental
  boolean ofIterations();

  /** Returns the disruption whose excused period it judges, if any. */
  @Experimental
  Optional<String> during();

  /** Returns where the rule comes from. */
  Origin origin();

  /** Returns on which side of the bound it passes. */
  Threshold.Comparison comparison();

  /** Returns the bound. */
  double bound();

  /** Returns the unit of the bound and the observed value; a share is 0 to 1. */
  Threshold.Unit unit();

  /** Returns the outcome. */
  State state();

  /**
   * Returns the evaluated value, in the bound's unit; with windows, the worst one. It is empty if
   * it is unknown.
   */
  OptionalDouble observed();

  /** Returns the observed value of a threshold on time; empty for any other. */
  default Optional<Duration> observedTime() {
    return time(observed());
  }

  /** Returns the bound of a threshold on time; empty for any other. */
  default Optional<Duration> boundTime() {
    return time(OptionalDouble.of(bound()));
  }

  /** Returns the bound of a throughput, with the unit that its author used; otherwise empty. */
  Optional<Rate> boundRate();

  /** Returns when the window of the observed value began; empty unless the value is a window's. */
  Optional<Duration> windowStart();

  /** Returns when the window of the observed value ended; empty unless the value is a window's. */
  Optional<Duration> windowEnd();

  /**
   * Returns the value with which a threshold that failed as measured would pass if the drones had
   * not been late, in the bound's unit. The threshold is then undecided, unless the run ignores
   * that much lag. It is empty if lag cannot explain a failure, or if the value cannot be
   * estimated.
   */
  OptionalDouble bestCase();

  /** Returns the best case of a threshold on time; empty for any other. */
  default Optional<Duration> bestCaseTime() {
    return time(bestCase());
  }

  /**
   * Returns what went wrong within the metric's scope, the most frequent first, if that is known.
   */
  List<Fault> faults();

  /** Returns what else a reader should know about the result, such as why it has no data. */
  Optional<Remark> remark();

  /**
   * Returns the result for each request name, the worst first; empty without {@code eachRequest}.
   */
  List<ThresholdResult> requests();

  /**
   * Returns when it failed; with {@code eachRequest}, when the worst request did. During a run, the
   * period can still move. It is empty if the threshold passes, and if its metric has no such time,
   * as a slowdown or a mean without windows.
   */
  Optional<FailurePeriod> period();

  /**
   * Returns the faults or the remark in words, if the figures do not explain the state; may be
   * empty.
   */
  String explanation();

  /** Where a threshold comes from. */
  @Experimental
  enum Origin {
    /** The test's author stated it, in the plan or for this run. */
    PLAN,
    /** Orca applies it unless the plan replaces it. Its expression ends with "by default". */
    DEFAULT
  }

  /** The outcome of a threshold. */
  @Experimental
  enum State {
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

  /**
   * Returns the observed value with its unit, such as {@code 17.4 ms}, or else a few words, such as
   * {@code no data}. A recovery that could not be judged may have a range.
   */
  String observedText();

  /**
   * Returns the distance between the observed value and the bound, as a fraction of the bound. It
   * is negative beyond the bound, and empty if nothing was observed or the bound is 0. A limit on
   * time can fail although its margin is positive, if most users waited longer for some seconds.
   */
  default OptionalDouble margin() {
    if (observed().isEmpty() || bound() == 0 || Double.isNaN(bound())) {
      return OptionalDouble.empty();
    }
    double distance = (bound() - observed().getAsDouble()) / Math.abs(bound());
    return OptionalDouble.of(comparison().isMinimum() ? -distance : distance);
  }

  private Optional<Duration> time(OptionalDouble value) {
    return unit() == Threshold.Unit.MILLISECONDS && value.isPresent()
        ? Optional.of(Duration.ofNanos(Math.round(value.getAsDouble() * 1e6)))
        : Optional.empty();
  }
}
