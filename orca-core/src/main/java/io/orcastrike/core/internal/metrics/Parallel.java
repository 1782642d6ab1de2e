package io.orcastrike.core.internal.metrics;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Spreads a leader's computations over all processors, and waits for them. The work must not block.
 * Each call starts its own threads, since a test or an application may fill the common pool.
 *
 * <p>Safe for use by many threads.
 */
public final class Parallel {
  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

  /** Less data than this is not worth starting a thread for. */
  private static final long MIN_BYTES_PER_THREAD = 128 << 10;

  private Parallel() {}

  /**
   * Returns the result for each item, in their order. Throws what the work throws.
   *
   * @param bytes roughly how much data all items hold
   */
  public static <T, R> List<R> map(Collection<T> items, long bytes, Function<T, R> work) {
    long threads = Math.min(Math.min(PROCESSORS, items.size()), bytes / MIN_BYTES_PER_THREAD);
    if (threads <= 1) {
      return items.stream().map(work).toList();
    }
    List<CompletableFuture<R>> results;
    try (ExecutorService pool = Executors.newFixedThreadPool((int) threads, Parallel::thread)) {
      results =
          items.stream()
              .map(item -> CompletableFuture.supplyAsync(() -> work.apply(item), pool))
              .toList();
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

  private static Thread thread(Runnable work) {
    return Thread.ofPlatform().name("orca-leader-parallel").daemon().unstarted(work);
  }
}
