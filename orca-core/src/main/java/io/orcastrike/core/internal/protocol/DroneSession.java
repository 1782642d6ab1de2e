package io.orcastrike.core.internal.protocol;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.protocol.Message.Order;
import io.orcastrike.core.internal.protocol.Message.Phase;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A drone's protocol state for one run, from the invitation until no data is left to send. Every
 * state has a deadline that no leader can move.
 *
 * <p>Used by one thread at a time.
 */
final class DroneSession {
  enum State {
    /** The run is not set up yet. */
    RESERVED,
    PREPARING,
    JOINED,
    ARMED,
    RUNNING,
    /** Its load has ended, its data may still be on the way. */
    STOPPED,
    /** The drone has left the run. */
    OVER
  }

  /** A machine that was suspended, or whose clock was set, cannot tell how long it was away. */
  private static final long MAX_CLOCK_STEP = 5_000_000_000L;

  /** How long after T0 the start skew is measured. After that, clocks have drifted. */
  private static final long SKEW_WITHIN = 10_000_000_000L;

  private final String run;
  private final String name;
  private final String version;
  private final EnvelopeFactory envelopes;
  private final ProtocolTiming timing;
  private final Channels channels;
  private final List<Effect> effects;
  private final RetransmissionQueue outbox;
  private final ClockOffset offset = new ClockOffset();
  private StartSkew skew = new StartSkew(0, 0);
  private State state = State.RESERVED;
  private Optional<Message.Invitation> invitation = Optional.empty();
  private AttachmentDownload download = new AttachmentDownload(List.of());
  private final String leader;
  private final long invitationNumber;
  private long leaderNumber;
  private long answerNumber;
  private PreparedTest prepared = PreparedTest.NONE;
  private List<String> digest = List.of();
  private Order order = Order.RUN;
  private List<String> finished = List.of();
  private final Set<String> followed = new HashSet<>();
  private int place;
  private int teamSize;
  private long t0;
  private long startedAt;
  private long repeatAt;
  private long heartbeatAt;
  private long answeredAt;
  private long acknowledgedAt;

  /** The number of the message that last asked for a piece. */
  private long fetchNumber;

  private long leaseUntil = Long.MIN_VALUE;
  private long clockGap;
  private long leaveAt;
  private long overAt;
  private boolean hasPlace;
  private boolean asksToLeave;

  /** Whether the run is known to have begun its {@code setUp}. */
  private boolean committed;

  private boolean admitted;
  private boolean begun;
  private boolean lapsed;
  private boolean declined;
  private boolean overdue;

  DroneSession(
      Header invited,
      String name,
      String version,
      EnvelopeFactory envelopes,
      ProtocolTiming timing,
      Channels channels,
      Codec codec,
      List<Effect> effects,
      ClockReading now) {
    this.run = invited.run();
    this.leader = invited.sender();
    this.invitationNumber = invited.number();
    this.leaderNumber = invited.number();
    this.name = name;
    this.version = version;
    this.envelopes = envelopes;
    this.timing = timing;
    this.channels = channels;
    this.effects = effects;
    this.outbox = new RetransmissionQueue(codec, timing.heartbeat());
    this.repeatAt = now.nanos();
    this.answeredAt = now.nanos();
    this.leaveAt = now.nanos() + timing.hold().toNanos();
  }

  String run() {
    return run;
  }

  /** Returns how long its load is still planned to last; 0 if it has none. */
  long remainingNanos(ClockReading now) {
    return state == State.RUNNING ? prepared.duration().toNanos() - (now.nanos() - startedAt) : 0;
  }

  String leader() {
    return leader;
  }

  /** Tells whether the leader has given the drone a place, and so the preparation has begun. */
  boolean isAdmitted() {
    return admitted;
  }

  /** Tells whether the preparation still waits for the test or its rows. */
  boolean isDownloading() {
    return state == State.PREPARING && admitted && !download.isDone();
  }

  /** Tells whether the drone left because it had been held for too long. */
  boolean isOverdue() {
    return overdue;
  }

  State state() {
    return state;
  }

  boolean isOver() {
    return state == State.OVER;
  }

  /** Tells whether the drone has not confirmed a start. */
  boolean isWaiting() {
    return state == State.RESERVED || state == State.PREPARING || state == State.JOINED;
  }

  /** Asks the leader to let the drone go, unless the run has begun its {@code setUp}. */
  void askToLeave(ClockReading now) {
    if (state == State.RESERVED && !committed && !asksToLeave) {
      asksToLeave = true;
      repeatAt = now.nanos();
    }
  }

