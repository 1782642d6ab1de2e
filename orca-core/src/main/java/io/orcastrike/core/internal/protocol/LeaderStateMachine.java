package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.internal.protocol.Message.Membership;
import io.orcastrike.core.internal.protocol.Message.Order;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of the protocol, driven by messages and clock ticks. This class makes every
 * transition of the run. {@link TeamFormation} does the work before the load, and {@link
 * RunningTeam} from then on. {@link Candidates} has the states of a drone until it joins or
 * refuses, and {@link RegisteredDrone} from then on.
 *
 * <p>Used by one thread at a time.
 */
public final class LeaderStateMachine {
  /**
   * The state of the run. A run passes through these in order, with three exceptions: a start that
   * is not confirmed in time leads back to {@link #ANNOUNCING}, a failure or an order before the
   * load leads to {@link #HOLDING}, and the caller may release the drones at any time.
   */
  public enum State {
    /** Waiting until enough drones are reserved. */
    RESERVING,
    /**
     * The drones are held while the caller sets the test up, until {@link
     * LeaderStateMachine#prepare}.
     */
    SETTING_UP,
    /** Waiting until enough drones have prepared the test. */
    ANNOUNCING,
    /** The team is chosen. Waiting until all members have confirmed the start. */
    STARTING,
    /** The team is running, until each member has finished or is lost. */
    RUNNING,
    /**
     * The outcome is final. The drones are held while the caller verifies and tears down, until
     * {@link LeaderStateMachine#release}.
     */
    HOLDING,
    /** Waiting a limited time for the drones to leave. */
    RELEASING,
    /** Nothing more is to be done. */
    OVER
  }

  private final String run;
  private final ProtocolTiming timing;
  private final long clockGap;
  private final LeaderEffects effects;
  private final DroneRegistry registry;
  private final TeamFormation formation;

  /** Has no members until the formation has ended. */
  private RunningTeam running;

  private State state = State.RESERVING;
  private boolean hasBacklog;
  private long releaseBy;

  /** Creates the leader of a run. */
  public LeaderStateMachine(LeaderSettings settings, ClockReading now) {
    this.run = settings.run();
    this.timing = settings.timing();
    this.clockGap = now.wall() - now.nanos();
    this.effects = new LeaderEffects(settings);
    this.registry = new DroneRegistry(settings.canonical(), timing.joinValidity());
    this.formation = new TeamFormation(settings, registry, effects, now);
    this.running = formation.handOver();
  }

  // Time

  /** Does what is due. */
  public List<Effect> tick(ClockReading read) {
    ClockReading now = steady(read);
    switch (state) {
      case RESERVING, SETTING_UP, ANNOUNCING -> callRoll(now);
      case STARTING -> {
        if (formation.isTooLateToConfirm(now)) {
          formation.dissolveTeam(now);
          state = State.ANNOUNCING;
          callRoll(now);
          advance(now); // the next message of a drone may be a whole heartbeat away
        } else {
          formation.repeatStart(now);
        }
      }
      case RUNNING -> {
        running.announceFinished(now);
        running.repeatHeartbeat(now);
        running.timeout(now).ifPresent(why -> giveUpTeam(why, now));
      }
      case HOLDING -> running.repeatHeartbeat(now);
      case RELEASING -> {
        running.repeatHeartbeat(now);
        endIfReleased(now);
      }
      case OVER -> {}
    }
    return effects.taken();
  }

  /**
   * Returns until when the next tick can wait if no message arrives, in monotonic nanoseconds. Only
   * a running team lets it wait, since the other states are short.
   */
  public long nextTick(ClockReading now) {
    return state == State.RUNNING
        ? Math.min(running.heartbeatAt(), now.nanos() + timing.maxTickNanos())
        : now.nanos();
  }

  private void callRoll(ClockReading now) {
    // Before the timeout is checked, since the time since the last roll call may not count.
    if (formation.callRoll(state == State.SETTING_UP, now)) {
      if (state == State.ANNOUNCING) {
        formation.checkPrepareTimeout(now).ifPresent(why -> fail(why, now));
      }
      failIfQuorumUnreachable(now);
    }
    if (waitsForDrones()) {
      formation.checkQuorumTimeout(now).ifPresent(why -> fail(why, now));
    }
  }

  /** Ignores wall clock adjustments, which must not move T0 or the drones' leases. */
  private ClockReading steady(ClockReading now) {
    return new ClockReading(now.nanos(), now.nanos() + clockGap);
  }

  // Messages

