package io.orcastrike.core.plugin;

import io.orcastrike.api.internal.Formats;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.LoggerFactory;

/** Waits for a plug-in's code for a bounded time. */
final class TimeLimit {
  private TimeLimit() {}

  /**
   * Opens a resource on a virtual thread, where an interrupt also ends a blocked socket. A resource
   * that comes too late is closed.
   *
   * @param what is being done, such as "loading the plug-ins"
   */
  static <T extends AutoCloseable> T call(String what, Duration max, Callable<T> open)
      throws IOException, InterruptedException {
    CompletableFuture<T> result = new CompletableFuture<>();
    Thread thread =
        Thread.ofVirtual()
            .name("orca-plugin")
            .start(
                () -> {
                  try {
                    result.complete(open.call());
                  } catch (Exception | Error e) {
                    result.completeExceptionally(e);
                  }
                });
    try {
      return result.get(max.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException cause -> throw cause;
        case RuntimeException cause -> throw cause;
        case null, default -> throw new IOException(what + " failed: " + e.getCause(), e);
      }
    } catch (TimeoutException e) {
      abandon(thread, result);
      throw new IOException("%s took more than %s".formatted(what, Formats.duration(max)));
    } catch (InterruptedException e) {
      abandon(thread, result);
      throw e;
    }
  }

  private static void abandon(Thread thread, CompletableFuture<? extends AutoCloseable> result) {
    var unused = result.thenAccept(TimeLimit::close);
    thread.interrupt();
  }

  private static void close(AutoCloseable late) {
    try {
      late.close();
    } catch (Exception e) {
      LoggerFactory.getLogger(TimeLimit.class).debug("cannot close what came too late", e);
    }
  }
}
