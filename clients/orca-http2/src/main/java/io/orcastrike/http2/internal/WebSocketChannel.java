package io.orcastrike.http2.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.EncoderException;
import io.netty.handler.codec.MessageAggregationException;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.compression.DecompressionException;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.orcastrike.http.internal.wire.Http2Connector.Transport;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The frames of a WebSocket, on an event loop. It exposes none of Netty's types, so orca-websocket
 * needs no Netty of its own.
 *
 * <p>Safe for use by many threads.
 */
@SuppressWarnings("FutureReturnValueIgnored") // failures reach the handler
public final class WebSocketChannel {
  // Close codes of RFC 6455, section 7.4.1.
  public static final int NORMAL = 1000;
  public static final int PROTOCOL_ERROR = 1002;
  public static final int NO_CODE = 1005;
  public static final int LOST = 1006;
  public static final int INVALID_TEXT = 1007;
  public static final int TOO_BIG = 1009;

  /** All that is read at once is inflated at once, to up to a thousand times its size. */
  private static final int MAX_COMPRESSED_READ = 4 * 1024;

  private final Channel channel;
  private final Transport transport;

  // Used on the loop only.
  private final List<Future<?>> timers = new ArrayList<>();
  private long lastRead = System.nanoTime();
  private boolean closeSent;

  /** Is called on the loop, and must not block. Several ends may be reported. */
  public interface Events {
    /** Takes a string or a byte array, which arrived at that {@link System#nanoTime()}. */
    void onMessage(Object content, int size, long arrived);

    /** Reports the server's close frame. */
    void onClose(int code, String reason);

    /** Reports a violation of the protocol or of the size limit, with the code to close with. */
    void onInvalid(int code, String why);

    /** Reports that the connection has ended or failed. */
    void onBroken(String why);

    /** Reports a failure that neither the server nor the network has caused. */
    void onError(Throwable cause);
  }

  private WebSocketChannel(Transport transport, @Nullable Deflate deflate, int maxMessage) {
    this.transport = transport;
    channel = new NioSocketChannel(transport.channel());
    // A server that rejects a message often says why just before the write fails.
    channel.config().setAutoClose(false).setAutoRead(false);
    if (deflate != null) {
      channel.config().setRecvByteBufAllocator(new FixedRecvByteBufAllocator(MAX_COMPRESSED_READ));
    }
    if (transport.tls() != null) {
      channel.pipeline().addLast(new TlsHandler(transport.tls()));
    }
    addCodec(channel.pipeline().addLast(new Reads()), deflate, maxMessage);
    channel.closeFuture().addListener(_ -> transport.release());
  }

  /**
   * Takes over an upgraded connection. Call {@link #start} next.
   *
   * @param maxMessage in bytes, after inflation
   */
  public static WebSocketChannel open(
      NettyEngine engine, Transport transport, @Nullable Deflate deflate, int maxMessage)
      throws IOException {
    var loop = engine.nextLoop();
    try {
      // On the loop, since Netty caches for each thread what it finds out about handlers.
      return CompletableFuture.supplyAsync(
              () -> {
                WebSocketChannel made = new WebSocketChannel(transport, deflate, maxMessage);
                loop.register(made.channel).syncUninterruptibly(); // immediate, on the loop itself
                return made;
              },
              loop)
          .join();
    } catch (CompletionException | RejectedExecutionException e) {
      throw new IOException("the connection or its client was closed during the handshake", e);
    }
  }

  /** Loads the codec, which would otherwise hold up a loop during the load. */
  public static void warmUp(NettyEngine engine) {
    Runnable echo =
        () -> {
          EmbeddedChannel trial = new EmbeddedChannel();
          addCodec(trial.pipeline(), null, 1);
          trial.writeOutbound(frame(true, new byte[1]));
          trial.writeInbound(Unpooled.wrappedBuffer(new byte[] {(byte) 0x81, 1, 0}));
          trial.finishAndReleaseAll();
        };
    CompletableFuture.runAsync(echo, engine.nextLoop()).join();
  }

