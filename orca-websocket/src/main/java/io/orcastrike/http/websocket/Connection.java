package io.orcastrike.http.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.compression.DecompressionException;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtension;
import io.orcastrike.api.DroneContext;
import io.orcastrike.http.internal.wire.ExchangePhase;
import io.orcastrike.http.internal.wire.Http2Connector;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An upgraded connection. A virtual thread reads it, and never waits for a write.
 *
 * <p>Safe for use by many threads.
 */
final class Connection {
  static final int NORMAL = 1000;
  static final int PROTOCOL_ERROR = 1002;
  private static final int NO_CODE = 1005;
  private static final int LOST = 1006;
  private static final int TOO_BIG = 1009;

  /** The read buffer starts small, as there may be tens of thousands. */
  private static final int SMALL = 512;

  /** The most bytes in one read or write. The JDK copies them to a buffer that it retains. */
  private static final int LARGE = 64 * 1024;

  private static final Duration MAX_CLOSE_REPLY = Duration.ofSeconds(1);

  final String name;
  final Settings settings;
  final Inbox inbox;
  private final DroneContext drone;
  private final SocketChannel channel;
  private final byte[] unread;
  private final Queue<Object> decoded = new ConcurrentLinkedQueue<>();
  private final FrameCodec codec;
  private final Thread reader = Thread.ofVirtual().name("orca-websocket").unstarted(this::read);
  private final ReentrantLock writing = new ReentrantLock();
  private final AtomicBoolean flushDue = new AtomicBoolean();
  private final AtomicBoolean closeSent = new AtomicBoolean();
  private final AtomicReference<@Nullable End> end = new AtomicReference<>();
  private final List<Heartbeat> heartbeats = new CopyOnWriteArrayList<>();
  private volatile Receiver receiver = this::deliver;
  private volatile long lastRead = System.nanoTime();

  /** When the current write, or the reply to a close frame, is overdue; 0 if there is none. */
  private volatile long writeDue;

  private volatile long closeDue;

  /** Whether the test has been told that the connection ended. */
  private volatile boolean reported;

  /** Whether a session is open on it, which makes any close by the server a failure. */
  volatile boolean inSession;

  /** Takes a string or a byte array, on the reading thread. */
  interface Receiver {
    void receive(Object content, int size, long arrived);
  }

  private record End(int code, String reason, String received, boolean isNormal) {}

  Connection(
      String name,
      Http2Connector.Transport transport,
      @Nullable WebSocketExtension deflate,
      Settings settings,
      DroneContext drone) {
    this.name = name;
    this.settings = settings;
    this.drone = drone;
    this.inbox = new Inbox(settings);
    this.channel = transport.channel();
    this.unread = transport.unread();
    this.codec = new FrameCodec(transport.tls(), deflate, settings.maxMessage(), decoded);
  }

  void start() {
    Duration ping = settings.pingInterval();
    if (ping != null) {
      keepAlive("pong", ping, PingWebSocketFrame::new, ping.plus(settings.timeout()));
    }
    reader.start();
  }

  void receiveWith(Receiver next) {
    receiver = next;
  }

  /**
   * Sends a frame at an interval, and fails if the server stays silent.
   *
   * @param interval zero sends nothing
   * @param maxSilence zero for no limit
   */
  void keepAlive(
      String awaited, Duration interval, Supplier<WebSocketFrame> frame, Duration maxSilence) {
    heartbeats.add(new Heartbeat(awaited, interval, frame, maxSilence));
  }

  static WebSocketFrame frame(boolean isText, byte[] content) {
    ByteBuf bytes = Unpooled.wrappedBuffer(content);
    return isText ? new TextWebSocketFrame(bytes) : new BinaryWebSocketFrame(bytes);
  }

