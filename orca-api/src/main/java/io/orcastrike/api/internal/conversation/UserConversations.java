package io.orcastrike.api.internal.conversation;

import io.orcastrike.api.Iteration;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** Keeps conversations across the iterations of a user, and closes them when the user ends. */
public final class UserConversations {
  private UserConversations() {}

  /**
   * Implements the {@code keep} methods of the clients. Each key is used by one thread at a time.
   *
   * @param key identifies the conversation and its type among all of the user's state
   * @param opener called on first use, and again after the connection has ended. If it throws, what
   *     it opened is closed with the iteration
   * @throws IOException if the connection was lost unnoticed; the next call opens a new one
   */
  public static <T> T keep(
      Iteration iteration,
      Object key,
      Callable<T> opener,
      Function<T, ConversationState<?>> stateOf)
      throws Exception {
    // Newer than the state that the opener creates, such as a pool, and so closed before it.
    Kept<T> kept = iteration.userState(key, () -> new Kept<>(opener.call(), stateOf));
    if (kept.state().isKept() && !kept.state().isOpen() && !kept.state().isResumable()) {
      ConversationState<?> ended = kept.state();
      ended.close();
      kept.conversation = opener.call();
      ended.replaced();
    }
    kept.state().continueIn(iteration);
    return kept.conversation;
  }

  private static final class Kept<T> implements AutoCloseable {
    private final Function<T, ConversationState<?>> stateOf;
    private volatile T conversation;

    Kept(T conversation, Function<T, ConversationState<?>> stateOf) {
      this.conversation = conversation;
      this.stateOf = stateOf;
    }

    ConversationState<?> state() {
      return stateOf.apply(conversation);
    }

    /** Does not throw for a loss, which is counted and has no iteration left to fail. */
    @Override
    public void close() throws IOException {
      state().release();
    }
  }
}
