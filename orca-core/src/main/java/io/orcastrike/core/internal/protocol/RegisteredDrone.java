package io.orcastrike.core.internal.protocol;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the leader knows of a drone that has joined or refused its run. */
final class RegisteredDrone {
  /**
   * A drone begins as JOINED or REFUSED. If it refuses before a team is chosen, a REFUSED entry
   * replaces it. It may leave the run in any state.
   */
  private enum State {
    /** It is ready for a team, or a member of one. Leads to FINISHED, EXPELLED or LOST. */
    JOINED,
    /** It will not take part, or its plan differs. Leads to EXPELLED. */
    REFUSED,
    /**
     * Its last batch has arrived. Leads to LOST if that reports a failure of its own, before any
     * order to end.
     */
    FINISHED,
    /** It broke the protocol, or refused as a member. Leads to LOST if its team is running. */
    EXPELLED,
    /** The run has given it up. */
    LOST
  }

  final String process;
  final String name;
  private final String version;
  private State state;
  private boolean hasLeft;
  private long lastNumber;
  private long confirmedT0;
  private boolean takesBatches = true;
  private boolean hasGap;
  private @Nullable String refusal;
  private long nextBatch = 1;
  private long seenAt;
  private int missedHeartbeats;
  private long elapsedNanos;
  private List<String> finishedWorkloads = List.of();

  RegisteredDrone(TeamMember member, @Nullable String refusal, long seenAt) {
    this.process = member.process();
    this.name = member.name();
    this.version = member.version();
    this.state = refusal == null ? State.JOINED : State.REFUSED;
    this.refusal = refusal;
    this.seenAt = seenAt;
  }

  TeamMember member() {
    return new TeamMember(process, name, version);
  }

  /** Tells whether a message is newer than all others that came of this drone, and notes it. */
  boolean isNewMessage(Header from) {
    boolean news = from.number() > lastNumber;
    lastNumber = Math.max(lastNumber, from.number());
    return news;
  }

  /** Notes a sign of life. */
  void see(ClockReading now) {
    seenAt = now.nanos();
    missedHeartbeats = 0;
  }

  /** Treats it as silent since a time, until its next sign of life. */
  void silentSince(long nanos) {
    seenAt = nanos;
  }

  /** Returns the nanoseconds since its last sign of life. */
  long silentNanos(ClockReading now) {
    return now.nanos() - seenAt;
  }

  /** Counts a heartbeat that did not come, and returns how many in a row are missing. */
  int missHeartbeat() {
    return ++missedHeartbeats;
  }

  /** Records what a heartbeat reports. */
  void heard(Message.DroneHeartbeat heartbeat) {
    elapsedNanos = heartbeat.elapsedNanos();
    finishedWorkloads = heartbeat.finished();
  }

  /** Notes that it is ready for a start, unless it may not take part. */
  void confirm(long t0) {
    confirmedT0 = refusal == null ? t0 : 0;
  }

  /** Accepts its batches once each, in order, even after it was lost. */
  boolean take(Message.Batch batch) {
    if (!takesBatches) {
      return false;
    }
    if (batch.oldestHeld() > nextBatch) {
      hasGap = true;
      nextBatch = batch.oldestHeld();
    }
    if (batch.number() != nextBatch) {
      return false;
    }
    nextBatch++;
    takesBatches = batch.last() == null;
    if (!takesBatches && state == State.JOINED) {
      state = State.FINISHED;
    }
    return true;
  }

  /** Bars it from the run, and ignores its further data. */
  void expel(String why) {
    state = State.EXPELLED;
    refusal = why;
    confirmedT0 = 0;
    hasGap = true;
    takesBatches = false;
  }

  void lose() {
    state = State.LOST;
  }

  /** Notes that it has left the run, so that the release need not wait for it. */
  void leave() {
    hasLeft = true;
  }

  /** Returns its membership, regardless of team selection. */
  Message.Membership view() {
    return switch (state) {
      case JOINED, FINISHED -> Message.Membership.WELCOME;
      case REFUSED, EXPELLED -> Message.Membership.REFUSED;
      case LOST -> Message.Membership.PUT_OUT;
    };
  }

  @Nullable String refusal() {
    return refusal;
  }

  long nextBatch() {
    return nextBatch;
  }

  long elapsedNanos() {
    return elapsedNanos;
  }

  List<String> finishedWorkloads() {
    return finishedWorkloads;
  }

  boolean hasConfirmed(long t0) {
    return confirmedT0 == t0;
  }

  /** Tells whether it has been silent long enough to be possibly lost. */
  boolean isSuspect(ProtocolTiming timing) {
    return missedHeartbeats >= timing.suspectAfterHeartbeats();
  }

  /** Tells whether nothing more is expected of it. */
  boolean isDone() {
    return state != State.JOINED && state != State.REFUSED;
  }

  boolean isLost() {
    return state == State.LOST;
  }

  boolean hasLeft() {
    return hasLeft;
  }

  /** Tells whether all its data has arrived. */
  boolean isContiguous() {
    return !takesBatches && !hasGap;
  }
}
