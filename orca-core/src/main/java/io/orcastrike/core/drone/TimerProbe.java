package io.orcastrike.core.drone;

import io.orcastrike.core.recorder.MetricsRecorder;
import io.orcastrike.spi.Clock;

/**
 * Measures how late a virtual thread wakes from a 10 ms timer. This shows the drone's own lag even
 * when no arrivals are due.
 */
final class TimerProbe implements Runnable {
  private static final long EVERY = 10_000_000L;

  private final Clock clock;
  private final MetricsRecorder recorder;
  private final long from;
  private final Thread thread = Thread.ofVirtual().name("orca-probe").unstarted(this);
  private volatile boolean stopped;

  /**
   * Creates a probe.
   *
   * @param from when it begins: the end of warm-up
   */
  TimerProbe(Clock clock, MetricsRecorder recorder, long from) {
    this.clock = clock;
    this.recorder = recorder;
    this.from = from;
  }

  void start() {
    thread.start();
  }

  void stop() {
    stopped = true;
    thread.interrupt();
  }

  @Override
  public void run() {
    try {
      long due = from;
      while (!stopped) {
        clock.sleepUntil(due);
        long now = clock.nanos();
        if (!stopped) {
          recorder.probe(now, now - due);
        }
        due += EVERY; // even when late, so that missed probes still count
      }
    } catch (InterruptedException e) {
      // stop() wakes this thread, which ends here
      Thread.currentThread().interrupt();
    }
  }
}
