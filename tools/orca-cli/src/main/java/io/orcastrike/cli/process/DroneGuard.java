package io.orcastrike.cli.process;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.cli.terminal.Screen;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.result.Verdict;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process of {@code orca drone}: gracefully on a signal, and at once if the heap is full
 * or a test calls {@code System.exit}. In those two cases, it first tells the run's leader why.
 */
public final class DroneGuard implements AutoCloseable {
  private static final long PAUSE_NANOS = Duration.ofMillis(250).toNanos();
  private static final int ATTEMPTS_TO_REPORT = 4;
  private static final int EXIT_CODE = Verdict.NOT_COMPLETED.exitCode();
  private static final long HEAP = Runtime.getRuntime().maxMemory();

  /** At least one region of the G1 collector, which cannot reuse less. */
  private static final int BLOCK_BYTES = Math.clamp(HEAP / 1_024, 1 << 20, 32 << 20);

  private static final String OUT_OF_MEMORY =
      "it ran out of memory (%s), with a heap of "
          + Formats.bytes(HEAP)
          + "; make the test use less, or give the drone more";

  private final SwarmDrone drone;
  private final Screen screen;
  private final Signals signals = new Signals();
  private final Thread exitHook = new Thread(() -> halt(null), "orca-drone-exit");
  private final Thread.@Nullable UncaughtExceptionHandler previousHandler =
      Thread.getDefaultUncaughtExceptionHandler();

  /** Memory for each attempt to report, since the test may take what was freed for the last one. */
  private final @Nullable Object[] reserve = new byte[ATTEMPTS_TO_REPORT][BLOCK_BYTES];

  private volatile @Nullable Verdict signal;
  private volatile boolean closed;

  private DroneGuard(SwarmDrone drone, Screen screen) {
    this.drone = drone;
    this.screen = screen;
  }

  /**
   * Guards the process until the guard is closed.
   *
   * @param finishWithin how long the current run may continue after a signal
   */
  public static DroneGuard begin(SwarmDrone drone, Duration finishWithin, Screen screen) {
    DroneGuard guard = new DroneGuard(drone, screen);
    guard.signals.listen((name, verdict) -> guard.drain(verdict, finishWithin));
    Runtime.getRuntime().addShutdownHook(guard.exitHook);
    Thread.setDefaultUncaughtExceptionHandler(guard::uncaught);
    Thread.ofPlatform()
        .name("orca-heap-watch")
        .daemon()
        .uncaughtExceptionHandler(guard::uncaught)
        .start(guard::watchHeap);
    return guard;
  }

  /** Waits until the drone has ended, and returns the exit code. */
  public int await() throws InterruptedException {
    boolean needsRestart = drone.await();
    synchronized (this) { // a halt that is under way has the better reason
      if (needsRestart) {
        screen.line("the drone must be restarted before it can serve another run");
      }
      return Objects.requireNonNullElse(
              signal, needsRestart ? Verdict.NOT_COMPLETED : Verdict.PASSED)
          .exitCode();
    }
  }

  private void drain(Verdict verdict, Duration max) {
    signal = verdict;
    if (drone.isBusy() && max.isPositive()) {
      screen.line("finishing the current run before exiting");
    }
    try {
      drone.drain(max);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Throws an {@link OutOfMemoryError} when the heap is full, since the test's own threads may
   * swallow theirs. The JVM clears soft references before it runs out of memory.
   */
  private void watchHeap() {
    SoftReference<byte[]> block = new SoftReference<>(new byte[BLOCK_BYTES]);
    while (!closed) {
      LockSupport.parkNanos(PAUSE_NANOS);
      if (block.get() == null) {
        block = new SoftReference<>(new byte[BLOCK_BYTES]);
      }
    }
  }

  private void uncaught(Thread thread, Throwable thrown) {
    if (thrown instanceof OutOfMemoryError error) {
      halt(error);
    }
    System.err.print("Exception in thread \"" + thread.getName() + "\" ");
    thrown.printStackTrace(); // as the JVM would
  }

  private static String reason(@Nullable OutOfMemoryError error) {
    return error == null ? ExitGuard.EXIT : OUT_OF_MEMORY.formatted(error.getMessage());
  }

  /** Ends the process because of an error or, without one, because of {@code System.exit}. */
  private synchronized void halt(@Nullable OutOfMemoryError error) {
    try {
      for (int attempt = 0; attempt < ATTEMPTS_TO_REPORT; attempt++) {
        reserve[attempt] = null;
        try {
          drone.abort(reason(error));
        } catch (OutOfMemoryError e) {
          // The next attempt frees more.
        }
        LockSupport.parkNanos(PAUSE_NANOS); // the transport sends in the background
      }
      screen.line("the drone is exiting: ".concat(reason(error)));
    } finally {
      Runtime.getRuntime().halt(EXIT_CODE);
    }
  }

  @Override
  public void close() {
    closed = true;
    signals.close();
    Thread.setDefaultUncaughtExceptionHandler(previousHandler);
    try {
      Runtime.getRuntime().removeShutdownHook(exitHook);
    } catch (IllegalStateException e) {
      // The process is already ending.
    }
  }
}
