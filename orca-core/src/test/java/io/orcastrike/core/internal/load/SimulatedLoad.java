package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Rate;
import io.orcastrike.core.internal.engine.ArrivalCursor;
import io.orcastrike.core.internal.engine.ArrivalDriver;
import io.orcastrike.core.internal.engine.Lease;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.core.internal.recorder.WorkloadRecorder;
import io.orcastrike.core.internal.recorder.WorkloadRecorder.DropReason;
import io.orcastrike.spi.Clock;
import java.time.Duration;

/**
 * A load without iterations: which numbers a drone would have started, by the same cursor and lease
 * as a real one.
 *
 * <p>Used by one thread at a time.
 */
public final class SimulatedLoad {

  /** A listener for iteration starts. */
  @FunctionalInterface
  public interface Starts {
    /** A number was started. */
    void started(long number, boolean inWarmUp);
  }

  private final long length;
  private final Clock clock;
  private final Lease lease;
  private final long t0;
  private final long warmUp;
  private final long begun;
  private final WorkloadRecorder counts;
  private final ArrivalCursor cursor;
  private final Arrivals arrivals;
  private boolean stopped;
  private long reached;

  /**
   * Begins a load.
   *
   * @param warmUp so many of the seconds come first and are counted apart
   * @param recorder counts it, as load "load"
   */
  public SimulatedLoad(
      int place,
      int team,
      double rate,
      int seconds,
      int warmUp,
      Clock clock,
      long t0,
      long leaseUntil,
      MetricsRecorder recorder) {
    ArrivalRate profile =
        LoadProfile.arrivalRate(Rate.perSecond(rate)).hold(Duration.ofSeconds(seconds));
    Partition partition = new Partition(place, team);
    this.arrivals = Arrivals.of(profile, 1, 0);
    this.clock = clock;
    this.lease = new Lease(clock, leaseUntil);
    this.t0 = t0;
    this.length = profile.duration().toNanos();
    this.warmUp = t0 + Duration.ofSeconds(warmUp).toNanos();
    this.begun = clock.nanos();
    this.counts = recorder.workload("load");
    this.cursor = new ArrivalCursor(arrivals, arrivals.total(), partition);
  }

  /** Starts or drops what is due, as {@link ArrivalDriver} does. */
  public void advance(Starts starts) {
    long now = clock.nanos();
    while (!stopped && !cursor.isAtEnd()) {
      long number = cursor.number();
      long due = t0 + arrivals.dueNanos(number);
      if (due > now) {
        return;
      }
      boolean late =
          due < begun - ArrivalDriver.MAX_DELAY_NANOS || now - due > ArrivalDriver.MAX_DELAY_NANOS;
      boolean warm = due < warmUp;
      if (late) {
        settle(warm, due);
        counts.dropped(warm, DropReason.GENERATOR, now, 1);
      } else if (lease.holds(now)) {
        settle(warm, due);
        counts.started(warm, now);
        starts.started(number, warm);
      }
      cursor.advance();
    }
  }

  private void settle(boolean warm, long due) {
    counts.planned(warm, due);
    reached++;
  }

  /** Returns how many of its numbers were neither started nor dropped. */
  public long notReached() {
    return cursor.count() - reached;
  }

  /** Moves the end of the lease. */
  public void renew(long until) {
    lease.renew(until);
  }

  /** Tells whether a start was refused. */
  public boolean hasLapsed() {
    return lease.hasLapsed();
  }

  /** Starts nothing more. */
  public void stop() {
    stopped = true;
  }

  /** Tells whether nothing more will be started. */
  public boolean isOver() {
    return stopped || clock.nanos() >= end();
  }

  private long end() {
    return t0 + length;
  }
}