  /** Takes the test, which the drone prepares once the leader has confirmed its place. */
  void invited(Message.Invitation given, ClockReading now) {
    state = State.PREPARING;
    invitation = Optional.of(given);
    download = new AttachmentDownload(given.attachments());
    repeatAt = now.nanos();
  }

  /** Tells a leader that has all the data not to wait for a drone that exits before its release. */
  void exit(ClockReading now) {
    if (begun && !declined && state != State.RUNNING && !holdsData()) {
      sendRelease(now);
    }
  }

  /** Tells whether the drone must not rejoin, because it already ran or was turned away. */
  boolean isSpent() {
    return begun || declined;
  }

  boolean hasRoom() {
    return outbox.hasRoom();
  }

  boolean holdsData() {
    return !outbox.isEmpty();
  }

  long offsetNanos() {
    return offset.nanos();
  }

  /**
   * Handles the leader's messages in order. Ignores other senders, and what preceded the
   * invitation.
   */
  void receive(Envelope envelope, ClockReading now) {
    Header from = envelope.header();
    if (!from.sender().equals(leader) || from.number() <= invitationNumber) {
      return;
    }
    checkClocks(now);
    switch (envelope.message()) {
      case Message.Acknowledgement answer -> answered(from, answer, now);
      case Message.Invitation given when state == State.RESERVED -> invited(given, now);
      case Message.Piece piece when isDownloading() -> take(from, piece, now);
      case Message.Lost unused -> putOut(now);
      case Message.Start start when isNewer(from) -> start(start, now);
      case Message.LeaderHeartbeat heartbeat when isNewer(from) -> heartbeat(heartbeat, now);
      default -> {} // stale, or not meant for drones
    }
  }

  private boolean isNewer(Header from) {
    boolean newer = from.number() > leaderNumber;
    leaderNumber = Math.max(leaderNumber, from.number());
    return newer;
  }

  void tick(ClockReading now) {
    checkClocks(now);
    leaveIfOverdue(now);
    switch (state) {
      case RESERVED, PREPARING -> {
        if (now.nanos() >= repeatAt) {
          repeatAt = now.nanos() + timing.heartbeat().toNanos();
          send(
              state == State.RESERVED
                  ? new Message.Reserve(asksToLeave && !committed)
                  : new Message.Preparing(),
              now);
        }
        leaveWhenUnanswered(now);
      }
      case JOINED -> {
        if (now.nanos() >= repeatAt) {
          repeatAt = now.nanos() + timing.heartbeat().toNanos();
          send(new Message.Join(name, version, digest, prepared.asked()), now);
        }
        leaveWhenUnanswered(now);
      }
      case ARMED -> {
        if (now.nanos() >= repeatAt) {
          confirm(now);
        }
        if (now.wall() + offset.nanos() > t0 + timing.late().toNanos()) {
          state = State.JOINED;
          repeatAt = now.nanos();
        }
        leaveWhenUnanswered(now);
      }
      case RUNNING -> {
        sendStatus(now);
        checkLease(now);
      }
      case STOPPED -> {
        sendStatus(now);
        leaveWhenUnanswered(now);
      }
      case OVER -> {
        if (holdsData() && now.nanos() - overAt >= timing.keep().toNanos()) {
          giveUpData();
        } else if (holdsData()) {
          sendStatus(now);
        }
      }
    }
  }

  /** A drone that has confirmed a start stays a little longer, since the leader counts on it. */
  private void leaveIfOverdue(ClockReading now) {
    long extra = state == State.ARMED ? timing.unanswered().toNanos() : 0;
    if (state != State.OVER && now.nanos() - leaveAt >= extra) {
      overdue = true;
      leave(
          begun
              ? "it is not over %s after its latest end"
                  .formatted(Formats.duration(timing.overrun()))
              : "it did not start within " + Formats.duration(timing.hold()),
          now);
    }
  }

  private void take(Header from, Message.Piece piece, ClockReading now) {
    if (download.add(from, piece)) {
      fetch(from, now);
      if (download.isDone()) {
        effects.add(new Effect.Downloaded(download.close()));
      }
    }
  }

  private void fetch(Header prompt, ClockReading now) {
    fetchNumber = send(download.next(prompt), now);
  }

  /** Notes the workloads that have finished; the leader is told at once. */
  void finished(List<String> workloads, ClockReading now) {
    if (!finished.containsAll(workloads)) {
      heartbeatAt = now.nanos();
    }
    finished = workloads;
  }

