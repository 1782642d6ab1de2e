package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A drone's unacknowledged batches, retransmitted oldest first with exponential backoff. While the
 * queue is full, no snapshot may be taken and the current one grows.
 */
final class RetransmissionQueue {
  private static final int MAX_BATCHES = 32;
  private static final int MAX_DOUBLINGS = 4;

  private final SnapshotSplitter parts;
  private final long repeatNanos;
  private final Deque<PendingBatch> held = new ArrayDeque<>();
  private long nextNumber = 1;

  private static final class PendingBatch {
    private final Message.Batch batch;
    private long sendAt;
    private long sentAt;
    private int times;

    PendingBatch(Message.Batch batch, long now) {
      this.batch = batch;
      this.sendAt = now;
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
   * Removes all batches below the number that the leader expects next. Resets the backoff of the
   * oldest remaining one, which may have been discarded as out of order.
   *
   * @return whether any were removed
   */
  boolean acknowledge(long next) {
    int before = held.size();
    while (!held.isEmpty() && held.getFirst().batch.number() < next) {
      held.removeFirst();
    }
    PendingBatch first = held.peekFirst();
    boolean progress = held.size() < before;
    if (progress && first != null && first.times > 0) {
      first.times = 1;
      first.sendAt = Math.min(first.sendAt, first.sentAt + repeatNanos);
    }
    return progress;
  }

  /**
   * Resets the oldest batch's backoff if it was lost in transit: the leader acknowledged a later
   * message but still expects it.
   */
  void missed(long next, long reportedAt) {
    PendingBatch first = held.peekFirst();
    if (first != null
        && first.batch.number() == next
        && first.times > 1
        && first.sentAt < reportedAt) {
      first.times = 1;
      first.sendAt = Math.min(first.sendAt, first.sentAt + repeatNanos);
    }
  }

  /** Makes all batches that are backing off due at once. */
  void retryNow(long now) {
    for (PendingBatch item : held) {
      if (item.times > 1) {
        item.times = 1;
        item.sendAt = now;
      }
    }
  }

  /** Forgets everything. */
  void clear() {
    held.clear();
  }

  /** Returns what is not acknowledged. */
  List<Message> held() {
    return held.stream().map(item -> (Message) item.batch).toList();
  }

  /** Returns what is to be sent now, in order. */
  List<Message> due(long now) {
    List<Message> due = new ArrayList<>();
    for (PendingBatch item : held) {
      if (item.sendAt <= now) {
        item.sentAt = now;
        item.sendAt = now + (repeatNanos << Math.min(item.times, MAX_DOUBLINGS));
        item.times++;
        Message.Batch batch = item.batch;
        due.add(
            new Message.Batch(
                batch.number(), oldest(), batch.snapshot(), batch.closes(), batch.last()));
      }
    }
    return due;
  }
}
