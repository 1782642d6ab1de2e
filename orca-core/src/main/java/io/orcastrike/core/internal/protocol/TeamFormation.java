package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.internal.protocol.Message.Membership;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Forms a run's team: calls the roll, invites drones, chooses among those that join, and has them
 * confirm the start. A drone is one of the {@link Candidates} once it answers a roll call, and a
 * {@link RegisteredDrone} once it joins or refuses.
 *
 * <p>Used by one thread at a time.
 */
final class TeamFormation {
  /** The limit up to which the lead of T0 doubles after each start that was not confirmed. */
  private static final long MAX_GROWN_LEAD = ProtocolTiming.SWARM.startLead().toNanos();

  /**
   * How many drones get their start again at a time, so that signing does not keep the leader from
   * reading confirmations. T0 is set one repeat later for each such part of the team.
   */
  private static final int STARTS_PER_REPEAT = 100;

  private static final String STALLED =
      "the download of the test or its rows stalled, although smaller messages arrived; check"
          + " that Redis's client-output-buffer-limit and any proxy allow messages of 256 KiB";

  private final ProtocolTiming timing;
  private final DroneRegistry registry;
  private final LeaderEffects effects;
  private final Candidates candidates;
  private final Attachments attachments;
  private final QuorumWait quorumWait;
  private final Set<String> reportedRefusals = new HashSet<>();
  private LeaderSettings settings;
  private boolean isSetUp;
  private String waitingReason = "";
  private boolean prepareTimedOut;
  private Team team = Team.NONE;
  private long t0;
  private long startLead;

  /** The wall time before which the load must not start; empty while that is not known. */
  private OptionalLong notBefore = OptionalLong.of(Long.MIN_VALUE);

  /** When the roll call or the start is next repeated. */
  private long repeatAt;

  TeamFormation(
      LeaderSettings settings, DroneRegistry registry, LeaderEffects effects, ClockReading now) {
    this.settings = settings;
    this.timing = settings.timing();
    this.registry = registry;
    this.effects = effects;
    this.candidates = new Candidates(settings);
    this.attachments = new Attachments(candidates, effects);
    this.quorumWait = new QuorumWait(settings, candidates, registry, attachments, now);
    this.repeatAt = now.nanos();
  }

  // Finding drones

  /** Calls the roll if that is due, and tells whether it was. */
  boolean callRoll(boolean isSettingUp, ClockReading now) {
    if (now.nanos() < repeatAt) {
      return false;
    }
    repeatAt = now.nanos() + timing.heartbeat().toNanos();
    quorumWait.countRollCall(isSettingUp, now).map(Effect.Waiting::new).ifPresent(effects::add);
    attachments.countRollCall(now);
    effects.callRoll(quorumWait.elapsedNanos(now), now);
    waitingReason = quorumWait.describe(now);
    if (isSetUp) {
      candidates.countShortage();
    }
    return true;
  }

  /** Invites the drones that have answered, if they could make the quorum. */
  void handleStatus(Header from, Message.Status status, ClockReading now) {
    RegisteredDrone drone = registry.find(from.sender());
    if (drone != null && drone.refusal() != null) {
      return;
    }
    if (drone != null && drone.isNewMessage(from) && !status.run().equals(settings.run())) {
      registry.exclude(drone, now); // it had joined, and has left
    }
    candidates.add(from, status);
    inviteCandidates(now);
  }

  private void inviteCandidates(ClockReading now) {
    candidates.invite(process -> invite(process, now));
  }

  /** Sends a candidate the invitation, or an offer while the test is not set up. */
  void invite(String process, ClockReading now) {
    long nonce = candidates.get(process).status().nonce();
    Message message =
        isSetUp
            ? InvitationBuilder.builder(settings.invitation())
                .attachments(List.copyOf(settings.attachments().keySet()))
                .nonce(nonce)
                .build()
            : new Message.Offer(
                nonce, settings.invitation().test(), settings.demand().orElse(Demand.NONE));
    effects.sendTo(process, message, now);
  }