  /** Handles a drone's message or an echo of this leader's heartbeat. */
  public List<Effect> receive(Envelope envelope, ClockReading read) {
    Header from = envelope.header();
    if (!from.run().equals(run) || state == State.OVER) {
      return List.of();
    }
    ClockReading now = steady(read);
    switch (envelope.message()) {
      // From a drone, in the order of a run
      case Message.Status status -> handleStatus(from, status, now);
      case Message.Reserve reserve -> handleReserve(from, reserve, now);
      case Message.Preparing _ -> applyAndAnswer(envelope, now);
      case Message.Fetch fetch -> handleFetch(from, fetch, now);
      case Message.Join _,
          Message.Refuse _,
          Message.Confirm _,
          Message.DroneHeartbeat _,
          Message.Batch _ ->
          applyAndAnswer(envelope, now);
      // From this leader
      case Message.LeaderHeartbeat _ -> handleEcho(from, now);
      // Not meant for the leader of a run
      case Message.RollCall _,
          Message.Runs _,
          Message.Offer _,
          Message.Invitation _,
          Message.Piece _,
          Message.Acknowledgement _,
          Message.TeamFormed _,
          Message.Start _,
          Message.Lost _ -> {}
    }
    return effects.taken();
  }

  private void handleStatus(Header from, Message.Status status, ClockReading now) {
    if (callsRoll()) {
      formation.handleStatus(from, status, now);
    }
  }

  private void handleReserve(Header from, Message.Reserve reserve, ClockReading now) {
    if (!isForming()) {
      effects.answer(from, null, isHeld(from) ? Membership.WELCOME : Membership.NOT_NEEDED, now);
    } else if (formation.reserve(from, reserve, now)) {
      if (state == State.RESERVING && formation.commitIfQuorum()) {
        state = State.SETTING_UP;
      }
      effects.answer(
          from, null, state == State.RESERVING ? Membership.RESERVED : Membership.WELCOME, now);
      if (state == State.ANNOUNCING) {
        formation.invite(from.sender(), now);
      }
    }
  }

  private void handleFetch(Header from, Message.Fetch fetch, ClockReading now) {
    if (state == State.ANNOUNCING) {
      formation
          .serve(from, fetch, now)
          .ifPresent(refusal -> applyAndAnswer(new Envelope(from, refusal), now));
    }
  }

  private void handleEcho(Header from, ClockReading now) {
    if (state == State.RUNNING && running.countEcho(from, hasBacklog, now)) {
      holdIfDone();
    }
  }

  /** Applies a message to its drone, answers with the drone's membership, and advances the run. */
  private void applyAndAnswer(Envelope envelope, ClockReading now) {
    RegisteredDrone drone = registry.handle(envelope, callsRoll(), now);
    if (drone == null) { // it has neither joined nor refused
      effects.answer(envelope.header(), null, admit(envelope, null), now);
      return;
    }
    update(drone, envelope, now);
    effects.answer(envelope.header(), drone, admit(envelope, drone), now);
    advance(now);
  }

  private void update(RegisteredDrone drone, Envelope envelope, ClockReading now) {
    Message message = envelope.message();
    RefusalKind kind = message instanceof Message.Refuse refuse ? refuse.kind() : RefusalKind.OTHER;
    formation.noteRefusal(drone, kind, callsRoll(), now);
    // Batches are ordered separately; one that overtakes a heartbeat must not make it stale.
    boolean isNew = !(message instanceof Message.Batch) && drone.isNewMessage(envelope.header());
    switch (message) {
      case Message.Join _ when isNew -> {
        formation.noteJoin(envelope.header());
        // A member of a running team joins again only if it could not begin.
        loseIfRunning(
            drone, "it missed the start; a machine or the transport may be overloaded", now);
        seeBeforeLoad(drone, now);
      }
      case Message.Refuse refuse -> {
        if (formation.isMember(drone)) {
          drone.leave(); // its process is ending
          expel(drone, refuse.reason(), now);
        }
        if (isNew) {
          seeBeforeLoad(drone, now);
        }
      }
      case Message.Confirm confirm when isNew -> {
        drone.confirm(confirm.t0());
        seeBeforeLoad(drone, now);
      }
      case Message.DroneHeartbeat heartbeat when isNew -> {
        drone.heard(heartbeat);
        if (heartbeat.phase() == Message.Phase.RELEASED) {
          drone.leave();
          loseIfRunning(drone, "it left the run before all its data had arrived", now);
        }
        drone.see(now);
      }
      case Message.Batch batch -> handleBatch(drone, envelope, batch, now);
      default -> {} // a stale message, or a request for a place
    }
  }

  /** Once the load has started, only a heartbeat is a sign of life. */
  private void seeBeforeLoad(RegisteredDrone drone, ClockReading now) {
    if (!running.hasStarted()) {
      drone.see(now);
    }
  }

