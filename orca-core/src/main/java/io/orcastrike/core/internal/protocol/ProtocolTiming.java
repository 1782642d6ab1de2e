package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.config.Swarm;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The protocol's intervals and timeouts.
 *
 * <p>Immutable.
 *
 * @param repeat how often unanswered messages are retransmitted
 * @param heartbeat how often leader and drones send heartbeats
 * @param startLead how far ahead T0 is set
 * @param confirmBy how long before T0 all must have confirmed
 * @param goRepeat how often GO is sent until T0
 * @param maxLateStart how long after T0 a drone that learns of GO still begins
 * @param joinValidity how long a JOIN or an invitation stays valid
 * @param quorumWithin how long to wait for a quorum, without the time in which it prepares the test
 * @param prepare how long a leader lets a drone load and prepare the test after its download; also
 *     how long its threads may go on after the drone has left, since a surplus drone leaves in the
 *     middle of that
 * @param maxHold how long a drone waits for a run to begin its {@code setUp}, and then to start;
 *     long, since the run may wait for drones that are busy
 * @param overrun how long after the latest end of its plan a drone leaves a run
 * @param unanswered how long a drone without load waits for a response before leaving the run
 * @param lease how long after the leader sent its last answer a drone may start iterations
 * @param unacknowledged how long a drone continues its load without an acknowledgement; also how
 *     long to wait for an aborted drone to end
 * @param maxOutage how long the leader may miss its own heartbeats on the transport before it ends
 *     the run
 * @param suspectAfterHeartbeats the number of leader heartbeats after which a silent drone counts
 *     as late
 * @param lostAfterHeartbeats the number after which it counts as lost
 * @param keepUnacknowledged how long a drone keeps data that nobody acknowledges
 */
@RecordBuilder
public record ProtocolTiming(
    Duration repeat,
    Duration heartbeat,
    Duration startLead,
    Duration confirmBy,
    Duration goRepeat,
    Duration maxLateStart,
    Duration joinValidity,
    Duration quorumWithin,
    Duration prepare,
    Duration maxHold,
    Duration overrun,
    Duration unanswered,
    Duration lease,
    Duration unacknowledged,
    Duration maxOutage,
    int suspectAfterHeartbeats,
    int lostAfterHeartbeats,
    Duration keepUnacknowledged) {

  /**
   * How long a test's {@code cleanup} may take after a normal end. A drone reports the end of its
   * load only afterwards, so {@code overrun} is longer.
   */
  public static final Duration MAX_CLEANUP = Duration.ofMinutes(2);

  /** The timing for separate processes. */
  public static final ProtocolTiming SWARM =
      ProtocolTimingBuilder.builder()
          .repeat(Duration.ofMillis(250))
          .heartbeat(Duration.ofSeconds(1))
          .startLead(Duration.ofSeconds(3))
          .confirmBy(Duration.ofSeconds(1))
          .goRepeat(Duration.ofMillis(100))
          .maxLateStart(Duration.ofSeconds(2))
          .joinValidity(Duration.ofSeconds(5))
          .quorumWithin(Duration.ofSeconds(60))
          .prepare(Duration.ofMinutes(2))
          .maxHold(Duration.ofHours(1))
          .overrun(Duration.ofMinutes(5))
          .unanswered(Duration.ofSeconds(30))
          .lease(Duration.ofSeconds(30))
          .unacknowledged(Duration.ofSeconds(60))
          .maxOutage(Duration.ofSeconds(60))
          .suspectAfterHeartbeats(5)
          .lostAfterHeartbeats(15)
          .keepUnacknowledged(Duration.ofMinutes(10))
          .build();

  /** The timing within one process, without unnecessary waits. */
  public static final ProtocolTiming IN_PROCESS =
      ProtocolTimingBuilder.builder(SWARM)
          .startLead(Duration.ofMillis(50))
          .confirmBy(Duration.ZERO)
          .goRepeat(Duration.ofMillis(20))
          .maxLateStart(SWARM.unacknowledged) // as the lease: the whole process may be frozen at T0
          .unanswered(SWARM.unacknowledged)
          .lease(SWARM.unacknowledged)
          .keepUnacknowledged(Duration.ofSeconds(1))
          .build();

  /** Returns the timing that a swarm's settings ask for. */
  public static ProtocolTiming of(Swarm swarm) {
    return ProtocolTimingBuilder.builder(SWARM.scaled(swarm.timeScale()))
        .quorumWithin(swarm.quorumWithin())
        .prepare(swarm.prepareWithin())
        .build();
  }

  /**
   * Returns the longest time between two ticks of a state machine. Timeouts last several
   * heartbeats, so they need no deadline of their own, and none can be forgotten.
   */
  long maxTickNanos() {
    return heartbeat.toNanos() / 10;
  }

  /** Returns how long a leader waits for drones to confirm their release, if no load started. */
  public Duration releaseWithin() {
    return lease.plus(joinValidity);
  }

  /**
   * Returns a copy with the durations scaled by a factor. Snapshots still cover whole seconds, and
   * a test's code keeps its time to prepare. {@code maxLateStart} stays at least one second, which
   * a machine needs when many processes start at once.
   */
  public ProtocolTiming scaled(double factor) {
    UnaryOperator<Duration> scale =
        time -> Duration.ofNanos(Math.max(1_000_000, (long) (time.toNanos() * factor)));
    return ProtocolTimingBuilder.builder(this)
        .repeat(scale.apply(repeat))
        .heartbeat(scale.apply(heartbeat))
        .startLead(scale.apply(startLead))
        .confirmBy(scale.apply(confirmBy))
        .goRepeat(scale.apply(goRepeat))
        .maxLateStart(Collections.max(List.of(scale.apply(maxLateStart), Duration.ofSeconds(1))))
        .joinValidity(scale.apply(joinValidity))
        .quorumWithin(scale.apply(quorumWithin))
        .unanswered(scale.apply(unanswered))
        .lease(scale.apply(lease))
        .unacknowledged(scale.apply(unacknowledged))
        .maxOutage(scale.apply(maxOutage))
        .keepUnacknowledged(scale.apply(keepUnacknowledged))
        .build();
  }

  /** Returns this timing with T0 set at least the given time ahead. */
  public ProtocolTiming withStartLead(Duration min) {
    return startLead.compareTo(min) < 0
        ? ProtocolTimingBuilder.builder(this).startLead(min).build()
        : this;
  }
}
