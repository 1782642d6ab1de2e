package io.orcastrike.core.internal.net;

import io.orcastrike.api.internal.Formats;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.slf4j.LoggerFactory;

/** Waits a bounded time for code that may hang, such as a request to a server. */
public final class TimeLimit {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private TimeLimit() {}

  /** How a wait ended. */
  public enum Outcome {
    DONE,
    TIMED_OUT,
    STOPPED
  }

  /** A timed wait, such as {@link Thread#join(Duration)}. */
  @FunctionalInterface
  public interface Wait {
    /** Returns false if the time ran out. */
    boolean await(Duration max) throws InterruptedException;
  }

  /**
   * Waits until something is done, the time is over, or the wait is stopped.
   *
   * @param stopped polled while waiting
   */
  public static Outcome await(Wait wait, Duration max, BooleanSupplier stopped)
      throws InterruptedException {
    Duration left = max;
    while (left.compareTo(POLL_INTERVAL) > 0) {
      if (wait.await(POLL_INTERVAL)) {
        return Outcome.DONE;
      }
      if (stopped.getAsBoolean()) {
        return Outcome.STOPPED;
      }
      left = left.minus(POLL_INTERVAL);
    }
    return wait.await(left) ? Outcome.DONE : Outcome.TIMED_OUT;
  }

  /** Returns the wait for a task to end, whether it succeeds or fails. */
  public static Wait endOf(Future<?> task) {
    return max -> {
      try {
        task.get(max.toNanos(), TimeUnit.NANOSECONDS);
        return true;
      } catch (ExecutionException | TimeoutException _) {
        return task.isDone();
      }
    };
  }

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
    } catch (TimeoutException | InterruptedException e) {
      var _ = opened.thenAcceptAsync(TimeLimit::close, Thread::startVirtualThread);
      if (e instanceof InterruptedException interrupt) {
        throw interrupt;
      }
      throw new IOException("%s took more than %s".formatted(what, Formats.duration(max)));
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
