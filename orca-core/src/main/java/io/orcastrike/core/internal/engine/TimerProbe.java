package io.orcastrike.core.internal.engine;

import io.orcastrike.core.internal.metrics.DelayHistory;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.spi.Clock;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures how late a virtual thread wakes from a 10 ms timer. This shows the drone's own lag even
 * when no arrivals are due. Each wake-up includes a round trip through a pipe and the clients'
 * event loops, which shows how long an answer waits to be read.
 */
final class TimerProbe implements Runnable {
  private static final long EVERY = DelayHistory.Delay.PROBE_MICROS * 1_000;

  /** How long after its due time a wake-up is recorded by another thread. */
  private static final long OVERDUE = 10 * EVERY;

  /** Bounds the wait for a loop that was closed after it had accepted the task. */
  private static final long MAX_ROUND_TRIP = 1_000_000_000L;

  private final Clock clock;
  private final MetricsRecorder recorder;
  private final EventLoops loops;

  private final AtomicLong next;
  private final long tick;
  private final WindowsTimer timer = new WindowsTimer();
  private final Thread thread = Thread.ofVirtual().name("orca-probe").unstarted(this);

  private volatile boolean stopped;

  /**
   * Creates a probe.
   *
   * @param from when it begins: the end of warm-up
   * @param tick the timer's resolution in nanoseconds. It is not counted as lag, because it does
   *     not delay a thread that waits for a response.
   */
  TimerProbe(Clock clock, MetricsRecorder recorder, EventLoops loops, long from, long tick) {

    this.loops = loops;
    this.tick = tick;
    this.clock = clock;
    this.recorder = recorder;
    this.next = new AtomicLong(from);
  }

  void start() {
    timer.start();
    thread.start();
  }

  void stop() {
    stopped = true;
    thread.interrupt();
    timer.stop();
  }

  /**
   * Records the wake-ups that are long overdue. After a freeze, this puts the evidence into the
   * same snapshot as the frozen seconds.
   */
  void recordOverdue(long now) {
    recordUpTo(now - OVERDUE, now);
  }

  /** Records every wake-up due by a time, so that missed ones count too. */
  private void recordUpTo(long time, long now) {
    for (long due = next.get(); due <= time && !stopped; due = next.get()) {
      if (next.compareAndSet(due, due + EVERY)) {
        recorder.wakeUpLag(due, Math.max(0, now - due - tick));
      }
    }
  }

  @Override
  public void run() {
    try (SocketLoop sockets = SocketLoop.start()) {
      loops.add(sockets);
      measure();
    } catch (IOException e) {
      // Out of open files: timers still show most delays. After stop(), this returns at once.
      measure();
    }
  }

  private void measure() {
    try {
      while (!stopped) {
        clock.sleepUntil(next.get());
        loops.roundTrip(MAX_ROUND_TRIP);
        long now = clock.nanos();
        recordUpTo(now, now);
      }
    } catch (InterruptedException e) {
      // stop() wakes this thread, which ends here
      Thread.currentThread().interrupt();
    }
  }
}
