package io.orcastrike.core.internal.protocol;

import java.util.List;
import java.util.Map;

/** An action that a state machine requests. Journal writes are synced before anything is sent. */
public sealed interface Effect {

  /** What only a leader does. */
  sealed interface OfLeader extends Effect {}

  /** What only a drone does. */
  sealed interface OfDrone extends Effect {}

  /** Send to a channel. */
  record Send(String channel, Envelope envelope) implements Effect {}

  /** Leader: write to the journal. */
  record Log(Envelope envelope) implements OfLeader {}

  /** Leader: add a batch to the results. */
  record Merge(int drone, Message.Batch batch) implements OfLeader {}

  /** Leader: a drone has refused the run, or was refused. */
  record Refused(String drone, String reason) implements OfLeader {}

  /** Leader: say why the run has no team yet. */
  record Waiting(String reason) implements OfLeader {}

  /** Leader: the team is complete and starts. */
  record Go(List<TeamMember> team, long t0) implements OfLeader {}

  /** Leader: a drone of the team is lost. */
  record Lost(Loss loss, String reason) implements OfLeader {}

  /** Leader: nothing more is to be done. */
  record Over() implements OfLeader {}

  /** Drone: load the test and prepare it; then say prepared or refused. */
  record Prepare(String run, Message.Invitation invitation) implements OfDrone {}

  /** Drone: hand the preparation its attachments, by the digests that they must still match. */
  record Downloaded(Map<String, byte[]> attachments) implements OfDrone {}

  /**
   * Drone: begin at T0.
   *
   * @param t0 in monotonic nanoseconds of the drone
   * @param leaderT0 the same instant on the leader's wall clock
   * @param leaseUntil when the current lease expires
   */
  record Begin(int number, int of, long t0, long leaderT0, long leaseUntil) implements OfDrone {}

  /** Drone: start nothing more. Unless the end is normal, the cleanup gets less time. */
  record Stop(boolean isNormalEnd) implements OfDrone {}

  /**
   * Drone: stop starting iterations and interrupt running ones.
   *
   * @param failure the drone's own reason; empty if the leader ordered the abort
   */
  record Abort(String failure) implements OfDrone {}

  /**
   * Drone: iterations may be started until then.
   *
   * @param until in monotonic nanoseconds of the drone
   */
  record Lease(long until) implements OfDrone {}

  /**
   * Drone: a workload has finished on all drones, so start those that wait for it.
   *
   * @param instant from when, in nanoseconds from T0
   */
  record Follow(String workload, long instant) implements OfDrone {}

  /**
   * Drone: log that unacknowledged batches were discarded.
   *
   * @param seconds how much of the run they cover
   */
  record Discarded(String run, int batches, int seconds) implements OfDrone {}

  /** Drone: leave the run, and clean up where that was not done; then say cleaned up. */
  record Release(String reason) implements OfDrone {}

  /** Drone: exit, since the threads of a test do not end. */
  record Unfit() implements OfDrone {}
}
