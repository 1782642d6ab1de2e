package io.orcastrike.grpc;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.orcastrike.api.internal.conversation.MessageBuffer.Message;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Holds what has arrived on a call until the stub asks for it, and hands it over in order on the
 * stub's executor. Messages and the status are thus timed on arrival, however slowly the test
 * reads.
 *
 * <p>Safe for use by many threads.
 */
final class Inbox<R> {
  private final TimedCall<?, R> call;
  private final ClientCall.Listener<R> listener;
  private final Executor executor;
  private final Queue<Message<R>> messages = new ArrayDeque<>(2);
  private @Nullable Metadata headers;
  private @Nullable Status status;
  private @Nullable Metadata trailers;
  private long demand;
  private boolean ready;
  private boolean discarding;
  private boolean done;

  /** Whether a call of {@link #drain} is due or running. */
  private boolean draining;

  /**
   * Creates an inbox.
   *
   * @param held whether to hand over nothing until the owner calls {@link #drain}
   */
  Inbox(TimedCall<?, R> call, ClientCall.Listener<R> listener, Executor executor, boolean held) {
    this.call = call;
    this.listener = listener;
    this.executor = executor;
    this.draining = held;
  }

  void request(int count) {
    update(() -> demand += count);
  }

  void headers(Metadata value) {
    update(() -> headers = value);
  }

  void message(Message<R> message) {
    update(() -> messages.add(message));
  }

  void ready() {
    update(() -> ready = true);
  }

  void close(Status value, Metadata metadata) {
    update(
        () -> {
          status = value;
          trailers = metadata;
          ready = call.isBlocking(); // wakes a writer
        });
  }

  /** Drops unread messages, so that the status no longer waits behind them. */
  void discard() {
    update(() -> discarding = true);
  }

  /** Tells whether the call has ended, but its status waits until the stub reads on. */
  synchronized boolean holdsBackStatus() {
    return status != null && !discarding && !messages.isEmpty();
  }

  private void update(Runnable change) {
    synchronized (this) {
      change.run();
      if (draining || done) {
        return;
      }
      draining = true;
    }
    executor.execute(this::drain);
  }

  void drain() {
    for (Runnable event = next(); event != null; event = next()) {
      try {
        event.run();
      } catch (RuntimeException | Error e) {
        call.observerFailed(e);
      }
    }
  }

  private synchronized @Nullable Runnable next() {
    Metadata first = headers;
    if (first != null) {
      headers = null;
      return () -> listener.onHeaders(first);
    }
    if (discarding) {
      messages.clear();
    }
    if (demand > 0 && !messages.isEmpty()) {
      demand--;
      Message<R> message = messages.remove();
      return () -> {
        call.consumed(message.size());
        listener.onMessage(message.content());
      };
    }
    Status last = status;
    if (last != null && !done && messages.isEmpty()) {
      done = true;
      Metadata metadata = trailers;
      return () -> listener.onClose(last, metadata);
    }
    if (ready && !done) {
      ready = false;
      return listener::onReady;
    }
    draining = false;
    return null;
  }
}
