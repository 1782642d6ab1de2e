package io.orcastrike.report.capacity;

import io.orcastrike.api.Experimental;

/** The outcome of a capacity search. */
@Experimental
public enum SearchOutcome {
  /** A passing and a failing rate were found, within the requested precision. */
  FOUND,
  /** Every rate passed, up to the maximum. */
  NEVER_FAILED,
  /** No rate passed, down to the minimum. */
  NEVER_PASSED,
  /** The drones did not reach a rate at which a threshold fails. */
  OUT_OF_REACH,
  /** The search ended early: it ran out of trials or was stopped. */
  UNFINISHED
}
