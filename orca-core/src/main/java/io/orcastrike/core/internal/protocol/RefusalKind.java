package io.orcastrike.core.internal.protocol;

/** Why a drone refuses a run. */
public enum RefusalKind {
  /** The plan exceeds its limits, or it may not run the test. */
  OVER_LIMITS,
  /** The test's {@code prepare} failed, or the test ended the drone's process. */
  PREPARE_FAILED,
  /** Any other reason, such as another version of the protocol. */
  OTHER
}
