package io.orcastrike.core.internal.engine;

import io.orcastrike.core.internal.system.Platform;

/**
 * Asks Windows for a timer of 1 ms instead of 15.6 ms. HotSpot does so while a platform thread
 * sleeps for a time that is not a multiple of 10 ms. Windows may ignore the request, for example
 * while the console is minimized.
 */
final class WindowsTimer {
  /** How late a timer may fire on an idle machine: one default tick on Windows, else nothing. */
  static final long TICK_NANOS = Platform.IS_WINDOWS ? 15_625_000 : 0;

  private final Thread sleeper =
      Thread.ofPlatform().daemon().name("orca-timer").unstarted(WindowsTimer::sleep);

  /** Makes the request. Does nothing on other systems. */
  void start() {
    if (Platform.IS_WINDOWS) {
      sleeper.start();
    }
  }

  /** Withdraws the request. */
  void stop() {
    sleeper.interrupt();
  }

  private static void sleep() {
    try {
      Thread.sleep(Integer.MAX_VALUE);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
