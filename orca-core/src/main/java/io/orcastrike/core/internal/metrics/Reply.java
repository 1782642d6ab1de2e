package io.orcastrike.core.internal.metrics;

/**
 * What is known about the answer to a call, besides its time.
 *
 * <p>Immutable.
 *
 * @param status empty if there is none
 * @param timedOut whether the call failed because it took too long
 */
public record Reply(String status, long sentBytes, long receivedBytes, boolean timedOut) {
  /** Nothing is known. */
  public static final Reply NONE = new Reply("", 0, 0, false);
}
