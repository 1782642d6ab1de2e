package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A drone's unacknowledged batches. While the queue is full, no snapshot may be taken and the
 * current one grows.
 *
 * <p>Two rules keep drones from adding to the work of a leader that is slow. Only the oldest few
 * batches are on their way at a time. And a batch is repeated only when it is known to be lost: the
 * leader has answered it, or a later message, and still expects it.
 */
final class RetransmissionQueue {
  private static final int MAX_BATCHES = 32;

  /** How many batches a whole team may have on their way. A leader's mailbox holds that many. */
  private static final int MAX_SENT_BY_TEAM = 256;

  /** How many batches a drone may have on their way, however large its team is. */
  private static final int MIN_SENT = 2;

  private final SnapshotSplitter parts;
  private final long repeatNanos;
  private final Deque<PendingBatch> held = new ArrayDeque<>();
  private long nextNumber = 1;

  /** The number of the drone's latest message that the leader has answered. */
  private long answered;

  private static final class PendingBatch {
    private final Message.Batch batch;

    /** The number of the message that last carried it; 0 until it is sent. */
    private long message;

    private long sendFrom;

    PendingBatch(Message.Batch batch, long now) {
      this.batch = batch;
      this.sendFrom = now;
    }
  }

  RetransmissionQueue(Codec codec, Duration repeat) {
    this.parts = new SnapshotSplitter(codec);
    this.repeatNanos = repeat.toNanos();
  }

  boolean hasRoom() {
    return held.size() < MAX_BATCHES;
  }

  boolean isEmpty() {
    return held.isEmpty();
  }

  long oldest() {
    PendingBatch first = held.peekFirst();
    return first == null ? nextNumber : first.batch.number();
  }

  long newest() {
    return nextNumber - 1;
  }

  /** Adds a snapshot, as several batches where it is large. */
  void add(MetricsSnapshot snapshot, Message.@Nullable FinalReport last, long now) {
    List<MetricsSnapshot> divided = parts.of(snapshot);
    for (int i = 0; i < divided.size(); i++) {
      add(divided.get(i), i == divided.size() - 1, null, now);
    }
    if (last != null) {
      add(null, false, last, now);
    }
  }

  private void add(
      @Nullable MetricsSnapshot snapshot,
      boolean closes,
      Message.@Nullable FinalReport last,
      long now) {
    Message.Batch batch = new Message.Batch(nextNumber++, 0, snapshot, closes, last);
    held.addLast(new PendingBatch(batch, now));
  }

  /**
   * Removes all batches below the number that the leader expects next.
   *
   * @return whether any were removed
   */
  boolean acknowledge(Message.Acknowledgement answer) {
    answered = Math.max(answered, answer.echoedNumber());
    return held.removeIf(item -> item.batch.number() < answer.nextBatch());
  }

  /** Forgets everything. */
  void clear() {
    held.clear();
  }

  /** Returns what is not acknowledged. */
  List<Message> held() {
    return held.stream().map(item -> (Message) item.batch).toList();
  }

  /**
   * Sends the batches that are due, in order.
   *
   * @param send sends one, and returns the number of its message
   */
  void sendDue(long now, int teamSize, ToLongFunction<Message.Batch> send) {
    int window = Math.max(MIN_SENT, MAX_SENT_BY_TEAM / teamSize);
    for (PendingBatch item : held.stream().limit(window).toList()) {
      if (item.message <= answered && item.sendFrom <= now) {
        Message.Batch batch = item.batch;
        item.sendFrom = now + repeatNanos;
        item.message =
            send.applyAsLong(
                new Message.Batch(
                    batch.number(), oldest(), batch.snapshot(), batch.closes(), batch.last()));
      }
    }
  }
}
