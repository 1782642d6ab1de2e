package io.orcastrike.http.websocket;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings of {@link WebSockets.Builder}. */
record Settings(
    List<String> subprotocols,
    boolean compression,
    Duration timeout,
    @Nullable Duration pingInterval,
    int maxMessage,
    int bufferMessages,
    long bufferBytes) {

  static Duration requireTime(String name, Duration time) {
    if (time.compareTo(Duration.ofMillis(1)) < 0 || time.compareTo(Duration.ofDays(1)) > 0) {
      throw new IllegalArgumentException("%s must be 1 ms to 1 day, was %s".formatted(name, time));
    }
    return time;
  }
}
