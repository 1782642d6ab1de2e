package io.orcastrike.http;

import static io.orcastrike.api.Iteration.PART;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.http.internal.encoding.KeptBody;
import io.orcastrike.http.internal.json.Json;
import io.orcastrike.http.internal.json.JsonException;
import io.orcastrike.http.internal.sse.EventReader;
import io.orcastrike.http.internal.sse.EventReader.Arrival;
import io.orcastrike.http.internal.sse.EventReader.End;
import io.orcastrike.http.internal.sse.EventReader.Message;
import io.orcastrike.http.internal.wire.HttpTimeoutException;
import io.orcastrike.http.internal.wire.WireResponse;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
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
 * <p>Records three sub-steps of the call's step: {@code first event} and {@code stream}, both from
 * the start of the call, and {@code event gap}. The counter {@code sse events} counts the events.
 *
 * <p>Used by one thread, within one iteration. It is closed when that ends, at the latest.
 */
public final class EventStream implements AutoCloseable {
  private static final Pattern TYPE = Pattern.compile("(?i)text/event-stream\\s*(;.*)?");
  private static final int NO_CONTENT = 204;

  private final HttpCall call;
  private final Route route;
  private final String target;
  private final Iteration iteration;
  private final String name;
  private final String gapName;
  private final long begin = System.nanoTime();
  private Duration limit = Duration.ofMinutes(1);
  private boolean endsAtLimit;
  private boolean allowsEmpty;
  private int reconnects;
  private long retryMillis = 3_000; // as in Chromium
  private String lastId;
  private @Nullable Response response;
  private @Nullable EventReader reader;
  private @Nullable Event next;
  private long events;
  private long lastNanos;
  private boolean ended;
  private @Nullable IOException failure;

  /**
   * A server-sent event.
   *
   * @param type its {@code event} field, or {@code message}
   * @param data its {@code data} lines, joined by line feeds
   * @param id the last {@code id} of the stream so far, or empty
   * @param elapsed the time from the start of the call until it arrived
   * @param arrivalNanos when it arrived, by {@link System#nanoTime()}
   */
  public record Event(String type, String data, String id, Duration elapsed, long arrivalNanos) {
    /**
     * Returns the value at a JSON pointer in the data, as {@link Response#json(String)} does.
     *
     * @throws IOException if the data is not JSON
     */
    public Optional<String> json(String pointer) throws IOException {
      try {
        return Optional.ofNullable(Json.at(data.getBytes(UTF_8), pointer));
      } catch (JsonException e) {
        throw new IOException("cannot read the event's data: " + JsonException.reason(e));
      }
    }
  }

  EventStream(HttpCall call, Route route, String target) {
    this.call = call;
    this.route = route;
    this.target = target;
    this.iteration = call.user().iteration();
    this.name = Objects.requireNonNullElse(call.step(), route.name());
    this.gapName = name + PART + "event gap";
    this.lastId =
        Objects.requireNonNullElse(DefaultHeaders.first(call.headers(), "Last-Event-ID"), "");
  }

  /**
   * Fails the stream if it is read beyond this time from the start of the call; 1 minute by
   * default. Neither events nor heartbeats extend it. Replaces {@link #endAfter}.
   *
   * @param time 1 ms to 1 day
   */
  public EventStream timeout(Duration time) {
    limit = checked(time);
    endsAtLimit = false;
    return this;
  }

  /**
   * Ends the stream normally at this time from the start of the call. Replaces {@link #timeout}.
   *
   * @param time 1 ms to 1 day
   */
  public EventStream endAfter(Duration time) {
    limit = checked(time);
    endsAtLimit = true;
    return this;
  }

  /** Accepts a stream that ends or is closed without any event, which otherwise fails. */
  public EventStream allowEmpty() {
    allowsEmpty = true;
    return this;
  }

  /**
   * Sends the call again, with {@code Last-Event-ID}, when reading finds that the stream has ended
   * or broken. It first waits for the server's {@code retry} time, or 3 s. Status 204 ends the
   * stream, and a failed call fails it. The counter {@code sse reconnects} counts the calls.
   *
   * @param max how many more times; 0 by default
   * @throws IllegalArgumentException if it is negative, or the request body cannot be resent
   */
  public EventStream reconnects(int max) {
    if (max < 0) {
      throw new IllegalArgumentException("reconnects must be 0 or more, was " + max);
    }
    if (max > 0 && call.body() != null && !call.body().isRepeatable()) {
      throw new IllegalArgumentException(
          "cannot reconnect: a streamed request body cannot be resent (%s)"
              .formatted(route.call()));
    }
    reconnects = max;
    return this;
  }