  private void sendStatus(ClockReading now) {
    if (now.nanos() >= heartbeatAt) {
      heartbeatAt = now.nanos() + timing.heartbeat().toNanos();
      long elapsed = state == State.RUNNING ? now.nanos() - startedAt : 0;
      send(
          status(phase())
              .oldestHeld(outbox.oldest())
              .newestHeld(outbox.newest())
              .elapsedNanos(elapsed)
              .build(),
          now);
    }
    if (now.nanos() - answeredAt < timing.lease().toNanos()) {
      outbox.sendDue(now.nanos(), teamSize, batch -> send(batch, now));
    } else {
      outbox.sendAll(now.nanos(), batch -> send(batch, now));
    }
  }

  private DroneHeartbeatBuilder status(Phase phase) {
    return DroneHeartbeatBuilder.builder().phase(phase).finished(finished);
  }

  private Phase phase() {
    if (state == State.RUNNING) {
      return Phase.RUNNING;
    }
    return state == State.OVER && !holdsData() ? Phase.RELEASED : Phase.STOPPED;
  }

  private boolean isClockStepped(ClockReading now) {
    return Math.abs(now.wall() - now.nanos() - clockGap) > MAX_CLOCK_STEP;
  }

  /** Discards the clock offset and the lease if the clock has jumped. */
  private void checkClocks(ClockReading now) {
    if ((state == State.JOINED || state == State.ARMED) && isClockStepped(now)) {
      state = State.JOINED;
      clockGap = now.wall() - now.nanos();
      leaseUntil = Long.MIN_VALUE;
      repeatAt = now.nanos();
      offset.forget();
    }
  }

  private void checkLease(ClockReading now) {
    if (lapsed) {
      return;
    }
    if (outbox.isEmpty()) {
      acknowledgedAt = now.nanos();
    }
    if (now.nanos() >= leaseUntil) {
      lapse("no response from the leader for %s s".formatted(timing.lease().toSeconds()));
    } else if (isClockStepped(now)) {
      lapse("its machine was suspended or its clock was changed");
    } else if (now.nanos() - acknowledgedAt >= timing.unacknowledged().toNanos()) {
      lapse(
          "nothing it sent was acknowledged for %s s"
              .formatted(timing.unacknowledged().toSeconds()));
    }
  }

  /** Aborts the drone's load for the rest of this run. */
  void lapse(String why) {
    if (state == State.RUNNING && !lapsed) {
      lapsed = true;
      effects.add(new Effect.Abort(why));
    }
  }

  void prepared(PreparedTest result, ClockReading now) {
    if (state == State.PREPARING) {
      state = State.JOINED;
      clockGap = now.wall() - now.nanos();
      prepared = result;
      digest = PlanDigest.of(result.canonical());
      repeatAt = now.nanos();
      answeredAt = now.nanos();
    }
  }

  void refused(Message refusal, ClockReading now) {
    send(refusal, now);
    leave("the drone refused it", now);
  }

  void recorded(MetricsSnapshot snapshot) {
    outbox.add(snapshot, null);
  }

  void ended(MetricsSnapshot snapshot, Message.FinalReport last, ClockReading now) {
    state = State.STOPPED;
    heartbeatAt = now.nanos();
    outbox.add(snapshot, skew.of(last));
  }

  private void answered(Header from, Message.Acknowledgement answer, ClockReading now) {
    if (from.number() > answerNumber) { // a replayed answer is no sign of life
      answerNumber = from.number();
      answeredAt = now.nanos();
    }
    offset.sample(answer.echoedSentAt(), from.sentAt(), now.wall());
    if (state == State.RUNNING && now.nanos() - startedAt < SKEW_WITHIN) {
      skew.measured(offset.nanos(), offset.bound(now.wall()));
    }
    if (outbox.acknowledge(answer)) {
      acknowledgedAt = now.nanos();
    }
    switch (answer.view()) {
      case RESERVED -> hasPlace = true;
      case WELCOME -> {
        hasPlace = true;
        if (!committed) { // a long wait for other drones must not use up the time for setUp
          committed = true;
          leaveAt = now.nanos() + timing.hold().toNanos();
        }
        if (state == State.PREPARING && !admitted) {
          admitted = true;
          effects.add(new Effect.Prepare(run, invitation.orElseThrow()));
        }
        // The request has been overtaken by a later message, so it or its piece may be lost.
        if (isDownloading() && answer.echoedNumber() > fetchNumber) {
          fetch(from, now);
        }
        renewLease(from, now);
      }
      case PUT_OUT -> putOut(now);
      case NOT_NEEDED -> decline("the team is complete", now);
      case REFUSED -> decline("the leader refused the drone", now);
      case NOT_YET -> {
        if (isWaiting() && from.number() == answerNumber) {
          leave("it cannot use the drone yet", now);
        }
      }
    }
  }

  private void putOut(ClockReading now) {
    lapse("the leader declared it lost");
    decline("the leader declared the drone lost", now);
  }

