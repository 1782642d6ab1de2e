package io.orcastrike.benchmarks.peers;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * A WebSocket server that echoes text messages, without compression. It answers a line on its
 * standard input with three numbers: the open sockets, the messages since the last such line, and
 * the 99th percentile of the time between an echo and that socket's next message, in microseconds.
 */
public final class WebSocketTarget {
  private static final int MAX_HANDSHAKE = 8_192;

  private final AtomicInteger open = new AtomicInteger();
  private final Recorder gaps = new Recorder(5);

  private WebSocketTarget() {}

  /** Runs it on a free port, which it prints. */
  public static void main(String... arguments) throws InterruptedException {
    WebSocketTarget target = new WebSocketTarget();
    TargetConsole.start(target.listen(), _ -> target.figures());
  }

  private int listen() throws InterruptedException {
    Channel server =
        new ServerBootstrap()
            .group(new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()))
            .channel(NioServerSocketChannel.class)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel socket) {
                    socket
                        .pipeline()
                        .addLast(
                            new HttpServerCodec(),
                            new HttpObjectAggregator(MAX_HANDSHAKE),
                            new WebSocketServerProtocolHandler("/"),
                            new Echo());
                  }
                })
            .bind(InetAddress.getLoopbackAddress(), 0)
            .sync()
            .channel();
    return ((InetSocketAddress) server.localAddress()).getPort();
  }

  private String figures() {
    Histogram period = gaps.getIntervalHistogram();
    return open + " " + period.getTotalCount() + " " + period.getValueAtPercentile(99);
  }

  private final class Echo extends SimpleChannelInboundHandler<TextWebSocketFrame> {
    private long answered = System.nanoTime();

    @Override
    public void channelActive(ChannelHandlerContext context) {
      open.incrementAndGet();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      open.decrementAndGet();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel
    protected void channelRead0(ChannelHandlerContext context, TextWebSocketFrame message) {
      long now = System.nanoTime();
      gaps.recordValue((now - answered) / 1_000);
      answered = now;
      context.writeAndFlush(message.retain(), context.voidPromise());
    }
  }
}
