package io.orcastrike.api.internal;

import io.orcastrike.api.Iteration;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The open conversations of a user. Those that it keeps are closed when the user ends.
 *
 * <p>Safe for use by many threads, if each uses keys of its own.
 */
public final class UserConversations implements AutoCloseable {
  private final Set<ConversationState<?>> open = ConcurrentHashMap.newKeySet();
  private final Map<Object, Object> kept = new ConcurrentHashMap<>();

  private UserConversations() {}

  static UserConversations of(Iteration iteration) {
    return iteration.userState(UserConversations.class, UserConversations::new);
  }

  /**
   * Implements the {@code keep} methods of the clients.
   *
   * @param key identifies the conversation and its type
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
    Map<Object, Object> kept = of(iteration).kept;
    @SuppressWarnings("unchecked") // a key is used with one type only
    T conversation = (T) kept.get(key);
    if (conversation != null && !stateOf.apply(conversation).isOpen()) {
      ConversationState<?> ended = stateOf.apply(conversation);
      ended.close();
      ended.replaced();
      kept.remove(key);
      conversation = null;
    }
    if (conversation == null) {
      conversation = opener.call();
      kept.put(key, conversation);
    }
    stateOf.apply(conversation).continueIn(iteration);
    return conversation;
  }

  void add(ConversationState<?> conversation) {
    open.add(conversation);
  }

  boolean remove(ConversationState<?> conversation) {
    return open.remove(conversation);
  }

  /** Closes what is left. A loss is not thrown: it is counted, and has no iteration to fail. */
  @Override
  public void close() throws IOException {
    IOException failure = null;
    for (ConversationState<?> each : open) {
      try {
        each.release();
      } catch (IOException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }
}
