package io.orcastrike.spi;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A bounded queue of received messages, for {@link Transport} implementations. When it is full, the
 * oldest message is dropped.
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class Mailbox implements AutoCloseable {
  /** The maximum number of queued messages. */
  static final int MAX_WAITING = 16_384;

  /** The maximum number of queued bytes. */
  static final int MAX_WAITING_BYTES = 64 * 1024 * 1024;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Deque<byte[]> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private boolean closed;

  /** Adds a message; never blocks for long. Does nothing once closed. */
  public void put(byte[] message) {
    lock.lock();
    try {
      if (closed) {
        return;
      }
      while (isFull(message)) {
        waitingBytes -= waiting.remove().length;
      }
      waiting.add(message);
      waitingBytes += message.length;
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  private boolean isFull(byte[] message) {
    return waiting.size() == MAX_WAITING
        || (!waiting.isEmpty() && waitingBytes + message.length > MAX_WAITING_BYTES);
  }

  /** Takes the oldest message, as {@link Transport.Subscription#next} does. */
  public Optional<byte[]> next(Duration timeout) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long nanos = timeout.toNanos();
      while (waiting.isEmpty() && !closed && nanos > 0) {
        nanos = changed.awaitNanos(nanos);
      }
      Optional<byte[]> message = Optional.ofNullable(waiting.poll());
      waitingBytes -= message.map(bytes -> bytes.length).orElse(0);
      return message;
    } finally {
      lock.unlock();
    }
  }

  /** Discards queued messages and wakes waiting threads. */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      waiting.clear();
      waitingBytes = 0;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
