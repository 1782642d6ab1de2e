package io.orcastrike.core.internal.net;

import io.orcastrike.api.internal.Formats;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.LoggerFactory;

/** Waits a bounded time for code that may hang, such as a request to a server. */
public final class TimeLimit {
  private TimeLimit() {}

  /**
   * Calls code on a new thread. The thread is interrupted if the wait ends before the call does.
   *
   * @throws ExecutionException with what the call threw
   */
  public static <T> T call(Thread.Builder thread, Duration max, Callable<T> call)
      throws ExecutionException, InterruptedException, TimeoutException {
    FutureTask<T> task = new FutureTask<>(call);
    Thread started = thread.start(task);
    try {
      return task.get(max.toNanos(), TimeUnit.NANOSECONDS);
    } finally {
      if (!task.isDone()) {
        started.interrupt(); // cancelling would skip a call whose thread has not yet been scheduled
      }
    }
  }

  /**
   * Opens a plug-in's resource on a virtual thread, where an interrupt also ends a blocked socket.
   * A resource that comes too late is closed.
   *
   * @param what is being done, such as "loading the plug-ins"
   */
  public static <T extends AutoCloseable> T open(String what, Duration max, Callable<T> open)
      throws IOException, InterruptedException {
    CompletableFuture<T> opened = new CompletableFuture<>();
    try {
      call(Thread.ofVirtual().name("orca-plugin"), max, () -> opened.complete(open.call()));
      return opened.join();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException cause -> throw cause;
        case RuntimeException cause -> throw cause;
        case null, default -> throw new IOException(what + " failed: " + e.getCause(), e);
      }
    } catch (TimeoutException e) {
      var unused = opened.thenAcceptAsync(TimeLimit::close, Thread::startVirtualThread);
      throw new IOException("%s took more than %s".formatted(what, Formats.duration(max)));
    } catch (InterruptedException e) {
      var unused = opened.thenAcceptAsync(TimeLimit::close, Thread::startVirtualThread);
      throw e;
    }
  }

  private static void close(AutoCloseable late) {
    try {
      late.close();
    } catch (Exception e) {
      LoggerFactory.getLogger(TimeLimit.class).debug("cannot close what came too late", e);
    }
  }
}
