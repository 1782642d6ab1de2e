package io.orcastrike.core.internal.recorder;

import io.orcastrike.api.client.RequestDetails;
import io.orcastrike.core.internal.metrics.Reply;
import org.jspecify.annotations.Nullable;

/**
 * What a client has reported of its request. A thread that cuts off the iteration reads it, too.
 */
public interface StepReport {
  /** That of a step without a client. */
  StepReport NONE = new StepReport() {};

  /** Returns the status and the sizes. */
  default Reply reply() {
    return Reply.NONE;
  }

  /** Keeps a request that has succeeded to record it later, and tells whether it did. */
  default boolean hold() {
    return false;
  }

  /** Tells whether it is a wait for a message. */
  default boolean isWait() {
    return false;
  }

  /** Returns when the response arrived; {@code Long.MAX_VALUE} if that is unknown. */
  default long arrivedAt() {
    return Long.MAX_VALUE;
  }

  /** Returns the outcome in a few words, or an empty string. */
  default String noteText() {
    return "";
  }

  /** Returns the details for the request log, if any. */
  default @Nullable RequestDetails details() {
    return null;
  }
}
