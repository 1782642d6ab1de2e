package io.orcastrike.cli.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.orcastrike.cli.terminal.Screen;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.system.FullHeap;
import io.orcastrike.result.Verdict;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process of {@code orca drone}: gracefully on a signal, and at once if the heap is full
 * or a test calls {@code System.exit}. In those two cases, it first tells the run's leader why, for
 * as long as the {@link ExitDeadline} allows.
 */
public final class DroneGuard implements AutoCloseable {
  private static final long PAUSE_NANOS = Duration.ofMillis(250).toNanos();
  private static final int ATTEMPTS_TO_REPORT = 4;

  /** 20 s, in which a transport that still works tries several times to reconnect. */
  private static final int MAX_LOOKS_OUT_OF_SERVICE = 80;

  private static final int EXIT_CODE = Verdict.NOT_COMPLETED.exitCode();
  private static final long HEAP = Runtime.getRuntime().maxMemory();

  /** At least one region of the G1 collector, which cannot reuse less. */
  private static final int BLOCK_BYTES = Math.clamp(HEAP / 1_024, 1 << 20, 32 << 20);

  private static final String OUT_OF_MEMORY = "it ran out of memory (%s)" + FullHeap.advice();

  private final SwarmDrone drone;
  private final BooleanSupplier isInService;
  private final Screen screen;
  private final Signals signals = new Signals();
  private final Thread exitHook = new Thread(() -> halt(null), "orca-drone-exit");
  private final Thread.@Nullable UncaughtExceptionHandler previousHandler =
      Thread.getDefaultUncaughtExceptionHandler();

  /** Memory for each attempt to report, since the test may take what was freed for the last one. */
  private final @Nullable Object[] reserve = new byte[ATTEMPTS_TO_REPORT][BLOCK_BYTES];

  /** Writes without memory or locks, since the deadline may pass before the reason is printed. */
  private final FileOutputStream err = new FileOutputStream(FileDescriptor.err);

  private final byte[] notice = "the drone is out of memory%n".formatted().getBytes(US_ASCII);

  private volatile @Nullable Verdict signal;
  private volatile @Nullable Throwable outOfMemory;
  private volatile boolean closed;

  private DroneGuard(SwarmDrone drone, BooleanSupplier isInService, Screen screen) {
    this.isInService = isInService;
    this.drone = drone;
    this.screen = screen;
  }

  /**
   * Guards the process until the guard is closed.
   *
   * @param isInService tells whether the drone is connected, and reads its messages
   * @param finishWithin how long the current run may continue after a signal
   */
  public static DroneGuard begin(
      SwarmDrone drone, BooleanSupplier isInService, Duration finishWithin, Screen screen) {
    DroneGuard guard = new DroneGuard(drone, isInService, screen);
    guard.signals.listen((_, verdict) -> guard.drain(verdict, finishWithin));
    Runtime.getRuntime().addShutdownHook(guard.exitHook);
    guard.installHandler();
    Thread.ofPlatform().name("orca-heap-watch").daemon().start(guard::watchHeap);
    return guard;
  }

  /** Waits until the drone has ended, and returns the exit code. */
  public int await() throws InterruptedException {
    drone.await();
    boolean needsRestart = drone.needsRestart();
    haltIfOutOfMemory(); // which may be what ended the drone
    synchronized (this) { // a halt that is under way has the better reason
      int exitCode =
          Objects.requireNonNullElse(signal, needsRestart ? Verdict.NOT_COMPLETED : Verdict.PASSED)
              .exitCode();
      ExitDeadline.set(exitCode); // closing the transport needs memory, too
      if (needsRestart) {
        screen.line("the drone must be restarted before it can serve another run");
      }
      return exitCode;
    }
  }

