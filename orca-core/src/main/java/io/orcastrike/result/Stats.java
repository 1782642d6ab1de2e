package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The figures of a run, or of a part of it, for either the measured load or the warm-up. They form
 * a tree: a run has scenarios, a scenario has its iterations, groups and requests, and a request
 * has phases. A run or a scenario has the figures of all its requests together. Each {@linkplain
 * #workload workload} has a tree of the same shape, with only the iterations that it started.
 *
 * <p>Narrow it as you would a {@link io.orcastrike.api.Metric}. A threshold judges the same figure:
 *
 * <pre>{@code
 * report.measured().p95();
 * report.measured().step("pay").p95();
 * report.measured().workload("rush").scenario("buy").p95();
 * report.measured().scenario("buy").iterations().errorRate();
 * }</pre>
 *
 * <p>A name that was not recorded has a count of 0, and no other figures. Times have three
 * significant digits, leave out pauses, and are those of successes. At an arrival rate, an
 * iteration is timed from its scheduled start, even if it began late. So are its first request and
 * the groups around that request.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
public interface Stats {
  /** The name for steps, checks, statuses or custom metrics that exceed the limit on names. */
  String OTHER = "(other)";

  /** The name of the phase in which a scenario's arrivals waited for the in-flight limit. */
  String WAITING = "(in-flight limit)";

  /** What the figures are about. Later versions may add kinds. */
  enum Kind {
    /** All requests of the run. */
    RUN,
    /** All requests of a scenario, in all workloads that have it. */
    SCENARIO,
    /** The whole iterations of a scenario. */
    ITERATIONS,
    /** A step around others, or a poll. It fails if a request inside it does. */
    GROUP,
    /** A step without steps inside it. */
    REQUEST,
    /**
     * The requests of a scenario that have no name. An iteration without steps counts as one such
     * request. Two other cases count as one request each, but have no time and add nothing to the
     * throughput. The first is an iteration or a group that failed although none of its requests
     * did. The second is an iteration that only polled, or that only held a socket or a stream
     * after the warm-up.
     */
    UNNAMED,
    /** A detail of a request, such as connecting or the gap between two messages. */
    PHASE,
    /** All requests of a workload. Its parts are its scenarios. */
    WORKLOAD
  }

  /** Returns what the figures are about. */
  Kind kind();

  /**
   * Returns the name of the workload, scenario or step, as thresholds know it; otherwise it is
   * empty. The name of a phase begins with the name of its request, as in {@code catalog > first
   * byte}.
   */
  String name();

  /** Returns how many succeeded. */
  long succeeded();

  /** Returns how many failed. */
  long failed();

  /** Returns how many of the failures were timeouts. */
  long timeouts();

  /**
   * Returns how many ended because a drone ran out of a resource, such as open files. For
   * iterations, it also counts those that Orca cut off. A step that was cut off is not counted at
   * all.
   */
  long interrupted();

  /** Returns how many of the {@linkplain #count counted} ones ended after the load. */
  long afterLoad();

  /**
   * Returns the successes per second. A success counts if it ended during the measured load, or
   * during the warm-up for the figures of the warm-up, no matter when it began. The count is
   * divided by the {@linkplain #loadTime time under load}, but by at least one second. The result
   * is empty if nothing was recorded, or no time has passed.
   */
  OptionalDouble throughput();

  /**
   * Returns the time during which at least one of the workloads behind these figures generated
   * measured load. For the figures of the warm-up, it is the time during which at least one was
   * warming up.
   */
  Duration loadTime();

  /** Returns the times of the successes, in microseconds. */
  Distribution timesMicros();

  /** Returns the times of the failures, in microseconds. */
  Distribution failureTimesMicros();

  /** Returns the sum of the pauses of iterations; zero for any other kind. */
  Duration paused();

  /** Returns how many responses had each status, accepted or not, sorted by status. */
  Map<String, Long> statuses();

  /** Returns the size of the requests' bodies. */
  long sentBytes();

  /** Returns the size of the responses' bodies, before decompression. */
  long receivedBytes();

  /**
   * Returns the figures over time, in at most 120 points. All points of a run have the same length,
   * except the last. Those in which nothing ended are left out. Only a {@link RunReport} has any.
   */
  List<Point> points();

  /**
   * Returns its parts: scenarios in the order of the plan, and steps in the order of the journey. A
   * group or request that is used in several places has children only where it first appears.
   */
  List<Stats> children();

  /**
   * The figures of the steps or iterations that ended in one interval of the run.
   *
   * @param toSecond exclusive
   * @param succeeded as a {@linkplain Stats#throughput throughput} counts them
   * @param timesMicros of the successes, in microseconds. They are packed, and decoded on each use
   */
  record Point(
      int fromSecond, int toSecond, long succeeded, long failed, Distribution timesMicros) {
    /** Packs the times. */
    @Experimental
    public Point {
      timesMicros = timesMicros.packed();
    }
  }

  /**
   * Returns the part of the run or the scenario that a workload recorded, without {@link #points}.
   */
  Stats workload(String name);

  /** Returns each {@linkplain #workload workload} of the run or the scenario, sorted by name. */
  List<Stats> workloads();

  /** Returns the requests of a scenario of the run or the workload. */
  Stats scenario(String name);

  /**
   * Returns the sum of the requests, groups or phases of a name, at any depth. If a group contains
   * a request of the same name, only the group counts.
   */
  Stats step(String name);

  /** Returns the whole iterations of the run, the workload or the scenario. */
  Stats iterations();

  /** Returns the sum of the requests of each name, at any depth, in the order of the journeys. */
  List<Stats> requests();

  /** Returns the same figures, with the times of the failures among the {@link #timesMicros}. */
  Stats includingFailures();

  /**
   * Returns how many ended, with any outcome. That of a run, a workload or a scenario includes the
   * {@linkplain Kind#UNNAMED failures between requests}, which a threshold on a count leaves out.
   */
  default long count() {
    return succeeded() + failed() + interrupted();
  }

  /** Returns the failures divided by the count, 0 to 1; empty if the count is 0. */
  default OptionalDouble errorRate() {
    return count() == 0 ? OptionalDouble.empty() : OptionalDouble.of((double) failed() / count());
  }

  /** Returns the median time. Like the other times, it is empty if no time was recorded. */
  default Optional<Duration> p50() {
    return percentile(50);
  }

  /** Returns the 90th percentile of the times. */
  default Optional<Duration> p90() {
    return percentile(90);
  }

  /** Returns the 95th percentile of the times. */
  default Optional<Duration> p95() {
    return percentile(95);
  }

  /** Returns the 99th percentile of the times. */
  default Optional<Duration> p99() {
    return percentile(99);
  }

  /**
   * Returns the shortest time that a share of the times does not exceed.
   *
   * @param percent above 0, at most 100
   */
  default Optional<Duration> percentile(double percent) {
    return Durations.ofMicros(timesMicros().percentile(percent));
  }

  /** Returns the shortest time. */
  default Optional<Duration> min() {
    return Durations.ofMicros(timesMicros().min());
  }

  /** Returns the longest time. */
  default Optional<Duration> max() {
    return Durations.ofMicros(timesMicros().max());
  }

  /** Returns the mean time. */
  default Optional<Duration> mean() {
    return timesMicros().mean().stream()
        .mapToObj(micros -> Duration.ofNanos(Math.round(micros * 1e3)))
        .findAny();
  }
}
