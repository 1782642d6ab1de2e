package io.orcastrike.cli.process;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Says when this process was suspended, as by Ctrl-Z or by a laptop that slept. Its thread then
 * wakes up late. It reads the wall clock, since other clocks may stand still while a machine
 * sleeps.
 */
public final class SuspensionWatch implements AutoCloseable {
  private static final Duration TICK = Duration.ofMillis(200);

  /** A busy machine delays a thread for less than this. */
  private static final Duration NOTICEABLE = Duration.ofSeconds(2);

  private final Thread thread;

  private SuspensionWatch(Thread thread) {
    this.thread = thread;
  }

  /** Starts a watch that passes a line to a consumer after each suspension. */
  public static SuspensionWatch start(Clock clock, Consumer<String> lines) {
    return new SuspensionWatch(
        Thread.ofPlatform().daemon().name("orca-suspension").start(() -> watch(clock, lines)));
  }

  static void watch(Clock clock, Consumer<String> lines) {
    try {
      for (long before = clock.wallNanos(); ; ) {
        clock.sleepUntil(clock.nanos() + TICK.toNanos());
        long now = clock.wallNanos();
        Duration late = Duration.ofNanos(now - before).minus(TICK);
        if (late.compareTo(NOTICEABLE) >= 0) {
          lines.accept(
              "this process was suspended for %s s"
                  .formatted(Formats.count(Math.round(late.toMillis() / 1e3))));
        }
        before = now;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
