package io.orcastrike.api.internal.conversation;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Wait;
import io.orcastrike.api.client.BuiltCall;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.WaitTimeoutException;
import io.orcastrike.api.internal.WaitTimes;
import io.orcastrike.api.internal.conversation.MessageBuffer.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.Condition;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The wait of every conversation.
 *
 * <p>Used by one thread, once.
 *
 * @param <M> the type of the messages
 */
public class MessageWait<M> implements Wait<M> {
  private final ConversationState<M> state;
  private final String name;
  private final Function<? super M, String> text;
  private final BuiltCall built;
  private final List<Iteration.Action> triggers = new ArrayList<>(1);
  private Duration timeout = WaitTimes.DEFAULT_TIMEOUT;
  private @Nullable Duration repeat;

  /**
   * Creates a wait.
   *
   * @param text shows a message. It must not clip text, since half a secret would not be masked
   */
  public MessageWait(ConversationState<M> state, String name, Function<? super M, String> text) {
    this.state = state;
    this.name = name;
    this.text = text;
    this.built = ClientIteration.of(state.iteration()).built(name);
  }

  @Override
  public final MessageWait<M> timeout(Duration limit) {
    timeout = WaitTimes.requireTime("timeout", limit);
    return this;
  }

  @Override
  public final MessageWait<M> after(Iteration.Action trigger) {
    triggers.add(trigger);
    return this;
  }

  /** Runs the triggers again at this interval while there is no match. */
  public final MessageWait<M> repeating(Duration interval) {
    repeat = interval;
    return this;
  }

  @Override
  public final M await(Condition<? super M> wanted) throws Exception {
    built.sent();
    ClientIteration client = ClientIteration.of(state.iteration());
    ClientRequest request = client.request(name).timeout(timeout).asWait();
    return measure(
        request,
        timeout,
        () -> {
          long begin = System.nanoTime();
          Message<M> match = match(request, begin, wanted);
          client.exchange(
              () -> "received from " + state.name() + "\n" + text.apply(match.content()));
          long now = System.nanoTime();
          request.arrived(Duration.ofNanos(Math.min(now - match.arrived(), now - begin)));
          return match.content();
        });
  }

  /** Runs the wait as its request. A protocol that counts waits in another way overrides this. */
  protected M measure(ClientRequest request, Duration limit, Callable<M> wait) throws Exception {
    return request.run(wait);
  }

  private Message<M> match(ClientRequest request, long begin, Condition<? super M> wanted)
      throws Exception {
    long deadline = begin + timeout.toNanos();
    Condition<Message<M>> matches =
        message ->
            (triggers.isEmpty() || message.arrived() - begin >= 0)
                && wanted.test(message.content());
    try (MessageBuffer<M>.Cursor cursor = state.buffer().cursor()) {
      if (!triggers.isEmpty()) {
        cursor.beforeTrigger(deadline);
      }
      do {
        for (Iteration.Action trigger : triggers) {
          request.trigger(
              () -> {
                trigger.run();
                return true;
              });
        }
        if (System.nanoTime() - deadline >= 0 && cursor.hasMissed()) {
          throw state
              .buffer()
              .overflow(
                  timedOut()
                      + ": more messages arrived during its trigger than the buffer holds, so"
                      + " trigger fewer at a time");
        }
        long until = repeat == null ? deadline : System.nanoTime() + repeat.toNanos();
        Message<M> match = take(cursor, matches, until - deadline < 0 ? until : deadline);
        if (match != null) {
          return match;
        }
      } while (repeat != null && System.nanoTime() - deadline < 0);
      cursor.requireNoneMissed(timedOut());
    }
    M last = state.buffer().newest();
    throw last == null
        ? new WaitTimeoutException(timedOut() + ": no message", "")
        : new WaitTimeoutException(
            timedOut() + ": no buffered message matched in time", text.apply(last));
  }

  private String timedOut() {
    return "wait on %s timed out after %s".formatted(state.name(), Formats.duration(timeout));
  }

  /**
   * Takes a match, or returns null at the deadline. It throws if the connection has ended, so a
   * protocol that reconnects overrides it.
   */
  protected @Nullable Message<M> take(
      MessageBuffer<M>.Cursor cursor, Condition<Message<M>> wanted, long deadline)
      throws Exception {
    Message<M> match = cursor.take(wanted, deadline);
    if (match == null && !state.isOpen()) {
      if (!state.isLost() && !state.isClosing()) {
        cursor.requireNoneMissed(state.name() + " ended normally");
      }
      throw state.failure();
    }
    return match;
  }
}