  private void drain(Verdict verdict, Duration max) {
    signal = verdict;
    if (drone.isBusy() && max.isPositive()) {
      screen.line("finishing the current run before exiting");
    }
    try {
      drone.drain(max);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Halts when a thread has died for lack of memory. Provokes such an error when the heap is full,
   * since the test's own threads may swallow theirs. The JVM clears soft references before it runs
   * out of memory.
   *
   * <p>A library may swallow such an error too, and be left broken when the heap has room again. So
   * a drone whose heap was once full also halts if it is out of service for long.
   */
  private void watchHeap() {
    SoftReference<byte[]> block = new SoftReference<>(new byte[BLOCK_BYTES]);
    OutOfMemoryError damage = new OutOfMemoryError("earlier, and is now out of service");
    boolean wasFull = false;
    int looksOutOfService = 0;
    while (!closed) {
      LockSupport.parkNanos(PAUSE_NANOS);
      haltIfOutOfMemory();
      try {
        installHandler();
        if (block.get() == null) {
          wasFull = true;
          block = new SoftReference<>(new byte[BLOCK_BYTES]);
        }
        looksOutOfService = wasFull && !isInService.getAsBoolean() ? looksOutOfService + 1 : 0;
        if (looksOutOfService > MAX_LOOKS_OUT_OF_SERVICE) {
          halt(damage);
        }
      } catch (OutOfMemoryError e) {
        halt(e);
      }
    }
  }

  /**
   * Puts the guard's handler in front of the default handler, which a test may have replaced. The
   * drone's or the transport's thread could otherwise die unnoticed.
   */
  private synchronized void installHandler() {
    Thread.UncaughtExceptionHandler current = Thread.getDefaultUncaughtExceptionHandler();
    if (!closed && !(current instanceof Handler)) {
      Thread.setDefaultUncaughtExceptionHandler(new Handler(current));
    }
  }

  private final class Handler implements Thread.UncaughtExceptionHandler {
    private final Thread.@Nullable UncaughtExceptionHandler next;

    Handler(Thread.@Nullable UncaughtExceptionHandler next) {
      this.next = next;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable thrown) {
      if (Shortage.isOfMemory(thrown)) {
        // The heap watcher halts the process: a virtual thread may never run again if it pauses.
        outOfMemory = thrown;
        ExitDeadline.set(EXIT_CODE);
      } else if (next != null) {
        next.uncaughtException(thread, thrown);
      } else {
        System.err.print("Exception in thread \"" + thread.getName() + "\" ");
        thrown.printStackTrace(); // as the JVM would
      }
    }
  }

  private void haltIfOutOfMemory() {
    if (outOfMemory != null) {
      halt(outOfMemory);
    }
  }

  private static String reason(@Nullable Throwable error) {
    return error == null ? ExitGuard.EXIT : OUT_OF_MEMORY.formatted(error.getMessage());
  }

  /** Ends the process because of an error or, without one, because of {@code System.exit}. */
  private synchronized void halt(@Nullable Throwable error) {
    try {
      ExitDeadline.set(EXIT_CODE);
      if (error != null) {
        printNotice();
      }
      for (int attempt = 0; attempt < ATTEMPTS_TO_REPORT; attempt++) {
        reserve[attempt] = null;
        try {
          drone.abort(reason(error));
        } catch (OutOfMemoryError _) {
          // The next attempt frees more.
        }
        LockSupport.parkNanos(PAUSE_NANOS); // the transport sends in the background
      }
      screen.line("the drone is exiting: ".concat(reason(error)));
    } finally {
      Runtime.getRuntime().halt(EXIT_CODE);
    }
  }

  private void printNotice() {
    try {
      err.write(notice);
    } catch (IOException | OutOfMemoryError _) {
      // The leader may still be told.
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    signals.close();
    Thread.setDefaultUncaughtExceptionHandler(previousHandler);
    try {
      Runtime.getRuntime().removeShutdownHook(exitHook);
    } catch (IllegalStateException _) {
      // The process is already ending.
    }
  }
}
