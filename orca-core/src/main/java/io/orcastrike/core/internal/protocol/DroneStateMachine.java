package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.config.DroneInfo;
import io.orcastrike.core.internal.loader.OrcaVersion;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The drone's side of the protocol, driven by messages and clock ticks. It serves one run after
 * another: of the runs that invite it, the oldest first. Its states within a run are those of
 * {@link DroneSession}.
 *
 * <p>Whatever a leader, a test or the transport does, a run holds the drone for at most {@link
 * ProtocolTiming#maxHold} before its {@code setUp}, as long again before its start (plus {@link
 * ProtocolTiming#unanswered} if the drone has just confirmed one), and {@link
 * ProtocolTiming#overrun} after its latest end. Threads of the test then get {@link
 * ProtocolTiming#prepare} to end, after which the drone is unfit.
 *
 * <p>Used by one thread at a time.
 */
public final class DroneStateMachine {
  private static final int MAX_REMEMBERED = 1_000;

  private static final int MAX_INVITATIONS = 32;

  private final String name;
  private final String version;
  private final EnvelopeFactory envelopes;
  private final ProtocolTiming timing;
  private final Channels channels;
  private final AnnouncedRuns announced;
  private final List<Effect> effects = new ArrayList<>();

  /** Runs not to be joined again, the oldest forgotten first; with the reason, where refused. */
  private final Map<String, Optional<Message>> spent =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Optional<Message>> eldest) {
          return size() > MAX_REMEMBERED;
        }
      };

  /** The latest invitation of each run. Run ids sort by time. */
  private final NavigableMap<String, Invited> invitations = new TreeMap<>();

  private @Nullable DroneSession current;

  /** The session of the run that the drone left last, which may still deliver results. */
  private @Nullable DroneSession past;

  /** Whether the test of the past run may still have threads. */
  private boolean cleaningUp;

  private boolean draining;
  private long leftAt;
  private long choosesFrom;
  private DroneInfo.State state = DroneInfo.State.IDLE;
  private long stateSince;
  private String location = "";

  /** An invitation, or an offer if the run is not set up yet. */
  private record Invited(Header from, long nonce, Optional<Message.Invitation> invitation) {}

  /**
   * Creates the state machine.
   *
   * @param version of Orca, or empty
   */
  public DroneStateMachine(
      String process,
      String name,
      String version,
      ProtocolTiming timing,
      Channels channels,
      ClockReading now) {
    this.name = name;
    this.version = version;
    this.stateSince = now.nanos();
    this.choosesFrom = now.nanos();
    this.envelopes = new EnvelopeFactory(process);
    this.timing = timing;
    this.channels = channels;
    this.announced = new AnnouncedRuns(timing);
  }

  /** Tells whether a snapshot may be taken. If not, the current one keeps growing. */
  public boolean hasRoom() {
    return current != null && current.hasRoom();
  }

  /** Tells whether a run holds the drone, or the drone has asked one for a place. */
  public boolean isInRun() {
    return current != null;
  }

  /** Tells whether the drone is generating load or a run is waiting for its data. */
  public boolean isBusy() {
    return current != null && current.isStarted();
  }

  /** Returns the runs whose heartbeats to subscribe to. */
  public Set<String> heard() {
    Set<String> heard = new HashSet<>();
    if (current != null) {
      heard.add(current.run());
    }
    if (past != null) {
      heard.add(past.run());
    }
    return Collections.unmodifiableSet(heard);
  }

  /** Handles a message from a leader. */
  public List<Effect> receive(Envelope envelope, ClockReading now) {
    Header from = envelope.header();
    switch (envelope.message()) {
      case Message.RollCall call -> answerRollCall(from, call, now);
      case Message.Offer offer -> invited(new Invited(from, offer.nonce(), Optional.empty()), now);
      case Message.Invitation invitation when !isCurrent(from.run()) ->
          invited(new Invited(from, invitation.nonce(), Optional.of(invitation)), now);
      default -> {
        DroneSession session = find(from.run());
        if (session != null) {
          session.receive(envelope, now);
        }
      }
    }
    return taken(now);
  }

  /** Refuses a run whose offer exceeds the drone's limits, so that it is not set up in vain. */
  public List<Effect> refuseOffer(Header from, String reason, ClockReading now) {
    Message refusal = new Message.Refuse(name, reason, RefusalKind.OVER_LIMITS);
    spent.put(from.run(), Optional.of(refusal));
    answer(from, refusal, now);
    return taken(now);
  }

  /**
   * Explains why the drone cannot serve a leader, if that has another version of the protocol or is
   * of a newer minor release.
   *
   * @param leaderVersion of Orca, or empty
   */
  public Optional<String> mismatch(Header leader, String leaderVersion) {
    if (leader.version() != Header.VERSION) {
      return Optional.of(
          "the leader uses %s and this drone uses %s; upgrade the %s"
              .formatted(
                  describe(leaderVersion, leader.version()),
                  describe(version, Header.VERSION),
                  leader.version() > Header.VERSION ? "drone" : "leader"));
    }
    return OrcaVersion.isNewer(leaderVersion, version)
        ? Optional.of(
            "the leader uses Orca %s and this drone uses Orca %s; upgrade the drone"
                .formatted(leaderVersion, version))
        : Optional.empty();
  }

  /**
   * Answers the roll call of a leader that the drone {@linkplain #mismatch cannot serve}. The
   * refusal has the leader's version of the protocol, so that the leader reads it like any other.
   */
  public List<Effect> refuseVersion(Header from, String reason, ClockReading now) {
    Message.Refuse refusal = new Message.Refuse(name, reason, RefusalKind.OTHER, version);
    if (!from.isQuery()) {
      spent.put(from.run(), Optional.of(refusal));
    }
    Header header = envelopes.wrap(refusal, from.run(), from.sender(), now).header();
    Envelope envelope = new Envelope(header.withVersion(from.version()), refusal);
    return List.of(new Effect.Send(channels.leader(from.run()), envelope));
  }

  private static String describe(String orca, int protocol) {
    String text = "protocol version " + protocol;
    return orca.isEmpty() ? text : "Orca %s (%s)".formatted(orca, text);
  }

  private boolean isCurrent(String run) {
    return current != null && current.run().equals(run);
  }

  private @Nullable DroneSession find(String run) {
    if (current != null && current.run().equals(run)) {
      return current;
    }
    return past != null && past.run().equals(run) ? past : null;
  }

  /** Does what is due. */
  public List<Effect> tick(ClockReading now) {
    chooseRun(now);
    if (cleaningUp && now.nanos() - leftAt >= timing.prepare().toNanos()) {
      effects.add(new Effect.Unfit());
    }
    if (current != null) {
      current.tick(now);
    }
    if (past != null) {
      past.tick(now);
    }
    return taken(now);
  }

  /** Returns until when the next tick can wait if no message arrives, in monotonic nanoseconds. */
  public long nextTick(ClockReading now) {
    return current == null ? now.nanos() : current.nextTick(now);
  }

  /** The test of the run that the drone has left has no more threads. */
  public void cleanedUp() {
    cleaningUp = false;
  }

  /**
   * Accepts no run until all waiting leaders have had time to invite it, so that the oldest wins.
   */
  public void awaitInvitations(ClockReading now) {
    choosesFrom = now.nanos() + timing.heartbeat().toNanos() * 3 / 2;
  }

  /**
   * Gives back the place in a run that has not started, so that the exit is not taken for a crash.
   */
  public List<Effect> exit(ClockReading now) {
    DroneSession last = current != null ? current : past;
    if (last != null) {
      last.exit(now);
    }
    if (last != null && !last.isSpent() && !isSpent(last.run())) {
      Message gone =
          StatusBuilder.builder(status("", now)).state(DroneInfo.State.FINISHING).run("").build();
      last.leader().send(gone, now);
    }
    return taken(now);
  }

  /**
   * Tells whether the drone has left a run that has not started, and may be invited to it again.
   */
  public boolean mayBeInvitedBack() {
    return past != null && !isSpent(past.run());
  }

  /**
   * Tells whether it holds results of the last run, and its leader may still be waiting for them.
   */
  public boolean owesResults(ClockReading now) {
    long stillWaits = timing.maxOutage().minus(timing.unanswered()).toNanos();
    return past != null && past.holdsData() && now.nanos() - leftAt < stillWaits;
  }

  /** Accepts no further run. */
  public void drain() {
    draining = true;
  }

  /** The test is loaded and prepared. */
  public List<Effect> prepared(PreparedTest test, ClockReading now) {
    if (current != null) {
      List<String> digest = PlanDigest.of(test.canonical());
      current.prepared(test, new Message.Join(name, version, digest, test.asked()), now);
    }
    return tick(now);
  }

  /** Says which code the preparation is in. Call before each roll call while it lasts. */
  public void preparingIn(String code) {
    location = code;
  }

  /** Says which of the workloads that others wait for have finished on this drone. */
  public void finished(List<String> workloads, ClockReading now) {
    if (current != null) {
      current.finished(workloads, now);
    }
  }

  /** The drone will not take part. */
  public List<Effect> refused(String reason, RefusalKind kind, ClockReading now) {
    Message refusal = new Message.Refuse(name, reason, kind);
    if (current != null && current.publicState() == DroneInfo.State.PREPARING) {
      spent.put(current.run(), Optional.of(refusal));
      current.leader().send(refusal, now);
      current.withdraw("the drone refused it", now);
    }
    return taken(now);
  }

  /** The drone cannot take part now; it may when it is invited again. */
  public List<Effect> withdraw(String why, ClockReading now) {
    if (current != null) {
      current.withdraw(why, now);
    }
    return taken(now);
  }

  /** Queues a snapshot for sending. */
  public List<Effect> recorded(MetricsSnapshot snapshot, ClockReading now) {
    if (current != null) {
      current.recorded(snapshot);
    }
    return tick(now);
  }

  /** Queues the last snapshot and the final report after the load has ended. */
  public List<Effect> ended(MetricsSnapshot snapshot, Message.FinalReport last, ClockReading now) {
    if (current != null) {
      current.ended(snapshot, last, now);
    }
    return tick(now);
  }

  /** Aborts the load, for example because the lease expired. */
  public List<Effect> lapsed(String why, ClockReading now) {
    if (current != null) {
      current.lapse(why);
    }
    return taken(now);
  }

  /** Discards unacknowledged batches, as the drone exits. */
  public List<Effect> giveUpData(ClockReading now) {
    Stream.of(past, current).filter(Objects::nonNull).forEach(DroneSession::giveUpData);
    return taken(now);
  }

  private void answerRollCall(Header from, Message.RollCall call, ClockReading now) {
    Message.Status status = status(from.run(), now);
    answer(from, spent.getOrDefault(from.run(), Optional.empty()).orElse(status), now);
    RunSummary run = call.run();
    if (run == null) {
      answer(from, announced.report(status.run(), now), now);
    } else {
      announced.add(run, heard(), now);
    }
  }

  private void answer(Header from, Message answer, ClockReading now) {
    Envelope envelope = envelopes.wrap(answer, from.run(), from.sender(), now);
    effects.add(new Effect.Send(channels.leader(from.run()), envelope));
  }

  private Message.Status status(String asking, ClockReading now) {
    DroneSession holder = cleaningUp ? past : current;
    boolean preparesIt =
        current != null
            && current.run().equals(asking)
            && current.isAdmitted()
            && state == DroneInfo.State.PREPARING;
    return StatusBuilder.builder()
        .name(name)
        .version(version)
        .state(state)
        .run(holder == null ? "" : holder.run())
        .location(preparesIt ? location : "")
        .elapsedNanos(now.nanos() - stateSince)
        .remainingNanos(holder == null ? 0 : holder.remainingNanos(now))
        .draining(draining)
        .nonce(now.nanos())
        .build();
  }

  /** Keeps the invitations of the oldest runs, to be chosen from at the next tick. */
  private void invited(Invited invited, ClockReading now) {
    String run = invited.from().run();
    if (isAcceptable(invited, now)) {
      invitations.put(run, invited);
    }
    if (invitations.size() > MAX_INVITATIONS) {
      invitations.pollLastEntry();
    }
  }

  /**
   * An invitation's age is that of the status it echoes, by this drone's own clock. So a wrong
   * clock does no harm, and a replayed invitation is too old.
   */
  private boolean isAcceptable(Invited invited, ClockReading now) {
    String run = invited.from().run();
    long age = now.nanos() - invited.nonce();
    return age >= 0
        && age <= timing.joinValidity().toNanos()
        && !isCurrent(run)
        && !isSpent(run)
        && !mustYield(run, now);
  }

  /** A run that has held the drone for too long lets other runs have it for a while. */
  private boolean mustYield(String run, ClockReading now) {
    return past != null
        && past.isOverdue()
        && past.run().equals(run)
        && now.nanos() - leftAt < timing.unanswered().toNanos();
  }

  /** Prefers the oldest run, so that two leaders cannot hold half the drones each. */
  private void chooseRun(ClockReading now) {
    invitations.values().removeIf(each -> !isAcceptable(each, now));
    if (current != null && draining) {
      current.askToLeave(now);
    }
    if (invitations.isEmpty() || draining || cleaningUp || now.nanos() < choosesFrom) {
      return;
    }
    String run = invitations.firstKey();
    if (current == null) {
      Invited oldest = invitations.pollFirstEntry().getValue();
      LeaderLink leader = new LeaderLink(oldest.from(), envelopes, channels, effects, now);
      DroneSession session = new DroneSession(leader, timing, effects, now);
      oldest.invitation().ifPresent(invitation -> session.onInvitation(invitation, now));
      current = session;
    } else if (run.compareTo(current.run()) < 0) {
      current.askToLeave(now);
    }
  }

  /** Tells whether a run must not be joined. The drone may learn this only after leaving it. */
  public boolean isSpent(String run) {
    return spent.containsKey(run) || (past != null && past.run().equals(run) && past.isSpent());
  }

  /** Retires a finished run, and stops retransmitting the batches of the one before. */
  private void settle(ClockReading now) {
    if (current == null || !current.isOver()) {
      return;
    }
    if (current.isSpent()) {
      spent.putIfAbsent(current.run(), Optional.empty());
    }
    if (current.isAdmitted() || current.isOverdue()) {
      if (past != null) {
        past.giveUpData();
      }
      past = current;
      cleaningUp = true;
      leftAt = now.nanos();
    }
    current = null;
  }

  private DroneInfo.State currentState() {
    if (current == null) {
      return cleaningUp ? DroneInfo.State.FINISHING : DroneInfo.State.IDLE;
    }
    return current.publicState();
  }

  private List<Effect> taken(ClockReading now) {
    settle(now);
    // The time for preparing counts from the end of the download.
    if (state != currentState() || (current != null && current.isDownloading())) {
      state = currentState();
      stateSince = now.nanos();
    }
    List<Effect> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }
}
