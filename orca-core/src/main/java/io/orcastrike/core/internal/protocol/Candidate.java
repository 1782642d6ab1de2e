package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.config.DroneInfo;

/**
 * A drone that has answered a leader's roll call.
 *
 * <pre>
 * from       on                                                          to
 * any        a Status that does not name this run                        UNINVITED
 * UNINVITED  the run has a free place, and wants drones                  INVITED
 * INVITED    another drone has refused                                   UNINVITED
 * any        Reserve granted; Preparing, while a place is free; Join     PLACED
 * any        Reserve denied, which for PLACED ends with the commitment   DISMISSED
 * </pre>
 *
 * <p>Used by one thread at a time.
 */
final class Candidate {
  enum State {
    /** No invitation has answered its last status yet. */
    UNINVITED,
    INVITED,
    /** It has one of the run's places. */
    PLACED,
    /** It was denied a reservation, and has not been seen to leave yet. */
    DISMISSED
  }

  private final String process;
  private final String run;
  private final long firstRollCall;
  private State state = State.INVITED;
  private Message.Status status;

  /** The number of its latest message. */
  private long number;

  private long lastRollCall;

  /** Creates a candidate, which must then be told of its first {@link #answered answer}. */
  Candidate(String process, String run, Message.Status status, long rollCall) {
    this.process = process;
    this.run = run;
    this.status = status;
    this.firstRollCall = rollCall;
  }

  void answered(Header from, Message.Status answer, long rollCall) {
    status = answer;
    number = Math.max(number, from.number());
    lastRollCall = rollCall;
    state = isOurs() ? state : State.UNINVITED;
  }

  /** Gives it a place, unless it has left the run since that message. Tells whether it did. */
  boolean place(Header from, DroneInfo.State doing, long rollCall) {
    if (!isCurrent(from) && !isOurs()) {
      return false;
    }
    answered(
        from,
        StatusBuilder.builder(status).run(run).state(doing).elapsedNanos(0).build(),
        rollCall);
    state = State.PLACED;
    return true;
  }

  void moveTo(State next) {
    state = next;
  }

  boolean is(State asked) {
    return state == asked;
  }

  String process() {
    return process;
  }

  String name() {
    return status.name();
  }

  Message.Status status() {
    return status;
  }

  /** Tells whether no later message has overtaken this one. */
  boolean isCurrent(Header from) {
    return from.number() >= number;
  }

  long missed(long rollCalls) {
    return rollCalls - lastRollCall;
  }

  boolean wasPresentAt(long rollCall) {
    return firstRollCall <= rollCall && rollCall <= lastRollCall;
  }

  boolean isOurs() {
    return status.run().equals(run);
  }

  /** Tells whether it is in this run, and in this state. */
  boolean isOurs(DroneInfo.State doing) {
    return isOurs() && status.state() == doing;
  }

  boolean isIdle() {
    return status.state() == DroneInfo.State.IDLE;
  }

  boolean couldJoin() {
    return !status.draining() || isOurs();
  }

  /** Tells whether it could join once another run has released it. */
  boolean isBusy() {
    return !status.run().isEmpty() && !isOurs() && couldJoin();
  }

  boolean hasStarted() {
    return status.state() == DroneInfo.State.RUNNING || status.state() == DroneInfo.State.FINISHING;
  }
}