  /**
   * Returns the latest response. It has a body only if its status was accepted with {@link
   * HttpCall#status} and it is no event stream; there are no events then.
   */
  public Response response() {
    return Objects.requireNonNull(response);
  }

  /**
   * Waits for an event, and returns false if the stream has ended normally or is closed.
   *
   * @throws IOException if the stream broke, timed out, or ended without any event
   */
  public boolean hasNext() throws IOException, InterruptedException {
    return fetch(deadline());
  }

  /**
   * Waits for the next event, as {@link #hasNext}, and takes it.
   *
   * @throws NoSuchElementException if the stream has ended
   */
  public Event next() throws IOException, InterruptedException {
    if (!hasNext()) {
      throw new NoSuchElementException(described("has ended"));
    }
    return take();
  }

  /**
   * Takes events until one matches, as a step that lasts from now until that event arrived. It
   * lasts 0 ms if the event is already there.
   *
   * @param timeout 1 ms to 1 day; the stream's own limit still applies
   * @throws IOException if the stream fails or ends first, or no event matches in time
   */
  public Event await(String step, Duration timeout, Predicate<Event> match) throws Exception {
    long until = System.nanoTime() + checked(timeout).toNanos();
    return iteration.step(
        step,
        () -> {
          while (fetch(until)) {
            Event event = take();
            if (match.test(event)) {
              iteration
                  .forClient()
                  .stepEnded(Duration.ofNanos(System.nanoTime() - event.arrivalNanos()));
              return event;
            }
          }
          throw ended
              ? new EOFException(described("ended without a matching event"))
              : new HttpTimeoutException(
                  described("had no matching event within " + Formats.duration(timeout)));
        });
  }

  /**
   * Ends the stream and frees its connection. Closing before the server's end is a success.
   *
   * @throws IOException if the stream has broken and no other method has thrown that yet, or if no
   *     event has arrived
   */
  @Override
  public void close() throws IOException {
    next = null;
    if (ended) {
      return;
    }
    End end = null;
    if (reader != null) {
      for (Arrival unread : reader.stop()) {
        switch (unread) {
          case Message message -> record(message);
          case End last -> end = last;
        }
      }
    }
    if (end == null) {
      finish(System.nanoTime(), null);
    } else {
      finish(end.nanos(), broken(end));
    }
  }

  /** Sends the call as a step, and starts reading. */
  void connect() throws IOException, InterruptedException {
    reader = null;
    boolean started = false;
    try {
      response = new HttpStep(call, route, target).run();
      if (reader != null) {
        call.user().http().streams().start(reader);
      }
      started = true;
    } finally {
      if (!started) {
        ended = true;
        stopReading();
      }
    }
  }

  /** Takes over an accepted response if it is an event stream, or else returns its body. */
  @Nullable KeptBody takeOver(WireResponse reply, DecodedBody body) throws IOException {
    long maxBytes = call.user().http().settings().maxBody();
    String type = Objects.requireNonNullElse(reply.head().first("Content-Type"), "");
    if (reply.status() < 300 && reply.status() != NO_CONTENT && TYPE.matcher(type).matches()) {
      reader = new EventReader(reply.detach(), maxBytes, lastId);
      return null;
    }
    return call.expects(reply.status()) && reply.status() != 200
        ? body.keep(maxBytes)
        : body.firstPiece();
  }

  /** Fails the call's step unless the response is an event stream or an expected refusal. */
  void require(Response received) throws IOException {
    int status = received.status();
    if (reader != null || (status == NO_CONTENT && response != null)) {
      return;
    }
    if (status == 200 || !call.expects(status)) {
      throw new NoEventStreamException(received);
    }
    allowsEmpty = true;
  }

  /** Tells whether an event arrived by the given time, and keeps it as the next one. */
  private boolean fetch(long until) throws IOException, InterruptedException {
    if (failure != null) {
      throw new IOException(failure.getMessage(), failure);
    }
    boolean isLimit = until - deadline() >= 0;
    while (next == null && !ended) {
      if (reader == null) {
        finish(System.nanoTime(), null);
        break;
      }
      Arrival arrival = reader.poll((isLimit ? deadline() : until) - System.nanoTime());
      if (arrival == null && !isLimit) {
        return false;
      } else if (arrival == null || arrival.nanos() - deadline() > 0) {
        expire();
      } else if (arrival instanceof Message message) {
        next = record(message);
      } else {
        endOrReconnect((End) arrival);
      }
    }
    return next != null && next.arrivalNanos() - until <= 0;
  }