  /** Sends a message. Blocks until the operating system has taken it, except in a listener. */
  void send(boolean isText, byte[] content) throws IOException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("interrupted before sending to " + name);
    }
    if (isEnded() || closeSent.get()) {
      throw failure();
    }
    if (isReader()) {
      sendLater(frame(isText, content));
    } else {
      codec.encode(frame(isText, content));
      if (!flush()) {
        if (Thread.interrupted()) {
          throw new InterruptedException("interrupted while sending to " + name);
        }
        throw failure();
      }
    }
    drone.count("websocket messages sent", 1);
  }

  private void sendLater(WebSocketFrame frame) {
    int backlog = codec.encode(frame);
    if (backlog > Math.max(settings.bufferBytes(), LARGE) && writeDue != 0) {
      fail(0, "cannot send: the server does not read", "");
    } else if (flushDue.compareAndSet(false, true)) {
      Thread.startVirtualThread(
          () -> {
            writing.lock();
            try {
              flushDue.set(false);
              flush();
            } finally {
              writing.unlock();
            }
          });
    }
  }

  /** Writes all that is encoded. Returns false if the connection has broken. */
  private boolean flush() {
    writing.lock(); // its holder is bounded by writeDue
    try {
      ByteBuf bytes = codec.takeUnsent();
      if (bytes == null) {
        return channel.isOpen();
      }
      while (bytes.isReadable()) {
        writeDue = System.nanoTime() + settings.timeout().toNanos();
        int count = Math.min(bytes.readableBytes(), LARGE);
        bytes.skipBytes(channel.write(bytes.nioBuffer(bytes.readerIndex(), count)));
      }
      bytes.release();
      return true;
    } catch (IOException e) {
      awaitCloseFrame();
      lost(e);
      return false;
    } finally {
      writeDue = 0;
      writing.unlock();
    }
  }

  /** A server that rejects a message often says why just before the write fails. */
  private void awaitCloseFrame() {
    try {
      if (!isEnded()) {
        reader.join(MAX_CLOSE_REPLY.toMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void read() {
    try {
      ByteBuffer buffer = ByteBuffer.allocate(SMALL).limit(0);
      codec.decodePlain(unread, unread.length);
      boolean open = codec.decode(buffer);
      while (dispatch() && open) {
        if (buffer.limit() == buffer.capacity() && buffer.capacity() < LARGE) {
          buffer = ByteBuffer.allocate(2 * buffer.capacity());
        }
        open = channel.read(buffer.clear()) >= 0;
        lastRead = System.nanoTime();
        open &= codec.decode(buffer.flip());
      }
      fail(LOST, "lost (code 1006): the server closed the connection without a close frame", "");
    } catch (IOException e) {
      lost(e);
    } catch (RuntimeException | Error e) {
      listenerFailed(e);
    } finally {
      inbox.end();
      finish();
    }
  }

  /** Sends a last close frame, within the time that {@link #tick} allows, and frees everything. */
  private void finish() {
    End reason = end.get();
    if (reason != null && reason.code() != LOST && closeSent.compareAndSet(false, true)) {
      closeDue = System.nanoTime() + MAX_CLOSE_REPLY.toNanos();
      boolean hasCode = reason.code() != 0 && reason.code() != NO_CODE;
      codec.encode(closeFrame(hasCode ? reason.code() : NORMAL));
      flush();
    }
    closeChannel();
    codec.close();
  }

  private static WebSocketFrame closeFrame(int code) {
    return new CloseWebSocketFrame(true, 0, Unpooled.copyShort(code));
  }

  /** Handles what was decoded. Returns false once the connection has ended. */
  private boolean dispatch() {
    for (Object next; !isEnded() && (next = decoded.poll()) != null; ) {
      if (next instanceof WebSocketFrame frame) {
        handle(frame);
        frame.release();
      } else {
        reject((Throwable) next);
      }
    }
    return !isEnded();
  }

  private void handle(WebSocketFrame frame) {
    ByteBuf content = frame.content();
    switch (frame) {
      case TextWebSocketFrame text -> receive(content.toString(UTF_8), content.readableBytes());
      case BinaryWebSocketFrame binary ->
          receive(ByteBufUtil.getBytes(content), content.readableBytes());
      case PingWebSocketFrame ping -> {
        if (!closeSent.get()) {
          sendLater(new PongWebSocketFrame(content.copy()));
        }
      }
      case CloseWebSocketFrame close -> {
        int code = close.statusCode() < 0 ? NO_CODE : close.statusCode();
        String why = close.reasonText().isEmpty() ? "" : ": " + close.reasonText();
        boolean isNormal = (code == NORMAL || code == NO_CODE) && !inSession;
        end(new End(code, "closed by the server with code " + code + why, "", isNormal));
      }
      default -> {} // a pong only shows that the server is alive
    }
  }

  private void receive(Object content, int size) {
    drone.count("websocket messages received", 1);
    receiver.receive(content, size, lastRead);
  }

  /** Puts a message into the inbox, and ends the connection if that is full. */
  void deliver(Object content, int size, long arrived) {
    if (!inbox.add(content, size, arrived) && !closeSent.get()) {
      end(
          0,
          String.format(
              Locale.ROOT,
              "closed because its buffer is full (limit %,d messages or %,d bytes); await the"
                  + " messages, give them to a listener, or raise buffer(...)",
              settings.bufferMessages(),
              settings.bufferBytes()),
          "");
    }
  }

  private void reject(Throwable error) {
    int code =
        error instanceof CorruptedWebSocketFrameException corrupt
            ? corrupt.closeStatus().code()
            : PROTOCOL_ERROR;
    if (code == TOO_BIG
        || error instanceof TooLongFrameException
        || (error instanceof DecompressionException
            && String.valueOf(error.getMessage()).contains("maximum size"))) {
      tooBig();
    } else {
      end(code, "closed because the server sent an invalid frame: " + error.getMessage(), "");
    }
  }

  void tooBig() {
    end(
        TOO_BIG,
        String.format(
            Locale.ROOT,
            "closed because a message exceeds %,d bytes; raise maxMessage(...)",
            settings.maxMessage()),
        "");
  }

  void listenerFailed(Throwable cause) {
    boolean isLateReply = closeSent.get() && cause instanceof WebSocketException;
    if (!isLateReply) {
      fail(0, "closed because a listener failed: " + cause, "");
    }
  }

  private void lost(IOException cause) {
    String why = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    fail(LOST, "lost (code 1006): " + why, "");
  }

  /** Ends the connection from the reading thread, which then sends a close frame. */
  void end(int code, String reason, String received) {
    end(new End(code, reason, received, false));
  }

  private void end(End first) {
    if (end.compareAndSet(null, first) && !first.isNormal()) {
      drone.count("websocket connections failed", 1);
    }
  }

  private void fail(int code, String reason, String received) {
    end(code, reason, received);
    if (!isReader()) {
      closeChannel();
    }
  }

  /** Closes the connection at once, which is no failure of the server. */
  void abort() {
    end(new End(NORMAL, "is closed", "", true));
    closeChannel();
  }

  private void closeChannel() {
    try {
      channel.close();
    } catch (IOException e) {
      // it is of no use either way
    }
  }

  /** Performs the closing handshake, within the timeout. */
  void close() {
    if (!isEnded() && !Thread.currentThread().isInterrupted()) {
      if (closeSent.compareAndSet(false, true)) {
        sendLater(closeFrame(NORMAL));
      }
      if (isReader()) {
        return;
      }
      try {
        if (!reader.join(settings.timeout())) {
          fail(LOST, "did not answer the close frame within " + timeout(), "");
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    if (!isEnded()) {
      abort();
    }
  }

  /** Enforces deadlines and sends heartbeats. Returns false once everything is freed. */
  boolean tick(long now) {
    if (isPast(closeDue, now)) {
      closeChannel();
    } else if (isPast(writeDue, now)) {
      fail(0, "timed out after " + timeout() + " while sending: the server does not read", "");
    } else if (!isEnded() && !closeSent.get()) {
      heartbeats.forEach(each -> each.tick(now));
    }
    return reader.isAlive();
  }

  private static boolean isPast(long due, long now) {
    return due != 0 && now - due > 0;
  }

  private String timeout() {
    return ExchangePhase.text(settings.timeout());
  }

  boolean isReader() {
    return Thread.currentThread().equals(reader);
  }

  boolean isEnded() {
    return end.get() != null;
  }

  /** Returns the exception that tells the test why the connection has ended. */
  WebSocketException failure() {
    End reason = end.get();
    if (reason == null) {
      return new WebSocketException(name + " is closed", NORMAL, "");
    }
    reported |= !isReader();
    return new WebSocketException(name + " " + reason.reason(), reason.code(), reason.received());
  }

  /** Throws if the connection has failed and the test has not been told. */
  void reportFailure() throws WebSocketException {
    End reason = end.get();
    if (reason != null && !reason.isNormal() && !reported) {
      throw failure();
    }
  }

  private final class Heartbeat {
    private final String awaited;
    private final long interval;
    private final Supplier<WebSocketFrame> frame;
    private final Duration maxSilence;
    private long lastSent = System.nanoTime();

    Heartbeat(
        String awaited, Duration interval, Supplier<WebSocketFrame> frame, Duration maxSilence) {
      this.awaited = awaited;
      this.interval = interval.toNanos();
      this.frame = frame;
      this.maxSilence = maxSilence;
    }

    void tick(long now) {
      if (!maxSilence.isZero() && now - lastRead > maxSilence.toNanos()) {
        String silence = ExchangePhase.text(maxSilence);
        fail(LOST, "lost (code 1006): no %s or message for %s".formatted(awaited, silence), "");
      } else if (interval > 0 && now + WebSockets.TICK.toNanos() - lastSent > interval) {
        lastSent = now; // early rather than late
        sendLater(frame.get());
      }
    }
  }
}
