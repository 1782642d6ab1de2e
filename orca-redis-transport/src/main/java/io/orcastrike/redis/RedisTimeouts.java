package io.orcastrike.redis;

import java.time.Duration;

/**
 * The timeouts and intervals of a Redis connection.
 *
 * @param answer the longest wait for a reply, and for a TCP connect
 * @param checkEvery the time between two checks of the connections
 * @param longestPause the longest pause between two attempts to reconnect
 */
record RedisTimeouts(Duration answer, Duration checkEvery, Duration longestPause) {
  static final RedisTimeouts DEFAULT =
      new RedisTimeouts(Duration.ofSeconds(2), Duration.ofSeconds(2), Duration.ofSeconds(2));

  /** The pause before the first attempt to connect again. */
  static final Duration FIRST_PAUSE = Duration.ofMillis(50);

  /**
   * The timeout for a reply that may be queued behind many messages on a slow network. That is
   * always possible when receiving; the other connection detects a dead server.
   */
  Duration answerBehindMessage() {
    return answer.multipliedBy(5);
  }

  /** The timeout for opening a connection: connect, handshake and a margin. */
  Duration connecting() {
    return answer.multipliedBy(2).plusMillis(500);
  }

  /**
   * The time after which Lettuce closes a connection whose handshake is unfinished. Its timers also
   * count a pause of this JVM, so they must not be what ends the wait for a connection.
   */
  Duration handshake() {
    return connecting().multipliedBy(2);
  }
}
