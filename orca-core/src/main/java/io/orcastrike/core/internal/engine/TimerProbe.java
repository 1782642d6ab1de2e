package io.orcastrike.core.internal.engine;

import io.orcastrike.core.internal.metrics.DelayHistory;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.spi.Clock;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures how late a virtual thread wakes from a 10 ms timer. This shows the drone's own lag even
 * when no arrivals are due. Each wake-up includes a round trip through a pipe and the clients'
 * event loops, which shows how long an answer waits to be read.
 *
 * <p>The timer is a platform thread. The JDK's timer would wake twice as often: when it is set, and
 * when it expires.
 */
final class TimerProbe implements Runnable {
  private static final long EVERY = DelayHistory.Delay.PROBE_MICROS * 1_000;

  /** How long after its due time a wake-up is recorded by another thread. */
  private static final long OVERDUE = 10 * EVERY;

  private final Clock clock;
  private final MetricsRecorder recorder;
  private final EventLoops loops;

  private final long tick;
  private final WindowsTimer timer = new WindowsTimer();
  private final Thread thread = Thread.ofVirtual().name("orca-probe").unstarted(this);
  private final Thread waker =
      Thread.ofPlatform().name("orca-probe-timer").daemon().unstarted(this::wakeRegularly);
  private final long from;

  /** When the wake-up was due that the probe's thread is waiting for. */
  private volatile long awaited;

  /** When the first wake-up is due that has not been recorded. */
  private long next;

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
    this.from = from;
    this.awaited = from;
    this.next = from;
  }

  void start() {
    timer.start();
    thread.start();
    waker.start();
  }

  void stop() {
    stopped = true;
    thread.interrupt();
    waker.interrupt();
    timer.stop();
  }

  /**
   * Records the wake-ups that are long overdue, so that the evidence of a delay is in the snapshots
   * of its own seconds.
   *
   * <p>A wait of 3 s delays 300 wake-ups, by 3.00 s, 2.99 s and so on. Its length is not known
   * until it ends, so the same values are recorded in rising order while it lasts.
   */
  synchronized void recordOverdue(long now) {
    if (now - next >= OVERDUE && !stopped) {
      // Neither the probe nor its timer has come here in that time.
      recorder.stoodStill(now - next);
      long waited = now - awaited;
      recordUpTo(now - OVERDUE, next + waited);
    }
  }

  private synchronized void recordWakeUp() {
    long now = clock.nanos();
    recordOverdue(now);
    recordUpTo(now, now);
    awaited = next;
  }

  /** Records every wake-up due by a time, so that missed ones count too. */
  private void recordUpTo(long time, long woke) {
    for (; next <= time && !stopped; next += EVERY) {
      recorder.wakeUpLag(next, Math.max(0, woke - next - tick));
    }
  }

  private void wakeRegularly() {
    try {
      for (long due = from; !stopped; ) {
        clock.sleepUntil(due);
        long now = clock.nanos();
        recordOverdue(now);
        LockSupport.unpark(thread);
        due = now + EVERY - (now - from) % EVERY;
      }
    } catch (InterruptedException _) {
      // stop() wakes this thread, which ends here
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void run() {
    try (SocketLoop sockets = SocketLoop.start()) {
      loops.add(sockets);
      measure();
    } catch (IOException _) {
      // Out of open files: timers still show most delays. After stop(), this returns at once.
      measure();
    }
  }

  private void measure() {
    try {
      while (!stopped) {
        while (clock.nanos() < awaited) {
          LockSupport.park(this);
          if (Thread.interrupted()) {
            throw new InterruptedException();
          }
        }
        if (clock.nanos() - awaited >= OVERDUE) {
          recordWakeUp(); // else two turns in the same queue would count as one long wait
        }
        loops.roundTrip(clock);
        recordWakeUp();
      }
    } catch (InterruptedException _) {
      // stop() wakes this thread, which ends here
      Thread.currentThread().interrupt();
    }
  }
}
