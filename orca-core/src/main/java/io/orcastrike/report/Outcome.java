package io.orcastrike.report;

/** How an iteration or a step ended. */
public enum Outcome {
  /** Its code returned. */
  SUCCEEDED,
  /** Its code threw, a requirement failed, or it was cut off at the end of the grace period. */
  FAILED,
  /** The run was aborted, or the drone lost its lease, while it ran. */
  INTERRUPTED
}
