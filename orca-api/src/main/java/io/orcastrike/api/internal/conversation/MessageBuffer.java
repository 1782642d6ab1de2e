package io.orcastrike.api.internal.conversation;

import io.orcastrike.api.Wait;
import io.orcastrike.api.internal.ClientLimitTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The messages that have arrived on a connection and that the test has not taken. A test's
 * conditions run without the lock, so they cannot hold up an event loop that adds messages.
 *
 * <p>Safe for use by many threads.
 *
 * @param <M> the type of the messages
 */
public final class MessageBuffer<M> {
  private final int maxMessages;
  private final long maxBytes;
  private final String remedy;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Condition room = lock.newCondition();

  /** By number, which starts at 1. */
  private final NavigableMap<Long, Message<M>> messages = new TreeMap<>();

  private final List<Cursor> cursors = new ArrayList<>();
  private long added;
  private volatile long lastDropped;
  private long bytes;
  private boolean ended;
  private boolean discarding;

  /** Whether the test reads every message in turn, so that none may be dropped. */
  private boolean iterating;

  /**
   * A buffered message.
   *
   * @param size in bytes
   * @param arrived when its last byte was read, by {@link System#nanoTime()}
   */
  public record Message<M>(M content, long size, long arrived) {}

  /** The position of a wait in progress, whose untested messages are not dropped. */
  public final class Cursor implements AutoCloseable {
    private long tested;
    private long testing;
    private boolean missed;
    private @Nullable Long holdsUntil;

    private Cursor() {}

    /**
     * Prepares for a trigger. The messages that have arrived so far may be dropped, and later ones
     * from the deadline on, since the trigger may itself be waiting for the stream to be read.
     */
    void beforeTrigger(long deadline) {
      update(
          () -> {
            tested = added;
            testing = added;
            holdsUntil = deadline;
          });
    }

    /** Tells whether a message was dropped before this wait, on its own thread, had tested it. */
    boolean hasMissed() {
      return missed || lastDropped > tested;
    }

    /** Throws if a message was dropped before this wait had tested it. */
    public void requireNoneMissed(String outcome) throws ClientLimitTimeoutException {
      if (hasMissed()) {
        throw overflow(
            outcome + ", but Orca's full buffer dropped messages that might have matched");
      }
    }

    /** Returns for how many more nanoseconds this wait keeps a message from being dropped. */
    private long protects(long number) {
      if (tested >= number) {
        return 0;
      }
      return holdsUntil == null ? Long.MAX_VALUE : holdsUntil - System.nanoTime();
    }

    /**
     * Removes the oldest match, and waits for one if necessary.
     *
     * @return null if none has arrived by the deadline, or before the end
     */
    public @Nullable Message<M> take(Wait.Condition<Message<M>> wanted, long deadline)
        throws Exception {
      for (var each = advance(deadline); each != null; each = advance(deadline)) {
        if (wanted.test(each.getValue()) && remove(each.getKey())) {
          return each.getValue();
        }
      }
      return null;
    }

    private Map.@Nullable Entry<Long, Message<M>> advance(long deadline)
        throws InterruptedException {
      lock.lockInterruptibly();
      try {
        missed = hasMissed();
        tested = testing;
        room.signalAll();
        var next = awaitAfter(tested, deadline);
        testing = next == null ? tested : next.getKey();
        return next;
      } finally {
        lock.unlock();
      }
    }

    @Override
    public void close() {
      update(() -> cursors.remove(this));
    }
  }

  /**
   * Creates an empty buffer.
   *
   * @param remedy tells the test's author how to enlarge it
   */
  public MessageBuffer(int maxMessages, long maxBytes, String remedy) {
    this.maxMessages = maxMessages;
    this.maxBytes = maxBytes;
    this.remedy = remedy;
  }

  /** Tells whether any message was dropped. */
  public boolean hasDropped() {
    return lastDropped > 0;
  }

