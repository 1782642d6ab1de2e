package io.orcastrike.http.websocket;

import static io.orcastrike.http2.internal.WebSocketChannel.LOST;
import static io.orcastrike.http2.internal.WebSocketChannel.NORMAL;
import static io.orcastrike.http2.internal.WebSocketChannel.NO_CODE;
import static io.orcastrike.http2.internal.WebSocketChannel.TOO_BIG;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.Tokens;
import io.orcastrike.api.internal.WaitTimes;
import io.orcastrike.api.internal.conversation.ConversationState;
import io.orcastrike.api.internal.conversation.MessageBuffer;
import io.orcastrike.api.internal.conversation.MessageBuffer.Message;
import io.orcastrike.http2.internal.WebSocketChannel;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Joins a channel to its conversation, and decides what each end means. A message is a string, a
 * byte array or a STOMP frame.
 *
 * <p>Safe for use by many threads.
 */
final class Connection implements WebSocketChannel.Events {
  private static final int FIRST_APPLICATION_CODE = 3000;
  private static final End CLOSED = new End(Kind.ASKED_FOR, NORMAL, "", "is closed");

  /** Takes the tokens of the handshake and of sent texts out of what the server says. */
  final UnaryOperator<String> mask;

  final Settings settings;
  final WebSocketChannel channel;
  final ConversationState<Object> state;
  final Listeners listeners = new Listeners(this);
  private final Set<Connection> open;
  private final SentMessages sent = new SentMessages();
  private final CountDownLatch finished = new CountDownLatch(1);
  private final AtomicBoolean hasHeartbeat = new AtomicBoolean();

  /** The end on the wire. The conversation ends when the listeners have caught up with it. */
  private final AtomicReference<@Nullable End> end = new AtomicReference<>();

  private volatile @Nullable StompCodec stomp;
  private volatile @Nullable LastMessage last;
  private volatile boolean saidGoodbye;
  private volatile long answerDeadline;

  /** A write can fail before the end has been read, above all while reading is paused. */
  private volatile boolean writeFailed;

  /** The failure of a listener that was added when the conversation had already ended. */
  private volatile @Nullable End lateFailure;

  private enum Kind {
    ASKED_FOR,
    ENDED,
    LOST,

    /** A listener or the client itself has failed, which is no loss of the target's. */
    ABORTED
  }

  /** Reports group ends by the reason, whereas the message is for the exception. */
  private record End(
      Kind kind,
      int code,
      String reason,
      String message,
      String received,
      @Nullable Throwable cause) {
    End(Kind kind, int code, String reason, String message) {
      this(kind, code, reason, message, "", null);
    }

    /** Returns a loss whose cause lets reports count it among the timeouts. */
    static End timedOut(int code, String reason, String message) {
      return new End(Kind.LOST, code, reason, message, "", new TimeoutException(message));
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record LastMessage(boolean isText, byte[] content) {}

  /** Creates a connection that is in the given set from its start to its end. */
  Connection(
      String name,
      UnaryOperator<String> mask,
      WebSocketChannel channel,
      Settings settings,
      Iteration iteration,
      Set<Connection> open) {
    this.mask = text -> Tokens.maskNamed(text, mask, List.of(), sent.tokens());
    this.channel = channel;
    this.settings = settings;
    this.open = open;
    var buffer =
        new MessageBuffer<Object>(
            settings.bufferMessages(),
            settings.bufferBytes(),
            "raise buffer(...), or give other messages to a listener");
    this.state = new ConversationState<>(iteration, "websocket", mask.apply(name), buffer);
  }

  void start() {
    state.opened();
    state.onClose(this::close);
    open.add(this);
    channel.start(this);
    Duration ping = settings.pingInterval();
    if (ping != null) {
      channel.sendEvery(ping, null);
      limitSilence("pong", ping.plus(settings.timeout()));
    }
  }

  void speak(StompCodec codec) {
    stomp = codec;
  }

  void limitSilence(String awaited, Duration limit) {
    String why = "no %s or message for %s".formatted(awaited, Formats.duration(limit));
    channel.onSilence(limit, () -> end(End.timedOut(LOST, why, "lost (code 1006): " + why)));
  }

  /** Sends a message. Blocks while the server is behind with reading. */
  void send(boolean isText, byte[] content) throws IOException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("interrupted before sending to " + state.name());
    }
    if (!isEnded() && !saidGoodbye) {
      if (isText) {
        sent.add(content);
      }
      try {
        if (channel.send(isText, content, settings.timeout())) {
          state.recorder().sent();
          return;
        }
        String why = "the server does not read";
        end(End.timedOut(0, why, "timed out after " + timeout() + " while sending: " + why));
      } catch (ClosedChannelException _) {
        writeFailed = true; // the end says why
      }
    }
    if (listeners.isCurrentThread()) {
      throw error(CLOSED); // the user has yet to be told
    }
    throw awaitFinished(deadline()) ? state.failure() : error(CLOSED);
  }