  private static void addCodec(ChannelPipeline pipeline, @Nullable Deflate deflate, int max) {
    pipeline.addLast(
        new WebSocket13FrameEncoder(true),
        new WebSocket13FrameDecoder(
            WebSocketDecoderConfig.newBuilder()
                .expectMaskedFrames(false)
                .allowExtensions(deflate != null)
                .maxFramePayloadLength(Math.max(max, 125)) // fits any control frame
                .closeOnProtocolViolation(false)
                .build()));
    if (deflate != null) {
      deflate.addTo(pipeline);
    }
    pipeline.addLast(new WebSocketFrameAggregator(max));
  }

  /** Begins to read. */
  public void start(Events events) {
    onLoop(
        () -> {
          channel.pipeline().addLast(new Frames(events));
          channel.config().setAutoRead(true);
          // What arrived with the handshake causes no read: some is decrypted, and some is not.
          channel
              .pipeline()
              .context(Reads.class)
              .fireChannelRead(Unpooled.wrappedBuffer(transport.unread()));
          channel.pipeline().fireChannelRead(Unpooled.EMPTY_BUFFER);
        });
  }

  /**
   * Sends a message, which is not copied. If Netty's write buffer is full, this waits until the
   * message is written.
   *
   * @return false if that wait timed out
   * @throws ClosedChannelException if that write failed; the end is reported as an event
   */
  public boolean send(boolean isText, byte[] content, Duration timeout)
      throws InterruptedException, ClosedChannelException {
    boolean fits = content.length < channel.bytesBeforeUnwritable();
    var write = channel.writeAndFlush(frame(isText, content));
    if (!fits && !write.await(timeout.toNanos(), NANOSECONDS)) {
      return false;
    }
    if (write.cause() != null) {
      throw new ClosedChannelException();
    }
    return true;
  }

  private static WebSocketFrame frame(boolean isText, byte[] content) {
    ByteBuf bytes = Unpooled.wrappedBuffer(content);
    return isText ? new TextWebSocketFrame(bytes) : new BinaryWebSocketFrame(bytes);
  }

  /** Sends a text at an interval, or a ping if it is null. */
  public void sendEvery(Duration interval, byte @Nullable [] text) {
    every(
        interval,
        () -> {
          if (channel.isWritable()) {
            channel.writeAndFlush(text == null ? new PingWebSocketFrame() : frame(true, text));
          }
        });
  }

  /** Runs an action on the loop if nothing arrives for so long. It is up to a tenth late. */
  public void onSilence(Duration limit, Runnable action) {
    every(
        limit.dividedBy(10),
        () -> {
          if (channel.config().isAutoRead() && System.nanoTime() - lastRead > limit.toNanos()) {
            action.run();
          }
        });
  }

  private void every(Duration interval, Runnable task) {
    long nanos = interval.toNanos();
    onLoop(
        () -> timers.add(channel.eventLoop().scheduleAtFixedRate(task, nanos, nanos, NANOSECONDS)));
  }

  /** Stops reading after the current read. Called on the loop. */
  public void pause() {
    channel.config().setAutoRead(false);
  }

  /** Reads again. */
  public void resume() {
    onLoop(
        () -> {
          lastRead = System.nanoTime();
          channel.config().setAutoRead(true);
        });
  }

  /** Stops the timers and sends a last text, or the close frame if it is null. Never waits. */
  public void sendLast(byte @Nullable [] text) {
    onLoop(() -> writeLast(text == null ? closeFrame(NORMAL) : frame(true, text)));
  }

  /** Closes the channel, after a close frame if none was sent and that needs no wait. */
  public void close(int code) {
    onLoop(
        () -> {
          writeLast(closeFrame(code));
          channel.close();
        });
  }

  private void writeLast(WebSocketFrame frame) {
    stopTimers();
    channel.writeAndFlush(frame);
  }

  private void stopTimers() {
    timers.forEach(timer -> timer.cancel(false));
  }

  private static WebSocketFrame closeFrame(int code) {
    return new CloseWebSocketFrame(true, 0, Unpooled.copyShort(code));
  }