  private Event take() {
    Event event = Objects.requireNonNull(next);
    next = null;
    return event;
  }

  private Event record(Message message) {
    long now = message.nanos();
    if (events++ == 0) {
      iteration.forClient().timed(name + PART + "first event", begin, now, null);
    } else {
      iteration.forClient().timed(gapName, lastNanos, now, null);
    }
    lastNanos = now;
    iteration.count("sse events", 1);
    iteration
        .forClient()
        .exchange(() -> "event: %s\n%s\n".formatted(message.type(), message.data()));
    return new Event(
        message.type(), message.data(), message.id(), Duration.ofNanos(now - begin), now);
  }

  private void endOrReconnect(End end) throws IOException, InterruptedException {
    IOException broken = broken(end);
    if (end.parser().isInEvent()) {
      iteration.count("sse incomplete events", 1);
    }
    lastId = end.parser().lastId();
    retryMillis = end.parser().retryMillis() < 0 ? retryMillis : end.parser().retryMillis();
    long delay = Math.min(MILLISECONDS.toNanos(retryMillis), deadline() - end.nanos());
    boolean tooLate = end.nanos() + delay - deadline() >= 0 || System.nanoTime() - deadline() >= 0;
    if (reconnects == 0 || (tooLate && broken != null)) {
      finish(end.nanos(), broken);
      return;
    }
    if (broken != null) {
      iteration.forClient().timed(name + PART + "stream", begin, end.nanos(), broken);
    }
    NANOSECONDS.sleep(end.nanos() + delay - System.nanoTime());
    if (tooLate) {
      expire();
      return;
    }
    reconnects--;
    iteration.count("sse reconnects", 1);
    call.resumeAfter(lastId);
    connect();
  }

  private void expire() throws IOException {
    stopReading();
    if (endsAtLimit && events == 0 && !allowsEmpty) {
      finish(
          deadline(),
          new HttpTimeoutException(
              "event stream of %s had no event within %s of the start of the call"
                  .formatted(route.call(), Formats.duration(limit))));
    } else {
      finish(deadline(), endsAtLimit ? null : timedOut());
    }
  }

  private void stopReading() {
    if (reader != null) {
      reader.stop();
    }
  }

  /** Records the stream's outcome, and throws it if it is a failure. */
  private void finish(long endNanos, @Nullable IOException cause) throws IOException {
    ended = true;
    failure =
        cause == null && events == 0 && !allowsEmpty
            ? new EOFException(
                "event stream of %s had no event; call allowEmpty() if that is expected"
                    .formatted(route.call()))
            : cause;
    iteration.forClient().timed(name + PART + "stream", begin, endNanos, failure);
    if (failure != null) {
      throw failure;
    }
  }

  private @Nullable IOException broken(End end) {
    IOException cause = end.failure();
    return cause == null
        ? null
        : new IOException(described("broke") + ": " + cause.getMessage(), cause);
  }

  private IOException timedOut() {
    return new HttpTimeoutException(
        described("did not end within " + Formats.duration(limit))
            + "; raise timeout(...), or use endAfter(...)");
  }

  private String described(String what) {
    return String.format(
        Locale.ROOT, "event stream of %s %s (events: %,d)", route.call(), what, events);
  }

  private long deadline() {
    return begin + limit.toNanos();
  }

  private static Duration checked(Duration time) {
    if (time.compareTo(Duration.ofMillis(1)) < 0 || time.compareTo(Duration.ofDays(1)) > 0) {
      throw new IllegalArgumentException("time must be 1 ms to 1 day, was " + time);
    }
    return time;
  }

  private static final class NoEventStreamException extends IOException implements ResponseDetails {
    private static final long serialVersionUID = 1;

    private final transient Response response;

    NoEventStreamException(Response response) {
      super(
          "expected text/event-stream, got %s with %s; check the path, and that the request asks for a stream"
              .formatted(response, response.header("Content-Type").orElse("no Content-Type")));
      this.response = response;
    }

    @Override
    public int status() {
      return response.status();
    }

    @Override
    public String responseText() {
      return response.responseText();
    }
  }
}
