package io.orcastrike.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Something that went wrong in a run, as a value that a program can read. There is a record for
 * each kind, and later versions may add kinds. The {@link Answer} puts them into words.
 *
 * <p>Counts cover the whole run after the warm-up, unless a record says otherwise. A share is
 * between 0 and 1, and {@code since} counts whole seconds from the start of the run.
 *
 * <p>Immutable.
 */
@Experimental
public sealed interface Fault {
  /** Returns the simple name of the record, such as {@code StepFailed}. */
  @JsonProperty
  default String kind() {
    return getClass().getSimpleName();
  }

  /**
   * A reason why a run did not pass, or a detail of one. Any other of a run's faults is at most a
   * warning.
   */
  @Experimental
  sealed interface Decisive extends Fault {}

  /**
   * A fault that decides nothing by itself, though it may explain why a threshold failed. An Orca
   * that does not know its kind reads it from a result as a {@link Message}.
   */
  @Experimental
  sealed interface Warning extends Fault {
    /** Returns what it is about. */
    default Topic topic() {
      return Topic.TEST;
    }
  }

  /** A warning about the system under test. */
  @Experimental
  sealed interface ServiceWarning extends Warning {
    @Override
    default Topic topic() {
      return Topic.SERVICE;
    }
  }

  // How the run ended

  /** A person, a program or a signal ended the run early. */
  @Experimental
  record Stopped(String reason) implements Decisive {}

  /**
   * A threshold failed during the load, and ended the run early.
   *
   * @param threshold its expression
   */
  @Experimental
  record EndedByThreshold(String threshold) implements Decisive {}

  /** The run ended early, because all users had left for good and no other load was to come. */
  @Experimental
  record EndedWithoutUsers() implements Decisive {}

  /**
   * An iteration ran into a mistake in the test, which ended the run.
   *
   * @param line the place in the test's code; empty if it is unknown
   */
  @Experimental
  record Mistake(String line, String message) implements Decisive {}

  /** The run could not start or reach its end, for example because too many drones were lost. */
  @Experimental
  record RunFailed(String message) implements Decisive {}

  /**
   * Only some of a fixed number of iterations started in time, or the run's maximum duration was
   * over before the workload could start any. The counts include the warm-up.
   */
  @Experimental
  record OutOfTime(String workload, long started, long planned) implements Decisive {}

  /** Iterations did not stop when they were interrupted. */
  @Experimental
  record IterationsEndless(String workload, long count) implements Decisive {}

  /** Not all data of all drones has arrived. */
  @Experimental
  record DataMissing() implements Decisive {}

  /**
   * The run continued without some drones.
   *
   * @param interrupted their iterations that were cut off
   * @param undelivered their iterations that never started
   * @param isDataMissing whether the last results of one of them are missing
   */
  @Experimental
  record DronesLost(List<String> drones, long interrupted, long undelivered, boolean isDataMissing)
      implements Decisive {
    /** Copies the list. */
    public DronesLost {
      drones = List.copyOf(drones);
    }
  }

  // The thresholds

  /** A threshold did not pass. Its own faults say why. */
  @Experimental
  record ThresholdNotPassed(ThresholdResult threshold) implements Decisive {}

  /**
   * A default threshold failed, but only as a warning. It occurs only in results before format 16.
   */
  @Experimental
  record DefaultExceeded(ThresholdResult threshold) implements Fault {}

  /**
   * Thresholds were left out, because only part of the plan ran. That is not a warning.
   *
   * @param thresholds their expressions
   */
  @Experimental
  record ThresholdsOmitted(List<String> thresholds) implements Fault {
    /** Copies the list. */
    public ThresholdsOmitted {
      thresholds = List.copyOf(thresholds);
    }
  }

  /** No request was measured. */
  @Experimental
  record NothingMeasured() implements Decisive {}

  /**
   * More iterations or requests failed than a smoke run allows. The counts include the warm-up.
   *
   * @param ofIterations whether the counts are those of iterations, and not of requests
   * @param limit the share that may fail
   */
  @Experimental
  record TooManyFailures(long failed, long total, boolean ofIterations, double limit)
      implements Decisive {}

  /** No iteration of a smoke run succeeded, not even in the warm-up. */
  @Experimental
  record NothingSucceeded() implements Decisive {}

  // The service

  /** A step failed. Without a step, the counts are those of the scenario's requests. */
  @Experimental
  record StepFailed(
      Place place, long failed, long total, Optional<Cause> cause, Optional<Duration> since)
      implements ServiceWarning {}

