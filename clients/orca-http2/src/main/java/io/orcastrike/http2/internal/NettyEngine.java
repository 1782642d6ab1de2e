package io.orcastrike.http2.internal;

import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.orcastrike.http.internal.wire.Connections;
import io.orcastrike.http.internal.wire.Http2Connector;
import io.orcastrike.http.internal.wire.Http2Engine;
import io.orcastrike.http.internal.wire.Origin;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The event loops of one HTTP/2 or WebSocket client. Their threads end when it is closed.
 *
 * <p>Safe for use by many threads.
 */
public final class NettyEngine implements Http2Engine {
  private static final Duration MAX_CLOSE = Duration.ofSeconds(5);

  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final AtomicInteger turn = new AtomicInteger();
  private final AtomicBoolean closed = new AtomicBoolean();
  private final List<EventLoop> loops;

  /** Creates a loop for every two processors, since the users need the others. */
  public NettyEngine() {
    int count = Math.ceilDiv(Runtime.getRuntime().availableProcessors(), 2);
    loops = PrivateNetty.initialize(() -> Stream.generate(this::startLoop).limit(count).toList());
  }

  /** Starts the loop's thread at once, since a thread inherits the context of its creator. */
  private EventLoop startLoop() {
    EventLoop loop = new SingleThreadIoEventLoop(null, this::newThread, NioIoHandler.newFactory());
    loop.execute(() -> {});
    return loop;
  }

  private Thread newThread(Runnable task) {
    Thread thread = new FastThreadLocalThread(task, "orca-http event loop");
    thread.setDaemon(true);
    thread.setContextClassLoader(NettyEngine.class.getClassLoader());
    threads.add(thread);
    return thread;
  }

  EventLoop nextLoop() {
    return loops.get(Math.floorMod(turn.getAndIncrement(), loops.size()));
  }

  @Override
  public Connections.Pool pool(Http2Connector connector) {
    return new Http2Pool(connector, this::nextLoop);
  }

  @Override
  public List<Executor> eventLoops() {
    return List.copyOf(loops);
  }

  @Override
  public Origin startWarmUpServer(int bodyLength) throws IOException {
    return WarmUpServer.start(nextLoop(), bodyLength);
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // the threads are awaited instead
  public void close() {
    if (!closed.getAndSet(true)) {
      for (EventLoop loop : loops) { // as a task, so that goodbyes that are queued go out first
        loop.execute(() -> loop.shutdownGracefully(0, MAX_CLOSE.toSeconds(), TimeUnit.SECONDS));
      }
    }
    try {
      for (Thread thread : threads) {
        thread.join(MAX_CLOSE.toMillis());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt(); // they end by themselves
    }
  }
}
