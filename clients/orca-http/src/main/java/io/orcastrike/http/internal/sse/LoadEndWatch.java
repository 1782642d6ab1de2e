package io.orcastrike.http.internal.sse;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.internal.Waits;
import io.orcastrike.api.internal.conversation.ConversationState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The end of the load, as an event stream sees it. Only a stream that is held or ends with the load
 * follows it; for any other, the load never ends. Instants are by {@link System#nanoTime()}.
 *
 * <p>Used by one thread at a time, and by the thread that ends the load.
 */
final class LoadEndWatch {
  private final ConversationState<?> state;
  private final CompletableFuture<Boolean> reached = new CompletableFuture<>();

  /** The iteration that reports the end; null if the stream does not follow it. */
  private @Nullable Iteration followed;

  private boolean closesStream;

  /** When the end closed the stream. The test may read its buffer for longer. */
  private volatile @Nullable Long closedAt;

  /** What the time that a user spends waiting counts as. */
  enum Waiting {
    /** A part of the iteration's time, since the test wants an event. */
    FOR_EVENT,
    /** A pause. */
    IDLE
  }

  LoadEndWatch(ConversationState<?> state) {
    this.state = state;
  }

  /** Has the stream's current iteration report the end. */
  void follow() {
    followed = state.iteration();
    ClientIteration.of(state.iteration()).loadEnd().thenRun(() -> reached.complete(true));
  }

  boolean isFollowed() {
    return followed != null;
  }

  /** Follows the end, and closes the stream then. */
  @SuppressWarnings("FutureReturnValueIgnored") // it cannot fail
  void closeWhenReached() {
    follow();
    closesStream = true;
    reached.thenRun(
        () -> {
          closedAt = System.nanoTime();
          state.closed();
        });
  }

  /** Carries {@link #closeWhenReached} over to the iteration that now uses a kept stream. */
  void applyToIteration() {
    if (closesStream && state.isKept() && !state.iteration().equals(followed)) {
      follow();
    }
  }

  /** Carries {@link #closeWhenReached} over to a connection that may have opened too late. */
  void applyToConnection() {
    if (closesStream && reached.isDone()) {
      state.closed();
    }
  }

  /** Returns the given instant, or when the end closed the stream if that is earlier. */
  long cap(long nanos) {
    Long closed = closedAt;
    return closed == null ? nanos : StreamLimit.earlier(closed, nanos);
  }

  /**
   * Returns a future for the end or the limit, whichever is first. Complete it to end its timer.
   */
  CompletableFuture<Boolean> or(StreamLimit limit) {
    // A timer costs a thread, and most held streams have no time limit.
    return limit.isNone()
        ? reached.copy()
        : Waits.completeAfter(limit.deadline() - System.nanoTime(), reached.copy(), true);
  }

  /** Waits for the end, and returns false if the given instant comes first. */
  boolean await(long until, Waiting waiting) throws InterruptedException {
    CompletableFuture<Boolean> timer =
        Waits.completeAfter(until - System.nanoTime(), new CompletableFuture<>(), false);
    CompletableFuture<Boolean> ended = timer.applyToEither(reached, _ -> reached.isDone());
    try {
      return switch (waiting) {
        case FOR_EVENT -> ended.get();
        case IDLE -> ClientIteration.of(state.iteration()).pauseUntil(ended);
      };
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } finally {
      timer.complete(false); // ends its thread
    }
  }
}
