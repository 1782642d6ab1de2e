package io.orcastrike.http.internal.wire;

import io.orcastrike.api.internal.Formats;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells whether a server may be about to close one connection for being idle. Nothing on the wire
 * tells such a close from a crash, so a request that cannot be sent again must not meet it.
 *
 * <p>Safe for use by many threads. Instants are {@link System#nanoTime} values.
 */
public final class IdleClock {
  /** Allows for jitter, and for either side's wait for a processor. */
  private static final long MARGIN = Duration.ofMillis(250).toNanos();

  /**
   * A shorter gap is no rest. Otherwise one early close would make a loop without pauses open a
   * connection for each request, and run out of ports.
   */
  private static final long MIN_REST = Duration.ofMillis(20).toNanos();

  private static final Pattern STATED = Pattern.compile("(?i)\\btimeout *= *\"?(\\d{1,9})\\b");

  private final IdleTimeout origin;
  private volatile long roundTrip;
  private volatile long stated = IdleTimeout.UNKNOWN;
  private volatile long restingSince;
  private volatile boolean hasAnswered;
  private volatile boolean isOnTrial;
  private volatile boolean isStopped;

  IdleClock(IdleTimeout origin) {
    this.origin = origin;
  }

  /** Notes how long the connect took, which is at least a round trip. */
  void connectedIn(long nanos) {
    roundTrip = nanos;
  }

  /** Notes the idle timeout that a response states, as in {@code Keep-Alive: timeout=5}. */
  void read(ResponseHead head) {
    Matcher timeout = STATED.matcher(String.join(",", head.all("Keep-Alive")));
    if (timeout.find()) {
      stated = Duration.ofSeconds(Long.parseLong(timeout.group(1))).toNanos();
    }
  }

  /** Notes that a response has ended. */
  public void answeredAt(long instant) {
    restingSince = instant;
    hasAnswered = true;
  }

  /** Returns the nanoseconds from the end of the last response to an instant; 0 without one. */
  public long restUntil(long instant) {
    return hasAnswered ? Math.max(instant - restingSince, 0) : 0;
  }

  /** Tells whether a request that is sent now could meet the server's close. */
  public boolean nearsTimeout() {
    long timeout = Math.min(stated, origin.learned());
    return timeout != IdleTimeout.UNKNOWN
        && restUntil(System.nanoTime()) >= Math.max(timeout - roundTrip - MARGIN, MIN_REST);
  }

  /** Tells whether the connection had been resting at an instant. */
  boolean restedAt(long instant) {
    return restUntil(instant) >= MIN_REST;
  }

  /**
   * Notes that the server closed the connection, with no response since the last. A close that
   * crossed a request counts too: with a long round trip, a steady pause would never show another.
   */
  public void closedAt(long instant) {
    if (!isStopped && restedAt(instant)) {
      origin.closedAfter(restUntil(instant), isOnTrial);
    }
    stop();
  }

  /** Notes a GOAWAY. A request that crosses one can be sent again, so it only ends a trial. */
  public void announcedCloseAt(long instant) {
    if (isOnTrial) {
      closedAt(instant);
    }
    stop();
  }

  /** Notes that the end of the connection will say nothing about the server's idle timeout. */
  public void stop() {
    isStopped = true;
  }

  /**
   * Offers the connection, which carries no more requests, for a {@linkplain IdleTimeout trial}.
   *
   * @return the instant until which to keep it open; empty if it is not needed
   */
  public OptionalLong beginTrial() {
    OptionalLong end = origin.beginTrial(restingSince);
    isOnTrial = end.isPresent();
    return end;
  }

  /** Notes that the end of the trial has come. */
  public void endTrial() {
    if (!isStopped) {
      origin.outlived();
    }
    stop();
  }

  /** Returns the end of the error of a request that got no response on a reused connection. */
  public static String describe(long restNanos) {
    return "; the connection had been idle for " + Formats.time(Duration.ofNanos(restNanos));
  }
}