  private void onLoop(Runnable task) {
    try {
      channel
          .eventLoop()
          .execute(
              () -> {
                if (channel.isOpen()) {
                  task.run();
                }
              });
    } catch (RejectedExecutionException _) {
      // the loop has ended, which has closed the channel
    }
  }

  /** Times reads, and keeps decoders from asking for more while reading is paused. */
  private final class Reads extends ChannelDuplexHandler {
    @Override
    public void channelRead(ChannelHandlerContext ctx, Object bytes) {
      lastRead = System.nanoTime();
      ctx.fireChannelRead(bytes);
    }

    @Override
    public void read(ChannelHandlerContext ctx) {
      if (channel.config().isAutoRead()) {
        ctx.read();
      }
    }
  }

  private final class Frames extends ChannelDuplexHandler {
    private final Events events;
    private final ChannelFutureListener written;

    /** Only the latest ping needs an answer (RFC 6455, section 5.5.3). */
    private byte @Nullable [] unanswered;

    Frames(Events events) {
      this.events = events;
      // Any other failure is the connection's, and shows when it is read.
      written =
          write -> {
            if (write.cause() instanceof EncoderException) {
              events.onError(write.cause());
            } else if (write.cause() instanceof SSLException) {
              events.onBroken(describe(write.cause()));
            }
          };
      channel
          .closeFuture()
          .addListener(
              _ -> {
                stopTimers();
                events.onBroken("the server closed the connection without a close frame");
              });
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object frame, ChannelPromise promise) {
      if (closeSent) {
        ((WebSocketFrame) frame).release();
        promise.setFailure(new ClosedChannelException());
      } else {
        closeSent = frame instanceof CloseWebSocketFrame;
        ctx.write(frame, promise.addListener(written));
      }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object frame) {
      ByteBuf content = ((WebSocketFrame) frame).content();
      try {
        switch (frame) {
          case TextWebSocketFrame _ -> onText(content);
          case BinaryWebSocketFrame _ ->
              events.onMessage(ByteBufUtil.getBytes(content), content.readableBytes(), lastRead);
          case CloseWebSocketFrame close ->
              events.onClose(
                  close.statusCode() < 0 ? NO_CODE : close.statusCode(), close.reasonText());
          case PingWebSocketFrame _ -> {
            unanswered = ByteBufUtil.getBytes(content);
            answerPing();
          }
          default -> {} // a pong only shows that the server is alive
        }
      } finally {
        content.release();
      }
    }

    /** Decoding replaces invalid bytes, so only a text with that character needs a check. */
    private void onText(ByteBuf content) {
      String text = content.toString(UTF_8);
      if (text.indexOf('\uFFFD') < 0 || ByteBufUtil.isText(content, UTF_8)) {
        events.onMessage(text, content.readableBytes(), lastRead);
      } else {
        events.onInvalid(INVALID_TEXT, "bytes are not UTF-8");
      }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
      onLoop(this::answerPing); // not within the write that has caused the change
    }

    private void answerPing() {
      byte[] ping = unanswered;
      if (ping != null && channel.isWritable()) {
        unanswered = null;
        channel.writeAndFlush(new PongWebSocketFrame(Unpooled.wrappedBuffer(ping)));
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable error) {
      String why = describe(error);
      switch (error) {
        case IOException _ -> events.onBroken(why);
        case PrematureChannelClosureException _ -> events.onBroken(why);
        case CorruptedWebSocketFrameException corrupt ->
            events.onInvalid(corrupt.closeStatus().code(), why);
        case TooLongFrameException _ -> events.onInvalid(TOO_BIG, why);
        case DecompressionException _ when why.contains("maximum size") ->
            events.onInvalid(TOO_BIG, why);
        case CodecException _ -> events.onInvalid(PROTOCOL_ERROR, why);
        case MessageAggregationException _ -> events.onInvalid(PROTOCOL_ERROR, why);
        default -> events.onError(error);
      }
    }

    private static String describe(Throwable error) {
      return Objects.requireNonNullElse(error.getMessage(), error.getClass().getSimpleName());
    }
  }
}
