package io.orcastrike.redis;

import io.lettuce.core.RedisException;
import io.orcastrike.api.internal.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Publishes messages without waiting for acknowledgements, up to an in-flight limit. The next call
 * reports a failure.
 *
 * <p>Safe for use by many threads.
 */
final class AsyncPublisher {
  private static final int MAX_BYTES = 16 * 1024 * 1024;

  /** The minimum size counted per message, so at most 1,024 are in flight. */
  private static final int MIN_BYTES = 16 * 1024;

  private final RedisReplies answers;
  private final Duration maxWait;
  private final Semaphore room = new Semaphore(MAX_BYTES);
  private final AtomicReference<@Nullable IOException> unreported = new AtomicReference<>();

  AsyncPublisher(RedisReplies answers, Duration maxWait) {
    this.answers = answers;
    this.maxWait = maxWait;
  }

  /**
   * Sends a message.
   *
   * @throws IOException if it cannot be sent, or an earlier one failed
   */
  void send(RedisConnection link, String channel, byte[] message) throws IOException {
    int bytes = Math.max(message.length, MIN_BYTES);
    if (!room.tryAcquire(bytes) && !awaitRoom(bytes)) {
      throw new IOException("too many unacknowledged messages (channel %s)".formatted(channel));
    }
    try {
      link.publish(channel, message)
          .whenComplete(
              (_, failure) -> {
                room.release(bytes);
                if (failure != null) {
                  unreported.compareAndSet(null, answers.explain(failure));
                }
              });
    } catch (RedisException e) {
      room.release(bytes);
      throw answers.explain(e);
    }
    IOException earlier = unreported.getAndSet(null);
    if (earlier != null) {
      throw earlier;
    }
  }

  private boolean awaitRoom(int bytes) throws IOException {
    try {
      return Waits.inSlices(maxWait, nanos -> room.tryAcquire(bytes, nanos, TimeUnit.NANOSECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw answers.interrupted(e);
    }
  }

  /** Waits a bounded time for all acknowledgements. Nothing can be sent afterwards. */
  void close() {
    boolean interrupted = Thread.interrupted();
    try {
      awaitRoom(MAX_BYTES);
    } catch (IOException _) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
