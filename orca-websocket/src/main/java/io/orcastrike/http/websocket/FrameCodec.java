package io.orcastrike.http.websocket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.compression.DecompressionException;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.Utf8FrameValidator;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtension;
import io.orcastrike.http.internal.socket.ClientSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Converts between frames and the bytes on the wire, TLS included. It works in memory and never
 * blocks, so a stalled write cannot hold up reading.
 *
 * <p>Safe for use by many threads.
 */
@SuppressWarnings("FutureReturnValueIgnored") // failures arrive in exceptionCaught
final class FrameCodec {
  /** Plain arrays, which need neither a pool nor leak detection. */
  private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  private static final int TLS_PIECE = 2 * 1024;

  /** All that is read at once is inflated at once, to up to a thousand times its size. */
  private static final int MAX_COMPRESSED_READ = 4 * 1024;

  private final ReentrantLock lock = new ReentrantLock();
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final Queue<Object> decoded;
  private final boolean inflates;
  private final @Nullable ClientSocket tls;
  private ByteBuffer records = ByteBuffer.allocate(0);
  private @Nullable ByteBuf unsent;

  /**
   * Creates a codec.
   *
   * @param decoded receives whole messages, control frames and errors, on the decoding thread
   */
  FrameCodec(
      @Nullable ClientSocket tls,
      @Nullable WebSocketExtension deflate,
      int maxMessage,
      Queue<Object> decoded) {
    this.tls = tls == null ? null : tls.over(new Records());
    this.decoded = decoded;
    this.inflates = deflate != null;
    channel.config().setAllocator(HEAP);
    ChannelPipeline pipeline = channel.pipeline();
    pipeline.addLast(
        new Output(),
        new WebSocket13FrameEncoder(true),
        new WebSocket13FrameDecoder(
            WebSocketDecoderConfig.newBuilder()
                .expectMaskedFrames(false)
                .allowExtensions(deflate != null)
                .maxFramePayloadLength(Math.max(maxMessage, 125)) // fits any control frame
                .closeOnProtocolViolation(false)
                .build()));
    if (deflate != null) {
      pipeline.addLast(deflate.newExtensionEncoder(), deflate.newExtensionDecoder());
    }
    pipeline.addLast(
        new Utf8FrameValidator(false), new WebSocketFrameAggregator(maxMessage), new Input());
  }

  static WebSocketFrame frame(boolean isText, byte[] content) {
    ByteBuf bytes = Unpooled.wrappedBuffer(content);
    return isText ? new TextWebSocketFrame(bytes) : new BinaryWebSocketFrame(bytes);
  }

  /** Returns how many of the wanted bytes may be decoded at once. */
  int maxRead(int wanted) {
    return inflates ? Math.min(wanted, MAX_COMPRESSED_READ) : wanted;
  }

  static WebSocketFrame closeFrame(int code) {
    return new CloseWebSocketFrame(true, 0, Unpooled.copyShort(code));
  }

  /** Tells whether a message exceeded the limit while it was joined or inflated. */
  static boolean isTooLarge(Throwable error) {
    return error instanceof TooLongFrameException
        || (error instanceof DecompressionException
            && String.valueOf(error.getMessage()).contains("maximum size"));
  }

  /** Decodes bytes that are already decrypted. */
  void decodePlain(byte[] bytes, int count) {
    lock.lock();
    try {
      channel.pipeline().fireChannelRead(HEAP.heapBuffer(count).writeBytes(bytes, 0, count));
    } finally {
      lock.unlock();
    }
  }

  /** Decodes bytes from the wire. Returns false if the server has ended the TLS session. */
  @SuppressWarnings("ByteBufferBackingArray") // the caller allocates it
  boolean decode(ByteBuffer bytes) throws IOException {
    if (tls == null) {
      decodePlain(bytes.array(), bytes.limit());
      return true;
    }
    lock.lock();
    try {
      records = bytes;
      byte[] plain = new byte[bytes.hasRemaining() ? bytes.remaining() : TLS_PIECE];
      int count;
      while ((count = tls.readNow(plain, 0, plain.length)) > 0) {
        decodePlain(plain, count);
      }
      return count == 0;
    } finally {
      lock.unlock();
    }
  }

  /** Encodes a frame, and returns the number of bytes that now wait to be sent. */
  int encode(WebSocketFrame frame) {
    lock.lock();
    try {
      if (channel.isOpen()) {
        channel.pipeline().write(frame, channel.voidPromise());
      }
      return unsent == null ? 0 : unsent.readableBytes();
    } finally {
      lock.unlock();
    }
  }

  /** Removes and returns the bytes that wait to be sent; null if there are none. */
  @Nullable ByteBuf takeUnsent() {
    lock.lock();
    try {
      ByteBuf taken = unsent;
      unsent = null;
      return taken;
    } finally {
      lock.unlock();
    }
  }

  /** Frees the native memory of compression and TLS. */
  void close() {
    lock.lock();
    try {
      channel.pipeline().close();
      channel.runPendingTasks();
      if (tls != null) {
        tls.abort();
      }
    } catch (IOException e) {
      // it is of no use either way
    } finally {
      lock.unlock();
    }
  }

  private void append(byte[] bytes, int from, int length) {
    if (unsent == null) {
      unsent = HEAP.heapBuffer(length);
    }
    unsent.writeBytes(bytes, from, length);
  }

  private final class Output extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise)
        throws IOException {
      ByteBuf buffer = (ByteBuf) message;
      byte[] bytes =
          ByteBufUtil.getBytes(buffer, buffer.readerIndex(), buffer.readableBytes(), false);
      if (tls == null) {
        append(bytes, 0, bytes.length);
      } else {
        tls.write(bytes, 0, bytes.length);
      }
      buffer.release();
    }
  }

  private final class Input extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
      decoded.add(frame);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable error) {
      decoded.add(error);
    }
  }

  /** The transport of the TLS session. */
  private final class Records implements ClientSocket {
    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      throw new SSLException("the server renegotiates TLS while a message is being sent");
    }

    @Override
    public int readNow(byte[] into, int from, int length) {
      int count = Math.min(length, records.remaining());
      records.get(into, from, count);
      return count;
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      append(bytes, from, length);
    }

    @Override
    public boolean isQuiet(boolean probe) {
      return !records.hasRemaining();
    }

    @Override
    public void close() {
      // the connection closes the channel
    }
  }
}
