package io.orcastrike.http.internal.wire;

import static io.orcastrike.api.internal.WaitTimes.requireTime;
import static java.util.Comparator.naturalOrder;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.http.internal.socket.Expirable;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The timeouts for the phases of an exchange.
 *
 * <p>Immutable.
 *
 * @param waiting for a connection, when as many as allowed are in use
 * @param connect looking up the host and connecting
 * @param tls the handshake
 * @param firstByte from the end of the request to the end of the response's head
 * @param body between two reads of a response's body, or two writes of a request's
 * @param call all exchanges of a call together; null for no limit
 * @param isBodyExplicit whether the test has set {@code body}, so that no other timeout replaces it
 */
public record Timeouts(
    Duration waiting,
    Duration connect,
    Duration tls,
    Duration firstByte,
    Duration body,
    @Nullable Duration call,
    boolean isBodyExplicit) {
  private static final Duration MAX_TIME = Duration.ofDays(1);

  /** Checks the times. */
  public Timeouts {
    requireTime("timeout waiting", waiting);
    requireTime("timeout connect", connect);
    requireTime("timeout tls", tls);
    requireTime("timeout firstByte", firstByte);
    requireTime("timeout body", body);
    if (call != null) {
      requireTime("timeout call", call);
    }
  }

  /** Creates timeouts without a limit for the whole call. */
  public Timeouts(
      Duration waiting, Duration connect, Duration tls, Duration firstByte, Duration body) {
    this(waiting, connect, tls, firstByte, body, null, false);
  }

  /** Returns 10 s for connect and tls, 30 s for all else. */
  public static Timeouts standard() {
    Duration ten = Duration.ofSeconds(10);
    Duration thirty = Duration.ofSeconds(30);
    return new Timeouts(thirty, ten, ten, thirty, thirty);
  }

  /**
   * Returns a copy for a call that may take this long, and may spend it all waiting for the
   * response.
   */
  public Timeouts ofCall(Duration timeout) {
    return new Timeouts(
        waiting, connect, tls, timeout, isBodyExplicit ? body : timeout, timeout, isBodyExplicit);
  }

  public Duration shortest() {
    return Stream.of(waiting, connect, tls, firstByte, body, whole())
        .min(naturalOrder())
        .orElseThrow();
  }

  /** Returns the call's timeout, or else the longest of the phases'. */
  public Duration longest() {
    return call == null ? max(max(waiting, max(connect, tls)), max(firstByte, body)) : call;
  }

  /** Returns how long a call can take. Without a limit, it goes on for as long as data arrives. */
  public Duration whole() {
    return call == null ? MAX_TIME : call;
  }

  private static Duration max(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? other : one;
  }

  /** Returns how long a call that began at a {@link System#nanoTime} may wait from now on. */
  public long nanosLeft(long callBegin) {
    return longest().toNanos() - (call == null ? 0 : System.nanoTime() - callBegin);
  }

  /** Limits an operation to the time that is left of its call. */
  public void limit(Expirable operation, PhaseTimings timings) {
    if (call != null) {
      operation.limitTo(timings.callBegin() + call.toNanos());
    }
  }

  /** Throws if a call has no time left for another request. */
  public void requireTimeLeft(PhaseTimings timings, Origin origin) throws HttpTimeoutException {
    if (call != null && System.nanoTime() - timings.callBegin() >= call.toNanos()) {
      throw callTimedOut("before a request to " + origin);
    }
  }

  /** Returns the exception for a wait in a pool that took too long. */
  public HttpTimeoutException waitTimedOut(Expirable wait, String activity) {
    return wait.isPastLimit()
        ? callTimedOut(activity)
        : new HttpTimeoutException(
            activity + " timed out after " + Formats.duration(waiting), /* poolWait= */ true);
  }

  /** Returns the exception for a call that took too long, given what it was doing. */
  HttpTimeoutException callTimedOut(String activity) {
    return new HttpTimeoutException(
        "call timed out after %s: %s"
            .formatted(Formats.duration(Objects.requireNonNull(call)), activity));
  }
}
