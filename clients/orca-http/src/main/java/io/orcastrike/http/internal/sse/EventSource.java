package io.orcastrike.http.internal.sse;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Wait;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.internal.BuiltInCounters;
import io.orcastrike.api.internal.Formats;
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
import io.orcastrike.http.internal.sse.LoadEndWatch.Waiting;
import io.orcastrike.http.internal.wire.HttpTimeoutException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Implements an {@code EventStream}, which passes through three stages:
 *
 * <pre>{@code
 *            the response ends
 * Receiving ------------------> Disconnected
 *     |     <------------------      |
 *     |          reconnect           |
 *     +--------> Finished <----------+
 * }</pre>
 *
 * <p>The stage is only part of the state. The {@link ConversationState} knows whether the
 * conversation is open, and the {@link EventCall} whether the latest response was a stream. The
 * {@link StreamLimit}, the {@link LoadEndWatch} and the {@link Reconnects} decide when the stream
 * finishes, and whether it reconnects first.
 *
 * <p>The reading thread only buffers events and reports the end of the response. Every other change
 * happens on the test's thread: when it closes the stream, or finds no event and calls {@link
 * #advance}. So the test gets the buffered events before it learns of an end.
 *
 * <p>Used by one thread at a time. Instants are by {@link System#nanoTime()}.
 *
 * @param <E> the type of the events
 */
public final class EventSource<E> {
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
  private final LoadEndWatch loadEnd;
  private final Reconnects reconnects = new Reconnects();
  private final AtomicReference<Stage> stage = new AtomicReference<>(new Receiving());
  private volatile StreamLimit limit = StreamLimit.none(begin);
  private boolean allowsEmpty;

  /** How the last response that was a stream ended, once a reconnect has followed it. */
  private @Nullable End lastStreamEnd;

  private sealed interface Stage {}

  /**
   * The latest call is under way. The conversation may be closed all the same: by {@code endAfter},
   * by the end of the load, or because the call has opened no stream.
   */
  private record Receiving() implements Stage {}

  /** The response has ended or was lost, or an attempt to reconnect got no response. */
  private record Disconnected(End end) implements Stage {}

  /** Nothing more is sent or recorded. Reading beyond the buffer throws the failure, if any. */
  private record Finished(@Nullable IOException failure) implements Stage {}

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
                Integer.MAX_VALUE,
                Math.max(session.settings().maxBody(), MIN_BUFFER),
                "raise maxBody(...), which is its size, or read the events sooner"));
    this.loadEnd = new LoadEndWatch(state);
    this.connection =
        new EventCall(call, session.client(), state, new Arrivals(), () -> !limit.isNormal());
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

  public void timeout(Duration time) {
    limit = new StreamLimit(begin, time, false);
  }

  public void endAfter(Duration time) {
    limit = new StreamLimit(begin, time, true);
    connection.endNotAwaited();
  }

  public void endWithLoad() {
    connection.endNotAwaited();
    loadEnd.closeWhenReached();
  }

  public void allowEmpty() {
    allowsEmpty = true;
    connection.endNotAwaited();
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
    reconnects.allow(max);
  }

  public Reply response() {
    return connection.response();
  }

  /** Waits for the oldest event; null if the stream has ended normally. */
  public @Nullable E oldest(boolean removes) throws IOException, InterruptedException {
    try {
      return awaitOldest(removes);
    } catch (IOException | InterruptedException | RuntimeException e) {
      connection.streamEnded(System.nanoTime(), e);
      throw e;
    }
  }

  private @Nullable E awaitOldest(boolean removes) throws IOException, InterruptedException {
    loadEnd.applyToIteration();
    StreamLimit read = limitOfRead();
    while (!state.isClosing()) {
      // A step around the reading is waiting for this stream.
      ClientIteration.of(state.iteration()).request(name).mayWait(read.time());
      connection.awaitEvent(read.time());
      Message<E> next = state.buffer().oldest(read.deadline(), removes);
      if (next != null) {
        connection.eventRead(next.arrived());
        return next.content();
      }
      if (isFinished()) {
        break;
      }
      if (!advance(read.deadline(), Waiting.FOR_EVENT)) {
        finishAt(read);
      }
    }
    rethrowFailure();
    return null;
  }

  /** Returns the stream's limit, or the default if nothing else would end a read. */
  private StreamLimit limitOfRead() {
    if (!limit.isNone() || loadEnd.isFollowed()) {
      return limit;
    }
    return StreamLimit.byDefault(state.isKept() ? System.nanoTime() : begin)
        .atLeast(call.request().timeouts().call());
  }

  /** Starts a wait, whose condition passes through the given wrapper. */
  public Wait<E> step(String step, UnaryOperator<Wait.Condition<Message<E>>> wrapper) {
    allowEmpty(); // the wait itself fails if its event does not come
    return new MessageWait<>(state, step, Object::toString) {
      @Override
      protected @Nullable Message<E> take(
          MessageBuffer<E>.Cursor cursor, Condition<Message<E>> wanted, long until)
          throws Exception {
        do {
          Message<E> match = cursor.take(wrapper.apply(wanted), limit.cap(until));
          if (match != null) {
            return match;
          }
          if (stage.get() instanceof Finished finished) {
            if (finished.failure() == null && !state.isClosing()) {
              cursor.requireNoneMissed(described("ended normally"));
            }
            throw new IOException(described("ended without a matching event"), finished.failure());
          }
        } while (advance(until, Waiting.FOR_EVENT));
        return null;
      }
    };
  }

  public void hold() throws IOException, InterruptedException {
    connection.endNotAwaited();
    loadEnd.follow();
    CompletableFuture<Boolean> until = loadEnd.or(limit);
    try {
      while (!isFinished()) {
        state.hold(until);
        if (!advance(limit.deadline(), Waiting.IDLE)) {
          break;
        }
      }
    } finally {
      until.complete(true);
    }
    rethrowFailure();
  }

  /** Reconnects a kept stream that has ended, and tries for at most the default time limit. */
  public void resume() throws IOException, InterruptedException {
    connection.endNotAwaited();
    long until = StreamLimit.byDefault(System.nanoTime()).deadline();
    while (!state.isOpen() && state.isResumable()) {
      if (!advance(until, Waiting.IDLE)) {
        break;
      }
    }
  }

  public String described(String what) {
    return String.format(Locale.ROOT, "%s %s (events: %,d)", state.name(), what, gaps.count());
  }

  private boolean isFinished() {
    return stage.get() instanceof Finished;
  }

  private void rethrowFailure() throws IOException {
    IOException failure = stage.get() instanceof Finished finished ? finished.failure() : null;
    if (failure != null) {
      throw new IOException(failure.getMessage(), failure);
    }
  }

  private boolean canReconnect() {
    boolean mayGoOn = state.isOpen() ? !isFinished() : stage.get() instanceof Disconnected;
    return mayGoOn && reconnects.areLeft() && !limit.isReachedAt(System.nanoTime());
  }

  /**
   * Deals with the reason why a read found nothing, by finishing the stream or by reconnecting.
   *
   * @return false if there is nothing to do before {@code until}
   */
  private boolean advance(long until, Waiting waiting) throws IOException, InterruptedException {
    boolean hasEnded = !state.isOpen(); // first, since the reader changes the stage before it
    Stage current = stage.get();
    long now = System.nanoTime();
    if (hasEnded
        && current instanceof Disconnected(End end)
        && end.nanos() - limit.cap(until) <= 0) {
      return reconnectOrFinish(end, until, waiting);
    }
    if (limit.isReachedAt(now)) {
      finishAt(limit);
    } else if (hasEnded && current instanceof Receiving) {
      finish(now, null);
    }
    return isFinished();
  }

  private boolean reconnectOrFinish(End end, long until, Waiting waiting)
      throws IOException, InterruptedException {
    long due = reconnects.schedule(end, limit);
    boolean isTooLate = limit.isReachedAt(due) || limit.isReachedAt(System.nanoTime());
    // A loss that cannot be repaired in time must not pass as reaching endAfter.
    boolean givesUp = !reconnects.areLeft() || (isTooLate && end.failure() != null);
    if (givesUp || loadEnd.await(StreamLimit.earlier(due, until), waiting)) {
      finish(end.nanos(), connection.hasStream() ? takeLoss() : end.failure());
    } else if (due - until > 0) {
      return false;
    } else if (isTooLate) {
      finishAt(limit);
    } else {
      reconnect(end);
    }
    return true;
  }

  private void reconnect(End end) throws IOException, InterruptedException {
    if (connection.hasStream()) {
      lastStreamEnd = end;
    }
    countIncomplete(end);
    if (connection.hasStream() && state.isLost()) {
      recordStream(end.nanos(), takeLoss());
    }
    reconnects.useOne();
    boolean isLast = !reconnects.areLeft();
    stage.set(new Receiving());
    try {
      connection.resume(end.parser().lastId(), isLast);
      if (!connection.hasStream() && lastStreamEnd != null) {
        // No more is coming, so the answer ended, or broke off, before the delay.
        connection.lastResponseEnded(lastStreamEnd);
      }
    } catch (IOException e) {
      long now = System.nanoTime();
      if (isLast || EventCall.isRejection(e)) {
        recordSilence(limit.cap(now));
        finish(now, e);
      } else {
        stage.set(new Disconnected(new End(limit.cap(now), end.parser(), e)));
      }
    } catch (InterruptedException | RuntimeException | Error e) {
      stage.set(new Finished(null));
      throw e;
    }
    loadEnd.applyToConnection();
  }

  /** Returns the loss of the connection, if any, which the state then need not report. */
  private @Nullable IOException takeLoss() {
    return state.isLost() ? state.failure() : null;
  }

  private void close() throws IOException {
    if (state.isLost() && stage.get() instanceof Disconnected(End end)) {
      connection.lastResponseEnded(end);
    }
    connection.endNotAwaited();
    long now = System.nanoTime();
    switch (stage.get()) {
      case Receiving() -> finish(limit.isNormal() ? limit.cap(now) : now, null);
      case Disconnected(End end) when state.isLost() -> {
        stage.set(new Finished(end.failure())); // the conversation throws it
        recordOutage();
        recordStream(end.nanos(), end.failure());
      }
      case Disconnected(End end) -> finish(end.nanos(), null);
      case Finished _ -> {}
    }
  }

  /** Finishes a stream that has reached a limit. */
  private void finishAt(StreamLimit reached) throws IOException {
    finish(reached.deadline(), timedOut(reached));
  }

  /** Ends the stream, records its outcome, and throws that if it is a failure. */
  private void finish(long nanos, @Nullable IOException cause) throws IOException {
    connection.stop();
    state.closed();
    Stage last = stage.getAndSet(new Finished(null));
    connection.reportFailure();
    if (last instanceof Disconnected(End end)) {
      countIncomplete(end);
      recordOutage();
    } else if (connection.hasStream()) {
      recordSilence(nanos);
    }
    IOException failure =
        cause == null && lacksEvents(last)
            ? new EOFException(
                state.name() + " had no event; call allowEmpty() if that is expected")
            : cause;
    connection.streamEnded(nanos, failure);
    recordStream(nanos, failure);
    if (failure != null) {
      stage.set(new Finished(failure));
      throw failure;
    }
  }

  /** Returns the failure of a stream that has reached a limit, if that is one. */
  private @Nullable IOException timedOut(StreamLimit reached) {
    String time = Formats.duration(reached.time());
    if (!reached.isNormal()) {
      return new HttpTimeoutException(
          described("did not end within " + time)
              + "; raise timeout(...), or use endAfter(...) or endWithLoad()");
    }
    return lacksEvents(stage.get())
        ? new HttpTimeoutException(
            "%s had no event within %s of the start of the call".formatted(state.name(), time))
        : null;
  }

  /** A user that joins just before the load ends may get no event from a healthy server. */
  private boolean lacksEvents(Stage last) {
    boolean isCutShort = state.isKept() || (loadEnd.isFollowed() && last instanceof Receiving);
    return gaps.count() == 0 && !allowsEmpty && !isCutShort && !connection.hasOtherContent();
  }

  /** Records the silence of a stream that ends while it has yet to reconnect. */
  private void recordOutage() {
    if (reconnects.areLeft()) {
      recordSilence(limit.cap(System.nanoTime()));
    }
  }

  private void recordSilence(long until) {
    gaps.closed(state.recorder(), loadEnd.cap(until));
  }

  /** Records the stream's time, unless that only reflects the length of the load. */
  private void recordStream(long nanos, @Nullable IOException cause) {
    if (!loadEnd.isFollowed() && !state.isKept()) {
      ClientIteration.of(state.iteration()).request(name).phase("stream", dueAt, nanos, cause);
    }
  }

  private void countIncomplete(End end) {
    if (connection.hasStream() && end.parser().isInEvent()) {
      state.iteration().count(BuiltInCounters.INCOMPLETE_EVENTS, 1);
    }
  }

  /** All that runs on the reading thread. */
  private final class Arrivals implements EventReader.Listener {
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
      } catch (InterruptedException _) {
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
        disconnect(last);
        state.ended("end of stream", () -> new EOFException(described("has ended")));
      } else {
        IOException loss = new IOException(described("broke") + ": " + cause.getMessage(), cause);
        disconnect(new End(last.nanos(), last.parser(), loss));
        state.lost(reason(cause), () -> loss);
      }
    }

    private void disconnect(End end) {
      stage.updateAndGet(current -> current instanceof Finished ? current : new Disconnected(end));
    }

    /** Tells whether the test had ended the stream by then, or it has reached {@code endAfter}. */
    private boolean isOver(long nanos) {
      if (limit.isNormal() && nanos - limit.deadline() > 0) {
        state.closed();
      }
      return !state.isOpen();
    }

    /** Leaves out the addresses and counts that would give each loss a reason of its own. */
    private static String reason(IOException failure) {
      return switch (failure) {
        case HttpTimeoutException _ -> "silent or open for longer than a timeout of the test";
        case EOFException _ -> "connection closed";
        default ->
            String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure).getMessage());
      };
    }
  }
}
