package io.orcastrike.http.websocket;

import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.orcastrike.api.internal.Formats;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Sends a frame at an interval, and fails the connection if the server stays silent.
 *
 * <p>Used by the timer's thread.
 */
final class Heartbeat {
  private final String awaited;
  private final long interval;
  private final Supplier<WebSocketFrame> frame;
  private final Duration maxSilence;
  private long lastSent = System.nanoTime();

  /**
   * Creates a heartbeat.
   *
   * @param awaited what an error calls the server's answer
   * @param interval zero sends nothing
   * @param maxSilence zero for no limit
   */
  Heartbeat(
      String awaited, Duration interval, Supplier<WebSocketFrame> frame, Duration maxSilence) {
    this.awaited = awaited;
    this.interval = interval.toNanos();
    this.frame = frame;
    this.maxSilence = maxSilence;
  }

  void tick(Connection connection, long now, long lastRead) {
    if (!maxSilence.isZero() && now - lastRead > maxSilence.toNanos()) {
      String silence = Formats.duration(maxSilence);
      connection.lost(new IOException("no %s or message for %s".formatted(awaited, silence)));
    } else if (interval > 0 && now + WebSockets.TICK.toNanos() - lastSent > interval) {
      lastSent = now; // early rather than late
      connection.sendLater(frame.get());
    }
  }
}
