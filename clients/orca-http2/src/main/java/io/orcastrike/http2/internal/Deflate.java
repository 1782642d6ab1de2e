package io.orcastrike.http2.internal;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.MessageToMessageEncoder;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtension;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionData;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionUtil;
import io.netty.handler.codec.http.websocketx.extensions.compression.PerMessageDeflateClientExtensionHandshaker;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * The compression that a WebSocket server has agreed to (RFC 7692).
 *
 * <p>Immutable.
 */
public final class Deflate {
  /** What Chromium offers. */
  public static final String OFFER = "permessage-deflate; client_max_window_bits";

  private static final int LEVEL = 6;
  private static final int MAX_BITS = 15;

  private final WebSocketExtension extension;
  private final int bits;
  private final boolean keepsContext;

  private Deflate(WebSocketExtension extension, Map<String, String> parameters) {
    this.extension = extension;
    String window = parameters.get("client_max_window_bits");
    this.bits = window == null ? MAX_BITS : Integer.parseInt(window);
    this.keepsContext = !parameters.containsKey("client_no_context_takeover");
  }

  /** Reads the server's answer to the offer; null if it does not fit. */
  public static @Nullable Deflate agreed(String header, int maxMessage) {
    List<WebSocketExtensionData> chosen =
        WebSocketExtensionUtil.extractExtensions(header.toLowerCase(Locale.ROOT));
    var offer =
        new PerMessageDeflateClientExtensionHandshaker(
            LEVEL, true, MAX_BITS, true, false, maxMessage);
    try {
      var extension = chosen.size() == 1 ? offer.handshakeExtension(chosen.getFirst()) : null;
      return extension == null ? null : new Deflate(extension, chosen.getFirst().parameters());
    } catch (NumberFormatException _) {
      return null;
    }
  }

  void addTo(ChannelPipeline pipeline) {
    pipeline.addLast(
        bits == MAX_BITS ? extension.newExtensionEncoder() : new SmallWindowEncoder(),
        extension.newExtensionDecoder());
  }

  /**
   * The JDK's deflater has a fixed window, and Netty needs JZlib for any other. This encoder resets
   * the deflater before it has seen more than a window, so nothing can refer further back.
   */
  private final class SmallWindowEncoder extends MessageToMessageEncoder<WebSocketFrame> {
    /** The length of the empty block that ends a flush, which a message leaves out. */
    private static final int TAIL = 4;

    private final Deflater deflater = new Deflater(LEVEL, true);
    private final byte[] piece = new byte[1024];

    @Override
    public boolean acceptOutboundMessage(Object frame) {
      return (frame instanceof TextWebSocketFrame || frame instanceof BinaryWebSocketFrame)
          && ((WebSocketFrame) frame).content().isReadable();
    }

    @Override
    protected void encode(ChannelHandlerContext ctx, WebSocketFrame frame, List<Object> out) {
      ByteBuf plain = frame.content();
      ByteBuf packed = ctx.alloc().heapBuffer();
      int window = 1 << bits;
      while (plain.isReadable()) {
        int length = Math.min(plain.readableBytes(), window);
        if (!keepsContext || deflater.getBytesRead() + length > window) {
          deflater.reset();
        }
        deflater.setInput(plain.readSlice(length).nioBuffer());
        int count;
        do {
          count = deflater.deflate(piece, 0, piece.length, Deflater.SYNC_FLUSH);
          packed.writeBytes(piece, 0, count);
        } while (count == piece.length);
      }
      packed.writerIndex(packed.writerIndex() - TAIL);
      out.add(
          frame instanceof TextWebSocketFrame
              ? new TextWebSocketFrame(true, WebSocketExtension.RSV1, packed)
              : new BinaryWebSocketFrame(true, WebSocketExtension.RSV1, packed));
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
      deflater.end();
    }
  }
}
