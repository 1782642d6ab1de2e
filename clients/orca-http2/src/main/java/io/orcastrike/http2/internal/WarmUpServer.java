package io.orcastrike.http2.internal;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.orcastrike.http.internal.wire.Origin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;

/** A cleartext server on loopback that gives each request the same response. */
@SuppressWarnings("FutureReturnValueIgnored") // a failure shows at the client
final class WarmUpServer extends ChannelInboundHandlerAdapter {
  /** Limits the streams of a connection, so that connecting is warmed up too. */
  private static final int LAST_STREAM = 255;

  private final byte[] body;

  private WarmUpServer(int bodyLength) {
    body = new byte[bodyLength];
  }

  /** Starts a server that ends with its loop. */
  static Origin start(EventLoop loop, int bodyLength) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    ServerSocketChannel socket =
        ServerSocketChannel.open().bind(new InetSocketAddress(loopback, 0));
    loop.execute(
        () -> {
          Channel channel = new NioServerSocketChannel(socket);
          channel.pipeline().addLast(new WarmUpServer(bodyLength));
          loop.register(channel);
        });
    return new Origin(false, loopback.getHostAddress(), socket.socket().getLocalPort());
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object accepted) {
    Channel channel = (Channel) accepted;
    channel
        .pipeline()
        .addLast(
            new Http2ConnectionHandlerBuilder().server(true).frameListener(new Requests()).build());
    channel.pipeline().addLast(new HangUp());
    ctx.channel().eventLoop().register(channel);
  }

  private final class Requests extends Http2FrameAdapter {
    @Override
    public void onHeadersRead(
        ChannelHandlerContext ctx,
        int id,
        Http2Headers headers,
        int dependency,
        short weight,
        boolean exclusive,
        int padding,
        boolean isLast) {
      Http2ConnectionHandler codec = (Http2ConnectionHandler) ctx.handler();
      Http2Headers head =
          new DefaultHttp2Headers().status("200").addInt("content-length", body.length);
      codec.encoder().writeHeaders(ctx, id, head, 0, false, ctx.newPromise());
      codec.encoder().writeData(ctx, id, Unpooled.wrappedBuffer(body), 0, true, ctx.newPromise());
      if (id == LAST_STREAM) {
        codec.goAway(ctx, id, Http2Error.NO_ERROR.code(), Unpooled.EMPTY_BUFFER, ctx.newPromise());
      }
    }
  }

  /** Keeps Netty from logging a client that has gone. */
  private static final class HangUp extends ChannelInboundHandlerAdapter {
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      ctx.close();
    }
  }
}