  /**
   * Iterations failed outside of a step, or in an unknown one.
   *
   * @param line the place in the test's code; empty if it is unknown
   */
  @Experimental
  record IterationsFailed(
      Place place,
      String line,
      long failed,
      long total,
      Optional<Cause> cause,
      Optional<Duration> since)
      implements ServiceWarning {}

  /** A check failed. The counts are those of all scenarios. */
  @Experimental
  record CheckFailed(String check, long failed, long total) implements ServiceWarning {}

  /**
   * A step became slower during the run.
   *
   * @param before its mean time before that
   * @param after its mean time when it was slow
   */
  @Experimental
  record Slowdown(Place place, Duration before, Duration after, Duration since)
      implements ServiceWarning {}

  /**
   * No request of a workload finished for some time.
   *
   * @param place a request that was waiting all that time
   * @param since when it began, rounded up
   * @param length to within a second
   */
  @Experimental
  record Stall(String workload, Place place, Duration since, Duration length)
      implements ServiceWarning {}

  /**
   * Most users of a workload waited longer than a limit on time, for more of the time than it
   * allows. That fails the threshold, which has this as its fault.
   *
   * @param steps the requests that they waited for, the most frequent first; none if those had no
   *     name
   * @param since when the longest such wait began
   * @param until when it ended
   */
  @Experimental
  record UsersWaited(
      String workload, List<String> steps, Duration limit, Duration since, Duration until)
      implements ServiceWarning {
    /** Copies the list. */
    public UsersWaited {
      steps = List.copyOf(steps);
    }
  }

  /**
   * A request ran only in the warm-up, where it broke a limit on time.
   *
   * @param longest the time of its slowest call
   */
  @Experimental
  record SlowInWarmUp(String step, Duration longest, Duration limit) implements ServiceWarning {}

  /**
   * Requests stopped getting responses, and never succeeded again. That fails a default threshold,
   * which has this as its fault.
   *
   * @param place a request that waited in vain
   * @param since when the last response arrived, rounded up
   * @param isOfWorkload whether all requests of the workload hung, and not only those of this place
   */
  @Experimental
  record Hang(String workload, Place place, Duration since, boolean isOfWorkload)
      implements ServiceWarning {}

  /**
   * Only some requests of a name were redirected, and the test did not expect it.
   *
   * @param path where nearly all of them ended
   * @param redirected how many ended there
   * @param succeeded how many succeeded, with or without a redirect
   */
  @Experimental
  record RequestsRedirected(Place place, String path, long redirected, long succeeded)
      implements ServiceWarning {}

  /**
   * No user got in: each login showed its form again, and a request only ever ended at that form.
   * Only stored results have it; in a new run, such requests fail.
   *
   * @param path of the form
   * @param redirected how many calls ended there
   */
  @Experimental
  record LoginRefused(Place place, String path, long redirected) implements ServiceWarning {}

  /** Sockets or streams were lost. */
  @Experimental
  record ConnectionsLost(
      String scenario, String protocol, long lost, long total, Optional<Cause> cause)
      implements ServiceWarning {}

  /** The service ended connections normally, although the test was holding them. */
  @Experimental
  record ConnectionsEnded(String protocol, long ended, long total) implements ServiceWarning {}

  /** HTTP requests got no answer, and were sent again. */
  @Experimental
  record RequestsRetried(long retried, long total) implements ServiceWarning {}

  /** Replies answered a request that was already answered. */
  @Experimental
  record DuplicateReplies(long count) implements ServiceWarning {}

  // The load and the test

  /**
   * Iterations were cut off after their grace period. The counts include the warm-up.
   *
   * @param hasConnections whether the scenario opens sockets or streams, and no interrupted
   *     iteration had waited for a streamed answer
   * @param areOverdue whether they are known to have run over three times as long, on average, as
   *     any that succeeded; or for 10 minutes, if they are arrivals of which none succeeded
   */
  @Experimental
  record IterationsInterrupted(
      String workload,
      String scenario,
      long interrupted,
      long total,
      Journey journey,
      boolean hasConnections,
      boolean areOverdue)
      implements Warning {}

  /**
   * Arrivals were not started.
   *
   * @param atLimit those that were dropped because too many others were in flight
   * @param defaultLimit Orca's own limit; empty if the plan sets one
   * @param hadWarmUp whether the workload had a warm-up, which the counts leave out
   */
  @Experimental
  record ArrivalsDropped(
      String workload,
      long dropped,
      long planned,
      long atLimit,
      Optional<DefaultLimit> defaultLimit,
      boolean hadWarmUp)
      implements Decisive {}

  /** Users started fewer iterations than their pacing asks for. */
  @Experimental
  record PaceMissed(String workload, long started, long planned, Duration pacing)
      implements Warning {}

