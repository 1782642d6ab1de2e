package io.orcastrike.core.internal.metrics;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Spreads a leader's computations over all processors, and waits for them. The work must not block.
 * It has threads of its own, since a test or an application may fill the common pool.
 *
 * <p>Safe for use by many threads.
 */
public final class Parallel {
  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

  /** Less data than this is not worth waking other threads for. */
  private static final long MIN_BYTES = 128 << 10;

  private static final Executor THREADS = threads();

  private Parallel() {}

  /**
   * Returns the result for each item, in their order. Throws what the work throws.
   *
   * @param bytes roughly how much data all items hold
   */
  public static <T, R> List<R> map(Collection<T> items, long bytes, Function<T, R> work) {
    if (PROCESSORS == 1 || items.size() == 1 || bytes < MIN_BYTES) {
      return items.stream().map(work).toList();
    }
    List<CompletableFuture<R>> results =
        items.stream()
            .map(item -> CompletableFuture.supplyAsync(() -> work.apply(item), THREADS))
            .toList();
    try {
      CompletableFuture.allOf(results.toArray(CompletableFuture[]::new)).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
    return results.stream().map(CompletableFuture::join).toList();
  }

  /** Does the work for each item, as {@link #map} does. */
  public static <T> void forEach(Collection<T> items, long bytes, Consumer<T> work) {
    map(
        items,
        bytes,
        item -> {
          work.accept(item);
          return item;
        });
  }

  /** The threads end soon after the last run. */
  private static Executor threads() {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            PROCESSORS,
            PROCESSORS,
            2,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Parallel::thread);
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  private static Thread thread(Runnable work) {
    Thread thread =
        Thread.ofPlatform()
            .name("orca-leader-parallel")
            .daemon()
            .inheritInheritableThreadLocals(false)
            .unstarted(work);
    thread.setContextClassLoader(null); // it serves all runs
    return thread;
  }
}
