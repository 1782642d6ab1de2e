package io.orcastrike.http.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * The phase timings of an exchange in nanoseconds; -1 for a phase that did not occur. They are set
 * as the exchange proceeds, so a failed exchange still has its completed phases.
 *
 * <p>Used by one thread.
 */
public final class PhaseTimings {
  private static final long NONE = -1;

  private final long callBegin;
  private final @Nullable Timeouts timeouts;
  private long waited = NONE;
  private long lookup = NONE;
  private long connect = NONE;
  private long tls = NONE;
  private long sending = NONE;
  private long firstByte = NONE;
  private long body = NONE;
  private long sentBytes;
  private long arrivedAt;
  private boolean hasArrived;
  private boolean http2;
  private int retried;
  private int refused;
  private int missed;
  private int failedAddresses;

  /** Creates the timings for a call that begins now. */
  public PhaseTimings() {
    this(System.nanoTime(), null);
  }

  /**
   * Creates the timings for an exchange of a call that began at a {@link System#nanoTime}.
   *
   * @param timeouts the call's own; null for those of the client
   */
  public PhaseTimings(long callBegin, @Nullable Timeouts timeouts) {
    this.callBegin = callBegin;
    this.timeouts = timeouts;
  }

  /** Returns the call's own timeouts, or else those of the client. */
  public Timeouts timeouts(WireSettings client) {
    return timeouts == null ? client.timeouts() : timeouts;
  }

  long callBegin() {
    return callBegin;
  }

  /** Returns the time spent waiting for a free connection; -1 if there was no wait. */
  public long waited() {
    return waited;
  }

  /** Returns the time spent waiting for a DNS lookup; -1 if the addresses were known. */
  public long lookup() {
    return lookup;
  }

  /** Returns the time to connect; -1 on a reused connection. */
  public long connect() {
    return connect;
  }

  /** Returns the time of the handshake; -1 without one. */
  public long tls() {
    return tls;
  }

  /** Returns the time to send a request that has a body; -1 without one. */
  public long sending() {
    return sending;
  }

  /** Returns the time from the end of the request to the response's head. */
  public long firstByte() {
    return firstByte;
  }

  /** Returns the time from the response's head to its end; -1 until it is fully read. */
  public long body() {
    return body;
  }

  /** Returns how many bytes of the request's body were passed to a connection, in all attempts. */
  public long sentBytes() {
    return sentBytes;
  }

  /** Returns how often the request was sent again. */
  public int retried() {
    return retried;
  }

  /** Returns how often it was sent again, except for missing a connection's graceful end. */
  public int unanswered() {
    return retried - missed;
  }

  /** Returns how often the target may have processed the request. */
  public int deliveries() {
    return 1 + retried - refused;
  }

  /** Returns how often connecting failed and another address of the host was tried. */
  public int failedAddresses() {
    return failedAddresses;
  }

  /** Tells whether the request was sent by HTTP/2. */
  public boolean isHttp2() {
    return http2;
  }

  /** Returns how long ago the response's last byte was read; -1 if it was not. */
  public long sinceArrival() {
    return hasArrived ? System.nanoTime() - arrivedAt : NONE;
  }

  public void arrivedAt(long nanoTime) {
    arrivedAt = nanoTime;
    hasArrived = true;
  }

  public void http2(boolean used) {
    http2 = used;
  }

  void addressFailed() {
    failedAddresses++;
  }

  public void waited(long nanos) {
    waited = Math.max(waited, 0) + nanos;
  }

  void lookup(long nanos) {
    lookup = Math.max(lookup, 0) + nanos;
  }

  void connect(long nanos) {
    connect = Math.max(connect, 0) + nanos;
  }

  void tls(long nanos) {
    tls = Math.max(tls, 0) + nanos;
  }

  public void sending(long nanos) {
    sending = nanos;
  }

  public void sent(int bytes) {
    sentBytes += bytes;
  }

  public void firstByte(long nanos) {
    firstByte = nanos;
  }

  public void body(long nanos) {
    body = nanos;
  }

  /** Counts a resend, after an attempt that the target either refused or may have processed. */
  public void retry(boolean wasRefused) {
    retried++;
    refused += wasRefused ? 1 : 0;
  }

  /**
   * Counts a resend, after an attempt that came too late for a connection that ended gracefully.
   */
  public void retryMissed() {
    retry(true);
    missed++;
  }
}
