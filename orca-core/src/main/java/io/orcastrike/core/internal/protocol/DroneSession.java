package io.orcastrike.core.internal.protocol;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.config.DroneInfo;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.protocol.Message.Order;
import io.orcastrike.core.internal.protocol.Message.Phase;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A drone's part in one run, from the offer or invitation until no data is left to send.
 *
 * <pre>
 * from             on                                            to
 * Reserved         Invitation                                    Invited
 * Invited          Acknowledgement: WELCOME                      Preparing
 * Preparing        the test is prepared                          Joined
 * Joined, Armed    Start, with a T0 that is still ahead          Armed
 * Armed            LeaderHeartbeat: go for T0, within the lease  Running
 * Armed            no go in time, a late Start, a clock step     Joined
 * Running          Lost, PUT_OUT, the lease ends, a clock step   Running, and aborts the load
 * Running          no batch acknowledged for too long            Running, and aborts the load
 * Running          the load has ended                            Stopped
 *
 * before Armed     Acknowledgement: NOT_YET; the drone gives up  Over
 * before Running   Lost; PUT_OUT, NOT_NEEDED or REFUSED          Over
 * all but Running  no Acknowledgement for too long               Over
 * all              LeaderHeartbeat: RELEASE; the deadline        Over
 * </pre>
 *
 * <p>A session begins in {@code Reserved}, which an invitation without an offer leaves at once.
 * {@link #tick} shows what each state sends. Every state has a deadline. Only the first welcome and
 * the go set a new one, so no leader can keep a drone forever.
 *
 * <p>Used by one thread at a time.
 */
final class DroneSession {
  private sealed interface State {}

  /** The drone has not confirmed a start. */
  private sealed interface Waiting extends State {}

  /** The drone is a member of the team, and has results to deliver. */
  private sealed interface Started extends State {
    int teamSize();
  }

  /** Asks for a place in a run that is not set up yet, or keeps that place. */
  private record Reserved(boolean asksToLeave) implements Waiting {}

  /** Knows the test, and waits for the leader to confirm its place. */
  private record Invited(Message.Invitation invitation) implements Waiting {}

  /** Downloads and prepares the test; {@code lastFetch} is the number of its last request. */
  private record Preparing(AttachmentDownload download, long lastFetch) implements Waiting {}

  /** Is ready for a start. Its clocks have not been stepped since the reading {@code clocks}. */
  private record Joined(PreparedTest test, Message.Join join, ClockReading clocks)
      implements Waiting {}

  /** Has confirmed a start, and waits for the go. */
  private record Armed(Joined joined, Message.Start start) implements State {}

  /** Generates load, or ends it after an order or a lapse. */
  private static final class Running implements Started {
    final Joined joined;
    final int teamSize;
    final long startedAt;
    final StartSkew skew;
    final Set<String> followed = new HashSet<>();
    Order order = Order.RUN;
    long acknowledgedAt;
    boolean hasLapsed;

    Running(Armed armed, long startedAt, StartSkew skew, ClockReading now) {
      this.joined = armed.joined();
      this.teamSize = armed.start().teamSize();
      this.startedAt = startedAt;
      this.skew = skew;
      this.acknowledgedAt = now.nanos();
    }

    @Override
    public int teamSize() {
      return teamSize;
    }
  }

  /** Has ended its load; its data may still be on the way. */
  private record Stopped(int teamSize) implements Started {}

  /** Has left the run in the state {@code last}, and keeps unacknowledged data for a while. */
  private record Over(State last, Departure departure, long since) implements State {}

  private enum Departure {
    /** The run does not want the drone again. */
    DISMISSED,
    /** The run held the drone beyond the deadline. */
    OVERDUE,
    OTHER
  }

  /** A machine that was suspended, or whose clock was set, cannot tell how long it was away. */
  private static final long MAX_CLOCK_STEP = 5_000_000_000L;

  /** How long after T0 the start skew is measured. After that, clocks have drifted. */
  private static final long SKEW_WITHIN = 10_000_000_000L;

  private final LeaderLink leader;
  private final ProtocolTiming timing;
  private final List<Effect> effects;
  private final RetransmissionQueue outbox;
  private State state = new Reserved(false);

  /** When the message that the state repeats is next due. */
  private long sendAt;

  private long deadline;

  /** How long the leader may be silent: longer once it has given the drone a place. */
  private Duration maxSilence;

  /** Whether the leader has welcomed the drone, and so the run has begun its {@code setUp}. */
  private boolean isWelcome;

  /** The workloads that have finished on this drone, which every heartbeat names. */
  private List<String> finished = List.of();

  DroneSession(LeaderLink leader, ProtocolTiming timing, List<Effect> effects, ClockReading now) {
    this.leader = leader;
    this.timing = timing;
    this.effects = effects;
    this.outbox = new RetransmissionQueue(timing.heartbeat());
    this.sendAt = now.nanos();
    this.deadline = now.nanos() + timing.maxHold().toNanos();
    this.maxSilence = timing.joinValidity();
  }

  /** Enters a state, whose message is due at once. */
  private void enter(State next, ClockReading now) {
    state = next;
    sendAt = now.nanos();
  }

  // What the leader says

  /** Handles a message. Ignores other senders, and what preceded the invitation. */
  void receive(Envelope envelope, ClockReading now) {
    Header from = envelope.header();
    if (!leader.hasSent(from)) {
      return;
    }
    rejoinIfClockStepped(now);
    switch (envelope.message()) {
      case Message.Invitation invitation -> onInvitation(invitation, now);
      case Message.Acknowledgement answer -> onAcknowledgement(from, answer, now);
      case Message.Piece piece -> onPiece(from, piece, now);
      case Message.Start start -> onStart(from, start, now);
      case Message.LeaderHeartbeat heartbeat -> onHeartbeat(from, heartbeat, now);
      case Message.Lost _ -> onLost(now);
      // DroneStateMachine handles these.
      case Message.RollCall _, Message.Offer _ -> {}
      // These are not meant for drones.
      case Message.TeamFormed _,
          Message.Status _,
          Message.Runs _,
          Message.Reserve _,
          Message.Preparing _,
          Message.Fetch _,
          Message.Join _,
          Message.Refuse _,
          Message.Confirm _,
          Message.DroneHeartbeat _,
          Message.Batch _ -> {}
    }
  }

  void onInvitation(Message.Invitation invitation, ClockReading now) {
    if (state instanceof Reserved) {
      enter(new Invited(invitation), now);
    }
  }

  private void onAcknowledgement(Header from, Message.Acknowledgement answer, ClockReading now) {
    leader.answered(from, answer, now);
    boolean hasDelivered = outbox.acknowledge(answer);
    if (state instanceof Running running) {
      if (hasDelivered) {
        running.acknowledgedAt = now.nanos();
      }
      if (now.nanos() - running.startedAt < SKEW_WITHIN) {
        running.skew.measured(leader.offset().nanos(), leader.offset().bound(now.wall()));
      }
    }
    switch (answer.view()) {
      case RESERVED -> maxSilence = timing.unanswered();
      case WELCOME -> onWelcome(from, answer, now);
      case NOT_YET -> {
        if (leader.isLatestAnswer(from)) {
          withdraw("it cannot use the drone yet", now);
        }
      }
      case NOT_NEEDED -> dismissUnlessStarted("the team is complete", now);
      case REFUSED -> dismissUnlessStarted("the leader refused the drone", now);
      case PUT_OUT -> onLost(now);
    }
  }

  private void onWelcome(Header from, Message.Acknowledgement answer, ClockReading now) {
    maxSilence = timing.unanswered();
    if (!isWelcome) { // a long wait for other drones must not use up the time for setUp
      isWelcome = true;
      deadline = now.nanos() + timing.maxHold().toNanos();
    }
    if (state instanceof Invited(Message.Invitation invitation)) {
      state = new Preparing(new AttachmentDownload(invitation.attachments()), 0);
      effects.add(new Effect.Prepare(run(), invitation));
    }
    // If a later message has overtaken the last request, that request or its piece may be lost.
    if (state instanceof Preparing(AttachmentDownload download, long lastFetch)
        && !download.isDone()
        && answer.echoedNumber() > lastFetch) {
      fetch(download, from, now);
    }
    boolean isExtended = leader.renewLease(from, timing.lease(), now);
    if (isExtended && state instanceof Running running && !running.hasLapsed) {
      effects.add(new Effect.Lease(leader.leaseUntil()));
    }
  }

  private void onPiece(Header from, Message.Piece piece, ClockReading now) {
    if (state instanceof Preparing preparing && preparing.download().add(from, piece)) {
      AttachmentDownload download = preparing.download();
      fetch(download, from, now);
      if (download.isDone()) {
        effects.add(new Effect.Downloaded(download.close()));
      }
    }
  }

  private void fetch(AttachmentDownload download, Header prompt, ClockReading now) {
    state = new Preparing(download, leader.send(download.next(prompt), now));
  }

  private void onStart(Header from, Message.Start start, ClockReading now) {
    // Without the leader's clock nobody can tell when T0 is.
    if (leader.acceptOrder(from)
        && leader.offset().isKnown()
        && unarmed() instanceof Joined joined) {
      if (start.t0() > leader.time(now)) {
        enter(new Armed(joined, start), now);
        repeat(new Message.Confirm(start.t0()), timing.repeat(), now);
      } else {
        enter(joined, now); // too late for this start, but ready for the next
      }
    }
  }

  private void onHeartbeat(Header from, Message.LeaderHeartbeat heartbeat, ClockReading now) {
    if (!leader.acceptOrder(from)) {
      return;
    }
    if (heartbeat.order() == Order.RELEASE) {
      onRelease(now);
      return;
    }
    if (state instanceof Armed armed
        && heartbeat.go() != null
        && heartbeat.go() == armed.start().t0()) {
      onGo(armed, now);
    }
    if (state instanceof Running running) {
      obey(running, heartbeat);
    } else if (state instanceof Over && !holdsData()) {
      sendReleased(now);
    }
  }

  private void onGo(Armed armed, ClockReading now) {
    Message.Start start = armed.start();
    if (isMissed(start, now) || now.nanos() >= leader.leaseUntil()) {
      return;
    }
    long startedAt = now.nanos() + start.t0() - leader.time(now);
    StartSkew skew = new StartSkew(leader.offset().nanos(), leader.offset().bound(now.wall()));
    enter(new Running(armed, startedAt, skew, now), now);
    deadline = now.nanos() + armed.joined().test().maxDuration().plus(timing.overrun()).toNanos();
    effects.add(
        new Effect.Begin(
            start.place(), start.teamSize(), startedAt, start.t0(), leader.leaseUntil()));
  }

  /** Starts the workloads that may now follow another, and obeys an order that is stricter. */
  private void obey(Running running, Message.LeaderHeartbeat heartbeat) {
    for (String workload : finished) {
      Long instant = heartbeat.finished().get(workload);
      if (instant != null && running.followed.add(workload)) {
        effects.add(new Effect.Follow(workload, instant));
      }
    }
    Order order = heartbeat.order();
    if (order.compareTo(running.order) > 0) {
      running.order = order;
      effects.add(
          order == Order.ABORT ? new Effect.Abort("") : new Effect.Stop(order == Order.FINISH));
    }
  }

  private void onRelease(ClockReading now) {
    outbox.clear();
    if (state instanceof Running) {
      effects.add(new Effect.Abort(""));
    }
    if (state instanceof Over over) {
      state = new Over(over.last(), Departure.DISMISSED, over.since());
    } else {
      leave(Departure.DISMISSED, "it has ended", now);
    }
    sendReleased(now); // last, since it means that the drone has cleaned up
  }

  private void onLost(ClockReading now) {
    lapse("the leader declared it lost");
    dismissUnlessStarted("the leader declared the drone lost", now);
  }

  private void dismissUnlessStarted(String why, ClockReading now) {
    if (state instanceof Waiting || state instanceof Armed) {
      leave(Departure.DISMISSED, why, now);
    }
  }

  // What time brings

  /** Sends what the state repeats, and acts on the timeouts. */
  void tick(ClockReading now) {
    rejoinIfClockStepped(now);
    leaveIfOverdue(now);
    switch (state) {
      case Reserved(boolean asksToLeave) ->
          repeat(new Message.Reserve(asksToLeave && !isWelcome), timing.heartbeat(), now);
      case Invited _, Preparing _ -> repeat(new Message.Preparing(), timing.heartbeat(), now);
      case Joined joined -> repeat(joined.join(), timing.heartbeat(), now);
      case Armed(Joined joined, Message.Start start) -> {
        repeat(new Message.Confirm(start.t0()), timing.repeat(), now);
        if (isMissed(start, now)) {
          enter(joined, now);
        }
      }
      case Running running -> {
        report(running, Phase.RUNNING, now.nanos() - running.startedAt, now);
        checkLease(running, now);
      }
      case Stopped stopped -> report(stopped, Phase.STOPPED, 0, now);
      case Over over -> {
        if (now.nanos() - over.since() >= timing.keepUnacknowledged().toNanos()) {
          giveUpData();
        } else if (over.last() instanceof Started started && holdsData()) {
          report(started, Phase.STOPPED, 0, now);
        }
      }
    }
    leaveIfUnanswered(now);
  }

  /** Returns until when the next tick can wait. Only a load that goes on lets it wait. */
  long nextTick(ClockReading now) {
    return state instanceof Running running && running.order == Order.RUN && !running.hasLapsed
        ? Math.min(sendAt, now.nanos() + timing.maxTickNanos())
        : now.nanos();
  }

  private void repeat(Message message, Duration interval, ClockReading now) {
    if (now.nanos() >= sendAt) {
      sendAt = now.nanos() + interval.toNanos();
      leader.send(message, now);
    }
  }

  /** Sends the heartbeat and the batches that are due. */
  private void report(Started started, Phase phase, long elapsedNanos, ClockReading now) {
    repeat(
        new Message.DroneHeartbeat(phase, outbox.oldest(), outbox.newest(), elapsedNanos, finished),
        timing.heartbeat(),
        now);
    if (leader.isSilentFor(timing.lease(), now)) {
      outbox.sendAll(now.nanos(), batch -> leader.send(batch, now));
    } else {
      outbox.sendDue(now.nanos(), started.teamSize(), batch -> leader.send(batch, now));
    }
  }

  private void sendReleased(ClockReading now) {
    leader.send(new Message.DroneHeartbeat(Phase.RELEASED, 0, 0, 0, finished), now);
  }

  private boolean isMissed(Message.Start start, ClockReading now) {
    return leader.time(now) > start.t0() + timing.maxLateStart().toNanos();
  }

  private void checkLease(Running running, ClockReading now) {
    if (outbox.isEmpty()) {
      running.acknowledgedAt = now.nanos();
    }
    if (now.nanos() >= leader.leaseUntil()) {
      lapse("no response from the leader for %s s".formatted(timing.lease().toSeconds()));
    } else if (isClockStepped(running.joined.clocks(), now)) {
      lapse("its machine was suspended or its clock was changed");
    } else if (now.nanos() - running.acknowledgedAt >= timing.unacknowledged().toNanos()) {
      lapse(
          "nothing it sent was acknowledged for %s s"
              .formatted(timing.unacknowledged().toSeconds()));
    }
  }

  private void rejoinIfClockStepped(ClockReading now) {
    if (unarmed() instanceof Joined joined && isClockStepped(joined.clocks(), now)) {
      leader.forgetClock();
      enter(new Joined(joined.test(), joined.join(), now), now);
    }
  }

  private static boolean isClockStepped(ClockReading then, ClockReading now) {
    return Math.abs((now.wall() - then.wall()) - (now.nanos() - then.nanos())) > MAX_CLOCK_STEP;
  }

  /** A drone that has confirmed a start stays a little longer, since the leader counts on it. */
  private void leaveIfOverdue(ClockReading now) {
    long extra = state instanceof Armed ? timing.unanswered().toNanos() : 0;
    if (!isOver() && now.nanos() - deadline >= extra) {
      String why =
          isStarted()
              ? "it is not over %s after its latest end"
                  .formatted(Formats.duration(timing.overrun()))
              : "it did not start within " + Formats.duration(timing.maxHold());
      leave(Departure.OVERDUE, why, now);
    }
  }

  /** A running drone stays: it loses its lease instead, and so comes to a stop. */
  private void leaveIfUnanswered(ClockReading now) {
    if (!isOver() && !(state instanceof Running) && leader.isSilentFor(maxSilence, now)) {
      String why = "no response from the leader for " + Formats.duration(maxSilence);
      leave(Departure.OTHER, why, now);
    }
  }

  private void leave(Departure departure, String why, ClockReading now) {
    if (state instanceof Preparing preparing) {
      preparing.download().close();
    }
    state = new Over(state, departure, now.nanos());
    effects.add(new Effect.Release(why));
  }

  // What the drone does

  /** Asks the leader to let the drone go, unless the run has begun its {@code setUp}. */
  void askToLeave(ClockReading now) {
    if (state instanceof Reserved(boolean asksToLeave) && !asksToLeave && !isWelcome) {
      enter(new Reserved(true), now);
    }
  }

  /** Leaves the run, unless the drone has confirmed a start. */
  void withdraw(String why, ClockReading now) {
    if (state instanceof Waiting) {
      leave(Departure.OTHER, why, now);
    }
  }

  void prepared(PreparedTest test, Message.Join join, ClockReading now) {
    if (state instanceof Preparing) {
      enter(new Joined(test, join, now), now);
      leader.restartSilence(now);
    }
  }

  /** Notes the workloads that have finished; the leader is told at once. */
  void finished(List<String> workloads, ClockReading now) {
    if (isStarted() && !finished.containsAll(workloads)) {
      sendAt = now.nanos();
    }
    finished = workloads;
  }

  void recorded(MetricsSnapshot snapshot) {
    outbox.add(snapshot, null);
  }

  /** Aborts the drone's load for the rest of this run. */
  void lapse(String why) {
    if (state instanceof Running running && !running.hasLapsed) {
      running.hasLapsed = true;
      effects.add(new Effect.Abort(why));
    }
  }

  void ended(MetricsSnapshot snapshot, Message.FinalReport last, ClockReading now) {
    if (state instanceof Running running) {
      outbox.add(snapshot, running.skew.of(last));
      enter(new Stopped(running.teamSize), now);
    }
  }

  /** Tells a leader that has all the data not to wait for a drone that exits before its release. */
  void exit(ClockReading now) {
    boolean hasStopped = lastActive() instanceof Started && !(state instanceof Running);
    if (hasStopped && !hasLeft(Departure.DISMISSED) && !holdsData()) {
      sendReleased(now);
    }
  }

  /** Discards unacknowledged batches. */
  void giveUpData() {
    if (holdsData()) {
      effects.add(new Effect.Discarded(run(), outbox.size(), outbox.seconds()));
      outbox.clear();
    }
  }

  // Queries

  LeaderLink leader() {
    return leader;
  }

  String run() {
    return leader.run();
  }

  /** Returns the state as a roll call shows it. */
  DroneInfo.State publicState() {
    return switch (state) {
      case Reserved _ -> DroneInfo.State.RESERVED;
      case Invited _, Preparing _ -> DroneInfo.State.PREPARING;
      case Joined _, Armed _ -> DroneInfo.State.READY;
      case Running _ -> DroneInfo.State.RUNNING;
      case Stopped _, Over _ -> DroneInfo.State.FINISHING;
    };
  }

  /** Tells whether the leader has let the drone begin its preparation. */
  boolean isAdmitted() {
    return !(lastActive() instanceof Reserved || lastActive() instanceof Invited);
  }

  /** Tells whether the preparation still waits for the test or its rows. */
  boolean isDownloading() {
    return state instanceof Preparing preparing && !preparing.download().isDone();
  }

  boolean isStarted() {
    return state instanceof Started;
  }

  boolean isOver() {
    return state instanceof Over;
  }

  /** Tells whether the drone left because it had been held for too long. */
  boolean isOverdue() {
    return hasLeft(Departure.OVERDUE);
  }

  /** Tells whether the drone must not rejoin, because it already ran or was turned away. */
  boolean isSpent() {
    return lastActive() instanceof Started || hasLeft(Departure.DISMISSED);
  }

  /** Returns how long its load is still planned to last; 0 if it has none. */
  long remainingNanos(ClockReading now) {
    return state instanceof Running running
        ? running.joined.test().duration().toNanos() - (now.nanos() - running.startedAt)
        : 0;
  }

  boolean hasRoom() {
    return outbox.hasRoom();
  }

  boolean holdsData() {
    return !outbox.isEmpty();
  }

  private boolean hasLeft(Departure departure) {
    return state instanceof Over over && over.departure() == departure;
  }

  /** Returns the state, or if the drone has left, the state in which it did. */
  private State lastActive() {
    return state instanceof Over over ? over.last() : state;
  }

  /** Returns the state, or if the drone is armed, the state that it falls back to. */
  private State unarmed() {
    return state instanceof Armed armed ? armed.joined() : state;
  }
}
