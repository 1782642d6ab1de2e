package io.orcastrike.core.internal.protocol;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.protocol.Message.Membership;
import io.orcastrike.core.internal.protocol.Message.Order;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of the protocol, driven by messages and clock ticks.
 *
 * <p>Used by one thread at a time.
 */
public final class LeaderStateMachine {
  /** The state of the run. */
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
    /** The team is chosen, not all have confirmed. */
    STARTING,
    /** The team is running. */
    RUNNING,
    /**
     * The outcome is final. The drones are held while the caller verifies and tears down, until
     * {@link LeaderStateMachine#release}.
     */
    HOLDING,
    /** Waiting for the drones to leave. */
    RELEASING,
    /** Nothing more is to be done. */
    OVER
  }

  /** The limit up to which the lead of T0 doubles after each start that was not confirmed. */
  private static final long MAX_GROWN_LEAD = ProtocolTiming.SWARM.startLead().toNanos();

  /**
   * How many drones get their start again at a time, so that signing does not keep the leader from
   * reading confirmations. T0 is set one repeat later for each such part of the team.
   */
  private static final int STARTS_PER_REPEAT = 100;

  /** How many times longer a drone may be silent while its heartbeats may be in a backlog. */
  private static final int BACKLOG_PATIENCE = 4;

  /** An outage loses all drones at once. */
  private static final int MAX_NAMED_FAILURES = 5;

  private final ProtocolTiming timing;
  private final Candidates candidates;
  private final DroneRegistry registry;
  private final QuorumWait quorumWait;
  private final LeaderEffects effects;
  private final Attachments attachments;
  private final List<String> failures = new ArrayList<>();
  private final List<Loss> losses = new ArrayList<>();
  private final Set<String> reportedRefusals = new HashSet<>();
  private final Map<String, Long> finished = new HashMap<>();
  private Team team = Team.NONE;
  private LeaderSettings role;
  private State state = State.RESERVING;
  private Order order = Order.RUN;
  private String reason = "";
  private String waitingReason = "";
  private boolean prepareTimedOut;
  private boolean loadStarted;
  private boolean hasBacklog;
  private long t0;
  private long startLead;
  private final TransportMonitor ownHeartbeats = new TransportMonitor();
  private long repeatAt;
  private long heartbeatAt;

  /** The earliest wall time of sending at which an echo counts as a missed heartbeat. */
  private long echoCountsFrom;

  private final long clockGap;
  private long abortedAt;
  private long releaseBy;

  /** Creates the leader of a run. */
  public LeaderStateMachine(LeaderSettings role, ClockReading now) {
    this.role = role;
    this.timing = role.timing();
    this.candidates = new Candidates(role);
    this.registry = new DroneRegistry(role.canonical(), timing.joinCounts());
    this.effects = new LeaderEffects(role);
    this.attachments = new Attachments(candidates, effects);
    this.quorumWait = new QuorumWait(role, candidates, registry, attachments, now);
    this.startLead = timing.startLead().toNanos();
    this.clockGap = now.wall() - now.nanos();
    this.repeatAt = now.nanos();
    this.heartbeatAt = now.nanos();
  }

  /** Replays a dead leader's journal entry for {@code orca report}. Call in journal order. */
  public List<Effect> restore(Envelope entry, ClockReading now) {
    replay(entry, now);
    return effects.taken();
  }

  private void replay(Envelope entry, ClockReading now) {
    switch (entry.message()) {
      case Message.TeamFormed formed -> {
        team =
            new Team(formed.team().stream().map(member -> registry.restore(member, now)).toList());
        t0 = formed.t0();
      }
      case Message.LeaderHeartbeat heartbeat -> {
        if (heartbeat.go() != null && !loadStarted) {
          loadStarted = true;
          effects.add(new Effect.Go(team.members(), t0));
        }
        order = heartbeat.order();
        reason = heartbeat.reason();
        finished.putAll(heartbeat.finished());
      }
      case Message.Lost(Loss loss) -> {
        losses.add(loss);
        RegisteredDrone peer = team.at(loss.drone());
        peer.lost = true;
        effects.add(new Effect.Lost(loss, "lost before the leader stopped"));
        if (!role.losses().canContinue(losses.size(), team.size())) {
          failures.add("drone %s was lost before the leader stopped".formatted(peer.name));
        }
      }
      case Message.Batch batch -> takeBatch(entry, batch, false);
      default -> {} // nothing else is journalled
    }
  }

  /** Returns the state of the run. */
  public State state() {
    return state;
  }

  /** Tells whether the load has ended, or will never start. */
  public boolean hasEnded() {
    return state.compareTo(State.HOLDING) >= 0;
  }

  private boolean waitsForDrones() {
    return state == State.RESERVING || state == State.ANNOUNCING;
  }

  private boolean callsRoll() {
    return waitsForDrones() || state == State.SETTING_UP;
  }

  /**
   * Lets the drones prepare the test.
   *
   * @param setUp the run's settings, with the values and rows that {@code setUp} made
   */
  public List<Effect> prepare(LeaderSettings setUp, ClockReading read) {
    ClockReading now = steady(read);
    role = setUp;
    state = State.ANNOUNCING;
    waitingReason = "";
    startLead = setUp.timing().startLead().toNanos();
    candidates.commit();
    registry.expect(setUp.canonical());
    attachments.provide(setUp.attachments());
    quorumWait.restart(now);
    candidates.reserved().forEach(process -> invite(process, candidates.nonceOf(process), now));
    return effects.taken();
  }

  /** Returns why the run had no team at its last roll call; empty once it has one. */
  public Optional<String> waitingReason() {
    return Optional.of(waitingReason).filter(text -> waitsForDrones() && !text.isEmpty());
  }

  /** Returns why the run cannot begin or go on, where that is so. */
  public Optional<String> failure() {
    int more = failures.size() - MAX_NAMED_FAILURES;
    return failures.stream()
        .limit(MAX_NAMED_FAILURES)
        .reduce((all, next) -> all + "; " + next)
        .map(text -> more > 0 ? "%s; and %s more".formatted(text, Formats.count(more)) : text);
  }

  /** Returns a warning if a drone has been free for other runs since {@code setUp} began. */
  public Optional<String> departureWarning() {
    return Optional.of(candidates.departed())
        .filter(names -> !names.isEmpty())
        .map(
            names ->
                "%s %s left this run after setUp began, so another run may have changed the test's data"
                    .formatted(names.size() == 1 ? "drone" : "drones", Candidates.listed(names)));
  }

  /** Returns the parameters that drones had asked for when they joined. */
  public Set<String> askedParameters() {
    return registry.askedParameters();
  }

  /** Returns the drones lost so far, in order. */
  public List<Loss> losses() {
    return List.copyOf(losses);
  }

  /**
   * Tells whether a drone would have joined, had the test's {@code prepare} not failed, or taken
   * too long.
   */
  public boolean prepareFailed() {
    return registry.prepareFailed() || prepareTimedOut || candidates.isExhausted();
  }

  /** Tells whether all data of a drone has arrived. */
  public boolean isContiguous(int drone) {
    return team.at(drone).finished && !team.at(drone).gap;
  }

  /** Tells whether a drone's heartbeats arrive. */
  public boolean isHeard(int drone) {
    return !team.at(drone).isSuspect(timing);
  }

  /** Gives the team an order, which it keeps until a later one. */
  public List<Effect> order(Order given, String why, ClockReading now) {
    command(given, why, steady(now));
    return effects.taken();
  }

  private void command(Order given, String why, ClockReading now) {
    if (given.compareTo(order) > 0 && !hasEnded()) {
      order = given;
      reason = why;
      if (state == State.RUNNING) {
        abortedAt = now.nanos();
        effects.decide(heartbeat(), now);
      } else {
        fail(why, now);
      }
    }
  }

  /** Returns, for each finished workload, from when others follow it, in nanoseconds from T0. */
  public Map<String, Long> finished() {
    return Map.copyOf(finished);
  }

  /**
   * Announces the workloads that have finished on all drones. Their followers get as much notice as
   * the run did, and do not start before a lost drone's lease has expired.
   */
  private void announceFinished(ClockReading now) {
    for (String workload : team.finishedWorkloads()) {
      if (order == Order.RUN && !finished.containsKey(workload)) {
        long allStopped =
            losses.stream()
                .mapToLong(loss -> loss.instant() + timing.lease().toNanos())
                .reduce(Math.max(0, elapsed(now)), Math::max);
        finished.put(workload, allStopped + startLead);
        effects.decide(heartbeat(), now);
      }
    }
  }

  /** Returns how long the load has lasted. */
  private long elapsed(ClockReading now) {
    return team.elapsed(now.wall() - t0, now);
  }

  /** Ignores wall clock adjustments, which must not move T0 or the drones' leases. */
  private ClockReading steady(ClockReading now) {
    return new ClockReading(now.nanos(), now.nanos() + clockGap);
  }

  /** Does what is due. */
  public List<Effect> tick(ClockReading read) {
    ClockReading now = steady(read);
    switch (state) {
      case RESERVING, SETTING_UP, ANNOUNCING -> announce(now);
      case STARTING -> start(now);
      case RUNNING -> {
        announceFinished(now);
        heartbeat(now);
        giveUpOnTimeout(now);
      }
      case HOLDING -> heartbeat(now);
      case RELEASING -> {
        heartbeat(now);
        overWhenReleased(now);
      }
      case OVER -> {}
    }
    return effects.taken();
  }

  /** Handles a drone's message or an echo of this leader's heartbeat. */
  public List<Effect> receive(Envelope envelope, ClockReading read) {
    ClockReading now = steady(read);
    Header from = envelope.header();
    boolean isForThisRun = from.run().equals(role.run()) && state != State.OVER;
    if (isForThisRun && envelope.message() instanceof Message.LeaderHeartbeat) {
      handleOwnHeartbeat(from, now);
    } else if (isForThisRun && envelope.message() instanceof Message.Status status) {
      handleStatus(from, status, now);
    } else if (isForThisRun && envelope.message() instanceof Message.Fetch fetch) {
      handleFetch(from, fetch, now);
    } else if (isForThisRun && envelope.message() instanceof Message.Reserve reserve) {
      handleReserve(from, reserve, now);
    } else if (isForThisRun) {
      handle(envelope, now);
    }
    return effects.taken();
  }

  private void handleReserve(Header from, Message.Reserve reserve, ClockReading now) {
    String process = from.sender();
    if (loadStarted || hasEnded()) {
      effects.answer(from, null, isHeld(process) ? Membership.WELCOME : Membership.NOT_NEEDED, now);
    } else if (candidates.isCurrent(from)) {
      if (!candidates.reserve(from, reserve.asksToLeave())) {
        effects.answer(from, null, Membership.NOT_YET, now);
        return;
      }
      if (state == State.RESERVING && candidates.hasQuorum()) {
        state = State.SETTING_UP;
        candidates.commit();
      }
      effects.answer(
          from, null, state == State.RESERVING ? Membership.RESERVED : Membership.WELCOME, now);
      if (state == State.ANNOUNCING) {
        invite(process, candidates.nonceOf(process), now);
      }
    }
  }

  /** Tells whether a run that ended without load keeps a drone until it is torn down. */
  private boolean isHeld(String process) {
    return state == State.HOLDING && !loadStarted && candidates.hasPlace(process);
  }

  /** A drone whose download has stalled counts as having refused, which frees it for other runs. */
  private void handleFetch(Header from, Message.Fetch fetch, ClockReading now) {
    if (state != State.ANNOUNCING || !candidates.hasPlace(from.sender())) {
      return;
    }
    if (attachments.serve(from, fetch, now)) {
      quorumWait.noteDownloadProgress();
    } else if (attachments.hasStalled(from.sender())) {
      String why =
          "the download of the test or its rows stalled, although smaller messages arrived; check"
              + " that Redis's client-output-buffer-limit and any proxy allow messages of 256 KiB";
      Message refusal =
          new Message.Refuse(candidates.nameOf(from.sender()), why, RefusalKind.OTHER);
      handle(new Envelope(from, refusal), now);
    }
  }

  /** Says whether messages of drones are still waiting to be handled. */
  public void setBacklog(boolean isWaiting) {
    hasBacklog = isWaiting;
  }

  /** Expels a drone that violated the protocol and ignores its further data. */
  public List<Effect> evict(Header from, String why, ClockReading read) {
    RegisteredDrone peer = from.run().equals(role.run()) ? registry.find(from.sender()) : null;
    if (peer != null) {
      expel(peer, why, steady(read));
    }
    return effects.taken();
  }

  private void expel(RegisteredDrone peer, String why, ClockReading now) {
    if (peer.isDone()) {
      return;
    }
    peer.bar(why);
    if (state == State.RUNNING && team.contains(peer)) {
      lose(peer, why, now);
      holdWhenFinished();
    } else {
      noteRefusal(peer, RefusalKind.OTHER, now);
      failIfQuorumUnreachable(now);
    }
  }

  /** Invites the drones that have answered, if they could make the quorum. */
  private void handleStatus(Header from, Message.Status status, ClockReading now) {
    RegisteredDrone peer = registry.find(from.sender());
    if (!callsRoll() || (peer != null && peer.refusal != null)) {
      return;
    }
    if (peer != null && peer.isNewMessage(from) && !status.run().equals(role.run())) {
      registry.exclude(peer, now); // it had joined, and has left
    }
    candidates.add(from, status);
    invite(now);
  }

  private void invite(ClockReading now) {
    if (callsRoll()) {
      candidates.invite((process, nonce) -> invite(process, nonce, now));
    }
  }

  private void invite(String process, long nonce, ClockReading now) {
    Message message =
        state == State.ANNOUNCING
            ? InvitationBuilder.builder(role.invitation())
                .attachments(List.copyOf(role.attachments().keySet()))
                .nonce(nonce)
                .build()
            : new Message.Offer(nonce, role.demand().orElse(Demand.NONE));
    effects.sendTo(process, message, now);
  }

  /**
   * Decides whether the run needs a drone, and gives it a place if it asks for one. A drone is
   * surplus only once the team starts: until then the team may be formed again.
   */
  private Membership admit(Envelope envelope, @Nullable RegisteredDrone peer) {
    if (loadStarted || hasEnded()) {
      boolean stays = (peer != null && team.contains(peer)) || isHeld(envelope.header().sender());
      return stays ? Membership.WELCOME : Membership.NOT_NEEDED;
    }
    boolean asksForPlace = envelope.message() instanceof Message.Preparing;
    return !asksForPlace || candidates.admit(envelope.header())
        ? Membership.WELCOME
        : Membership.NOT_YET;
  }

  /** Handles a message of a drone that takes part, or has been asked to. */
  private void handle(Envelope envelope, ClockReading now) {
    Header from = envelope.header();
    RegisteredDrone peer = registry.handle(envelope, callsRoll(), now);
    if (peer == null) {
      effects.answer(from, null, admit(envelope, null), now);
      return;
    }
    noteRefusal(
        peer,
        envelope.message() instanceof Message.Refuse refuse ? refuse.kind() : RefusalKind.OTHER,
        now);
    // Batches are ordered separately; one that overtakes a heartbeat must not make it stale.
    boolean news = !(envelope.message() instanceof Message.Batch) && peer.isNewMessage(from);
    if (envelope.message() instanceof Message.Batch batch) {
      if (!hasEnded()) { // late data of a lost drone must not change what is being verified
        takeBatch(envelope, batch, true);
      }
      handleFailure(peer, batch, now);
    } else if (envelope.message() instanceof Message.Refuse refuse && team.contains(peer)) {
      peer.released = true; // its process is ending
      expel(peer, refuse.reason(), now);
    } else if (news && envelope.message() instanceof Message.Join) {
      candidates.joined(from);
      takeJoin(peer, now);
    } else if (news && envelope.message() instanceof Message.Confirm confirm) {
      peer.confirm(confirm.t0());
    } else if (news && envelope.message() instanceof Message.DroneHeartbeat heartbeat) {
      takeHeartbeat(peer, heartbeat, now);
    }
    boolean isReady = !loadStarted && !(envelope.message() instanceof Message.Preparing);
    if (news && (isReady || envelope.message() instanceof Message.DroneHeartbeat)) {
      peer.seenAt = now.nanos();
      peer.missedHeartbeats = 0;
    }
    effects.answer(from, peer, admit(envelope, peer), now);
    switch (state) {
      case ANNOUNCING -> {
        formTeam(now);
        failIfQuorumUnreachable(now);
      }
      case STARTING -> startWhenConfirmed(now);
      case RUNNING -> holdWhenFinished();
      case RESERVING -> failIfQuorumUnreachable(now);
      case SETTING_UP, HOLDING, RELEASING, OVER -> {}
    }
  }

  /** Reports each drone's refusal once. The limit keeps a flood from filling the sinks' queues. */
  private void noteRefusal(RegisteredDrone peer, RefusalKind kind, ClockReading now) {
    if (peer.refusal == null || peer.lost) {
      return;
    }
    candidates.refused(peer.member(), kind);
    invite(now);
    if (reportedRefusals.size() < Team.MAX_DRONES && reportedRefusals.add(peer.process)) {
      effects.add(new Effect.Refused(peer.name, peer.refusal));
    }
  }

  private void announce(ClockReading now) {
    if (now.nanos() >= repeatAt) {
      repeatAt = now.nanos() + timing.heartbeat().toNanos();
      // Before the timeout is checked, since the time since the last roll call may not count.
      quorumWait
          .countRollCall(state == State.SETTING_UP, now)
          .map(Effect.Waiting::new)
          .ifPresent(effects::add);
      attachments.countRollCall(now);
      effects.callRoll(quorumWait.elapsedNanos(now), now);
      waitingReason = quorumWait.describe(now);
      if (state == State.ANNOUNCING) {
        candidates.countShortage();
        failIfPrepareHangs(now);
      }
      failIfQuorumUnreachable(now);
    }
    if (waitsForDrones() && quorumWait.hasTimedOut(now)) {
      prepareTimedOut = stillPreparing().isPresent();
      String advice = candidates.isAnyBusy() ? "; --quorum-within allows a longer wait" : "";
      fail(quorumWait.describe(now) + advice, now);
    }
  }

  /** Ends the run, which would otherwise block drones for as long as it waits for its quorum. */
  private void failIfPrepareHangs(ClockReading now) {
    Optional<String> timeout = quorumWait.prepareTimeout(now);
    if (timeout.isPresent()) {
      prepareTimedOut = true;
      fail(timeout.get(), now);
    }
  }

  /** Says which drones have not finished preparing the test, if any. */
  public Optional<String> stillPreparing() {
    return quorumWait.stillPreparing();
  }

  private void formTeam(ClockReading now) {
    List<RegisteredDrone> ready = registry.ready(now);
    if (ready.size() >= role.invitation().min() && !quorumWait.awaitsExtras(ready.size(), now)) {
      team = new Team(ready.subList(0, Math.min(ready.size(), role.invitation().max())));
      t0 = now.wall() + startLead + team.size() / STARTS_PER_REPEAT * timing.repeat().toNanos();
      state = State.STARTING;
      repeatAt = now.nanos() + timing.repeat().toNanos();
      effects.log(new Message.TeamFormed(team.members(), t0), now);
      sendStart(team.size(), now);
    }
  }

  /** Sends the start to the first drones that have not confirmed it. */
  private void sendStart(int max, ClockReading now) {
    for (RegisteredDrone peer : team.unconfirmed(t0).stream().limit(max).toList()) {
      effects.sendTo(peer.process, new Message.Start(team.placeOf(peer), team.size(), t0), now);
    }
  }

  private boolean isLate(ClockReading now) {
    return now.wall() >= t0 - timing.confirmBy().toNanos();
  }

  private void start(ClockReading now) {
    if (isLate(now)) {
      // Leave out silent drones until they are heard from again, and re-form the team.
      team.unconfirmed(t0).forEach(peer -> registry.exclude(peer, now));
      quorumWait.countMissedStart();
      // A slow machine would miss the same short lead every time.
      startLead = Math.max(startLead, Math.min(2 * startLead, MAX_GROWN_LEAD));
      team = Team.NONE;
      state = State.ANNOUNCING;
      announce(now);
    } else if (now.nanos() >= repeatAt) {
      repeatAt = now.nanos() + timing.repeat().toNanos();
      sendStart(STARTS_PER_REPEAT, now);
    }
  }

  private void startWhenConfirmed(ClockReading now) {
    if (!isLate(now) && team.unconfirmed(t0).isEmpty()) {
      state = State.RUNNING;
      loadStarted = true;
      ownHeartbeats.begin(now);
      effects.log(heartbeat(), now);
      effects.add(new Effect.Go(team.members(), t0));
      heartbeatAt = now.nanos();
      heartbeat(now);
    }
  }

  private void heartbeat(ClockReading now) {
    if (now.nanos() >= heartbeatAt) {
      boolean started = now.wall() >= t0;
      heartbeatAt = now.nanos() + (started ? timing.heartbeat() : timing.goRepeat()).toNanos();
      effects.sendToTeam(heartbeat(), now);
      long leaseBegan = elapsed(now) - timing.lease().toNanos();
      losses.stream()
          .filter(loss -> loss.instant() > leaseBegan)
          .forEach(loss -> sendLoss(loss, now));
    }
  }

  /** Stops a lost drone before its lease ends, in case it can still receive. */
  private void sendLoss(Loss loss, ClockReading now) {
    effects.sendTo(team.at(loss.drone()).process, new Message.Lost(loss), now);
  }

  private Message.LeaderHeartbeat heartbeat() {
    return new Message.LeaderHeartbeat(order, reason, loadStarted ? t0 : null, finished);
  }

  /**
   * Measures a drone's silence in echoed leader heartbeats, not seconds, so that a transport outage
   * does not mark drones as lost. Heartbeats in quick succession, as after several orders, count as
   * one.
   */
  private void handleOwnHeartbeat(Header from, ClockReading now) {
    boolean isNew = from.sender().equals(role.process()) && ownHeartbeats.handle(from, now);
    if (isNew && state == State.RUNNING && from.sentAt() >= Math.max(t0, echoCountsFrom)) {
      long heartbeat = timing.heartbeat().toNanos();
      echoCountsFrom = from.sentAt() + (hasBacklog ? BACKLOG_PATIENCE * heartbeat : heartbeat / 2);
      for (RegisteredDrone peer : team.undone()) {
        if (++peer.missedHeartbeats > timing.lostAfterHeartbeats()) {
          lose(peer, "no heartbeat for %s s".formatted(seconds(now.nanos() - peer.seenAt)), now);
        }
      }
      holdWhenFinished();
    }
  }

  /**
   * Gives up on the team if the transport is down too long, or if drones do not finish in time
   * after an abort.
   */
  private void giveUpOnTimeout(ClockReading now) {
    long away = ownHeartbeats.away(now);
    long limit = timing.unacknowledged().toNanos();
    if (away >= timing.maxOutage().toNanos()) {
      giveUpTeam(outage(away), now);
    } else if (order == Order.ABORT && now.nanos() - abortedAt >= limit) {
      giveUpTeam("it did not stop within %s s of the abort".formatted(seconds(limit)), now);
    }
  }

  /** Stops waiting for a team that was ordered to end. Unfinished drones are lost. */
  public List<Effect> giveUp(String why, ClockReading read) {
    if (state == State.RUNNING) {
      long away = ownHeartbeats.away(steady(read));
      boolean transportIsDown = away > 3 * timing.heartbeat().toNanos();
      giveUpTeam(transportIsDown ? outage(away) : why, steady(read));
    }
    releaseBy = read.nanos();
    return effects.taken();
  }

  private static String outage(long nanos) {
    return "the transport has been down for %s s".formatted(seconds(nanos));
  }

  private void giveUpTeam(String why, ClockReading now) {
    team.undone().forEach(peer -> lose(peer, why, now));
    holdWhenFinished();
  }

  private void lose(RegisteredDrone peer, String why, ClockReading now) {
    peer.lost = true;
    Loss loss = new Loss(team.placeOf(peer), elapsed(now));
    losses.add(loss);
    effects.add(new Effect.Lost(loss, why));
    effects.log(new Message.Lost(loss), now);
    sendLoss(loss, now);
    if (!role.losses().canContinue(losses.size(), team.size())) {
      failures.add("drone %s was lost: %s".formatted(peer.name, why));
      command(Order.ABORT, failures.getLast(), now);
    }
  }

  private static long seconds(long nanos) {
    return nanos / 1_000_000_000L;
  }

  private void failIfQuorumUnreachable(ClockReading now) {
    if (waitsForDrones()) {
      quorumWait.unreachable(now).ifPresent(why -> fail(why, now));
    }
  }

  /** A member of a running team joins again only if it could not begin. */
  private void takeJoin(RegisteredDrone peer, ClockReading now) {
    if (state == State.RUNNING && team.contains(peer) && !peer.isDone()) {
      lose(peer, "it missed the start; a machine or the transport may be overloaded", now);
    }
  }

  private void takeHeartbeat(
      RegisteredDrone peer, Message.DroneHeartbeat heartbeat, ClockReading now) {
    peer.heard(heartbeat);
    if (heartbeat.phase() == Message.Phase.RELEASED) {
      peer.released = true;
      if (state == State.RUNNING && team.contains(peer) && !peer.isDone()) {
        lose(peer, "it left the run before all its data had arrived", now);
      }
    }
  }

  private void takeBatch(Envelope envelope, Message.Batch batch, boolean isNew) {
    Optional<Effect.Merge> merge = team.take(registry.find(envelope.header().sender()), batch);
    if (isNew && merge.isPresent()) {
      effects.add(new Effect.Log(envelope));
    }
    merge.ifPresent(effects::add);
  }

  /**
   * Marks a drone as lost if its final report shows that it failed early. A run cannot carry on
   * from a drone's limit, so that ends it.
   */
  private void handleFailure(RegisteredDrone peer, Message.Batch batch, ClockReading now) {
    Message.FinalReport last = batch.last();
    boolean isRunning = state == State.RUNNING && order == Order.RUN;
    if (last != null && !last.failure().isEmpty() && isRunning && peer.finished && !peer.lost) {
      if (last.atLimit()) {
        command(Order.ABORT, last.failure(), now);
      } else {
        lose(peer, last.failure(), now);
      }
    }
  }

  private void holdWhenFinished() {
    if (state == State.RUNNING && team.isDone()) {
      state = State.HOLDING;
    }
  }

  /** Releases the team. The order is repeated until all confirm or time runs out. */
  public List<Effect> release(ClockReading read) {
    ClockReading now = steady(read);
    state = State.RELEASING;
    order = Order.RELEASE;
    // After the load, the drones have already cleaned up.
    releaseBy =
        now.nanos() + (loadStarted ? timing.joinCounts() : timing.releaseWithin()).toNanos();
    if (loadStarted) {
      effects.log(heartbeat(), now);
    }
    // A drone subscribes to heartbeats only when it prepares the test.
    candidates.reserved().forEach(process -> effects.sendTo(process, heartbeat(), now));
    heartbeatAt = now.nanos();
    heartbeat(now);
    overWhenReleased(now);
    return effects.taken();
  }

  private void overWhenReleased(ClockReading now) {
    if (now.nanos() >= releaseBy || team.isReleased()) {
      state = State.OVER;
      effects.add(new Effect.Over());
    }
  }

  /** Fails a run that never started. */
  private void fail(String why, ClockReading now) {
    failures.add(why);
    reason = why;
    team = new Team(registry.ready(now));
    state = State.HOLDING;
  }
}
