package io.orcastrike.api.internal.conversation;

import io.orcastrike.api.Conversation;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ConnectionRecorder;
import io.orcastrike.api.internal.BuiltInCounters;
import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rules that every {@link Conversation} follows: which iteration it belongs to, and what its
 * end means. The protocol reports what happens on the wire.
 *
 * <p>Safe for use by many threads.
 *
 * @param <M> the type of the messages
 */
public final class ConversationState<M> {
  private final String protocol;
  private final String name;
  private final MessageBuffer<M> buffer;
  private final AtomicBoolean closing = new AtomicBoolean();
  private volatile Iteration iteration;
  private volatile @Nullable ConnectionRecorder recorder;
  private volatile CompletableFuture<End> end = new CompletableFuture<>();
  private volatile Closeable goodbye = () -> {};
  private volatile BooleanSupplier resumable = () -> false;
  private volatile boolean kept;
  private volatile boolean expired;

  /** Whether the test has been told of the end. */
  private volatile boolean reported;

  private record End(boolean isLoss, Supplier<? extends IOException> error) {}

  /**
   * Creates the state of a conversation that is closed with this iteration, unless it is kept.
   *
   * @param protocol what reports and counters call it
   * @param name what errors call it, such as {@code WebSocket /chat on example.com}
   */
  public ConversationState(
      Iteration iteration, String protocol, String name, MessageBuffer<M> buffer) {
    this.iteration = iteration;
    this.protocol = protocol;
    this.name = name;
    this.buffer = buffer;
    ClientIteration.of(iteration).onEnd(this::closeUnlessKept);
  }

  /** Sets how {@link #close} ends the connection. It runs once, even if that has already ended. */
  public void onClose(Closeable action) {
    goodbye = action;
  }

  /** Sets when a kept conversation reconnects by itself, instead of being replaced. */
  public void resumableIf(BooleanSupplier condition) {
    resumable = condition;
  }

  /** Tells whether the condition of {@link #resumableIf} holds. */
  public boolean isResumable() {
    return resumable.getAsBoolean();
  }

  /** Counts a connection as opened: the first, or one that replaces a connection that has ended. */
  public synchronized void opened() {
    boolean isFirst = recorder == null;
    recorder = ClientIteration.of(iteration).opened(protocol);
    if (!isFirst) {
      recorder().reconnected();
      reported = false;
      end = new CompletableFuture<>();
      buffer.reopen();
    }
  }

  /** Returns the recorder of the connection that was {@link #opened} last. */
  public ConnectionRecorder recorder() {
    ConnectionRecorder current = recorder;
    if (current == null) {
      throw new IllegalStateException(name + " has not been opened");
    }
    return current;
  }

  /** Returns what errors call the conversation. */
  public String name() {
    return name;
  }

  /** Returns the messages that the test has not taken. */
  public MessageBuffer<M> buffer() {
    return buffer;
  }

  /**
   * Returns the iteration that uses the conversation.
   *
   * @throws IllegalStateException if it was closed at the end of an earlier iteration
   */
  public Iteration iteration() {
    if (expired) {
      throw new IllegalStateException(
          name + " was closed with its iteration; use the client's keep(...) to carry it over");
    }
    return iteration;
  }

  /**
   * Reports that the server has ended the connection normally.
   *
   * @param reason as for {@link ConnectionRecorder#ended}
   * @param error what later waits and sends throw
   */
  public synchronized void ended(String reason, Supplier<? extends IOException> error) {
    if (isOpen() && !isClosing()) {
      recorder().ended(reason);
    }
    finish(new End(false, error));
  }

  /** Reports any other end, which is a loss unless the test has begun to close. */
  public synchronized void lost(String reason, Supplier<? extends IOException> error) {
    if (isClosing()) {
      finish(new End(false, error));
    } else {
      failed(reason, error);
    }
  }

  /** Reports a loss that closing does not explain, such as a server that never answers it. */
  public synchronized void failed(String reason, Supplier<? extends IOException> error) {
    if (isOpen()) {
      recorder().lost(reason);
    }
    finish(new End(true, error));
  }

  /** Reports a failure in the client or the test. It is thrown as a loss is, but not counted. */
  public synchronized void aborted(Supplier<? extends IOException> error) {
    finish(new End(true, error));
  }

  /** Reports an end that is not counted, because the test or the end of the run has caused it. */
  public synchronized void closed() {
    finish(new End(false, this::closedError));
  }

  private void finish(End first) {
    if (recorder != null) {
      recorder().closed(); // does nothing if the end has been counted
    }
    if (end.complete(first)) {
      buffer.end();
    }
  }

  /** Tells whether the connection has not ended yet. */
  public boolean isOpen() {
    return !end.isDone();
  }

  /** Tells whether the test has begun to close. */
  public boolean isClosing() {
    return closing.get();
  }

  /** Tells whether the user keeps the conversation across iterations. */
  public boolean isKept() {
    return kept;
  }

  /** Returns the exception that tells the test why the connection has ended. */
  public IOException failure() {
    if (isOpen()) {
      return closedError();
    }
    reported = true;
    return end.join().error().get();
  }

  private IOException closedError() {
    return new IOException(name + " is closed");
  }

  /** Tells whether the connection was lost. */
  public boolean isLost() {
    return !isOpen() && end.join().isLoss();
  }

  /** Throws if the connection was lost. */
  public void requireNotLost() throws IOException {
    if (isLost()) {
      throw failure();
    }
  }

  private void reportLoss() throws IOException {
    if (!reported) {
      requireNotLost();
    }
  }

  /** Implements {@link Conversation#hold}. */
  public void hold() throws IOException, InterruptedException {
    CompletableFuture<?> loadEnd = ClientIteration.of(iteration()).loadEnd().toCompletableFuture();
    hold(loadEnd);
    requireNotLost();
    if (!isOpen() && !isClosing() && !loadEnd.isDone()) {
      iteration.count(BuiltInCounters.holdsEndedEarly(protocol), 1);
    }
  }

  /** Pauses and discards messages until the connection ends or the future completes. */
  public void hold(CompletableFuture<?> until) throws InterruptedException {
    buffer.discard(true);
    try {
      ClientIteration.of(iteration()).pauseUntil(CompletableFuture.anyOf(until, end));
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } finally {
      buffer.discard(false);
    }
  }

  /** Implements {@link Conversation#close}. */
  public void close() throws IOException {
    release();
    reportLoss();
  }

  /** Closes the connection, without throwing for a loss. */
  void release() throws IOException {
    if (closing.compareAndSet(false, true)) {
      try {
        goodbye.close();
      } finally {
        closed();
      }
    }
  }

  private void closeUnlessKept() throws IOException {
    if (!kept) {
      try {
        close();
      } finally {
        expired = true;
      }
    }
  }

  /** Keeps the conversation open beyond this iteration, which fails if it is lost meanwhile. */
  void continueIn(Iteration next) {
    kept = true;
    iteration = next;
    ClientIteration.of(next).onEnd(this::leaveIteration);
  }

  private void leaveIteration() throws IOException {
    buffer.stopIterating(); // the test may never read on
    if (!isResumable()) {
      reportLoss();
    }
  }

  /** Counts a reconnect for a conversation that is being replaced. */
  void replaced() {
    if (recorder != null) {
      recorder().reconnected();
    }
  }
}
