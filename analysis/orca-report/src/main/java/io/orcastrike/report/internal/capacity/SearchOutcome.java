package io.orcastrike.report.internal.capacity;

/** The outcome of a capacity search. */
public enum SearchOutcome {
  /**
   * A passing and a failing load were found, within the precision unless those in between could not
   * be measured.
   */
  FOUND,
  /** Every load passed, up to the maximum. */
  NEVER_FAILED,
  /** No load passed, down to the minimum. */
  NEVER_PASSED,
  /** Some trials passed and some failed, but no load reliably passed, or none reliably failed. */
  MIXED,
  /** Orca, its drones or the test did not reach a load at which the service fails. */
  LIMITED_BY_ORCA,
  /** The search ended early: it ran out of trials or was stopped. */
  UNFINISHED
}
