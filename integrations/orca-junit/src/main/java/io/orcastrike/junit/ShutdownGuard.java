package io.orcastrike.junit;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Terminates a run when the tests' JVM shuts down, as it does when a build is cancelled, and keeps
 * the JVM alive until the run has called {@code tearDown} and written its result.
 */
final class ShutdownGuard implements AutoCloseable {
  /** A terminated run needs less, unless the machine is very slow. */
  private static final long MAX_WAIT_SECONDS = 20;

  private final CompletableFuture<Consumer<String>> end = new CompletableFuture<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread hook = new Thread(this::terminate, "orca-shutdown");

  /**
   * Installs the guard. Call before the run starts.
   *
   * @throws IllegalStateException if the JVM is shutting down, so that no further run starts
   */
  ShutdownGuard() {
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Sets how the run is ended. Iterations get no grace, since Maven does not wait for this JVM. */
  void endWith(Consumer<String> terminate, Consumer<String> abort) {
    end.complete(terminate.andThen(abort));
  }

  private void terminate() {
    var _ = end.thenAccept(action -> action.accept("the JVM that runs the tests was shut down"));
    try {
      closed.await(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The JVM is shutting down, and the hook is running.
    }
  }
}