  /**
   * Users left for good. The counts include the warm-up.
   *
   * @param total the workload's peak number of users
   * @param reason the reason that one of them gave
   */
  @Experimental
  record UsersLeft(String workload, long left, long total, String reason) implements Warning {}

  /**
   * All users of a workload left for good, or all those of one drone did and its fixed iterations
   * were not finished.
   *
   * @param remaining how many of a fixed number of iterations never started
   */
  @Experimental
  record WorkloadAbandoned(UsersLeft users, long remaining) implements Decisive {}

  /** Some drones used up their share of the rows, while others had rows left. */
  @Experimental
  record RowsUsedUp(String workload, List<String> drones) implements Warning {
    /** Copies the list. */
    public RowsUsedUp {
      drones = List.copyOf(drones);
    }
  }

  /**
   * A threshold on time failed only because its requests spent a share of their time waiting for
   * one of the test's own connections.
   *
   * @param serviceTime an estimate of the judged figure without that wait, which meets the limit
   */
  @Experimental
  record PoolWait(double share, Duration serviceTime) implements Warning {}

  /**
   * Calls took several seconds only because they waited for one of the test's own connections, as
   * when open streams hold them all. The counts include the warm-up.
   *
   * @param queued the calls that waited for several seconds
   * @param longest the longest of those waits
   */
  @Experimental
  record RequestsQueued(Place place, long queued, long total, Duration longest)
      implements Warning {}

  /**
   * A scenario was never measured.
   *
   * @param hadWarmUp whether its workload had a warm-up, in which it may have run
   */
  @Experimental
  record ScenarioNotRun(String workload, String scenario, boolean hadWarmUp) implements Warning {}

  /** A scenario succeeded without recording a step. */
  @Experimental
  record NoSteps(String scenario) implements Warning {}

  /** A threshold exempts a name that no step of its scenarios had. */
  @Experimental
  record UnknownExemption(String step) implements Warning {}

  /**
   * Calls were built but never sent, or ended after their iteration.
   *
   * @param steps some of their names; the name is empty for a call without one
   */
  @Experimental
  record CallsNotRecorded(List<String> steps) implements Warning {
    /** Copies the list. */
    public CallsNotRecorded {
      steps = List.copyOf(steps);
    }
  }

  /**
   * There were too many names to keep apart, so some were merged into "(other)".
   *
   * @param examples a few of those names
   * @param requests how many requests were merged
   * @param failedRequests how many of them failed
   * @param failedChecks how many merged checks failed
   */
  @Experimental
  record TooManyNames(List<String> examples, long requests, long failedRequests, long failedChecks)
      implements Warning {
    /** Copies the list. */
    public TooManyNames {
      examples = List.copyOf(examples);
    }
  }

  /** One of the names that were merged might have failed the run, had it been judged by itself. */
  @Experimental
  record FailuresHidden(TooManyNames names) implements Decisive {}

  // Orca itself

  /** Orca could not generate the planned load. */
  @Experimental
  sealed interface LoadNotGenerated extends Decisive {}

  /**
   * Late drones dropped iterations.
   *
   * @param drone the drone that dropped most
   * @param droppedByDrone how many it dropped
   */
  @Experimental
  record DronesLate(long dropped, long planned, String drone, long droppedByDrone)
      implements LoadNotGenerated {}

  /**
   * A drone's whole process stood still for a long time without a break, as when a laptop sleeps.
   */
  @Experimental
  record DroneSuspended(Duration length) implements LoadNotGenerated {}

  /** Users lost up to a share of their time because the drones were late. */
  @Experimental
  record UsersDelayed(String workload, double share) implements LoadNotGenerated {}

  /** A drone lacked a resource several times. The count includes the warm-up. */
  @Experimental
  record DroneShortage(String drone, Resource resource, long count) implements LoadNotGenerated {}

  /** The drones' lag could explain why a threshold failed, or left them hardly any time to run. */
  @Experimental
  record DronesTooBusy() implements Decisive {}

  /**
   * A drone of an invalid run used up to a share of its container's CPU limit.
   *
   * @param processors that limit
   */
  @Experimental
  record CpuLimited(String drone, double share, double processors) implements Decisive {}

  /**
   * A drone's virtual threads were often over 100 ms late while its process ran. Either the service
   * shares that process, or the processors were not busy. So other code probably held the carrier
   * threads.
   *
   * @param hostsService whether a service of the test listens in the drone's own process
   * @param busy how busy the processors were while the drone was late, if that is known
   * @param carriers how many virtual threads the drone's JVM runs at once
   */
  @Experimental
  record ThreadsHeld(String drone, boolean hostsService, OptionalDouble busy, int carriers)
      implements Decisive {}

