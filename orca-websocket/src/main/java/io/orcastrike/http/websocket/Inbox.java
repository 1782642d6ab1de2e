package io.orcastrike.http.websocket;

import io.orcastrike.api.client.ResponseDetails;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The messages that have arrived on a socket and that no wait has taken.
 *
 * <p>Safe for use by many threads.
 */
final class Inbox {
  private final Settings settings;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final ArrayDeque<Message> messages = new ArrayDeque<>(2);
  private final List<Listener> listeners = new ArrayList<>();
  private long added;
  private long bytes;
  private boolean ended;

  /**
   * A buffered message.
   *
   * @param content a string, a byte array or a STOMP frame
   * @param arrived when its last byte was read, by {@link System#nanoTime()}
   */
  record Message(Object content, int size, long arrived, long number) {}

  private record Listener(Predicate<Object> which, Consumer<Object> action) {}

  Inbox(Settings settings) {
    this.settings = settings;
  }

  /** Gives a message to its listener, or else buffers it. Returns false if the buffer is full. */
  boolean add(Object content, int size, long arrived) {
    Listener listener;
    lock.lock();
    try {
      listener = listenerFor(content);
      if (listener == null) {
        if (messages.size() >= settings.bufferMessages() || bytes + size > settings.bufferBytes()) {
          return false;
        }
        messages.add(new Message(content, size, arrived, ++added));
        bytes += size;
        changed.signalAll();
        return true;
      }
    } finally {
      lock.unlock();
    }
    listener.action().accept(content);
    return true;
  }

  private @Nullable Listener listenerFor(Object content) {
    for (Listener each : listeners) {
      if (each.which().test(content)) {
        return each;
      }
    }
    return null;
  }

  /** Passes matching messages to an action from now on, starting with the buffered ones. */
  void listen(Predicate<Object> which, Consumer<Object> action) {
    List<Object> earlier = new ArrayList<>();
    lock.lock();
    try {
      listeners.add(new Listener(which, action));
      for (Message each; (each = remove(0, message -> which.test(message.content()))) != null; ) {
        earlier.add(each.content());
      }
    } finally {
      lock.unlock();
    }
    earlier.forEach(action);
  }

  /**
   * Removes the oldest match, and waits for one if necessary.
   *
   * @return null if there is none by the deadline, or the socket has ended
   */
  @Nullable Message take(Predicate<Message> wanted, long deadline) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long tested = 0;
      while (true) {
        Message match = remove(tested, wanted);
        long left = deadline - System.nanoTime();
        if (match != null || ended || left <= 0) {
          return match;
        }
        tested = added;
        changed.awaitNanos(left);
      }
    } finally {
      lock.unlock();
    }
  }

  private @Nullable Message remove(long tested, Predicate<Message> wanted) {
    for (Iterator<Message> all = messages.iterator(); all.hasNext(); ) {
      Message each = all.next();
      if (each.number() > tested && wanted.test(each)) {
        all.remove();
        bytes -= each.size();
        return each;
      }
    }
    return null;
  }

  /** Wakes all waiters, since nothing more will arrive. */
  void end() {
    lock.lock();
    try {
      ended = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Returns the exception for a wait in vain, which shows the newest message. */
  TimeoutException timedOut(String message) {
    lock.lock();
    try {
      Message last = messages.peekLast();
      return last == null
          ? new WaitTimeoutException(message + ": no message", "")
          : new WaitTimeoutException(
              message + ": no buffered message matched in time", text(last.content()));
    } finally {
      lock.unlock();
    }
  }

  /** Returns a message for display. It is not clipped, since half a secret would not be masked. */
  static String text(Object content) {
    return content instanceof byte[] binary
        ? String.format(Locale.ROOT, "(%,d bytes of binary data)", binary.length)
        : content.toString();
  }

  private static final class WaitTimeoutException extends TimeoutException
      implements ResponseDetails {
    private static final long serialVersionUID = 1;
    private final String last;

    WaitTimeoutException(String message, String last) {
      super(message);
      this.last = last;
    }

    @Override
    public int status() {
      return 0;
    }

    @Override
    public String responseText() {
      return last;
    }
  }
}
