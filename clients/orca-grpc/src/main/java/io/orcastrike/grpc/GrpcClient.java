package io.orcastrike.grpc;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.internal.conversation.UserConversations;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The channels from one drone to one gRPC target. Open it in {@code prepare}; the drone closes it.
 *
 * <pre>{@code
 * grpc = GrpcClient.to("shop.example:443").channels(4).open(drone);
 *
 * ShopGrpc.newBlockingStub(grpc.channel(it)).order(request);
 * }</pre>
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class GrpcClient implements AutoCloseable {
  private static final Duration DRAIN = Duration.ofSeconds(5);
  private static final Duration MAX_CONNECT = Duration.ofSeconds(5);

  private final Supplier<ManagedChannel> factory;
  private final CallSettings settings;
  private final SilentFeeds feeds;
  private final Set<Connection> open = ConcurrentHashMap.newKeySet();
  private final List<Connection> shared;
  private final AtomicInteger turn = new AtomicInteger();
  private @Nullable Channel unmeasured;

  GrpcClient(
      Supplier<ManagedChannel> factory, int channels, CallSettings settings, SilentFeeds feeds) {
    this.factory = factory;
    this.settings = settings;
    this.feeds = feeds;
    this.shared = Stream.generate(Connection::new).limit(channels).toList();
  }

  /**
   * Connects the shared channels, or else a temporary one, so that the first calls do not wait for
   * gRPC to load. A failure is left for the calls to report.
   */
  void connect() {
    long end = System.nanoTime() + MAX_CONNECT.toNanos();
    try (Connection temporary = shared.isEmpty() ? new Connection() : null) {
      List<Connection> all = temporary == null ? shared : List.of(temporary);
      all.forEach(each -> each.channel.getState(true));
      for (Connection each : all) {
        each.awaitAttempt(end);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Begins to configure a client.
   *
   * @param target {@code host:port} or {@code dns:///host:port}
   * @throws IllegalArgumentException if it is neither, or if the host has an underscore
   */
  public static GrpcBuilder to(String target) {
    return new GrpcBuilder(target);
  }

  /** Returns a channel for stubs, whose calls are steps of this iteration. */
  public GrpcChannel channel(Iteration iteration) {
    Supplier<Connection> connections = this::next;
    if (shared.isEmpty()) {
      Connection own = iteration.userState(this, Connection::new);
      connections = () -> own;
    }
    OpenCalls calls = new OpenCalls();
    ClientIteration.of(iteration).onEnd(calls::end);
    return new GrpcChannel(iteration, connections, calls, settings);
  }

  /**
   * Returns the user's stream of this name, which stays open across iterations and is closed when
   * the user ends.
   *
   * @param name used for one method only
   * @param opener called on first use, and again after the stream has ended
   * @throws java.io.IOException if the stream was lost unnoticed; the next call opens a new one
   * @throws Exception what the opener threw
   */
  public <Q, R> GrpcStream<Q, R> keep(
      Iteration iteration, String name, Callable<GrpcStream<Q, R>> opener) throws Exception {
    return UserConversations.keep(iteration, List.of(this, name), opener, stream -> stream.state);
  }

  /**
   * Returns a channel for calls outside of iterations, such as a login in {@code prepare}. They
   * have the client's headers and deadline, and are not measured.
   */
  public synchronized Channel unmeasured() {
    if (unmeasured == null) {
      Connection connection = shared.isEmpty() ? new Connection() : shared.getFirst();
      unmeasured = ClientInterceptors.intercept(connection.channel, new UnmeasuredCalls(settings));
    }
    return unmeasured;
  }

  private Connection next() {
    return shared.get(Math.floorMod(turn.getAndIncrement(), shared.size()));
  }

  /** Gives running calls 5 s to finish, then cancels them and closes all channels. */
  @Override
  public void close() {
    feeds.warn();
    open.forEach(each -> each.channel.shutdown());
    long end = System.nanoTime() + DRAIN.toNanos();
    try {
      for (Connection each : open) {
        each.channel.awaitTermination(end - System.nanoTime(), NANOSECONDS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      open.forEach(Connection::close);
    }
  }

  /** One of gRPC's channels, and the number of its calls. */
  final class Connection implements AutoCloseable {
    final ManagedChannel channel = factory.get();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicLong ended = new AtomicLong();

    Connection() {
      open.add(this);
    }

    void started(Iteration iteration) {
      iteration.record("gRPC calls in flight per channel", inFlight.incrementAndGet());
    }

    void ended() {
      inFlight.decrementAndGet();
      ended.incrementAndGet();
    }

    SilentFeeds feeds() {
      return feeds;
    }

    long endedCalls() {
      return ended.get();
    }

    boolean hasSeveralCalls() {
      return inFlight.get() > 1;
    }

    /** Tells whether the client has begun to close it. */
    boolean isClosed() {
      return channel.isShutdown();
    }

    /** Waits until the first attempt to connect has succeeded or failed. */
    void awaitAttempt(long end) throws InterruptedException {
      for (ConnectivityState state :
          List.of(ConnectivityState.IDLE, ConnectivityState.CONNECTING)) {
        CountDownLatch left = new CountDownLatch(1);
        channel.notifyWhenStateChanged(state, left::countDown);
        if (!left.await(end - System.nanoTime(), NANOSECONDS)) {
          return;
        }
      }
    }

    @Override
    public void close() {
      channel.shutdownNow();
      open.remove(this);
    }
  }
}
