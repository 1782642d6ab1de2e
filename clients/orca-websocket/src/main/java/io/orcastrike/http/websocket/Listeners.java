package io.orcastrike.http.websocket;

import io.orcastrike.api.Iteration.Action;
import io.orcastrike.api.Wait.Condition;
import io.orcastrike.api.internal.conversation.MessageBuffer.Message;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a test's listeners off the event loop. Once a socket has one, its messages and its end pass
 * through a backlog, which a virtual thread works off in order. Reading pauses while it is full.
 * Messages that find the buffer full take the same way, since they may have to wait for room.
 *
 * <p>Safe for use by many threads.
 */
final class Listeners {
  private static final Action NOTHING = () -> {};

  private final Connection connection;

  /** Held while conditions run, so that no message slips past a new listener. No loop takes it. */
  private final Object routing = new Object();

  private final List<Entry> entries = new ArrayList<>();
  private final Deque<Task> backlog = new ArrayDeque<>(0);
  private long bytes;
  private boolean paused;
  private boolean stopped;

  /** Whether messages may be in the backlog, which later ones must not overtake. */
  private boolean hasMessages;

  private volatile @Nullable Thread thread;

  private record Entry(Condition<Object> which, WebSocket.Listener<Object> listener) {}

  /** Its route runs under the lock, and returns what is to be done without it. */
  private record Task(long size, Callable<Action> route) {}

  Listeners(Connection connection) {
    this.connection = connection;
  }

  /** Adds a listener, which first gets the matching messages that are buffered. */
  void add(Condition<Object> which, WebSocket.Listener<Object> listener) {
    synchronized (routing) {
      try (var cursor = connection.state.buffer().cursor()) {
        synchronized (this) {
          entries.add(new Entry(which, listener));
        }
        List<Task> earlier = new ArrayList<>();
        long now = System.nanoTime();
        for (Message<Object> taken;
            (taken = cursor.take(each -> which.test(each.content()), now)) != null; ) {
          Object content = taken.content();
          earlier.add(new Task(taken.size(), () -> () -> listener.accept(content)));
        }
        earlier.reversed().forEach(task -> enqueue(task, true));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } catch (Exception e) {
        connection.listenerFailed(e);
      }
    }
  }

  /** Passes a message on to its listener, or else to the buffer. Called on the loop. */
  synchronized void deliver(Message<Object> message) {
    if (entries.isEmpty() && !hasMessages && connection.state.buffer().offer(message)) {
      return;
    }
    hasMessages = true;
    enqueue(new Task(message.size(), () -> route(message)), false);
    Settings limits = connection.settings;
    if (backlog.size() >= limits.bufferMessages() || bytes >= limits.bufferBytes()) {
      paused = true;
      connection.channel.pause();
    }
  }

  private Action route(Message<Object> message) throws Exception {
    for (Entry each : entries) {
      if (each.which().test(message.content())) {
        return () -> each.listener().accept(message.content());
      }
    }
    connection.state.buffer().put(message, connection.state.recorder()::dropped);
    return NOTHING;
  }

  /** Runs an action, which must not block, once the present backlog is worked off. */
  void then(Runnable action) {
    synchronized (this) {
      if (thread != null && !stopped) {
        enqueue(new Task(0, () -> action::run), false);
        return;
      }
    }
    action.run();
  }

  /** Runs an action as a listener, ahead of the backlog. */
  void first(Action action) {
    enqueue(new Task(0, () -> action), true);
  }

  private synchronized void enqueue(Task task, boolean isFirst) {
    if (stopped) {
      return;
    }
    if (isFirst) {
      backlog.addFirst(task);
    } else {
      backlog.addLast(task);
    }
    bytes += task.size();
    if (thread == null) {
      thread = Thread.startVirtualThread(this::work);
    }
  }

  private synchronized @Nullable Task next() {
    Task next = backlog.poll();
    if (next != null) {
      bytes -= next.size();
      return next;
    }
    thread = null;
    hasMessages = false;
    if (paused) {
      paused = false;
      connection.channel.resume();
    }
    return null;
  }

  private void work() {
    while (true) {
      try {
        Action action;
        synchronized (routing) {
          Task task = next();
          if (task == null) {
            return;
          }
          action = task.route().call();
        }
        action.run();
      } catch (Exception | Error e) {
        connection.listenerFailed(e);
      }
    }
  }

  /** Drops the backlog, and interrupts a listener that is running. */
  synchronized void stop() {
    stopped = true;
    backlog.clear();
    Thread running = thread;
    if (running != null && !isCurrentThread()) {
      running.interrupt();
    }
  }

  /** Waits until the backlog is worked off, or until that {@link System#nanoTime()}. */
  boolean awaitIdle(long deadline) throws InterruptedException {
    Thread running = thread;
    return running == null || running.join(Duration.ofNanos(deadline - System.nanoTime()));
  }

  /** Tells whether reading has paused for the backlog. */
  synchronized boolean isPaused() {
    return paused;
  }

  boolean isCurrentThread() {
    return Thread.currentThread().equals(thread);
  }
}
