package io.orcastrike.core.internal.metrics;

import org.jspecify.annotations.Nullable;

/**
 * What is known about the answer to a call, besides its time.
 *
 * <p>Immutable.
 *
 * @param status empty if there is none
 * @param timedOut whether the call failed because it took too long
 * @param redirect null unless a client has reported one
 */
public record Reply(
    String status,
    long sentBytes,
    long receivedBytes,
    boolean timedOut,
    @Nullable Redirect redirect) {
  /** Nothing is known. */
  public static final Reply NONE = new Reply("", 0, 0, false);

  /** Creates a reply without a redirect. */
  public Reply(String status, long sentBytes, long receivedBytes, boolean timedOut) {
    this(status, sentBytes, receivedBytes, timedOut, null);
  }
}