  /** Tells whether a drone gets or keeps a reservation. Sends the answer only if it is denied. */
  boolean reserve(Header from, Message.Reserve reserve, ClockReading now) {
    if (!candidates.isCurrent(from)) {
      return false;
    }
    boolean isGranted = candidates.reserve(from, reserve.asksToLeave());
    if (!isGranted) {
      effects.answer(from, null, Membership.NOT_YET, now);
    }
    return isGranted;
  }

  /** Keeps the reserved drones for this run if they make its quorum, and tells whether they do. */
  boolean commitIfQuorum() {
    if (candidates.hasQuorum()) {
      candidates.commit();
    }
    return candidates.hasQuorum();
  }

  // Preparing the test

  /** Invites the reserved drones to the test, which is now set up. */
  void announce(LeaderSettings setUp, ClockReading now) {
    settings = setUp;
    isSetUp = true;
    waitingReason = "";
    startLead = setUp.timing().startLead().toNanos();
    candidates.commit();
    registry.expect(setUp.canonical());
    attachments.provide(setUp.attachments());
    quorumWait.restart(now);
    reserved().forEach(process -> invite(process, now));
  }

  /** Gives a drone a place in which to prepare the test, and tells whether there was one. */
  boolean admit(Header from) {
    return candidates.admit(from);
  }

  /**
   * Serves a piece of an attachment. If the download has stalled, returns a refusal in the drone's
   * name, which frees it for other runs.
   */
  Optional<Message.Refuse> serve(Header from, Message.Fetch fetch, ClockReading now) {
    String process = from.sender();
    if (!candidates.hasPlace(process)) {
      return Optional.empty();
    }
    if (attachments.serve(from, fetch, now)) {
      quorumWait.noteDownloadProgress();
    } else if (attachments.hasStalled(process)) {
      return Optional.of(
          new Message.Refuse(candidates.get(process).name(), STALLED, RefusalKind.OTHER));
    }
    return Optional.empty();
  }

  void noteJoin(Header from) {
    candidates.joined(from);
  }

  /**
   * Frees the place of a drone if it has refused, and reports that once. The limit keeps a flood
   * from filling the sinks' queues.
   *
   * @param replace whether to invite another drone
   */
  void noteRefusal(RegisteredDrone drone, RefusalKind kind, boolean replace, ClockReading now) {
    String refusal = drone.refusal();
    if (refusal == null || drone.isLost()) {
      return;
    }
    candidates.refused(drone.member(), kind);
    if (replace) {
      inviteCandidates(now);
    }
    if (reportedRefusals.size() < Team.MAX_DRONES && reportedRefusals.add(drone.process)) {
      effects.add(new Effect.Refused(drone.name, refusal));
    }
  }

  // Starting

  /** Chooses a team and sends it the start, if enough drones are ready. Tells whether it did. */
  boolean chooseTeam(ClockReading now) {
    List<RegisteredDrone> ready = registry.ready(now);
    if (notBefore.isEmpty()
        || ready.size() < settings.invitation().min()
        || quorumWait.awaitsExtras(ready.size(), now)) {
      return false;
    }
    team = new Team(ready.subList(0, Math.min(ready.size(), settings.invitation().max())));
    long lead = startLead + team.size() / STARTS_PER_REPEAT * timing.repeat().toNanos();
    t0 = Math.max(notBefore.getAsLong(), now.wall() + lead);
    effects.log(new Message.TeamFormed(team.members(), t0), now);
    sendStart(team.size(), now);
    return true;
  }

  void startNotBefore(OptionalLong wall) {
    notBefore = wall;
  }

  /** Tells whether enough drones are ready, and only the time of the start is missing. */
  boolean awaitsStart(ClockReading now) {
    return notBefore.isEmpty() && registry.ready(now).size() >= settings.invitation().min();
  }

