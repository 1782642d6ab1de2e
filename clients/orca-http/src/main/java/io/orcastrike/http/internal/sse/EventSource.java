package io.orcastrike.http.internal.sse;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Wait;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.Waits;
import io.orcastrike.api.internal.conversation.ConversationState;
import io.orcastrike.api.internal.conversation.Gaps;
import io.orcastrike.api.internal.conversation.MessageBuffer;
import io.orcastrike.api.internal.conversation.MessageBuffer.Message;
import io.orcastrike.api.internal.conversation.MessageWait;
import io.orcastrike.http.internal.call.Call;
import io.orcastrike.http.internal.exchange.CallBody;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.session.Session;
import io.orcastrike.http.internal.sse.EventReader.End;
import io.orcastrike.http.internal.wire.HttpTimeoutException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Implements an {@code EventStream}: its time limit, its reconnects and its outcome. Instants are
 * by {@link System#nanoTime()}.
 *
 * <p>Used by one thread at a time. The reading thread calls the methods of the listener.
 *
 * @param <E> the type of the events
 */
public final class EventSource<E> implements EventReader.Listener {
  private static final Limit DEFAULT = new Limit(Duration.ofMinutes(1), false);
  private static final Limit NONE = new Limit(Duration.ofDays(36_500), true);

  private static final long MIN_BUFFER = 10_000_000;

  /** About the bytes that an event takes beyond its text. */
  private static final int OVERHEAD = 100;

  private final ConversationState<E> state;
  private final Call call;
  private final Events<E> events;
  private final EventCall connection;
  private final String name;
  private final long begin = System.nanoTime();

  /** When the call was due. The times of events count from then; time limits count from begin. */
  private final long dueAt;

  private final Gaps gaps;

  /** Completes at the end of the load, if the stream is held or ends with it. */
  private final CompletableFuture<Boolean> loadEnd = new CompletableFuture<>();

  private volatile Limit limit = NONE;

  /** The end of the latest connection or reconnecting call, unless the test has caused it. */
  private volatile @Nullable End end;

  /** When the end of the load closed the stream. The test may read its buffer for longer. */
  private volatile @Nullable Long closedByLoad;

  /** The iteration that reports the end of the load; null if the stream does not follow it. */
  private @Nullable Iteration followed;

  private boolean endsWithLoad;

  /** Whether the delay before a reconnect counts as a pause. */
  private boolean isIdle;

  private boolean allowsEmpty;
  private int reconnects;
  private long retryMillis = 3_000; // as in Chromium
  private boolean finished;
  private @Nullable IOException failure;

  /** How long a stream may last, and whether reaching that time is a normal end. */
  public record Limit(Duration time, boolean isNormal) {}

  /** Creates the events that the test reads. */
  @FunctionalInterface
  public interface Events<E> {
    /** Returns an event of a call that was due at one instant, which arrived at another. */
    E create(String type, String data, String id, long dueAt, long arrival);
  }

  public EventSource(Call call, Session session, Events<E> events) {
    Iteration iteration = session.iteration();
    this.call = call;
    this.events = events;
    this.name = call.name();
    this.dueAt = begin - ClientIteration.of(iteration).request(name).delay().toNanos();
    this.gaps = new Gaps(name, "event", dueAt);
    this.state =
        new ConversationState<>(
            iteration,
            "sse",
            "event stream of " + call.request().call(),
            new MessageBuffer<>(
                Integer.MAX_VALUE, Math.max(session.settings().maxBody(), MIN_BUFFER)));
    this.connection = new EventCall(call, session.client(), state, this);
  }

  public ConversationState<E> state() {
    return state;
  }

  /**
   * Sends the call.
   *
   * @param lateHeaders when to return without a response; null to wait for it
   */
  public void open(@Nullable Duration lateHeaders) throws IOException, InterruptedException {
    state.onClose(connection::stop);
    if (lateHeaders == null) {
      connection.send();
      state.resumableIf(this::canReconnect); // late headers would block keep
    } else {
      connection.sendInBackground(lateHeaders);
    }
    state.onClose(this::close);
  }

  public void limit(Limit value) {
    limit = value;
    if (value.isNormal()) {
      connection.recordUntilHeaders();
    }
  }

  public void allowEmpty() {
    allowsEmpty = true;
    connection.recordUntilHeaders();
  }

  public void reconnects(int max) {
    if (max < 0) {
      throw new IllegalArgumentException("reconnects must be 0 or more, was " + max);
    }
    CallBody body = call.request().body();
    if (max > 0 && body != null && !body.isRepeatable()) {
      throw new IllegalArgumentException(
          "cannot reconnect the %s: a streamed request body cannot be resent"
              .formatted(state.name()));
    }
    reconnects = max;
  }

  public Reply response() {
    return connection.response();
  }

  @Override
  public void event(String type, String data, String id, long nanos) throws IOException {
    if (isOver(nanos)) {
      return;
    }
    gaps.arrived(state.recorder(), nanos);
    E event = events.create(type, data, id, dueAt, nanos);
    long size = (long) OVERHEAD + type.length() + data.length() + id.length();
    try {
      if (state.buffer().put(new Message<>(event, size, nanos), state.recorder()::dropped)) {
        gaps.resumed(System.nanoTime());
      }
    } catch (InterruptedException e) {
      gaps.resumed(System.nanoTime());
      Thread.currentThread().interrupt();
      throw new InterruptedIOException(state.name() + " is closed");
    }
  }

  @Override
  public void end(End last) {
    if (isOver(last.nanos())) {
      return;
    }
    IOException cause = last.failure();
    if (cause == null) {
      end = last;
      state.ended("end of stream", () -> new EOFException(described("has ended")));
    } else {
      IOException loss = new IOException(described("broke") + ": " + cause.getMessage(), cause);
      end = new End(last.nanos(), last.parser(), loss);
      state.lost(reason(cause), () -> loss);
    }
  }

  /** Tells whether the test had ended the stream by then, or it has reached {@code endAfter}. */
  private boolean isOver(long nanos) {
    if (limit.isNormal() && nanos - deadline() > 0) {
      state.closed();
    }
    return !state.isOpen();
  }

  /** Leaves out the addresses and counts that would give each loss a reason of its own. */
  private static String reason(IOException failure) {
    return switch (failure) {
      case HttpTimeoutException e -> "silent beyond bodyTimeout, or open beyond callTimeout";
      case EOFException e -> "connection closed";
      default ->
          String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure).getMessage());
    };
  }

  /** Waits for the oldest event; null if the stream has ended normally. */
  public @Nullable E oldest(boolean removes) throws IOException, InterruptedException {
    try {
      return awaitOldest(removes);
    } catch (IOException | InterruptedException | RuntimeException e) {
      connection.recordUntil(System.nanoTime(), e);
      throw e;
    }
  }

  private @Nullable E awaitOldest(boolean removes) throws IOException, InterruptedException {
    if (endsWithLoad && state.isKept() && !state.iteration().equals(followed)) {
      followLoad();
    }
    boolean hasDefault = limit.equals(NONE) && followed == null;
    long from = state.isKept() ? System.nanoTime() : begin;
    long until = hasDefault ? from + DEFAULT.time().toNanos() : deadline();
    Duration timeout = (hasDefault ? DEFAULT : limit).time();
    while (!state.isClosing()) {
      // A step around the reading is waiting for this stream.
      ClientIteration.of(state.iteration()).request(name).mayWait(timeout);
      connection.awaitEvent(timeout);
      Message<E> next = state.buffer().oldest(until, removes);
      if (next != null) {
        connection.recordUntil(gaps.first(), null);
        return next.content();
      }
      if (finished) {
        break;
      }
      if (!advance(until)) {
        finish(until, timedOut(DEFAULT));
      }
    }
    rethrowFailure();
    return null;
  }

  private void rethrowFailure() throws IOException {
    if (failure != null) {
      throw new IOException(failure.getMessage(), failure);
    }
  }

  /** Starts a wait, whose condition passes through the given wrapper. */
  public Wait<E> step(String step, UnaryOperator<Wait.Condition<Message<E>>> wrapper) {
    connection.recordUntilHeaders();
    return new MessageWait<>(state, step, Object::toString) {
      @Override
      protected @Nullable Message<E> take(
          MessageBuffer<E>.Cursor cursor, Condition<Message<E>> wanted, long until)
          throws Exception {
        do {
          Message<E> match = cursor.take(wrapper.apply(wanted), earlier(until, deadline()));
          if (match != null) {
            return match;
          }
          if (finished) {
            throw new IOException(described("ended without a matching event"), failure);
          }
        } while (advance(until));
        return null;
      }
    };
  }

  @SuppressWarnings("FutureReturnValueIgnored") // it cannot fail
  public void endWithLoad() {
    followLoad();
    loadEnd.thenRun(
        () -> {
          closedByLoad = System.nanoTime();
          state.closed();
        });
    endsWithLoad = true;
  }

  private void followLoad() {
    connection.recordUntilHeaders();
    followed = state.iteration();
    ClientIteration.of(state.iteration()).loadEnd().thenRun(() -> loadEnd.complete(true));
  }

  public void hold() throws IOException, InterruptedException {
    followLoad();
    // A timer costs a thread, and most held streams have no time limit.
    CompletableFuture<Boolean> until =
        limit.equals(NONE)
            ? loadEnd.copy()
            : Waits.completeAfter(deadline() - System.nanoTime(), loadEnd.copy(), true);
    isIdle = true;
    try {
      while (!finished) {
        state.hold(until);
        if (!advance(deadline())) {
          break;
        }
      }
    } finally {
      isIdle = false;
      until.complete(true); // cancels the timer
    }
    rethrowFailure();
  }

  /** Reconnects a kept stream that has ended, and tries for at most the default time limit. */
  public void resume() throws IOException, InterruptedException {
    connection.recordUntilHeaders();
    long until = System.nanoTime() + DEFAULT.time().toNanos();
    isIdle = true;
    try {
      while (!state.isOpen() && state.isResumable()) {
        if (!advance(until)) {
          break;
        }
      }
    } finally {
      isIdle = false;
    }
  }

  private boolean canReconnect() {
    boolean endedByTest = finished || (!state.isOpen() && end == null);
    return reconnects > 0 && !endedByTest && System.nanoTime() - deadline() < 0;
  }

  /**
   * Deals with the reason why a read found nothing, by finishing the stream or by reconnecting.
   *
   * @return false if there is nothing to do before {@code until}
   */
  private boolean advance(long until) throws IOException, InterruptedException {
    boolean isOpen = state.isOpen(); // first, since the reader sets the end before it
    End last = end;
    long now = System.nanoTime();
    if (!isOpen && last != null && last.nanos() - earlier(until, deadline()) <= 0) {
      return reconnectOrFinish(last, until);
    }
    if (now - deadline() >= 0) {
      finish(deadline(), timedOut(limit));
    } else if (!isOpen && last == null) {
      finish(now, null);
    }
    return finished;
  }

  private boolean reconnectOrFinish(End last, long until) throws IOException, InterruptedException {
    retryMillis = last.parser().retryMillis() < 0 ? retryMillis : last.parser().retryMillis();
    long due =
        last.nanos() + Math.min(MILLISECONDS.toNanos(retryMillis), deadline() - last.nanos());
    boolean tooLate = due - deadline() >= 0 || System.nanoTime() - deadline() >= 0;
    boolean mayReconnect = reconnects > 0 && !(tooLate && last.failure() != null);
    if (!mayReconnect || loadEndsBefore(earlier(due, until))) {
      finish(last.nanos(), connection.hasStream() ? loss() : last.failure());
    } else if (due - until > 0) {
      return false;
    } else if (tooLate) {
      finish(deadline(), timedOut(limit));
    } else {
      reconnect(last);
    }
    return true;
  }

  /** Returns the loss of the connection, if any, which the state then need not report. */
  private @Nullable IOException loss() {
    return state.isLost() ? state.failure() : null;
  }

  /** Waits until an instant, and tells whether the load ended first. */
  private boolean loadEndsBefore(long nanos) throws InterruptedException {
    CompletableFuture<Boolean> timer =
        Waits.completeAfter(nanos - System.nanoTime(), new CompletableFuture<>(), false);
    CompletableFuture<Boolean> ended = timer.applyToEither(loadEnd, either -> loadEnd.isDone());
    try {
      return isIdle ? ClientIteration.of(state.iteration()).pauseUntil(ended) : ended.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } finally {
      timer.complete(false); // ends its thread
    }
  }

  private void reconnect(End last) throws IOException, InterruptedException {
    countIncomplete(last);
    if (connection.hasStream() && state.isLost()) {
      recordStream(last.nanos(), loss());
    }
    reconnects--;
    end = null;
    finished = true; // if the call is interrupted
    try {
      connection.resume(last.parser().lastId(), reconnects == 0);
    } catch (IOException e) {
      if (EventCall.isRejection(e) || reconnects == 0) {
        recordSilence(earlier(System.nanoTime(), deadline()));
        finish(System.nanoTime(), e);
      }
      end = new End(earlier(System.nanoTime(), deadline()), last.parser(), e);
    }
    finished = false;
    if (endsWithLoad && loadEnd.isDone()) {
      state.closed();
    }
  }

  private void close() throws IOException {
    connection.recordUntilHeaders();
    if (finished) {
      return;
    }
    End last = end;
    if (last != null && state.isLost()) {
      finished = true;
      failure = last.failure(); // the state throws it
      recordOutage();
      recordStream(last.nanos(), failure);
    } else {
      long now = System.nanoTime();
      finish(last != null ? last.nanos() : limit.isNormal() ? earlier(now, deadline()) : now, null);
    }
  }

  /** Ends the stream, records its outcome, and throws that if it is a failure. */
  private void finish(long nanos, @Nullable IOException cause) throws IOException {
    finished = true;
    connection.stop();
    state.closed();
    connection.reportFailure();
    End last = end;
    if (last != null) {
      countIncomplete(last);
      recordOutage();
    } else if (connection.hasStream()) {
      recordSilence(nanos);
    }
    failure =
        cause == null && lacksEvents()
            ? new EOFException(
                state.name() + " had no event; call allowEmpty() if that is expected")
            : cause;
    connection.recordUntil(nanos, failure);
    recordStream(nanos, failure);
    if (failure != null) {
      throw failure;
    }
  }

  /** Records the silence of a stream that ends while it has yet to reconnect. */
  private void recordOutage() {
    if (reconnects > 0) {
      recordSilence(earlier(System.nanoTime(), deadline()));
    }
  }

  private void recordSilence(long until) {
    Long closed = closedByLoad;
    gaps.closed(state.recorder(), closed == null ? until : earlier(closed, until));
  }

  /** A user that joins just before the load ends may get no event from a healthy server. */
  private boolean lacksEvents() {
    boolean isCutShort = state.isKept() || (followed != null && end == null);
    return gaps.count() == 0 && !allowsEmpty && !isCutShort && !connection.hasOtherContent();
  }

  /** Records the stream's time, unless that only reflects the length of the load. */
  private void recordStream(long nanos, @Nullable IOException cause) {
    if (followed == null && !state.isKept()) {
      ClientIteration.of(state.iteration()).request(name).phase("stream", dueAt, nanos, cause);
    }
  }

  private void countIncomplete(End last) {
    if (connection.hasStream() && last.parser().isInEvent()) {
      state.iteration().count("sse messages incomplete", 1);
    }
  }

  /** Returns the failure of a stream that has reached a limit, if that is one. */
  private @Nullable IOException timedOut(Limit reached) {
    String time = Formats.duration(reached.time());
    if (!reached.isNormal()) {
      return new HttpTimeoutException(
          described("did not end within " + time)
              + "; raise timeout(...), or use endAfter(...) or endWithLoad()");
    }
    return lacksEvents()
        ? new HttpTimeoutException(
            "%s had no event within %s of the start of the call".formatted(state.name(), time))
        : null;
  }

  public String described(String what) {
    return String.format(Locale.ROOT, "%s %s (events: %,d)", state.name(), what, gaps.count());
  }

  private long deadline() {
    return begin + limit.time().toNanos();
  }

  private static long earlier(long one, long other) {
    return one - other < 0 ? one : other;
  }
}
