package io.orcastrike.http2.internal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.PromiseNotifier;
import io.orcastrike.http.internal.socket.ClientSocket;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Runs an established TLS session on an event loop, by acting as its transport. Netty's own handler
 * cannot take over after the handshake, which thus stays off the loop and is the same as for
 * HTTP/1.1.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write shows when the channel is read
final class TlsHandler extends ChannelDuplexHandler {
  /** The most data in a TLS record. */
  private static final int RECORD = 16 * 1024;

  private final ClientSocket tls;

  /** What was written since the last flush, so that small frames share a record. */
  private final List<ByteBuf> pending = new ArrayList<>();

  private final List<ChannelPromise> promises = new ArrayList<>();
  private ByteBuf received = Unpooled.EMPTY_BUFFER;
  private @Nullable ChannelHandlerContext context;

  TlsHandler(ClientSocket established) {
    tls = established.over(new Transport());
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object bytes) throws IOException {
    ByteBuf records = (ByteBuf) bytes;
    received = records;
    try {
      int count = 1;
      while (count > 0 && ctx.channel().isOpen()) {
        count = decrypt(ctx);
      }
      if (count < 0) {
        ctx.close();
      }
    } finally {
      received = Unpooled.EMPTY_BUFFER;
      records.release();
    }
  }

  private int decrypt(ChannelHandlerContext ctx) throws IOException {
    ByteBuf plain = ctx.alloc().heapBuffer(RECORD);
    try {
      int count = tls.readNow(plain.array(), plain.arrayOffset(), RECORD);
      if (count > 0) {
        ctx.fireChannelRead(plain.writerIndex(count).retain());
      }
      return count;
    } finally {
      plain.release();
    }
  }

  @Override
  public void write(ChannelHandlerContext ctx, Object bytes, ChannelPromise promise) {
    pending.add((ByteBuf) bytes);
    promises.add(promise);
  }

  @Override
  public void flush(ChannelHandlerContext ctx) throws IOException {
    if (!pending.isEmpty()) {
      ChannelPromise written = ctx.newPromise();
      written.addListener(new PromiseNotifier<>(false, promises.toArray(ChannelPromise[]::new)));
      promises.clear();
      try {
        encrypt(ctx);
        ctx.write(Unpooled.EMPTY_BUFFER, written);
      } catch (IOException e) {
        written.setFailure(e);
      }
    }
    ctx.flush();
  }

  private void encrypt(ChannelHandlerContext ctx) throws IOException {
    int length = 0;
    for (ByteBuf bytes : pending) {
      length += bytes.readableBytes();
    }
    ByteBuf plain = ctx.alloc().heapBuffer(length);
    try {
      for (ByteBuf bytes : pending) {
        plain.writeBytes(bytes);
        bytes.release();
      }
      pending.clear();
      tls.write(plain.array(), plain.arrayOffset(), length);
    } finally {
      plain.release();
    }
  }

  @Override
  public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
    try {
      flush(ctx);
      tls.close();
      ctx.flush();
    } catch (IOException _) {
      // the close_notify is a courtesy
    }
    ctx.close(promise);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    pending.forEach(ByteBuf::release);
    pending.clear();
  }

  /** The channel, as a socket that never blocks. */
  private final class Transport implements ClientSocket {
    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      throw new SSLException("the server renegotiates TLS while data is being sent");
    }

    @Override
    public int readNow(byte[] into, int from, int length) {
      int count = Math.min(length, received.readableBytes());
      received.readBytes(into, from, count);
      return count;
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      ChannelHandlerContext ctx = Objects.requireNonNull(context);
      ctx.write(ctx.alloc().ioBuffer(length).writeBytes(bytes, from, length));
    }

    @Override
    public boolean isQuiet(boolean probe) {
      return !received.isReadable();
    }

    @Override
    public void close() {
      // Netty closes the channel
    }
  }
}