  /**
   * Sends a message at an interval, until the end. It is sent as a listener's reply is, so the
   * test's code stays off the event loop, and closing says goodbye after it.
   */
  void sendEvery(Duration interval, boolean isText, Callable<byte[]> content) {
    long nanos = WaitTimes.requireTime("interval", interval).toNanos();
    if (hasHeartbeat.getAndSet(true)) {
      throw new IllegalStateException(
          state.name()
              + " already sends a message at an interval; call sendEvery once, where the socket is"
              + " opened");
    }
    Semaphore turn = new Semaphore(1); // so that messages do not pile up behind a slow one
    Iteration.Action beat =
        () -> {
          if (!state.isClosing() && !isEnded()) {
            try {
              send(isText, content.call());
            } catch (Exception | Error e) {
              failed("sendEvery", e);
            }
          }
          turn.release();
        };
    Thread.startVirtualThread(
        () -> {
          try {
            while (!finished.await(nanos, TimeUnit.NANOSECONDS)) {
              if (turn.tryAcquire()) {
                listeners.first(beat);
              }
            }
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
  }

  @Override
  public void onMessage(Object content, int size, long arrived) {
    if (isEnded()) {
      return;
    }
    state.recorder().received();
    StompCodec codec = stomp;
    if (codec == null) {
      listeners.deliver(new Message<>(content, size, arrived));
    } else {
      codec.receive(content, arrived);
    }
  }

  @Override
  public void onClose(int code, String text) {
    boolean isNormal = settings.closeCodes().contains(code) || (code == NORMAL && stomp == null);
    String message = "closed by the server with code " + code + (text.isEmpty() ? "" : ": " + text);
    if (!isNormal && (code >= FIRST_APPLICATION_CODE || code == NO_CODE)) {
      message += "; if that is a normal end, add acceptCloseCodes(" + code + ")";
    }
    String reason = code == NO_CODE ? "close without a code" : "close code " + code;
    end(new End(unlessClosing(isNormal ? Kind.ENDED : Kind.LOST), code, reason, message));
  }

  @Override
  public void onInvalid(int code, String why) {
    if (code == TOO_BIG) {
      tooBig();
    } else {
      invalid(code, "frame", why, "");
    }
  }

  @Override
  public void onBroken(String why) {
    end(new End(unlessClosing(Kind.LOST), LOST, "no close frame", "lost (code 1006): " + why));
  }

  @Override
  public void onError(Throwable cause) {
    end(new End(Kind.ABORTED, 0, "", "closed because the client failed: " + cause, "", cause));
  }

  void invalid(int code, String what, String why, String received) {
    String message = "closed because the server sent an invalid %s: %s".formatted(what, why);
    end(new End(Kind.LOST, code, "invalid " + what, message, received, null));
  }

  void tooBig() {
    String message =
        String.format(
            Locale.ROOT,
            "closed because a message exceeds %,d bytes; raise maxMessage(...)",
            settings.maxMessage());
    end(new End(Kind.LOST, TOO_BIG, "message too large", message));
  }

  void stompError(StompFrame frame) {
    String message = "closed after a STOMP ERROR: " + frame.header("message").orElse("no message");
    end(new End(Kind.LOST, 0, "STOMP ERROR", message, frame.toString(), null));
  }

  void listenerFailed(Throwable cause) {
    failed("a listener", cause);
  }

  private void failed(String what, Throwable cause) {
    boolean isCausedByEnd =
        (isEnded() || saidGoodbye || writeFailed)
            && (cause instanceof WebSocketException || cause instanceof InterruptedException);
    if (!isCausedByEnd) {
      failListener("closed because " + what + " failed: " + cause, cause);
    }
  }

  private void failListener(String message, @Nullable Throwable cause) {
    End failure = new End(Kind.ABORTED, 0, "", message, "", cause);
    End onWire = end.get();
    if (!state.isOpen()) {
      lateFailure = failure;
    } else if (onWire != null && onWire.kind() == Kind.LOST) {
      state.recorder().lost(onWire.reason()); // its report is dropped with the backlog
    }
    endNow(failure);
  }

  private Kind unlessClosing(Kind kind) {
    return state.isClosing() ? Kind.ASKED_FOR : kind;
  }

  /** Closes the connection without waiting, which is no loss. */
  void abort() {
    endNow(Objects.requireNonNullElse(end.get(), CLOSED));
  }

  private void end(End first) {
    if (end.compareAndSet(null, first)) {
      int code = first.code();
      channel.close(code == 0 || code == NO_CODE || code == LOST ? NORMAL : code);
      listeners.then(() -> report(first));
    }
  }

  /** Ends the conversation ahead of the listeners' backlog. */
  private void endNow(End reason) {
    end(reason);
    report(reason);
    listeners.stop();
  }

  private void report(End reason) {
    switch (reason.kind()) {
      case ASKED_FOR -> state.closed();
      case ENDED -> state.ended(reason.reason(), () -> error(reason));
      case LOST -> state.failed(reason.reason(), () -> error(reason));
      case ABORTED -> state.aborted(() -> error(reason));
    }
    open.remove(this);
    finished.countDown();
  }

  /** Sets a message that closing sends just before the close frame. */
  void endWith(boolean isText, byte[] content) {
    last = new LastMessage(isText, content);
  }

  /** Waits for the listeners, says goodbye, and waits for the server. Each has the timeout. */
  private void close() throws IOException {
    long deadline = deadline();
    try {
      if (listeners.isCurrentThread()) {
        sayGoodbye();
        return;
      }
      listeners.then(this::sayGoodbye); // after their replies to what has arrived
      boolean awaitsAnswer = !awaitFinished(deadline) && saidGoodbye;
      if (awaitsAnswer) {
        deadline = answerDeadline;
        awaitFinished(deadline);
      }
      if (awaitsAnswer && !isEnded() && !listeners.isPaused()) {
        String goodbye = stomp == null ? "the close frame" : "STOMP DISCONNECT or the close frame";
        String message = "did not answer %s within %s".formatted(goodbye, timeout());
        endNow(End.timedOut(LOST, "close not answered", message));
      } else if (!listeners.awaitIdle(deadline)) {
        failListener("closed, but its listeners did not finish within " + timeout(), null);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      abort();
    }
    End failure = lateFailure;
    if (failure != null) {
      throw error(failure);
    }
  }

  private void sayGoodbye() {
    answerDeadline = deadline();
    saidGoodbye = true;
    if (stomp != null && !isEnded()) {
      state.recorder().sent();
    }
    LastMessage message = last;
    if (message != null && !isEnded()) {
      sendWithoutWaiting(message);
    }
    channel.sendLast(stomp == null ? null : StompCodec.disconnect());
  }

  /** The wait for the server's answer to the close frame covers this message too. */
  private void sendWithoutWaiting(LastMessage message) {
    try {
      channel.send(message.isText(), message.content(), Duration.ZERO);
      state.recorder().sent();
    } catch (ClosedChannelException _) {
      writeFailed = true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private long deadline() {
    return System.nanoTime() + settings.timeout().toNanos();
  }

  private boolean awaitFinished(long deadline) throws InterruptedException {
    return finished.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  boolean isEnded() {
    return end.get() != null;
  }

  private WebSocketException error(End reason) {
    return new WebSocketException(
        state.name() + " " + mask.apply(reason.message()),
        reason.code(),
        mask.apply(reason.received()),
        reason.cause());
  }

  private String timeout() {
    return Formats.duration(settings.timeout());
  }
}
