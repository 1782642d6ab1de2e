package io.orcastrike.core.internal.protocol;

/** Why a drone refuses a run. */
public enum RefusalKind {
  OVER_LIMITS,
  PREPARE_FAILED,
  OTHER
}
