package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Verdict;

/**
 * The reason why a run ends early.
 *
 * @param verdict the resulting verdict
 * @param fault what ended the run
 * @param interrupts whether running iterations are interrupted
 */
public record StopReason(Verdict verdict, Fault fault, boolean interrupts) {
  /** Returns the reason of a run that a caller has stopped. */
  public static StopReason stopped(String reason) {
    return new StopReason(Verdict.INTERRUPTED, new Fault.Stopped(reason), false);
  }

  /** Returns the reason of a run that a caller has aborted. */
  public static StopReason aborted(String reason) {
    return new StopReason(Verdict.NOT_COMPLETED, new Fault.Stopped(reason), true);
  }

  /** Returns the reason of a run that ends because its process is about to be killed. */
  public static StopReason terminated(String reason) {
    return new StopReason(Verdict.TERMINATED, new Fault.Stopped(reason), false);
  }

  /** Returns the reason of a run that a failed threshold has aborted. */
  public static StopReason thresholdFailed(Threshold threshold) {
    return new StopReason(Verdict.FAILED, new Fault.EndedByThreshold(threshold.toString()), true);
  }

  /** Returns the reason of a run that its leader could not bring to its planned end. */
  public static StopReason cutShort(String reason) {
    return new StopReason(Verdict.NOT_COMPLETED, new Fault.RunFailed(reason), true);
  }

  /** Returns the reason of a run whose disruption threw, never returned, or could not begin. */
  public static StopReason disruptionFailed(String reason) {
    return new StopReason(Verdict.NOT_COMPLETED, new Fault.RunFailed(reason), false);
  }

  /** Returns the reason of a run that could not be set up or prepared. */
  public static StopReason notPrepared(String reason) {
    return new StopReason(Verdict.NOT_PREPARED, new Fault.RunFailed(reason), true);
  }

  /** Returns the reason of a run that found or reached too few drones. */
  public static StopReason tooFewDrones(String reason) {
    return new StopReason(Verdict.NO_QUORUM, new Fault.RunFailed(reason), true);
  }

  /** Returns the reason of a run that cannot start with its settings. */
  public static StopReason wrongSettings(String reason) {
    return new StopReason(Verdict.USAGE, new Fault.RunFailed(reason), true);
  }

  /** Returns the reason of a run that a bug in Orca has ended. */
  public static StopReason crashed(String reason) {
    return new StopReason(Verdict.INTERNAL_ERROR, new Fault.RunFailed(reason), true);
  }

  /** Tells whether the process is about to be killed. */
  public boolean isTermination() {
    return verdict == Verdict.TERMINATED;
  }
}
