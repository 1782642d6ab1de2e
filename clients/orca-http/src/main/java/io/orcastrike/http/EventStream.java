package io.orcastrike.http;

import io.orcastrike.api.Conversation;
import io.orcastrike.api.Wait;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.internal.CheckReturnValue;
import io.orcastrike.api.internal.WaitTimes;
import io.orcastrike.api.internal.conversation.ConversationState;
import io.orcastrike.api.internal.conversation.MessageBuffer.Message;
import io.orcastrike.http.internal.call.Call;
import io.orcastrike.http.internal.encoding.BodyReadings;
import io.orcastrike.http.internal.json.Json;
import io.orcastrike.http.internal.session.Session;
import io.orcastrike.http.internal.sse.EventSource;
import java.io.IOException;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The server-sent events of a call, opened by {@link HttpCall#events}. They are read in the
 * background and timed when they arrive, so the user can pause or make other calls meanwhile.
 *
 * <pre>{@code
 * try (EventStream prices = user.step("prices").events("GET", "/prices")) {
 *   while (prices.hasNext()) {
 *     it.check("has a price", prices.next().json("/price").isPresent());
 *   }
 * }
 * }</pre>
 *
 * <p>If the test reads with {@link #hasNext} or {@link #next}, the stream is an answer. The call's
 * request lasts until the answer ends, and fails if that has no event or breaks off for good. If
 * the test closes the answer, or goes on to use it as a feed, the request lasts until the last
 * event that the test read arrived.
 *
 * <p>The request of a feed ends with the response headers. A stream is a feed if the test first
 * calls {@link #endAfter}, {@link #endWithLoad}, {@link #allowEmpty}, {@link #hold}, {@link #step},
 * {@link #await} or {@link #close}, or uses {@link Http#keep}. It is also one if the test pauses
 * and then sends another request before the first event arrives.
 *
 * <p>Records three phases of the call's request: {@code first event} and {@code stream}, which both
 * begin as the request's time does, and {@code event gap}. A stream that is held, kept or ends with
 * the load has no phase {@code stream}, and need not have an event.
 *
 * <p>Unread events are kept up to 10 MB, or a higher {@code maxBody}, at 100 bytes extra each. Then
 * the oldest are dropped and counted. Once the test has called {@link #hasNext}, the server is held
 * back instead, until the next wait or the end of the iteration.
 *
 * <p>Used by one thread at a time.
 */
public final class EventStream implements Conversation<EventStream.Event> {
  private final EventSource<Event> source;
  private final JsonCodec codec;
  private final Session session;

  /**
   * A server-sent event, whose data can be read as JSON.
   *
   * <p>Immutable.
   */
  public static final class Event extends JsonText {
    private final String type;
    private final String data;
    private final String id;
    private final long begin;
    private final long arrival;

    Event(
        String type,
        String data,
        String id,
        long begin,
        long arrival,
        JsonCodec codec,
        @Nullable ClientIteration iteration) {
      super(codec, UnaryOperator.identity(), new BodyReadings(), iteration);
      this.type = type;
      this.data = data;
      this.id = id;
      this.begin = begin;
      this.arrival = arrival;
    }

    /** Returns its {@code event} field, or {@code message}. */
    public String type() {
      return type;
    }

    /** Returns its {@code data} lines, joined by line feeds. */
    public String data() {
      return data;
    }

    /** Returns its {@link #data}. */
    @Override
    public String text() {
      return data;
    }

    /** Returns the last {@code id} of the stream so far, or an empty string. */
    public String id() {
      return id;
    }

    /**
     * Returns the time from the start of the call until it arrived. If the call is an arrival's
     * first request, it counts from when the arrival was due.
     */
    public Duration elapsed() {
      return Duration.ofNanos(arrival - begin);
    }

    /** Returns when it arrived, by {@link System#nanoTime()}. */
    public long arrivalNanos() {
      return arrival;
    }

    @Override
    public String toString() {
      return "event: %s\n%s\n".formatted(type, data);
    }
  }

  EventStream(Call call, Session session, JsonCodec codec) {
    this.source =
        new EventSource<>(
            call,
            session,
            (type, data, id, begin, arrival) ->
                new Event(type, data, id, begin, arrival, codec, session.recorder()));
    this.codec = codec;
    this.session = session;
  }

  /** Sends the call, and returns without a response after the given time, if there is one. */
  EventStream open(@Nullable Duration lateHeaders) throws IOException, InterruptedException {
    source.open(lateHeaders);
    return this;
  }

  /**
   * Fails the stream if it is read beyond this time from the start of the call. Neither events nor
   * heartbeats extend it. Replaces {@link #endAfter}, and the default of {@link
   * HttpBuilder#bodyTimeout}. To wait longer for the response headers as well, use {@link
   * HttpCall#timeout} instead.
   *
   * <p>Without either, {@link #hasNext} fails a minute after the start of the call, or on a kept
   * stream after waiting for a minute. A longer timeout of the call replaces that minute.
   *
   * @param time 1 ms to 1 day
   */
  public EventStream timeout(Duration time) {
    source.timeout(WaitTimes.requireTime("timeout", time));
    return this;
  }

  /**
   * Ends the stream normally at this time from the start of the call. Replaces {@link #timeout}.
   *
   * @param time 1 ms to 1 day
   */
  public EventStream endAfter(Duration time) {
    source.endAfter(WaitTimes.requireTime("time", time));
    return this;
  }

  /**
   * Ends the stream normally when the load ends for this user, and lifts the default {@link
   * #timeout}. Unlike {@link #hold}, this lets the test read every event until then.
   */
  public EventStream endWithLoad() {
    source.endWithLoad();
    return this;
  }

  /** Accepts a stream that ends or is closed without any event, which otherwise fails. */
  public EventStream allowEmpty() {
    source.allowEmpty();
    return this;
  }

  /**
   * Sends the call again, with {@code Last-Event-ID}, when the test reads, waits or holds and finds
   * that the stream has ended or was lost. It first waits for the server's {@code retry} time, or 3
   * s. Status 204 ends the stream, and a rejected response fails it. A call without a response uses
   * up one reconnect. It counts as {@code http retries}, or as a failed step if it was the last. A
   * loss still counts as one, but does not fail the iteration if the stream resumes.
   *
   * <p>Each reconnect is a request that ends with the headers. For a step {@code chat}, it is named
   * {@code chat reconnect}.
   *
   * <p>A reconnect that has begun goes on until its response or a timeout of the client, such as
   * {@link HttpBuilder#firstByteTimeout}. So if the server hangs, a read, wait or hold can last
   * beyond its own limit, and then fails.
   *
   * <p>{@link Http#keep} reconnects, too. It starts attempts for up to a minute, even if the load
   * ends meanwhile. Once no reconnect is left, it opens a new stream.
   *
   * @param max how many more times; 0 by default
   * @throws IllegalArgumentException if it is negative, or the request body cannot be resent
   */
  public EventStream reconnects(int max) {
    source.reconnects(max);
    return this;
  }

  /**
   * Returns the latest response. It has a body only if its status was accepted with {@link
   * HttpCall#acceptStatus} and it is no event stream; there are no events then.
   *
   * @throws IllegalStateException if {@linkplain HttpCall#lateHeaders the headers} are yet to come
   */
  public Response response() {
    return new Response(source.response(), codec, session.recorder(), null);
  }

  /**
   * Waits for an event, and returns false if the stream has ended normally or is closed.
   *
   * @throws IOException if the stream was lost, timed out, or ended without any event
   */
  public boolean hasNext() throws IOException, InterruptedException {
    return source.oldest(false) != null;
  }

  /**
   * Waits for the next event, as {@link #hasNext}, and takes it.
   *
   * @throws NoSuchElementException if the stream has ended
   */
  public Event next() throws IOException, InterruptedException {
    Event event = source.oldest(true);
    if (event == null) {
      var buffer = state().buffer();
      throw new NoSuchElementException(
          source.described("has ended"),
          buffer.hasDropped() ? buffer.overflow("Orca's full buffer dropped events") : null);
    }
    ClientIteration.of(state().iteration()).exchange(event::toString);
    return event;
  }

  /** Starts a timed wait for an event. Its timeout is 30 s by default. */
  @Override
  @CheckReturnValue
  public Wait<Event> step(String name) {
    return source.step(name, EventStream::skippingNonJson);
  }

  private static Wait.Condition<Message<Event>> skippingNonJson(
      Wait.Condition<Message<Event>> wanted) {
    return message -> {
      try {
        return wanted.test(message);
      } catch (InvalidJsonException e) {
        if (Json.isNonJsonMessage(e, message.content().utf8())) {
          return false;
        }
        throw e;
      }
    };
  }

  /** Short for {@code step(name).timeout(timeout).await(wanted)}. */
  public Event await(String name, Duration timeout, Wait.Condition<? super Event> wanted)
      throws Exception {
    return step(name).timeout(timeout).await(wanted);
  }

  @Override
  public void hold() throws IOException, InterruptedException {
    source.hold();
  }

  @Override
  public boolean isOpen() {
    return state().isOpen();
  }

  /**
   * Ends the stream and frees its connection. Closing before the server's end is a success.
   *
   * @throws IOException if the stream was lost and no other method has thrown that yet, or if no
   *     event has arrived
   */
  @Override
  public void close() throws IOException {
    state().close();
  }

  void resume() throws IOException, InterruptedException {
    source.resume();
  }

  ConversationState<Event> state() {
    return source.state();
  }
}
