package io.orcastrike.cli.process;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/**
 * Halts a process that has begun to exit and does not finish, because a test's shutdown hook hangs
 * or the heap is full.
 */
public final class ExitDeadline {
  private static final long MAX_NANOS = Duration.ofSeconds(10).toNanos();
  private static final Semaphore EXITING = new Semaphore(0);

  private static volatile int exitCode;

  private ExitDeadline() {}

  /** Starts the thread that enforces the deadline. Call early: later, memory may be short. */
  public static void enforce() {
    Thread.ofPlatform().daemon().name("orca-halt").start(ExitDeadline::haltLater);
  }

  /** Sets the deadline, without allocating memory. Later calls change only the exit code. */
  public static void set(int code) {
    exitCode = code;
    EXITING.release();
  }

  private static void haltLater() {
    EXITING.acquireUninterruptibly();
    long end = System.nanoTime() + MAX_NANOS;
    for (long left = MAX_NANOS; left > 0; left = end - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
    Runtime.getRuntime().halt(exitCode);
  }
}
