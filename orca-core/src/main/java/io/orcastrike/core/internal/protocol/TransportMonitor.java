package io.orcastrike.core.internal.protocol;

/**
 * Detects transport outages from the echoes of the leader's own heartbeats.
 *
 * <p>Used by one thread at a time.
 */
final class TransportMonitor {
  private long heard;
  private long heardAt;

  /** Starts timing the silence. */
  void begin(ClockReading now) {
    heardAt = now.nanos();
  }

  /** Records an echo. Returns false if it is stale or a duplicate. */
  boolean handle(Header heartbeat, ClockReading now) {
    if (heartbeat.number() <= heard) {
      return false;
    }
    heard = heartbeat.number();
    heardAt = now.nanos();
    return true;
  }

  /** Returns the nanoseconds since the last echo. */
  long away(ClockReading now) {
    return now.nanos() - heardAt;
  }
}
