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
 * <p>Two rules keep drones from adding to the work of a leader that is slow. Only a window of the
 * oldest batches is on its way at a time. And batches are repeated only when the oldest is known to
 * be lost: the leader has answered a later message, and still expects it. Neither rule applies to a
 * leader that has long been silent; see {@link #sendAll}.
 */
final class RetransmissionQueue {
  private static final int MAX_BATCHES = 32;

  /** The sum of a team's windows, which is as many large batches as a leader's mailbox holds. */
  private static final int TEAM_WINDOW = 256;

  private static final int MIN_WINDOW = 2;

  /** For a silent leader, batches are repeated once in so many heartbeats. */
  private static final int HEARTBEATS_WHEN_SILENT = 30;

  private final long repeatNanos;
  private final Deque<PendingBatch> held = new ArrayDeque<>();
  private long nextNumber = 1;

  /** The number of the drone's latest message that the leader has answered. */
  private long answered;

  private static final class PendingBatch {
    private final Message.Batch batch;
    private boolean isSent;
    private long sentAt;
    private long messageNumber;

    PendingBatch(Message.Batch batch) {
      this.batch = batch;
    }
  }

  RetransmissionQueue(Duration repeat) {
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
  void add(MetricsSnapshot snapshot, Message.@Nullable FinalReport last) {
    List<MetricsSnapshot> divided = SnapshotSplitter.of(snapshot);
    for (int i = 0; i < divided.size(); i++) {
      add(divided.get(i), i == divided.size() - 1, null);
    }
    if (last != null) {
      add(null, false, last);
    }
  }

  private void add(
      @Nullable MetricsSnapshot snapshot, boolean closes, Message.@Nullable FinalReport last) {
    Message.Batch batch = new Message.Batch(nextNumber++, 0, snapshot, closes, last);
    held.addLast(new PendingBatch(batch));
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

  int size() {
    return held.size();
  }

  /** Returns how many seconds of the run the batches cover. */
  int seconds() {
    int seconds = 0;
    for (PendingBatch item : held) {
      MetricsSnapshot snapshot = item.batch.snapshot();
      if (snapshot != null && item.batch.closes()) {
        seconds += snapshot.to() - snapshot.from();
      }
    }
    return seconds;
  }

  /**
   * Sends the batches that are due, in order.
   *
   * @param send sends one, and returns the number of its message
   */
  void sendDue(long now, int teamSize, ToLongFunction<Message.Batch> send) {
    PendingBatch first = held.peekFirst();
    if (first != null
        && first.isSent
        && first.messageNumber <= answered
        && now - first.sentAt >= repeatNanos) {
      held.forEach(item -> item.isSent = false); // the leader has discarded those after the gap
    }
    send(Math.max(MIN_WINDOW, TEAM_WINDOW / teamSize), now, send);
  }

  /**
   * Sends all batches now and then, for a leader that has long been silent. It may still receive
   * them, and only its answers may be lost.
   */
  void sendAll(long now, ToLongFunction<Message.Batch> send) {
    PendingBatch first = held.peekFirst();
    if (first != null && now - first.sentAt >= HEARTBEATS_WHEN_SILENT * repeatNanos) {
      held.forEach(item -> item.isSent = false);
    }
    send(held.size(), now, send);
  }

  private void send(int window, long now, ToLongFunction<Message.Batch> send) {
    for (PendingBatch item : held.stream().limit(window).filter(each -> !each.isSent).toList()) {
      Message.Batch batch = item.batch;
      item.isSent = true;
      item.sentAt = now;
      item.messageNumber =
          send.applyAsLong(
              new Message.Batch(
                  batch.number(), oldest(), batch.snapshot(), batch.closes(), batch.last()));
    }
  }
}
