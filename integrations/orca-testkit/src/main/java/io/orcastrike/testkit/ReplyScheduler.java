package io.orcastrike.testkit;

import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;

/**
 * Sends replies on one thread when they are due. Ties go in request order, so after a stall the
 * oldest request is answered first.
 */
final class ReplyScheduler implements AutoCloseable {
  private final DelayQueue<ScheduledReply> waiting = new DelayQueue<>();
  private final Thread thread =
      Thread.ofPlatform().name("truth-replies").daemon().unstarted(this::sendWhenDue);

  private record ScheduledReply(long number, long nanos, Runnable action) implements Delayed {
    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      ScheduledReply that = (ScheduledReply) other;
      int byTime = Long.signum(nanos - that.nanos);
      return byTime == 0 ? Long.compare(number, that.number) : byTime;
    }
  }

  void start() {
    thread.start();
  }

  /** Sends a reply when it is due; at once, on the calling thread, when it is due already. */
  void send(long number, long dueNanos, Runnable action) {
    if (dueNanos <= System.nanoTime()) {
      action.run();
    } else {
      waiting.add(new ScheduledReply(number, dueNanos, action));
    }
  }

  /** Sends nothing more. */
  @Override
  public void close() {
    thread.interrupt();
  }

  private void sendWhenDue() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        waiting.take().action.run();
      }
    } catch (InterruptedException e) {
      // closed
      Thread.currentThread().interrupt();
    }
  }
}
