package io.orcastrike.http.websocket;

import static io.orcastrike.http.websocket.FrameCodec.closeFrame;
import static io.orcastrike.http.websocket.FrameCodec.frame;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtension;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.http.internal.socket.Poller;
import io.orcastrike.http.internal.socket.PollerPool;
import io.orcastrike.http.internal.wire.Http2Connector;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * An upgraded connection. A poller reads it along with others, and never waits for a write.
 *
 * <p>Safe for use by many threads.
 */
final class Connection implements Poller.Handler {
  static final int NORMAL = 1000;
  static final int PROTOCOL_ERROR = 1002;
  private static final int NO_CODE = 1005;
  private static final int LOST = 1006;
  private static final int TOO_BIG = 1009;

  /** The read buffer starts small, as there may be tens of thousands. */
  private static final int SMALL = 512;

  /** The most bytes in one read or write. The JDK copies them to a buffer that it retains. */
  private static final int LARGE = 64 * 1024;

  private static final String NO_CLOSE_FRAME =
      "the server closed the connection without a close frame";

  private static final Duration MAX_CLOSE_REPLY = Duration.ofSeconds(1);

  final String name;
  final Settings settings;
  final Inbox inbox;
  private final DroneContext drone;
  private final SocketChannel channel;
  private final byte[] unread;
  private final Queue<Object> decoded = new ConcurrentLinkedQueue<>();
  private final FrameCodec codec;
  private final PollerPool pollers;
  private final Semaphore writable = new Semaphore(0);
  private final CountDownLatch finished = new CountDownLatch(1);
  private final ReentrantLock writing = new ReentrantLock();
  private final AtomicBoolean flushDue = new AtomicBoolean();
  private final AtomicBoolean closeSent = new AtomicBoolean();
  private final AtomicReference<@Nullable End> end = new AtomicReference<>();
  private final List<Heartbeat> heartbeats = new CopyOnWriteArrayList<>();
  private ByteBuffer buffer = ByteBuffer.allocate(SMALL);
  private volatile @Nullable SelectionKey key;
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
      DroneContext drone,
      PollerPool pollers) {
    this.name = name;
    this.pollers = pollers;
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
      keepAlive(
          new Heartbeat("pong", ping, PingWebSocketFrame::new, ping.plus(settings.timeout())));
    }
    try {
      codec.decodePlain(unread, unread.length);
      if (decode(buffer.limit(0))) {
        channel.configureBlocking(false);
        key = pollers.nextOfAnyKind().register(channel, this);
      }
    } catch (IOException e) {
      lost(e);
    }
  }

  void receiveWith(Receiver next) {
    receiver = next;
  }

  void keepAlive(Heartbeat heartbeat) {
    heartbeats.add(heartbeat);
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

  void sendLater(WebSocketFrame frame) {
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
        int written = channel.write(bytes.nioBuffer(bytes.readerIndex(), count));
        bytes.skipBytes(written);
        if (written == 0) {
          awaitWritable();
        }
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

  /** Waits until the channel takes more, or is closed, as it is when the write is overdue. */
  private void awaitWritable() throws IOException {
    SelectionKey registered = key;
    try {
      if (registered != null) {
        registered.interestOpsOr(SelectionKey.OP_WRITE);
        registered.selector().wakeup();
        writable.acquire();
      }
    } catch (CancelledKeyException e) {
      throw new AsynchronousCloseException();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      abort();
      throw new ClosedByInterruptException();
    }
  }

  /** A server that rejects a message often says why just before the write fails. */
  private void awaitCloseFrame() {
    try {
      if (!isEnded()) {
        awaitFinished(MAX_CLOSE_REPLY);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean awaitFinished(Duration max) throws InterruptedException {
    return finished.await(max.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public void serve(SelectionKey ready) {
    if (ready.isWritable()) {
      ready.interestOpsAnd(~SelectionKey.OP_WRITE);
      writable.release();
    }
    if (ready.isReadable() && !read()) {
      ready.interestOpsAnd(~SelectionKey.OP_READ);
    }
  }

  /** Reads what has arrived. Returns false once the connection has ended. */
  private boolean read() {
    try {
      if (buffer.limit() == buffer.capacity() && buffer.capacity() < codec.maxRead(LARGE)) {
        buffer = ByteBuffer.allocate(2 * buffer.capacity());
      }
      if (channel.read(buffer.clear()) < 0) {
        throw new EOFException(NO_CLOSE_FRAME);
      }
      lastRead = System.nanoTime();
      return decode(buffer.flip());
    } catch (IOException e) {
      lost(e);
    } catch (RuntimeException | Error e) {
      listenerFailed(e);
    }
    return !isEnded();
  }

  private boolean decode(ByteBuffer bytes) throws IOException {
    boolean open = codec.decode(bytes);
    if (dispatch() && !open) {
      throw new EOFException(NO_CLOSE_FRAME);
    }
    return !isEnded();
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
    finished.countDown();
  }

  /** Handles what was decoded. Returns false once the connection has ended. */
  private boolean dispatch() {
    for (Object next; (next = decoded.poll()) != null; ) {
      if (isEnded()) {
        decoded.clear();
      } else if (next instanceof WebSocketFrame frame) {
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
    if (code == TOO_BIG || FrameCodec.isTooLarge(error)) {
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

  void lost(IOException cause) {
    String why = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    fail(LOST, "lost (code 1006): " + why, "");
  }

  /** Ends the connection, and sends a close frame in the background. */
  void end(int code, String reason, String received) {
    end(new End(code, reason, received, false));
  }

  private void end(End first) {
    if (end.compareAndSet(null, first)) {
      if (!first.isNormal()) {
        drone.count("websocket connections failed", 1);
      }
      inbox.end();
      Thread.startVirtualThread(this::finish);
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
    writable.release();
    SelectionKey registered = key;
    if (registered != null) {
      registered.selector().wakeup(); // the socket is only released on the next select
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
        if (!awaitFinished(settings.timeout())) {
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
      heartbeats.forEach(each -> each.tick(this, now, lastRead));
    }
    return finished.getCount() > 0;
  }

  private static boolean isPast(long due, long now) {
    return due != 0 && now - due > 0;
  }

  private String timeout() {
    return Formats.duration(settings.timeout());
  }

  boolean isReader() {
    return pollers.isPolling();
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
}
