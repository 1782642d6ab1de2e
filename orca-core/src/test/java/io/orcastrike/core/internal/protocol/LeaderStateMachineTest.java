package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.CHANNELS;
import static io.orcastrike.core.internal.protocol.Times.LEADER;
import static io.orcastrike.core.internal.protocol.Times.PLAN;
import static io.orcastrike.core.internal.protocol.Times.RUN;
import static io.orcastrike.core.internal.protocol.Times.logged;
import static io.orcastrike.core.internal.protocol.Times.only;
import static io.orcastrike.core.internal.protocol.Times.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.config.DroneInfo.State;
import io.orcastrike.core.internal.load.PlanLine;
import io.orcastrike.core.internal.protocol.Message.Membership;
import io.orcastrike.core.internal.protocol.Message.Order;
import io.orcastrike.core.internal.protocol.Message.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeaderStateMachineTest extends LeaderFixture {
  @Test
  void announcesEachSecondUntilTheDeadline() {
    List<Effect> effects = new ArrayList<>(tick());
    effects.addAll(advance(59));
    assertThat(sent(effects, Message.RollCall.class)).hasSize(60);
    List<Effect> end = advance(1);
    assertThat(only(end, Effect.Over.class)).hasSize(1);
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.OVER);
    assertThat(advance(5)).isEmpty();
  }

  @Test
  void repliesOnDroneChannel() {
    idle("a", "b");
    List<Effect> effects = join("a");
    Effect.Send answer = only(effects, Effect.Send.class).getFirst();
    assertThat(answer.channel()).isEqualTo(CHANNELS.drone("a"));
    assertThat(sent(effects, Message.Acknowledgement.class))
        .containsExactly(
            new Message.Acknowledgement(Membership.WELCOME, "", 3, times.now().wall(), 1));
  }

  @Test
  void ignoresMessagesOfOtherRuns() {
    tick();
    Header other = new Header(Header.VERSION, "another run", LEADER, "a", 1, 0);
    Message join = new Message.Join("a", "1.2", PlanDigest.of(PLAN), List.of());
    assertThat(leader.receive(new Envelope(other, join), times.now())).isEmpty();
  }

  @Test
  void rejectsDifferentPlanWithFirstDifferingLine() {
    List<PlanLine> theirs = new ArrayList<>(PLAN);
    theirs.set(1, PlanLine.of("load shoppers at 6/s", 6));
    Message.Acknowledgement answer =
        answerTo("a", new Message.Join("a", "1.2", PlanDigest.of(theirs), List.of()));
    assertThat(answer.view()).isEqualTo(Membership.REFUSED);
    assertThat(answer.reason()).endsWith("first at: load shoppers at 5/s");
    join("b");
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.ANNOUNCING);
  }

  @Test
  void rejectsLongerOrShorterPlan() {
    List<PlanLine> longer = new ArrayList<>(PLAN);
    longer.add(PlanLine.of("due 1 at 200000000", 200_000_000));
    assertThat(answerTo("a", new Message.Join("a", "1.2", PlanDigest.of(longer), List.of())).view())
        .isEqualTo(Membership.REFUSED);
    assertThat(
            answerTo(
                    "b", new Message.Join("b", "1.2", PlanDigest.of(PLAN.subList(0, 2)), List.of()))
                .reason())
        .endsWith("due 0 at 0");
  }

  @Test
  void formsTeamWhenQuorumIsReached() {
    assertThat(sent(join("b"), Message.Start.class)).isEmpty();
    Message.TeamFormed start = logged(join("a"), Message.TeamFormed.class).getFirst();
    assertThat(start.team()).extracting(TeamMember::process).containsExactly("a", "b");
    assertThat(start.t0()).isEqualTo(times.in(3_000));
  }

  @Test
  void countsADroneThatJoinsTwiceOnce() {
    join("a");
    assertThat(sent(join("a"), Message.Start.class)).isEmpty();
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.ANNOUNCING);
  }

  @Test
  void expiresJoinAfterFiveSeconds() {
    join("a");
    advance(6);
    join("b");
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.ANNOUNCING);
    join("a");
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.STARTING);
  }

  @Test
  void resendsStartUntilAllConfirmThenSendsGo() {
    long t0 = started("a", "b");
    times.advance(250);
    assertThat(sent(tick(), Message.Start.class)).hasSize(2);
    assertThat(only(receive("a", new Message.Confirm(t0)), Effect.Go.class)).isEmpty();
    times.advance(250);
    assertThat(only(tick(), Effect.Send.class))
        .filteredOn(send -> send.envelope().message() instanceof Message.Start)
        .extracting(Effect.Send::channel)
        .containsExactly(CHANNELS.drone("b"));
    List<Effect> effects = receive("b", new Message.Confirm(t0));
    Effect.Go go = only(effects, Effect.Go.class).getFirst();
    assertThat(go.t0()).isEqualTo(t0);
    assertThat(go.team()).extracting(TeamMember::process).containsExactly("a", "b");
    assertThat(go.team()).extracting(TeamMember::name).contains("name of a");
    assertThat(logged(effects, Message.LeaderHeartbeat.class)).hasSize(1);
    assertThat(sent(effects, Message.LeaderHeartbeat.class).getFirst().go()).isEqualTo(t0);
  }

  @Test
  void resendsStartToAHundredDronesAtATime() {
    leader = leader(150, 150);
    List<String> drones = IntStream.range(100, 250).mapToObj(Integer::toString).toList();
    long t0 = started(drones.toArray(String[]::new));
    assertThat(t0).isEqualTo(times.in(3_250));
    for (List<String> part : List.of(drones.subList(0, 100), drones.subList(100, 150))) {
      times.advance(250);
      assertThat(only(tick(), Effect.Send.class))
          .extracting(Effect.Send::channel)
          .isEqualTo(part.stream().map(drone -> CHANNELS.drone(drone)).toList());
      part.forEach(drone -> receive(drone, new Message.Confirm(t0)));
    }
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.RUNNING);
  }

  @Test
  void journalsCommandsAndEnd() {
    running();
    List<Effect> effects = leader.order(Order.ABORT, "by hand", times.now());
    assertThat(logged(effects, Message.LeaderHeartbeat.class).getFirst().reason())
        .isEqualTo("by hand");
  }

  @Test
  void journalsStartBeforeSending() {
    join("a");
    assertThat(logged(join("b"), Message.TeamFormed.class)).hasSize(1);
  }

  @Test
  void resendsGoFrequentlyUntilStartThenInEveryBeat() {
    long t0 = started("a", "b");
    receive("a", new Message.Confirm(t0));
    receive("b", new Message.Confirm(t0));
    int heartbeats = 0;
    for (int i = 0; i < 30; i++) {
      times.advance(100);
      heartbeats += sent(tick(), Message.LeaderHeartbeat.class).size();
    }
    assertThat(heartbeats).isBetween(29, 31);
    assertThat(sent(advance(5, "a", "b"), Message.LeaderHeartbeat.class))
        .hasSizeBetween(4, 5)
        .allMatch(heartbeat -> heartbeat.go() != null && heartbeat.go() == t0);
  }

  @Test
  void withholdsGoAfterLateConfirmation() {
    long t0 = started("a", "b");
    receive("a", new Message.Confirm(t0));
    times.advance(10_000); // the leader's process stood still
    assertThat(only(receive("b", new Message.Confirm(t0)), Effect.Go.class)).isEmpty();
  }

  @Test
  void rebuildsTeamWithoutSilentDrones() {
    leader = leader(2, 2);
    long t0 = started("a", "b");
    join("c");
    receive("a", new Message.Confirm(t0));
    receive("c", new Message.Confirm(t0));
    times.advance(2_000);
    Message.TeamFormed anew = logged(tick(), Message.TeamFormed.class).getFirst();
    assertThat(anew.team()).extracting(TeamMember::process).containsExactly("a", "c");
    assertThat(anew.t0()).isGreaterThan(t0);
  }

  @Test
  void keepsSparesUntilGo() {
    long t0 = started("a", "b");
    assertThat(answerTo("c", new Message.Join("c", "1.2", PlanDigest.of(PLAN), List.of())).view())
        .isEqualTo(Membership.WELCOME);
    receive("a", new Message.Confirm(t0));
    receive("b", new Message.Confirm(t0));
    assertThat(answerTo("c", new Message.Join("c", "1.2", PlanDigest.of(PLAN), List.of())).view())
        .isEqualTo(Membership.NOT_NEEDED);
    assertThat(answerTo("a", new Message.Confirm(t0)).view()).isEqualTo(Membership.WELCOME);
  }

  @Test
  void doesNotSendGoPrematurely() {
    started("a", "b");
    List<Effect> effects = done(leader.order(Order.ABORT, "by hand", times.now()));
    assertThat(sent(effects, Message.LeaderHeartbeat.class))
        .isNotEmpty()
        .allMatch(heartbeat -> heartbeat.go() == null && heartbeat.order() == Order.RELEASE);
    assertThat(leader.failure()).contains("by hand");
  }

  @Test
  void reportsJoinedAndRefusingDronesWithReasons() {
    leader = leader(3, 3);
    receive("a", new Message.Refuse("north", "policy forbids shop", RefusalKind.OTHER));
    receive(
        "b",
        new Message.Join(
            "south", "1.2", PlanDigest.of(List.of(PlanLine.of("plan other", "other"))), List.of()));
    advance(58);
    join("c");
    advance(2);
    assertThat(leader.state()).isNotEqualTo(LeaderStateMachine.State.ANNOUNCING);
    assertThat(leader.failure().orElseThrow())
        .contains("1 of 3 drones joined", "name of c", "north refused: policy forbids shop")
        .contains("south refused: its plan differs");
    assertThat(leader.prepareFailed()).isFalse();
  }

  @Test
  void reportsLateConfirmationsWhenEnoughDronesJoined() {
    leader = leader(1, 1);
    long t0 = started("a");
    times.advance(60_000);
    receive("a", new Message.Confirm(t0));
    tick();
    assertThat(leader.failure())
        .contains(
            "enough drones joined, but the start was not confirmed in time (1 attempt);"
                + " a machine or the transport may be overloaded");
  }

  @Test
  void reportsDroneThatNeverConfirmed() {
    started("a", "b");
    advance(60, "a");
    assertThat(leader.failure().orElseThrow())
        .startsWith("enough drones joined, but the start was not confirmed in time")
        .endsWith("; no response from name of b");
  }

  @Test
  void startsWhenMachineIsSlowerThanInitialLeadTime() {
    leader = leaderInProcess();
    long t0 = started("a");
    for (int lead : List.of(100, 200, 400)) {
      times.advance(300);
      receive("a", new Message.Confirm(t0));
      t0 = logged(tick(), Message.TeamFormed.class).getFirst().t0();
      assertThat(t0).isEqualTo(times.in(lead));
    }
    times.advance(300);
    receive("a", new Message.Confirm(t0));
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.RUNNING);
  }

  @Test
  void repeatsStartAtOnceWhenDroneGotItTooLate() {
    leader = leaderInProcess();
    started("a");
    times.advance(60);
    join("a"); // its answer to a start that has passed
    times.advance(1);
    assertThat(sent(tick(), Message.Start.class))
        .containsExactly(new Message.Start(0, 1, times.in(100)));
  }

  @Test
  void leavesOutLateDroneThatTheQuorumDoesNotNeed() {
    long t0 = started("a", "b");
    join("c");
    receive("b", new Message.Confirm(t0));
    times.advance(2_500);
    join("a"); // it is alive, but gets no start
    assertThat(logged(tick(), Message.TeamFormed.class).getFirst().team())
        .extracting(TeamMember::process)
        .containsExactly("b", "c");
  }

  @Test
  void callsForAnotherDroneWhenTheQuorumHasALateOne() {
    leader = leader(2, 3, 2);
    long t0 = started("a", "b");
    receive("b", new Message.Confirm(t0));
    times.advance(2_500);
    join("a"); // it is alive, but gets no start
    assertThat(sent(tick(), Message.RollCall.class)).isNotEmpty();
    assertThat(sent(idle("c"), Message.Invitation.class)).hasSize(1);
  }

  private LeaderStateMachine leaderInProcess() {
    return setUp(
        LeaderSettingsBuilder.builder(settings(LEADER, 1, 1, 1))
            .timing(ProtocolTiming.IN_PROCESS)
            .build());
  }

  @Test
  void reportsDronesStillPreparingAtTimeout() {
    leader = leader(3, 3, 3);
    receive("gone", status("gone", State.PREPARING, RUN));
    advance(57);
    idle("a");
    receive("b", status("slow", State.PREPARING, RUN));
    receive("c", status("late", State.PREPARING, RUN));
    join("c");
    advance(3);
    assertThat(leader.failure().orElseThrow())
        .startsWith("1 of 3 drones joined")
        .endsWith("; still loading or preparing the test: slow");
    assertThat(leader.prepareFailed()).isTrue();
  }

  @Test
  void keepsWaitingDespiteRefusalsWhileOthersMayJoin() {
    receive("a", new Message.Refuse("a", "policy", RefusalKind.OTHER));
    receive("b", new Message.Refuse("b", "policy", RefusalKind.OTHER));
    receive("c", new Message.Refuse("c", "policy", RefusalKind.OTHER));
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.ANNOUNCING);
  }

  @Test
  void givesUpWhenTooManyDronesRefuse() {
    leader = leader(2, 2, 3);
    receive("a", new Message.Refuse("a", "policy", RefusalKind.OTHER));
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.ANNOUNCING);
    receive(
        "b",
        new Message.Join(
            "b", "1.2", PlanDigest.of(List.of(PlanLine.of("plan other", "other"))), List.of()));
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.OVER);
    assertThat(leader.failure().orElseThrow()).startsWith("0 of 2 drones joined; a refused");
  }

  @Test
  void releasesJoinedDronesWhenGivingUp() {
    leader = leader(2, 2, 2);
    join("a");
    List<Effect> effects = receive("b", new Message.Refuse("b", "policy", RefusalKind.OTHER));
    assertThat(sent(effects, Message.LeaderHeartbeat.class).getFirst().order())
        .isEqualTo(Order.RELEASE);
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.RELEASING);
    assertThat(sent(advance(1), Message.LeaderHeartbeat.class)).hasSizeGreaterThan(0);
    receive("a", new Message.DroneHeartbeat(Phase.RELEASED, 0, 0, 0, List.of()));
    assertThat(only(tick(), Effect.Over.class)).hasSize(1);
  }

  @Test
  void countsRefusalWithoutReason() {
    receive("a", new Message.Refuse("a", "", RefusalKind.OTHER));
    join("b");
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.ANNOUNCING);
  }

  @Test
  void reportsPrepareFailure() {
    receive("a", new Message.Refuse("a", "prepare failed: no target", RefusalKind.PREPARE_FAILED));
    assertThat(leader.prepareFailed()).isTrue();
  }

  @Test
  void mergesEachBatchOnceAndInOrder() {
    running();
    assertThat(answerTo("a", batch(2, 1)).nextBatch()).isEqualTo(1);
    List<Effect> first = receive("a", batch(1, 1));
    assertThat(only(first, Effect.Merge.class)).hasSize(1);
    assertThat(logged(first, Message.Batch.class)).hasSize(1);
    assertThat(sent(first, Message.Acknowledgement.class).getFirst().nextBatch()).isEqualTo(2);
    assertThat(only(receive("a", batch(1, 1)), Effect.Merge.class)).isEmpty();
    Effect.Merge second = only(receive("a", batch(2, 2)), Effect.Merge.class).getFirst();
    assertThat(second.drone()).isZero();
    assertThat(second.batch().number()).isEqualTo(2);
    assertThat(only(receive("b", batch(1, 1)), Effect.Merge.class).getFirst().drone()).isEqualTo(1);
  }

  @Test
  void ignoresBatchesFromOutsideTeam() {
    running();
    assertThat(only(receive("stranger", batch(1, 1)), Effect.Merge.class)).isEmpty();
    join("c");
    assertThat(only(receive("c", batch(1, 1)), Effect.Merge.class)).isEmpty();
  }

  @Test
  void neverReportsCompleteWithMissingBatch() {
    running();
    receive("a", batch(1, 1));
    assertThat(only(receive("a", batch(4, 4)), Effect.Merge.class)).hasSize(1);
    receive("a", lastBatch(5, 4));
    receive("b", lastBatch(1, 1));
    assertThat(leader.isContiguous(0)).isFalse();
    assertThat(leader.isContiguous(1)).isTrue();
  }

  @Test
  void resendsReleaseAfterAllDataUntilConfirmed() {
    running();
    assertThat(leader.isContiguous(0)).isFalse();
    receive("a", lastBatch(1, 1));
    assertThat(leader.isContiguous(0)).isTrue();
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.RUNNING);
    List<Effect> effects = receive("b", lastBatch(1, 1));
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.RELEASING);
    assertThat(sent(effects, Message.LeaderHeartbeat.class).getLast().order())
        .isEqualTo(Order.RELEASE);
    assertThat(logged(effects, Message.LeaderHeartbeat.class).getLast().order())
        .isEqualTo(Order.RELEASE);
    receive("a", new Message.DroneHeartbeat(Phase.RELEASED, 0, 0, 0, List.of()));
    times.advance(1_000);
    assertThat(sent(tick(), Message.LeaderHeartbeat.class).getFirst().order())
        .isEqualTo(Order.RELEASE);
    receive("b", new Message.DroneHeartbeat(Phase.RELEASED, 0, 0, 0, List.of()));
    assertThat(only(tick(), Effect.Over.class)).hasSize(1);
    assertThat(leader.failure()).isEmpty();
  }

  @Test
  void timesOutWaitingForReleaseConfirmation() {
    running();
    receive("a", lastBatch(1, 1));
    receive("b", lastBatch(1, 1));
    // Their load has ended, so a silent drone must not delay the answer for a whole lease.
    advance(4);
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.RELEASING);
    advance(1);
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.OVER);
    assertThat(leader.failure()).isEmpty();
  }

  @Test
  void escalatesFromStopToAbortOnly() {
    running();
    List<Effect> stop = leader.order(Order.STOP, "by hand", times.now());
    assertThat(sent(stop, Message.LeaderHeartbeat.class).getFirst().order()).isEqualTo(Order.STOP);
    assertThat(logged(stop, Message.LeaderHeartbeat.class).getFirst().reason())
        .isEqualTo("by hand");
    assertThat(sent(leader.order(Order.ABORT, "again", times.now()), Message.LeaderHeartbeat.class))
        .hasSize(1);
    assertThat(leader.order(Order.STOP, "late", times.now())).isEmpty();
    assertThat(sent(advance(1, "a", "b"), Message.LeaderHeartbeat.class).getFirst().order())
        .isEqualTo(Order.ABORT);
  }

  @Test
  void recoversFromJoinFlood() {
    for (int i = 0; i < 3_000; i++) {
      receive("flood-" + i, new Message.Refuse("x".repeat(200), "no", RefusalKind.OTHER));
    }
    assertThat(sent(join("a"), Message.Acknowledgement.class).getFirst().nextBatch()).isEqualTo(1);
    join("b");
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.ANNOUNCING);
    advance(6);
    join("a");
    join("b");
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.STARTING);
  }

  @Test
  void keepsALimitedNumberOfTheParametersThatDronesAskedFor() {
    receive("a", new Message.Join("a", "1.2", PlanDigest.of(PLAN), List.of("target")));
    List<String> many = IntStream.range(0, 5_000).mapToObj(i -> "p" + i).toList();
    receive("b", new Message.Join("b", "1.2", PlanDigest.of(PLAN), many));
    assertThat(leader.askedParameters()).contains("target", "p0").hasSize(Message.Join.MAX_ASKED);
  }
}
