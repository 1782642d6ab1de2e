package io.orcastrike.api;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * A step that waits for one message of a {@link Conversation}. The step ends when the message
 * arrived, not when the user woke up.
 *
 * <pre>{@code
 * news.step("notified").after(() -> user.post("/orders")).await(e -> e.type().equals("order"));
 * }</pre>
 *
 * <p>Used by one thread, once. Only Orca implements this interface, and methods may be added to it.
 *
 * @param <M> the type of the messages
 */
public interface Wait<M> {
  /**
   * Replaces the default timeout. It counts from the start of the step.
   *
   * @param limit 1 ms to 1 day
   */
  Wait<M> timeout(Duration limit);

  /**
   * Adds a trigger: an action that causes the message, such as an HTTP call. It runs at the start
   * of the step, and only messages that arrive from then on can match. If it sends a request, that
   * request and the wait both count. If it then throws, the wait is not recorded.
   */
  Wait<M> after(Iteration.Action trigger);

  /**
   * Takes the oldest matching message, and leaves the others for later waits. Without a trigger, a
   * message that is already buffered takes no time.
   *
   * @param wanted called on this thread
   * @throws TimeoutException if nothing matches in time
   * @throws IOException if the connection ends first
   * @throws Exception if the trigger or the condition throws it
   */
  M await(Condition<? super M> wanted) throws Exception;

  /**
   * Recognizes a message. Unlike a {@link Predicate}, it may throw, as reading JSON does.
   *
   * @param <M> the type of the messages
   */
  @FunctionalInterface
  interface Condition<M> {
    /**
     * Tells whether this is the awaited message. An exception fails the step. But if one of Orca's
     * {@code json} methods throws for a message that is not JSON, the message just does not match.
     */
    boolean test(M message) throws Exception;
  }
}