  private void handleBatch(
      RegisteredDrone drone, Envelope envelope, Message.Batch batch, ClockReading now) {
    if (hasEnded()) {
      return; // late data of a lost drone must not change what is being verified
    }
    Optional<Effect.Merge> merge = formation.team().take(drone, batch);
    if (merge.isEmpty()) {
      return; // it is repeated, out of order, or not from a member
    }
    effects.add(new Effect.Log(envelope));
    effects.add(merge.get());
    Message.FinalReport last = batch.last();
    if (state == State.RUNNING && last != null) {
      running.checkReport(drone, last, now);
    }
  }

  private void loseIfRunning(RegisteredDrone drone, String why, ClockReading now) {
    if (state == State.RUNNING && formation.isMember(drone) && !drone.isDone()) {
      running.lose(drone, why, now);
    }
  }

  private void expel(RegisteredDrone drone, String why, ClockReading now) {
    if (drone.isDone()) {
      return;
    }
    drone.expel(why);
    if (state == State.RUNNING && formation.isMember(drone)) {
      running.lose(drone, why, now);
      holdIfDone();
    } else {
      formation.noteRefusal(drone, RefusalKind.OTHER, callsRoll(), now);
      failIfQuorumUnreachable(now);
    }
  }

  /**
   * Decides whether the run needs a drone, and gives it a place if it asks for one. A drone is
   * surplus only once the team starts: until then the team may be formed again.
   */
  private Membership admit(Envelope envelope, @Nullable RegisteredDrone drone) {
    Header from = envelope.header();
    if (!isForming()) {
      return formation.isMember(drone) || isHeld(from) ? Membership.WELCOME : Membership.NOT_NEEDED;
    }
    boolean asksForPlace = envelope.message() instanceof Message.Preparing;
    return !asksForPlace || formation.admit(from) ? Membership.WELCOME : Membership.NOT_YET;
  }

  /** Tells whether a run that ended without load keeps a drone until it is torn down. */
  private boolean isHeld(Header from) {
    return state == State.HOLDING && !running.hasStarted() && formation.hasPlace(from.sender());
  }

  // Transitions

  /** Makes the transition that the state of the drones allows. */
  private void advance(ClockReading now) {
    switch (state) {
      case RESERVING -> failIfQuorumUnreachable(now);
      case ANNOUNCING -> {
        if (formation.chooseTeam(now)) {
          state = State.STARTING;
        } else {
          failIfQuorumUnreachable(now);
        }
      }
      case STARTING -> {
        if (formation.isConfirmedInTime(now)) {
          state = State.RUNNING;
          running = formation.handOver();
          running.start(now);
        }
      }
      case RUNNING -> holdIfDone();
      case SETTING_UP, HOLDING, RELEASING, OVER -> {}
    }
  }

  private void failIfQuorumUnreachable(ClockReading now) {
    if (waitsForDrones()) {
      formation.unreachable(now).ifPresent(why -> fail(why, now));
    }
  }

  /** Ends a run that has found no team. Its drones carry on until they are released. */
  private void fail(String why, ClockReading now) {
    cancel(Order.RUN, why, now);
  }

  /** Ends a run whose load has not started. */
  private void cancel(Order order, String why, ClockReading now) {
    state = State.HOLDING;
    formation.abandon(now);
    running = formation.handOver();
    running.cancel(order, why);
  }

  private void giveUpTeam(String why, ClockReading now) {
    running.loseUndone(why, now);
    holdIfDone();
  }

  private void holdIfDone() {
    if (formation.team().isDone()) {
      state = State.HOLDING;
    }
  }

  private void endIfReleased(ClockReading now) {
    if (now.nanos() >= releaseBy || formation.team().isReleased()) {
      state = State.OVER;
      effects.add(new Effect.Over());
    }
  }

  // The caller's commands

  /**
   * Lets the drones prepare the test. Call it only in {@link State#SETTING_UP}.
   *
   * @param setUp the run's settings, with the values and rows that {@code setUp} made
   */
  public List<Effect> prepare(LeaderSettings setUp, ClockReading read) {
    state = State.ANNOUNCING;
    formation.announce(setUp, steady(read));
    return effects.taken();
  }

  /** Keeps the load from starting until {@link #startAt} is called. */
  public void holdStart() {
    formation.startNotBefore(OptionalLong.empty());
  }

  /** Tells whether the drones are ready, and wait only for {@link #startAt}. */
  public boolean awaitsStart(ClockReading read) {
    return state == State.ANNOUNCING && formation.awaitsStart(steady(read));
  }