  /** Returns an error for a lack of room, which reports do not blame on the server. */
  public ClientLimitTimeoutException overflow(String problem) {
    return new ClientLimitTimeoutException(problem + "; " + remedy);
  }

  /** Adds a message, or returns false if the buffer is full. Never waits. */
  public boolean offer(Message<M> message) {
    lock.lock();
    try {
      if (isFull(message)) {
        return false;
      }
      add(message);
      return true;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Adds a message, and drops the oldest ones to make room. If the test is about to read those,
   * this waits instead, at most until the {@linkplain #end end}.
   *
   * @param dropped called for each dropped message
   * @return whether it had to wait
   */
  public boolean put(Message<M> message, Runnable dropped) throws InterruptedException {
    lock.lock();
    try {
      boolean waited = false;
      while (isFull(message) && !messages.isEmpty()) {
        long oldest = messages.firstKey();
        long nanos =
            iterating
                ? Long.MAX_VALUE
                : cursors.stream().mapToLong(each -> each.protects(oldest)).max().orElse(0);
        if (!ended && nanos > 0) {
          waited = true;
          room.awaitNanos(nanos);
        } else {
          lastDropped = oldest;
          remove(oldest);
          dropped.run();
        }
      }
      add(message);
      return waited;
    } finally {
      lock.unlock();
    }
  }

  private boolean isFull(Message<M> message) {
    return !discarding && (messages.size() >= maxMessages || bytes + message.size() > maxBytes);
  }

  private void add(Message<M> message) {
    if (!discarding) {
      messages.put(++added, message);
      bytes += message.size();
      changed.signalAll();
    }
  }

  /** Begins a wait at the oldest message. */
  public Cursor cursor() {
    Cursor cursor = new Cursor();
    update(
        () -> {
          iterating = false;
          cursors.add(cursor);
        });
    return cursor;
  }

  /**
   * Returns the oldest message, and waits for one if necessary. From then on, until the next {@link
   * #cursor} or {@link #stopIterating}, no message is dropped.
   *
   * @param removes whether to remove it
   * @return null if none has arrived by the deadline, or before the end
   */
  public @Nullable Message<M> oldest(long deadline, boolean removes) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      iterating = true;
      var first = awaitAfter(0, deadline);
      if (first != null && removes) {
        remove(first.getKey());
      }
      return first == null ? null : first.getValue();
    } finally {
      lock.unlock();
    }
  }

  private Map.@Nullable Entry<Long, Message<M>> awaitAfter(long number, long deadline)
      throws InterruptedException {
    while (true) {
      var next = messages.higherEntry(number);
      if (next != null) {
        return next.getValue().arrived() - deadline <= 0 ? next : null;
      }
      long left = deadline - System.nanoTime();
      if (ended || left <= 0) {
        return null;
      }
      changed.awaitNanos(left);
    }
  }

  private boolean remove(long number) {
    lock.lock();
    try {
      Message<M> removed = messages.remove(number);
      if (removed != null) {
        bytes -= removed.size();
        room.signalAll();
      }
      return removed != null;
    } finally {
      lock.unlock();
    }
  }

  /** Returns the newest message; null if the buffer is empty. */
  @Nullable M newest() {
    lock.lock();
    try {
      return messages.isEmpty() ? null : messages.lastEntry().getValue().content();
    } finally {
      lock.unlock();
    }
  }

  /** Lets messages be dropped again after {@link #oldest}. */
  void stopIterating() {
    update(() -> iterating = false);
  }

  /** Sets whether new messages are discarded. */
  void discard(boolean discards) {
    update(() -> discarding = discards);
  }

  /** Wakes all threads, since nothing more will arrive. */
  void end() {
    update(() -> ended = true);
  }

  /** Undoes {@link #end}, for a new connection. */
  void reopen() {
    update(() -> ended = false);
  }

  private void update(Runnable change) {
    lock.lock();
    try {
      change.run();
      changed.signalAll();
      room.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
