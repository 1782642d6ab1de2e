package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Rate;
import io.orcastrike.core.internal.drone.ArrivalCursor;
import io.orcastrike.core.internal.drone.ArrivalDriver;
import io.orcastrike.core.internal.drone.DroneLoad;
import io.orcastrike.core.internal.drone.Lease;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.core.internal.recorder.WorkloadRecorder;
import io.orcastrike.core.internal.recorder.WorkloadRecorder.Cause;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A load without iterations: which numbers a drone would have started, by the same assignments,
 * cursor and lease as a real one.
 *
 * <p>Used by one thread at a time.
 */
public final class SimulatedLoad {

  /** Hears of each start. */
  @FunctionalInterface
  public interface Starts {
    /** A number was started. */
    void started(long number, boolean inWarmUp);
  }

  /** A loss, for a load that deals out everything anew. */
  private record Gone(long instant, List<Integer> survivors) {}

  private final EvenSpacing plan;
  private final long length;
  private final int place;
  private final int team;
  private final Clock clock;
  private final Lease lease;
  private final long t0;
  private final long warmUp;
  private final long begun;
  private final AssignmentTable assignments;
  private final WorkloadRecorder counts;
  private final ArrivalCursor cursor;
  private final boolean renumbers;
  private final List<Gone> gone = new ArrayList<>();
  private final Map<Long, Long> startedAt = new HashMap<>();
  private final List<LoadChange> changes = new ArrayList<>();
  private Arrivals arrivals;
  private long total;
  private long excess;
  private long next;
  private boolean stopped;
  private long reached;

  /**
   * Begins a load.
   *
   * @param warmUp so many of the seconds come first and are counted apart
   * @param recorder counts it, as load "load"
   * @param renumbers whether a loss deals out all numbers anew, as it must not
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
      MetricsRecorder recorder,
      boolean renumbers) {
    ArrivalRate profile =
        LoadProfile.arrivalRate(Rate.perSecond(rate)).hold(Duration.ofSeconds(seconds));
    Partition partition = new Partition(place, team);
    this.plan = new EvenSpacing(RateCurve.of(profile, 1));
    this.arrivals = plan;
    this.total = arrivals.total();
    this.place = place;
    this.team = team;
    this.clock = clock;
    this.lease = new Lease(clock, leaseUntil);
    this.t0 = t0;
    this.length = profile.duration().toNanos();
    this.warmUp = t0 + Duration.ofSeconds(warmUp).toNanos();
    this.begun = clock.nanos();
    this.assignments = new AssignmentTable(team);
    this.counts = recorder.workload("load");
    this.cursor = new ArrivalCursor(arrivals, total, partition);
    this.renumbers = renumbers;
  }

  /** Takes over what a lost drone made, as {@link DroneLoad#lose} does. */
  public void lose(int drone, long instant, int known, List<Integer> survivors) {
    if (renumbers && !survivors.isEmpty()) {
      gone.add(new Gone(instant, List.copyOf(survivors)));
    }
    int before = assignments.of(place).size();
    assignments.lose(drone, instant, known, survivors);
    List<Assignment> now = assignments.of(place);
    now.subList(before, now.size()).forEach(assignment -> cursor.add(assignment, clock.nanos()));
  }

  /** Changes the load, as {@link DroneLoad#steer} does. */
  public void steer(LoadChange change) {
    changes.add(change);
    arrivals = new SteeredArrivals(plan, 0, changes);
    total = arrivals.total();
    cursor.steer(arrivals, total, change.instant(), clock.nanos());
    excess += cursor.takeEarly();
  }

  /** Returns how many numbers were gone past before they were due. */
  public long excess() {
    return excess;
  }

  /** Returns how many numbers were started before they were due, by all changes known now. */
  public long startedEarly() {
    return startedAt.entrySet().stream()
        .filter(start -> arrivals.dueNanos(start.getKey()) > start.getValue())
        .count();
  }

  /** Starts or drops what is due, as {@link ArrivalDriver} does. */
  public void advance(Starts starts) {
    long now = clock.nanos();
    while (!stopped && !isAtEnd()) {
      long number = renumbers ? next : cursor.number();
      long due = t0 + arrivals.dueNanos(number);
      if (due > now) {
        return;
      }
      long known = renumbers ? Long.MIN_VALUE : cursor.known();
      boolean late =
          due < Math.max(begun, known) - ArrivalDriver.MAX_DELAY_NANOS
              || now - due > ArrivalDriver.MAX_DELAY_NANOS;
      boolean warm = due < warmUp;
      if (late) {
        settle(warm, due);
        counts.dropped(warm, Cause.GENERATOR, now, 1);
      } else if (lease.holds(now)) {
        settle(warm, due);
        counts.started(warm, now);
        startedAt.put(number, now - t0);
        starts.started(number, warm);
      }
      if (renumbers) {
        next++;
      } else {
        cursor.advance();
      }
    }
  }

  private void settle(boolean warm, long due) {
    counts.planned(warm, due);
    reached++;
  }

  /** Returns how many of its numbers were neither started nor dropped. */
  public long notReached() {
    return cursor.left() + cursor.passed() - reached;
  }

  private boolean isAtEnd() {
    if (!renumbers) {
      return cursor.isAtEnd();
    }
    while (next < total && owner(next) != place) {
      next++;
    }
    return next >= total;
  }

  private int owner(long number) {
    int owner = (int) (number % team);
    for (Gone loss : gone) {
      if (arrivals.dueNanos(number) >= loss.instant) {
        owner = loss.survivors.get((int) (number % loss.survivors.size()));
      }
    }
    return owner;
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