  private void decline(String why, ClockReading now) {
    if (isWaiting() || state == State.ARMED) {
      declined = true;
      leave(why, now);
    }
  }

  /** Renews the lease from the time the message was sent, not received. */
  private void renewLease(Header from, ClockReading now) {
    long until = now.nanos() + timing.lease().toNanos() - age(from, now);
    if (until > leaseUntil && !lapsed) {
      leaseUntil = until;
      if (state == State.RUNNING) {
        effects.add(new Effect.Lease(until));
      }
    }
  }

  /** Returns how long ago a message was sent, at most. */
  private long age(Header from, ClockReading now) {
    long age = now.wall() + offset.nanos() - from.sentAt() + offset.bound(now.wall());
    return Math.max(0, age);
  }

  private void start(Message.Start start, ClockReading now) {
    boolean waiting = state == State.JOINED || state == State.ARMED;
    if (!waiting || !offset.isKnown()) {
      return; // without the leader's clock nobody can tell when T0 is
    }
    if (start.t0() <= now.wall() + offset.nanos()) {
      // Too late for this start; tell the leader at once that we are ready for the next.
      state = State.JOINED;
      repeatAt = now.nanos();
    } else {
      state = State.ARMED;
      place = start.place();
      teamSize = start.teamSize();
      t0 = start.t0();
      confirm(now);
    }
  }

  private void confirm(ClockReading now) {
    repeatAt = now.nanos() + timing.repeat().toNanos();
    send(new Message.Confirm(t0), now);
  }

  private void heartbeat(Message.LeaderHeartbeat heartbeat, ClockReading now) {
    if (heartbeat.order() == Order.RELEASE) {
      outbox.clear();
      if (state == State.RUNNING) {
        effects.add(new Effect.Abort(""));
      }
      declined = true;
      leave("it has ended", now);
      // Sent last: it means that the drone has cleaned up.
      sendRelease(now);
      return;
    }
    if (state == State.OVER && !holdsData()) {
      sendRelease(now);
    }
    if (state == State.ARMED && heartbeat.go() != null && heartbeat.go() == t0) {
      begin(now);
    }
    if (state == State.RUNNING) {
      follow(heartbeat);
      if (heartbeat.order().compareTo(order) > 0) {
        order = heartbeat.order();
        effects.add(
            order == Order.FINISH || order == Order.STOP
                ? new Effect.Stop(order == Order.FINISH)
                : new Effect.Abort(""));
      }
    }
  }

  /** Starts the workloads that may now follow another. */
  private void follow(Message.LeaderHeartbeat heartbeat) {
    for (String workload : finished) {
      Long instant = heartbeat.finished().get(workload);
      if (instant != null && followed.add(workload)) {
        effects.add(new Effect.Follow(workload, instant));
      }
    }
  }

  private void sendRelease(ClockReading now) {
    send(status(Phase.RELEASED).build(), now);
  }

  private void begin(ClockReading now) {
    long startsIn = t0 - (now.wall() + offset.nanos());
    if (startsIn >= -timing.late().toNanos() && now.nanos() < leaseUntil) {
      state = State.RUNNING;
      begun = true;
      heartbeatAt = now.nanos();
      acknowledgedAt = now.nanos();
      startedAt = now.nanos() + startsIn;
      leaveAt = now.nanos() + prepared.maxDuration().plus(timing.overrun()).toNanos();
      skew = new StartSkew(offset.nanos(), offset.bound(now.wall()));
      effects.add(new Effect.Begin(place, teamSize, startedAt, t0, leaseUntil));
    }
  }

  private void leaveWhenUnanswered(ClockReading now) {
    Duration limit = hasPlace ? timing.unanswered() : timing.joinCounts();
    if (now.nanos() - answeredAt >= limit.toNanos()) {
      leave("no response from the leader for " + Formats.duration(limit), now);
    }
  }

  /** Leaves the run; data that is not acknowledged is kept for a while. */
  void leave(String why, ClockReading now) {
    if (state != State.OVER) {
      state = State.OVER;
      overAt = now.nanos();
      download.close();
      effects.add(new Effect.Release(why));
    }
  }

  /** Discards unacknowledged batches. */
  void giveUpData() {
    if (holdsData()) {
      effects.add(new Effect.Discarded(run, outbox.size(), outbox.seconds()));
      outbox.clear();
    }
  }

  /** Sends a message to the leader, and returns its number. */
  private long send(Message message, ClockReading now) {
    Envelope envelope = envelopes.wrap(message, run, leader, now);
    effects.add(new Effect.Send(channels.leader(run), envelope));
    return envelope.header().number();
  }
}