  /** One drone of a swarm measured something else for a request than all the others did. */
  @Experimental
  sealed interface DroneApart extends Warning {
    @Override
    default Topic topic() {
      return Topic.DRONE;
    }

    /** Returns the drone's name. */
    String drone();

    /** Returns the request. */
    Place place();
  }

  /** The request with the most failures failed often on one drone, and hardly on the others. */
  @Experimental
  record DroneFailedAlone(
      String drone, Place place, long failed, long total, long othersFailed, long othersTotal)
      implements DroneApart {}

  /**
   * A request broke a threshold on time only because of one drone, whose fastest call was slower
   * than nearly all those of the others.
   */
  @Experimental
  record DroneSlowAlone(String drone, Place place, Duration fastest, Duration othersMedian)
      implements DroneApart {}

  /** Something slowed Orca or the service down from outside, so the times may be too high. */
  @Experimental
  sealed interface Disturbance extends Warning {
    @Override
    default Topic topic() {
      return Topic.LAG;
    }
  }

  /**
   * A drone was over 100 ms late for a share of the run, which is more than a tenth. Such a run is
   * not stored in a baseline.
   */
  @Experimental
  record DroneFrozen(String drone, double share) implements Disturbance {}

  /**
   * The processors of a drone's machine were fully busy.
   *
   * @param share how busy they were on average in the measured load, or in its fully busy seconds
   * @param drone the drone's name, if no other drone's machine was that busy
   */
  @Experimental
  record MachineBusy(double share, Optional<String> drone) implements Disturbance {}

  /**
   * In the slow seconds, other processes used a share of the CPU of the service's machine. They
   * include Orca, if it runs there.
   *
   * @param source the probe's source
   */
  @Experimental
  record TargetMachineBusy(String source, double share) implements Disturbance {}

  /**
   * Orca's thread dumps paused the service for a share of the run, warm-up included.
   *
   * @param source the probe's source
   */
  @Experimental
  record TargetPausedByDumps(String source, double share) implements Disturbance {}

  /**
   * The probes could not tell why the service was slow, or not with certainty.
   *
   * @param reason why not, in words
   */
  @Experimental
  record CauseUnknown(String reason) implements Fault {}

  /**
   * A probe's host has several IP addresses, which may be several instances of the target. The
   * probe watched only one, so the costs that it reads are unknown.
   *
   * @param probe its name
   */
  @Experimental
  record SeveralAddresses(String probe) implements Fault {}

  /**
   * A drone, a probe or the test reported a problem, or a later release stored a warning that this
   * one does not know. The message alone never changes the verdict.
   *
   * @param text as it was reported
   */
  @Experimental
  record Message(Topic topic, String text) implements Warning {}

  // The parts of faults

  /**
   * Where in the test something happened.
   *
   * @param scenario empty if it is not about one scenario
   * @param step empty if it is not about one step
   * @param isStepShared whether another scenario has a step of that name too
   */
  @Experimental
  record Place(String scenario, String step, boolean isStepShared) {}

  /**
   * The most frequent of some failures.
   *
   * @param status its HTTP error status, if it had one
   * @param message its message; empty if it has a status
   * @param count how many of the failures were like it, if that is known
   */
  @Experimental
  record Cause(OptionalInt status, String message, OptionalLong count) {}

  /**
   * How many arrivals one drone runs at once, unless the plan sets a limit.
   *
   * @param working without those that pause
   * @param all with them
   */
  @Experimental
  record DefaultLimit(int working, int all) {}

  /** What a warning is about. */
  @Experimental
  enum Topic {
    /** The test, its plan or its parameters. */
    TEST,
    /** A drone. */
    DRONE,
    /** Delays that are not the service's own, and make the figures less exact. */
    LAG,
    /** The run, which lost a drone, or whose leader fell behind or ran out of disk space. */
    RUN,
    /** A probe. */
    PROBE,
    /** What the probes found, such as a leak. */
    DIAGNOSIS,
    /** The system under test. */
    SERVICE
  }

  /** What an iteration that was cut off stood for. */
  @Experimental
  enum Journey {
    /** An arrival. */
    ARRIVAL,
    /** An arrival whose grace period was shortened by the run's maximum duration. */
    ARRIVAL_SHORT_OF_TIME,
    /** One pass of a user. */
    USER,
    /** A loop that asks whether the load is still active. */
    LOOP
  }

  /** What a drone can run out of. */
  @Experimental
  enum Resource {
    /** Open files and sockets. */
    FILES,
    /** Local ports. */
    PORTS,
    /** The system's memory for sockets. */
    BUFFERS,
    /** The heap, or memory for threads. */
    MEMORY,
    /** The address of a host that other drones could resolve. */
    DNS
  }
}
