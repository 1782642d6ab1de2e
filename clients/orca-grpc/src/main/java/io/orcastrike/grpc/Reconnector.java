package io.orcastrike.grpc;

import static java.util.Objects.requireNonNull;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets one call a second reconnect a channel that has failed to connect. On its own, gRPC backs off
 * for up to two minutes and fails all calls meanwhile, so an outage would look longer than it was.
 *
 * <p>Safe for use by many threads.
 */
final class Reconnector implements ClientInterceptor {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final LongSupplier nanoTime;
  private final AtomicLong lastAttempt;
  private volatile @Nullable ManagedChannel channel;

  private Reconnector(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.lastAttempt = new AtomicLong(nanoTime.getAsLong());
  }

  /** Builds a channel that reconnects in this way. */
  static ManagedChannel build(ManagedChannelBuilder<?> builder, LongSupplier nanoTime) {
    Reconnector reconnector = new Reconnector(nanoTime);
    ManagedChannel channel = builder.intercept(reconnector).build();
    reconnector.channel = channel;
    return channel;
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    ManagedChannel built = requireNonNull(channel);
    if (built.getState(false) == ConnectivityState.TRANSIENT_FAILURE && claimAttempt()) {
      // After resetConnectBackoff(), this call would still fail with the old error.
      built.enterIdle();
    }
    return next.newCall(method, options);
  }

  private boolean claimAttempt() {
    long now = nanoTime.getAsLong();
    long last = lastAttempt.get();
    return now - last >= INTERVAL.toNanos() && lastAttempt.compareAndSet(last, now);
  }
}
