package io.orcastrike.core.internal.metrics;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What is known about the answer to a call, besides its time.
 *
 * <p>Immutable.
 *
 * @param status empty if there is none
 * @param timedOut whether the call failed because it took too long
 * @param redirect null unless a client has reported one
 * @param triggerMicros of a wait for a message, the part of its time that its trigger's steps have
 *     too; else empty
 * @param isSharedLogin whether the call helped to obtain a token that all users share
 */
public record Reply(
    String status,
    long sentBytes,
    long receivedBytes,
    boolean timedOut,
    @Nullable Redirect redirect,
    OptionalLong triggerMicros,
    boolean isSharedLogin) {
  /** Nothing is known. */
  public static final Reply NONE = new Reply("", 0, 0, false);

  /** Creates a reply without a redirect. */
  public Reply(String status, long sentBytes, long receivedBytes, boolean timedOut) {
    this(status, sentBytes, receivedBytes, timedOut, null);
  }

  /** Creates the reply to a request that is no wait. */
  public Reply(
      String status,
      long sentBytes,
      long receivedBytes,
      boolean timedOut,
      @Nullable Redirect redirect) {
    this(status, sentBytes, receivedBytes, timedOut, redirect, OptionalLong.empty(), false);
  }

  /** Returns the same reply for a wait. */
  public Reply ofWait(long inTrigger) {
    return new Reply(
        status,
        sentBytes,
        receivedBytes,
        timedOut,
        redirect,
        OptionalLong.of(inTrigger),
        isSharedLogin);
  }

  /** Returns the same reply for a request of a shared login. */
  public Reply ofSharedLogin() {
    return new Reply(status, sentBytes, receivedBytes, timedOut, redirect, triggerMicros, true);
  }
}
