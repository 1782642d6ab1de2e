package io.orcastrike.api.internal;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Timed waits, for cases in which those of the JDK do not fit. */
public final class Waits {
  private static final int SLICES = 10;

  private Waits() {}

  /** A timed wait that can be repeated. */
  public interface Slice {
    /** Waits for at most the given time, and returns false if that has run out. */
    boolean await(long nanos) throws InterruptedException;
  }

  /**
   * Waits in several short slices. A pause of this JVM uses up only one of them, so what arrived
   * during the pause can still be read.
   *
   * @param max the length of all slices together
   * @return false if all of them ran out
   */
  public static boolean inSlices(Duration max, Slice slice) throws InterruptedException {
    for (int i = 0; i < SLICES; i++) {
      if (slice.await(max.toNanos() / SLICES)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Completes a future with a value unless it is done within a time, and returns that future.
   *
   * <p>{@link CompletableFuture#completeOnTimeout} does the same on one thread for the whole JVM.
   * That thread never ends, and keeps the class loader of its first caller from being collected.
   */
  public static <T> CompletableFuture<T> completeAfter(
      long nanos, CompletableFuture<T> future, T value) {
    Thread.ofVirtual().name("orca-timeout").start(() -> awaitOrComplete(nanos, future, value));
    return future;
  }

  private static <T> void awaitOrComplete(long nanos, CompletableFuture<T> future, T value) {
    try {
      future.get(nanos, TimeUnit.NANOSECONDS);
    } catch (TimeoutException | ExecutionException | CancellationException _) {
      future.complete(value); // no effect if it has failed
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
