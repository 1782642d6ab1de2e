package io.orcastrike.report.internal.text;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.Interval;
import io.orcastrike.result.Progress;
import io.orcastrike.result.Progress.DroneStatus;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.StatsData;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.ToLongFunction;

/** The figures to display for a run's progress. */
public record ProgressSummary(Progress progress) {
  /** How long a run that was stopped may still wait for its iterations. */
  private static final Duration WAIT_AFTER_STOP = Duration.ofSeconds(30);

  private static final int ENOUGH_FOR_RATE = 20;

  private static final int RECENT_SECONDS = 10;

  private static final int SILENT_SECONDS = 5;

  /** Returns how many iterations were due per second lately. */
  public double target() {
    return lately(Interval::dueIterations, 1);
  }

  /** Returns how many iterations started per second in the same time. */
  public double started() {
    return lately(Interval::startedIterations, 1);
  }

  /**
   * Returns a count of iterations per second, over at least the time of the {@link #requests()}.
   */
  public double recentRate(ToLongFunction<Interval> count) {
    return lately(count, RECENT_SECONDS);
  }

  /** At a low rate, a few seconds have too few iterations to show it. */
  private double lately(ToLongFunction<Interval> count, int minSeconds) {
    long due = 0;
    long counted = 0;
    long seconds = 0;
    for (Interval each : progress.recent().reversed()) {
      due += each.dueIterations();
      counted += count.applyAsLong(each);
      seconds += each.seconds();
      if (due >= ENOUGH_FOR_RATE && seconds >= minSeconds) {
        break;
      }
    }
    return (double) counted / Math.max(1, seconds);
  }

  /** Returns the users at the end of the last interval. */
  public long users() {
    return progress.recent().isEmpty() ? 0 : progress.recent().getLast().users();
  }

  public long inFlight() {
    return progress.drones().stream().mapToLong(DroneStatus::inFlight).sum();
  }

  /** Returns the requests that ended per second, in each interval of the last seconds. */
  public List<Double> requestRates(int max) {
    return recent(max).stream()
        .map(
            each ->
                (double) (each.succeededRequests() + each.failedRequests())
                    / Math.max(1, each.seconds()))
        .toList();
  }

  /** Returns the requests that ended per second; for users, who may be slow, the mean of ten. */
  public double requestRate() {
    return progress.hasOnlyUsers() ? requests().perSecond() : requests(1).perSecond();
  }

  /** Returns the figures since the warm-up, including those that a disruption excuses. */
  public Stats overall() {
    return StatsData.withExcused(progress.measured(), progress.disruptions());
  }

  /** Returns the name of the disruption whose excused period the run is in, if any. */
  public Optional<String> disruption() {
    return progress.disruptions().stream()
        .filter(each -> each.excuses(progress.elapsed()))
        .map(DisruptionResult::name)
        .findFirst();
  }

  /** Returns how many measured iterations failed; 0 without steps, where they count as requests. */
  public long failedIterations() {
    Stats run = progress.measured();
    return run.requests().isEmpty() ? 0 : run.iterations().failed();
  }

  /** Like {@link #failedIterations}, in the time of the {@link #requests()}. */
  public long recentFailedIterations() {
    return progress.measured().requests().isEmpty()
        ? 0
        : recent(RECENT_SECONDS).stream().mapToLong(Interval::failedIterations).sum();
  }

  /** Returns the intervals that reach into the last seconds. */
  private List<Interval> recent(int seconds) {
    List<Interval> recent = progress.recent();
    return recent.stream()
        .filter(it -> it.toSecond() > recent.getLast().toSecond() - seconds)
        .toList();
  }

  /**
   * The requests that ended in the last few seconds.
   *
   * @param times of those that succeeded
   */
  public record Requests(int seconds, Distribution times, long ended, long failed) {
    /** Returns NaN if none has ended. */
    public double errorRate() {
      return (double) failed / ended;
    }

    public double perSecond() {
      return (double) ended / Math.max(1, seconds);
    }

    /** Names the time that they cover, such as {@code last 10 s}. */
    public String span() {
      return "last %s s".formatted(seconds);
    }
  }

  /** Returns the requests of the last ten seconds, including those of a warm-up. */
  public Requests requests() {
    return requests(RECENT_SECONDS);
  }

  private Requests requests(int seconds) {
    return recent(seconds).stream()
        .reduce(Interval::join)
        .map(
            all ->
                new Requests(
                    all.seconds(),
                    all.requestTimesMicros(),
                    all.succeededRequests() + all.failedRequests(),
                    all.failedRequests()))
        .orElse(new Requests(0, Distribution.EMPTY, 0, 0));
  }

  /** Says what the run is waiting for after its load; empty unless iterations are running then. */
  public Optional<String> waiting() {
    if (inFlight() <= 0) {
      return Optional.empty();
    }
    String iterations = Formats.plural(inFlight(), "iteration");
    return progress
        .graceLeft()
        .map(
            left -> {
              if (left.isZero()) {
                return "waiting for the last requests of " + iterations;
              }
              String time = Formats.clock(Math.max(1, left.toSeconds()));
              return stopEndsSooner()
                  ? "waiting up to %s for %s".formatted(time, iterations)
                  : "waiting for %s (%s of grace left)".formatted(iterations, time);
            });
  }

  /**
   * Returns for how many seconds no request has ended, if iterations may be hanging. Users may also
   * be pausing, so it is empty unless the silence is twice as long as any other of the last minute.
   */
  public OptionalInt silence() {
    int seconds = 0;
    int usual = 0;
    for (Interval each : progress.recent()) {
      if (each.succeededRequests() + each.failedRequests() > 0) {
        usual = Math.max(usual, seconds);
        seconds = 0;
      } else {
        seconds += each.seconds();
      }
    }
    boolean isLong = Math.min(seconds, progress.oldestRunning().toSeconds()) >= SILENT_SECONDS;
    return isLong && seconds > 2 * usual ? OptionalInt.of(seconds) : OptionalInt.empty();
  }

  /** Tells whether stopping the run would shorten its wait; never once it was stopped. */
  public boolean stopEndsSooner() {
    return inFlight() > 0
        && progress.graceLeft().filter(left -> left.compareTo(WAIT_AFTER_STOP) > 0).isPresent();
  }

  public long working() {
    return progress.drones().stream().filter(drone -> drone.working() && !drone.late()).count();
  }

  public long late() {
    return progress.drones().stream().filter(drone -> drone.working() && drone.late()).count();
  }

  /** Returns what stands in place of figures that are not current. */
  public String noCurrentData() {
    return progress.isLeaderBehind() ? "no current data: the leader is behind" : "no current data";
  }

  public long lost() {
    return progress.drones().stream().filter(drone -> !drone.working()).count();
  }

  public Optional<DroneHealth> worstHealth() {
    return progress.drones().stream()
        .flatMap(drone -> drone.health().stream())
        .reduce(DroneHealth::worst);
  }

  public List<ThresholdResult> failedThresholds() {
    return progress.thresholds().stream().filter(each -> each.state() == State.FAILED).toList();
  }
}