  /** Starts a held load at a wall time or, if the drones miss that time, as soon as they can. */
  public List<Effect> startAt(long wall, ClockReading read) {
    formation.startNotBefore(OptionalLong.of(wall));
    advance(steady(read));
    return effects.taken();
  }

  /** Gives the team an order, which it keeps until a later one. */
  public List<Effect> order(Order given, String why, ClockReading read) {
    if (state == State.RUNNING) {
      running.order(given, why, steady(read));
    } else if (isForming() && given != Order.RUN) {
      cancel(given, why, steady(read));
    }
    return effects.taken();
  }

  /** Expels a drone that violated the protocol and ignores its further data. */
  public List<Effect> evict(Header from, String why, ClockReading read) {
    RegisteredDrone drone = from.run().equals(run) ? registry.find(from.sender()) : null;
    if (drone != null) {
      expel(drone, why, steady(read));
    }
    return effects.taken();
  }

  /**
   * Stops waiting for a team that was ordered to end. Unfinished drones are lost, and a release in
   * progress is cut short.
   */
  public List<Effect> giveUp(String why, ClockReading read) {
    ClockReading now = steady(read);
    if (state == State.RUNNING) {
      giveUpTeam(running.outage(now).orElse(why), now);
    }
    releaseBy = now.nanos();
    return effects.taken();
  }

  /** Releases the drones. The order is repeated until all members confirm or time runs out. */
  public List<Effect> release(ClockReading read) {
    ClockReading now = steady(read);
    if (isForming()) {
      running = formation.handOver();
    }
    state = State.RELEASING;
    // After the load, the drones have already cleaned up.
    Duration limit = running.hasStarted() ? timing.joinValidity() : timing.releaseWithin();
    releaseBy = now.nanos() + limit.toNanos();
    running.release(formation.reserved(), now);
    endIfReleased(now);
    return effects.taken();
  }

  /** Says whether messages of drones are still waiting to be handled. */
  public void setBacklog(boolean isWaiting) {
    hasBacklog = isWaiting;
  }

  /**
   * Replays a dead leader's journal entry for {@code orca report}. Call in journal order. The run
   * can then be read, but not continued.
   */
  public List<Effect> restore(Envelope entry, ClockReading now) {
    switch (entry.message()) {
      case Message.TeamFormed formed -> {
        formation.restore(formed, now);
        running = formation.handOver();
      }
      case Message.LeaderHeartbeat heartbeat -> running.restore(heartbeat);
      case Message.Lost(Loss loss) -> running.restore(loss);
      case Message.Batch batch ->
          formation
              .team()
              .take(registry.find(entry.header().sender()), batch)
              .ifPresent(effects::add);
      default -> {} // nothing else is journalled
    }
    return effects.taken();
  }

  // What is known

  /** Returns the state of the run. */
  public State state() {
    return state;
  }

  private boolean waitsForDrones() {
    return state == State.RESERVING || state == State.ANNOUNCING;
  }

  private boolean callsRoll() {
    return waitsForDrones() || state == State.SETTING_UP;
  }

  private boolean isForming() {
    return callsRoll() || state == State.STARTING;
  }

  /** Tells whether the load has ended, or will never start. */
  public boolean hasEnded() {
    return state.compareTo(State.HOLDING) >= 0;
  }

  /** Returns why the run had no team at its last roll call; empty once it has one. */
  public Optional<String> waitingReason() {
    return waitsForDrones() ? formation.waitingReason() : Optional.empty();
  }

  /** Says which drones have not finished preparing the test, if any. */
  public Optional<String> stillPreparing() {
    return formation.stillPreparing();
  }

  /**
   * Tells whether a drone would have joined, had the test's {@code prepare} not failed, or taken
   * too long.
   */
  public boolean prepareFailed() {
    return formation.prepareFailed();
  }

  /** Returns a warning if a drone has been free for other runs since {@code setUp} began. */
  public Optional<String> departureWarning() {
    return formation.departureWarning();
  }

  /** Returns the parameters that drones had asked for when they joined. */
  public Set<String> askedParameters() {
    return registry.askedParameters();
  }

  /** Returns why the run cannot begin or go on, where that is so. */
  public Optional<String> failure() {
    return running.failure();
  }

  /** Returns the drones lost so far, in order. */
  public List<Loss> losses() {
    return running.losses();
  }

  /** Returns, for each finished workload, from when others follow it, in nanoseconds from T0. */
  public Map<String, Long> finished() {
    return running.finished();
  }

  /** Tells whether all data of a drone has arrived. */
  public boolean isContiguous(int drone) {
    return formation.team().at(drone).isContiguous();
  }

  /** Tells whether a drone's heartbeats arrive. */
  public boolean isHeard(int drone) {
    return !formation.team().at(drone).isSuspect(timing);
  }
}
