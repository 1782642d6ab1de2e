package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.only;
import static io.orcastrike.core.internal.protocol.Times.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.config.DroneInfo.State;
import io.orcastrike.core.internal.protocol.Message.Membership;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A run occupies only as many drones as it can use. */
class AdmissionTest extends LeaderFixture {

  @BeforeEach
  void leadRunForOneDrone() {
    leader = leader(1, 1);
  }

  @Test
  void admitsOnlyAsManyDronesAsTheRunCanUse() {
    leader = leader(1, 2);
    idle("a", "b", "c");

    assertThat(List.of("a", "b", "c", "a"))
        .map(this::getsPlace)
        .containsExactly(true, true, false, true);
    assertThat(idle("c", "d")).as("invitations").isEmpty();
  }

  @Test
  void waitsFiveSecondsForExtraDronesThatArePreparing() {
    leader = leader(1, 3);
    idle("a", "b", "c");
    assertThat(List.of("a", "b", "c")).allMatch(this::getsPlace);
    assertThat(sent(join("a"), Message.Start.class)).isEmpty();
    advance(4);
    assertThat(sent(join("b"), Message.Start.class)).isEmpty();
    advance(1);

    assertThat(sent(join("a"), Message.Start.class)).hasSize(2);
  }

  @Test
  void replacesEveryDroneThatRefusesAtOnce() {
    idle("a", "b", "c", "d");
    for (String drone : List.of("a", "b", "c")) {
      assertThat(getsPlace(drone)).isTrue();
      assertThat(
              sent(
                  receive(drone, new Message.Refuse(drone, "policy", RefusalKind.OTHER)),
                  Message.Invitation.class))
          .hasSize(1);
    }

    assertThat(getsPlace("d")).isTrue();
  }

  @Test
  void triesFailingPrepareOnOneMoreDrone() {
    idle("a", "b", "c");
    for (String drone : List.of("a", "b")) {
      assertThat(getsPlace(drone)).isTrue();
      for (int repeat = 0; repeat < 3; repeat++) {
        receive(drone, new Message.Refuse(drone, "no tenant", RefusalKind.PREPARE_FAILED));
      }
    }

    assertThat(leader.failure()).contains("0 of 1 drones joined; a, b refused: no tenant");
  }

  @Test
  void allowsOneMoreFailureForEveryTenDronesThatHavePrepared() {
    leader = leader(12, 12);
    for (int i = 0; i < 12; i++) {
      idle("d" + i);
      getsPlace("d" + i);
    }
    idle("spare");
    List.of("d10", "d11")
        .forEach(
            drone ->
                receive(drone, new Message.Refuse(drone, "no disk", RefusalKind.PREPARE_FAILED)));
    for (int i = 0; i < 10; i++) {
      assertThat(getsPlace("spare")).isFalse();
      join("d" + i);
    }
    assertThat(getsPlace("spare")).isTrue();
    assertThat(leader.failure()).isEmpty();

    receive("spare", new Message.Refuse("spare", "no disk", RefusalKind.PREPARE_FAILED));

    assertThat(leader.failure().orElseThrow()).endsWith("d10, d11, spare refused: no disk");
  }

  @Test
  void replacesOneDroneThatVanishesWhilePreparing() {
    for (String drone : List.of("a", "b")) {
      idle(drone);
      assertThat(getsPlace(drone)).isTrue();
      passWhileIdle(16, "c");
    }

    assertThat(leader.failure())
        .contains("0 of 1 drones joined; a, b stopped responding while preparing the test");
    assertThat(leader.prepareFailed()).isTrue();
  }

  @Test
  void doesNotBlameTheTestForAnOutage() {
    for (int outage = 0; outage < 3; outage++) {
      idle("a");
      assertThat(getsPlace("a")).isTrue();
      advance(16);
    }

    assertThat(leader.failure()).isEmpty();
  }

  @Test
  void freesThePlaceOfADroneThatLeavesButNotForADelayedStatus() {
    idle("a", "b");
    getsPlace("a");
    number = 0;
    idle("a");
    number = 10;
    assertThat(getsPlace("b")).isFalse();

    idle("a");

    assertThat(getsPlace("b")).isTrue();
  }

  @Test
  void givesNoPlaceForARequestThatArrivesAfterTheDroneHasLeft() {
    number = 10;
    receive("a", status("a", State.FINISHING, ""));
    number = 0;

    receive("a", status("a", State.PREPARING, Times.RUN));

    assertThat(getsPlace("a")).isFalse();
  }

  @Test
  void countsRestartedDroneOnce() {
    leader = reserving(2, 2);
    passWhileIdle(2, "a");

    assertThat(receive("new a", status("a", State.IDLE, ""))).isEmpty();
    advance(1);
    assertThat(leader.waitingReason())
        .contains("0 of 2 drones joined; the swarm has only 1 drone for this run (a)");
  }

  @Test
  void leavesDroneThatRefusedAndRestartedToOtherRunsForAWhile() {
    idle("a");
    getsPlace("a");
    receive("a", new Message.Refuse("a", "too fast", RefusalKind.OTHER));
    advance(30);
    assertThat(receive("new a", idleFor(5, "a"))).isEmpty();

    advance(1);

    assertThat(receive("new a", idleFor(5, "a"))).hasSize(1);
  }

