package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/** How an iteration or a step ended. */
@Experimental
public enum IterationOutcome {
  /** Its code returned. */
  SUCCEEDED,
  /** Its code threw, a requirement failed, or it was stuck in a request after the load. */
  FAILED,
  /** It was still making progress when the grace period ended, or the load was aborted. */
  INTERRUPTED
}