  /** Takes the team from a journal. */
  void restore(Message.TeamFormed formed, ClockReading now) {
    team = new Team(formed.team().stream().map(member -> registry.restore(member, now)).toList());
    t0 = formed.t0();
  }

  void repeatStart(ClockReading now) {
    if (now.nanos() >= repeatAt) {
      sendStart(STARTS_PER_REPEAT, now);
    }
  }

  /** Sends the start to the first drones that have not confirmed it. */
  private void sendStart(int max, ClockReading now) {
    repeatAt = now.nanos() + timing.repeat().toNanos();
    for (RegisteredDrone drone : team.unconfirmed(t0).stream().limit(max).toList()) {
      effects.sendTo(drone.process, new Message.Start(team.placeOf(drone), team.size(), t0), now);
    }
  }

  boolean isTooLateToConfirm(ClockReading now) {
    return now.wall() >= t0 - timing.confirmBy().toNanos();
  }

  boolean isConfirmedInTime(ClockReading now) {
    return !isTooLateToConfirm(now) && team.unconfirmed(t0).isEmpty();
  }

  /**
   * Dissolves the team. The next one gets a longer lead, since a slow machine would miss the same
   * short lead every time. Once the lead has reached its limit, the drones that did not confirm are
   * left out until they are heard again, so that others can take their places.
   */
  void dissolveTeam(ClockReading now) {
    if (startLead < MAX_GROWN_LEAD) {
      startLead = Math.min(2 * startLead, MAX_GROWN_LEAD);
    } else {
      team.unconfirmed(t0).forEach(drone -> registry.exclude(drone, now));
    }
    team = Team.NONE;
    quorumWait.countMissedStart();
  }

  /** Returns the team as it stands, ready to be run or released. */
  RunningTeam handOver() {
    return new RunningTeam(settings, team, t0, startLead, effects);
  }

  // Giving up

  /** Says why further waiting is of no use, where that is so. */
  Optional<String> unreachable(ClockReading now) {
    return quorumWait.unreachable(now);
  }

  /** Says which drones take too long to prepare. The run must not block them for its whole wait. */
  Optional<String> checkPrepareTimeout(ClockReading now) {
    Optional<String> timeout = quorumWait.prepareTimeout(now);
    prepareTimedOut |= timeout.isPresent();
    return timeout;
  }

  /** Says why there is no team, if the time for finding one is over. */
  Optional<String> checkQuorumTimeout(ClockReading now) {
    if (!quorumWait.hasTimedOut(now) || awaitsStart(now)) {
      return Optional.empty();
    }
    prepareTimedOut = stillPreparing().isPresent();
    String advice =
        candidates.stream().anyMatch(Candidate::isBusy)
            ? "; --quorum-within allows a longer wait"
            : "";
    return Optional.of(quorumWait.describe(now) + advice);
  }

  /** Makes all drones that are ready the team, since they now wait to be released. */
  void abandon(ClockReading now) {
    team = new Team(registry.ready(now));
  }

  // What is known

  Team team() {
    return team;
  }

  boolean isMember(@Nullable RegisteredDrone drone) {
    return drone != null && team.contains(drone);
  }

  boolean hasPlace(String process) {
    return candidates.hasPlace(process);
  }

  /** Returns the processes that have a place, and have not begun to prepare the test. */
  List<String> reserved() {
    return candidates.reserved().map(Candidate::process).toList();
  }

  Optional<String> waitingReason() {
    return waitingReason.isEmpty() ? Optional.empty() : Optional.of(waitingReason);
  }

  Optional<String> stillPreparing() {
    return quorumWait.stillPreparing();
  }

  boolean prepareFailed() {
    return registry.prepareFailed() || prepareTimedOut || candidates.isExhausted();
  }

  Optional<String> departureWarning() {
    List<String> names = candidates.departed();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s %s left this run after setUp began, so another run may have changed the test's data"
                .formatted(names.size() == 1 ? "drone" : "drones", Obstacles.listed(names)));
  }
}