  @Test
  void neverAsksAgainADroneWhoseLimitsThePlanExceeds() {
    refuseForLimits("a");

    for (int second = 0; second < 50; second++) {
      receive("b", status("b", State.RUNNING, "another"));
      assertThat(receive("new a", idleFor(second, "a"))).isEmpty();
      advance(1);
    }
    assertThat(leader.failure()).as("b may still take the run").isEmpty();
  }

  @Test
  void endsOnceOnlySuchDronesHaveAnsweredForThirtyRollCalls() {
    refuseForLimits("a");

    for (int second = 0; second <= 30; second++) {
      assertThat(leader.failure()).isEmpty();
      receive("new a", status("a", State.IDLE, ""));
      advance(1);
    }
    assertThat(leader.failure()).contains("0 of 1 drones joined; a refused: too fast");
  }

  @Test
  void asksTheRemainingDronesEvenWithoutAQuorumAndEndsIfTheyRefuseToo() {
    leader = leader(2, 2);
    idle("b");
    refuseForLimits("a");
    passWhileIdle(20, "b");
    refuseForLimits("b");

    for (int second = 0; second <= 30; second++) {
      assertThat(leader.failure()).isEmpty();
      receive("new b", status("b", State.IDLE, ""));
      advance(1);
    }
    assertThat(leader.failure().orElseThrow()).endsWith("; a, b refused: too fast");
  }

  @Test
  void doesNotAskARestartedDroneThatOvertookItsOwnRefusal() {
    idle("a");
    getsPlace("a");
    receive("new a", status("a", State.IDLE, ""));

    List<Effect> effects =
        receive("a", new Message.Refuse("a", "too fast", RefusalKind.OVER_LIMITS));

    assertThat(sent(effects, Message.Invitation.class)).isEmpty();
    assertThat(receive("new a", idleFor(5, "a"))).isEmpty();
  }

  @Test
  void doesNotCountAnOutageAsRefusals() {
    refuseForLimits("a");
    advance(50);
    receive("new a", status("a", State.IDLE, ""));
    advance(1);

    assertThat(leader.failure()).isEmpty();
  }

  private void refuseForLimits(String drone) {
    idle(drone);
    getsPlace(drone);
    receive(drone, new Message.Refuse(drone, "too fast", RefusalKind.OVER_LIMITS));
  }

  @Test
  void asksADroneThatHasRefusedOnlyIfNoOtherRunWantsIt() {
    refuseAndLetExpire("a");

    assertThat(receive("new a", status("a", State.PREPARING, "younger"))).isEmpty();
    assertThat(receive("new a", idleFor(4, "a"))).as("just restarted").isEmpty();
    assertThat(receive("new a", idleFor(5, "a"))).hasSize(1);
  }

  private void refuseAndLetExpire(String drone) {
    idle(drone);
    getsPlace(drone);
    receive(drone, new Message.Refuse(drone, "test not found", RefusalKind.OTHER));
    advance(31);
  }

  private static Message.Status idleFor(int seconds, String name) {
    return StatusBuilder.builder(status(name, State.IDLE, ""))
        .elapsedNanos(seconds * 1_000_000_000L)
        .build();
  }

  @Test
  void doesNotCountThePreparationAsWaitingForDrones() {
    advance(50);
    idle("a");
    getsPlace("a");
    for (int second = 0; second < 110; second++) {
      receive("a", status("a", State.PREPARING, Times.RUN));
      advance(1);
    }

    assertThat(sent(join("a"), Message.Start.class)).hasSize(1);
  }

  @Test
  void stillWaitsForExtraDronesAfterALongPreparation() {
    leader = leader(1, 2);
    idle("a", "b");
    assertThat(List.of("a", "b")).allMatch(this::getsPlace);
    for (int second = 0; second < 70; second++) {
      List.of("a", "b").forEach(drone -> receive(drone, status(drone, State.PREPARING, Times.RUN)));
      advance(1);
    }

    assertThat(sent(join("a"), Message.Start.class)).isEmpty();
    assertThat(sent(join("b"), Message.Start.class)).hasSize(2);
  }

  @Test
  void endsIfADroneNeverAdmitsHowLongItHasPrepared() {
    idle("a");
    getsPlace("a");
    for (int second = 0; second < 300; second++) {
      receive("a", status("a", State.PREPARING, Times.RUN));
      advance(1);
    }

    assertThat(leader.failure().orElseThrow()).endsWith("still loading or preparing the test: a");
  }

  @Test
  void endsAtOnceWithTheReasonOfADroneThatMustExit() {
    running("a");

    List<Effect> effects =
        receive(
            "a",
            new Message.Refuse("a", "the test called System.exit", RefusalKind.PREPARE_FAILED));

    assertThat(leader.failure()).contains("drone name of a was lost: the test called System.exit");
    assertThat(only(effects, Effect.Over.class)).hasSize(1);
  }

  private boolean getsPlace(String drone) {
    return answerTo(drone, new Message.Preparing()).view() == Membership.WELCOME;
  }

  private void passWhileIdle(int seconds, String drone) {
    for (int second = 0; second < seconds; second++) {
      idle(drone);
      advance(1);
    }
  }
}
