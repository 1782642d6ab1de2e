package io.orcastrike.core.internal.net;

import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A subscription whose wait for a message other threads can end. A transport offers no way to do
 * that, so a second thread makes the long calls of {@code next}. If the caller is woken, that call
 * goes on, and its message is the next one. The transport's subscription is never interrupted, and
 * never gets two calls at once.
 *
 * <p>Used by one thread at a time, except for {@link #wake}.
 */
public final class WakeableSubscription implements Transport.Subscription {
  /** A wait up to this long is not worth a second thread, and cannot be ended. */
  private static final Duration SHORT = Duration.ofMillis(10);

  private final Transport.Subscription subscription;
  private final Semaphore signals = new Semaphore(0);
  private final ExecutorService reader =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("orca-inbox").daemon().factory());

  /** The second thread's call, until its result has been taken. */
  private @Nullable CompletableFuture<Optional<byte[]>> call;

  public WakeableSubscription(Transport.Subscription subscription) {
    this.subscription = subscription;
  }

  /** Ends the current wait, or else the next one. Thread-safe. */
  public void wake() {
    signals.release();
  }

  @Override
  public Optional<byte[]> next(Duration timeout) throws InterruptedException {
    CompletableFuture<Optional<byte[]>> current = call;
    if (current != null) {
      var _ = signals.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } else if (timeout.compareTo(SHORT) <= 0) {
      return subscription.next(timeout);
    } else {
      current = start(timeout);
      call = current;
      signals.acquire(); // the call's timeout is the bound
    }
    signals.drainPermits();
    if (!current.isDone()) {
      return Optional.empty();
    }
    call = null;
    try {
      return current.get();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case RuntimeException cause -> throw cause;
        case Error cause -> throw cause;
        case null, default -> throw new IllegalStateException("cannot receive messages", e);
      }
    }
  }

  private CompletableFuture<Optional<byte[]>> start(Duration timeout) {
    CompletableFuture<Optional<byte[]>> result = new CompletableFuture<>();
    reader.execute(
        () -> {
          try {
            result.complete(subscription.next(timeout));
          } catch (InterruptedException | RuntimeException | Error e) {
            result.completeExceptionally(e);
          } finally {
            wake();
          }
        });
    return result;
  }

  @Override
  public void add(String channel) throws IOException {
    awaitCall();
    subscription.add(channel);
  }

  @Override
  public void remove(String channel) {
    awaitCall();
    subscription.remove(channel);
  }

  @Override
  public void close() {
    reader.shutdown();
    awaitCall();
    subscription.close();
  }

  private void awaitCall() {
    if (call != null) {
      call.exceptionally(_ -> Optional.empty()).join();
    }
  }
}
