package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.RUN;
import static io.orcastrike.core.internal.protocol.Times.only;
import static io.orcastrike.core.internal.protocol.Times.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.config.DroneInfo.State;
import io.orcastrike.core.internal.protocol.Message.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when a leader reserves drones, and what it reports while it waits for them. */
class QuorumTest extends LeaderFixture {
  @Test
  void invitesNobodyUntilEnoughDronesHaveAnswered() {
    leader = reserving(2, 2);
    assertThat(idle("a")).isEmpty();

    List<Effect> effects = receive("b", busy("b", 60));

    assertThat(only(effects, Effect.Send.class))
        .map(Effect.Send::channel)
        .containsExactly(Times.CHANNELS.drone("a"), Times.CHANNELS.drone("b"));
    assertThat(sent(effects, Message.Offer.class)).allMatch(each -> each.nonce() == 77);
  }

  @Test
  void doesNotInviteItsOwnDronesAgain() {
    idle("a", "b");

    assertThat(receive("a", status("a", State.PREPARING, RUN))).isEmpty();
  }

  @Test
  void releasesItsDronesWhenAnotherFallsSilentAndGoesOnAnnouncing() {
    leader = reserving(2, 2);
    idle("a", "b");
    advance(15);
    assertThat(reserve("a")).isEqualTo(Membership.RESERVED);

    advance(1);

    assertThat(reserve("a")).isEqualTo(Membership.NOT_YET);
    assertThat(sent(advance(3), Message.RollCall.class)).hasSize(3);
    assertThat(sent(idle("a", "c"), Message.Offer.class)).hasSize(2);
  }

  @Test
  void doesNotCountDronesThatRefuseOrDrain() {
    leader = reserving(2, 2);
    idle("a", "b", "c");
    receive("b", new Message.Refuse("b", "policy", RefusalKind.OTHER));
    idle("b");
    assertThat(reserve("a")).isEqualTo(Membership.RESERVED);

    receive("c", StatusBuilder.builder(busy("c", 60)).draining(true).build());

    assertThat(reserve("a")).isEqualTo(Membership.NOT_YET);
  }

  @Test
  void acceptsRefusalFromDroneThatHadJoined() {
    idle("a", "b");
    join("a");

    List<Effect> effects =
        receive("a", new Message.Refuse("a", "prepare failed", RefusalKind.PREPARE_FAILED));

    assertThat(only(effects, Effect.Refused.class)).hasSize(1);
    assertThat(sent(join("b"), Message.Start.class)).isEmpty();
  }

  @Test
  void namesDronesThatAreAboutToExit() {
    advance(59);
    receive("a", StatusBuilder.builder(busy("a", 60)).draining(true).build());
    advance(1);

    assertThat(leader.failure()).contains("0 of 2 drones joined; about to exit: a");
  }

  @Test
  void doesNotBlameBusyDronesIfEnoughAreIdle() {
    idle("a", "b");
    receive("c", busy("c", 60));

    assertThat(only(advance(10), Effect.Waiting.class)).isEmpty();
  }

  @Test
  void doesNotChooseDroneThatHasLeftForAnotherRun() {
    idle("a", "b");
    join("a");
    receive("a", busy("a", 60));

    assertThat(sent(join("b"), Message.Start.class)).isEmpty();
  }

  @Test
  void saysWhichRunHoldsTheDrones() {
    List<Effect> effects = new ArrayList<>();
    for (int second = 0; second < 60; second++) {
      for (String drone : List.of("a", "b", "c")) {
        receive(drone, busy(drone, 260 - second));
      }
      effects.addAll(advance(1));
    }

    assertThat(only(effects, Effect.Waiting.class))
        .map(Effect.Waiting::reason)
        .containsExactly(
            "3 drones are busy with run X, for about 4 more minutes",
            "3 drones are busy with run X, for about 3 more minutes");
    assertThat(leader.failure())
        .contains(
            "0 of 2 drones joined; 3 drones are busy with run X, for about 3 more minutes;"
                + " --quorum-within allows a longer wait");
  }

  @Test
  void saysThatTheSwarmIsTooSmall() {
    advance(59);
    idle("a");
    advance(1);

    assertThat(leader.failure())
        .contains("0 of 2 drones joined; the swarm has only 1 drone for this run (a)");
  }

  @Test
  void endsRunThatPreparesForMoreThanTwoMinutes() {
    LeaderSettings local =
        LeaderSettingsBuilder.builder(settings(Times.LEADER, 1, 1, 0))
            .timing(ProtocolTiming.IN_PROCESS)
            .build();
    leader = setUp(local);
    idle("a");
    receive("a", new Message.Preparing());
    Message.Status stuck =
        StatusBuilder.builder(status("a", State.PREPARING, RUN))
            .location("Shop.prepare\u001b")
            .elapsedNanos(Long.MAX_VALUE)
            .build();
    for (int second = 0; second < 120; second++) {
      assertThat(leader.failure()).as("whatever the drone claims").isEmpty();
      receive("a", stuck);
      advance(1);
    }

    assertThat(leader.failure().orElseThrow())
        .isEqualTo(
            "loading and preparing the test took more than 120 s on a, last seen in Shop.prepare?;"
                + " on a swarm --prepare-within allows more time");
    assertThat(leader.prepareFailed()).isTrue();
  }

  @Test
  void rollCallSaysWhatTheRunNeedsWithoutPasswords() {
    LeaderSettings settings =
        LeaderSettingsBuilder.builder(settings(Times.LEADER, 2, 3, 0))
            .invitation(
                InvitationBuilder.builder(Times.invitation(2, 3))
                    .test("https://ann:hunter2@repo/shop.jar")
                    .build())
            .owner(Optional.of("shop\n"))
            .build();
    leader = setUp(settings);

    RunSummary run = Times.sent(advance(7), Message.RollCall.class).getLast().run();

    assertThat(run)
        .extracting(RunSummary::id, RunSummary::owner, RunSummary::quorum, RunSummary::waitedNanos)
        .containsExactly(RUN, "shop?", 2, 7_000_000_000L);
    assertThat(run.test()).endsWith("repo/shop.jar").doesNotContain("hunter2");
  }

  @Test
  void keepsHostileStatusShortAndPrintable() {
    Message.Status status = status("a\u001b[2J\n\u202e" + "x".repeat(9_999), State.IDLE, "\r");

    assertThat(status.name()).startsWith("a?[2J??x").hasSize(200);
    assertThat(status.run()).isEqualTo("?");
  }

  private static Message.Status busy(String name, long secondsLeft) {
    return StatusBuilder.builder(status(name, State.RUNNING, "X"))
        .remainingNanos(secondsLeft * 1_000_000_000L)
        .build();
  }
}
