package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.only;
import static io.orcastrike.core.internal.protocol.Times.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.config.DroneInfo;
import io.orcastrike.core.internal.protocol.LeaderStateMachine.State;
import io.orcastrike.core.internal.protocol.Message.Membership;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How a leader holds its drones, from before {@code setUp} until after {@code tearDown}. */
class ReservationTest extends LeaderFixture {
  private final LeaderSettings settings =
      LeaderSettingsBuilder.builder(settings(Times.LEADER, 2, 2, 0))
          .timing(
              ProtocolTimingBuilder.builder(Times.SWARM)
                  .quorumWithin(Duration.ofMinutes(5))
                  .build())
          .build();

  @BeforeEach
  void reserveOneOfTwoDrones() {
    leader = new LeaderStateMachine(settings, times.now());
    tearsDownAtOnce = false;
    idle("a", "b");
    reserve("a");
  }

  @Test
  void doesNotCountOnADroneThatItHasLetGo() {
    assertThat(answerTo("a", new Message.Reserve(true)).view()).isEqualTo(Membership.NOT_YET);
    reserve("b");
    reserve("a");
    assertThat(leader.state()).isEqualTo(State.RESERVING);

    idle("a");
    reserve("a");

    assertThat(leader.state()).isEqualTo(State.SETTING_UP);
  }

  @Test
  void keepsItsDronesThroughALongSetUp() {
    reserve("b");
    hold(600, "a", "b");

    assertThat(answerTo("a", new Message.Reserve(true)).view()).isEqualTo(Membership.WELCOME);
    assertThat(sent(leader.prepare(settings, times.now()), Message.Invitation.class)).hasSize(2);
    advance(1);
    assertThat(leader.failure()).isEmpty();
  }

  @Test
  void replacesADroneThatIsLostDuringSetUp() {
    reserve("b");
    hold(120, "a");

    assertThat(sent(idle("c"), Message.Offer.class)).hasSize(1);
    assertThat(reserve("c")).isEqualTo(Membership.WELCOME);
    assertThat(leader.departureWarning().orElseThrow()).startsWith("drone b left");
  }

  @Test
  void warnsOfADroneThatServedAnotherRunAndCameBack() {
    reserve("b");
    receive("b", status("b", DroneInfo.State.RUNNING, "another"));
    idle("b");

    assertThat(reserve("b")).isEqualTo(Membership.WELCOME);
    assertThat(leader.departureWarning().orElseThrow()).contains("drone b left", "another run");
  }

  @Test
  void warnsOfADroneThatRefusedAfterSetUp() {
    refuseAfterSetUp("b");

    assertThat(leader.departureWarning().orElseThrow()).startsWith("drone b left");
  }

  @Test
  void doesNotWarnOfADroneThatLeftBeforeSetUp() {
    idle("a");
    hold(30, "a", "b");

    assertThat(leader.state()).isEqualTo(State.SETTING_UP);
    assertThat(leader.departureWarning()).isEmpty();
  }

  @Test
  void namesTheDronesThatDiedDuringSetUp() {
    reserve("b");
    leader.prepare(settings, times.now());
    advance(80);

    assertThat(leader.failure().orElseThrow())
        .contains("lost after setUp began: a, b")
        .doesNotContain("none answered", "--quorum-within");
  }

  @Test
  void suggestsALongerWaitForBusyDrones() {
    holdWhileOthersAre(DroneInfo.State.RUNNING, "a");
    holdWhileOthersAre(DroneInfo.State.RUNNING, "a");

    assertThat(leader.failure().orElseThrow()).endsWith("--quorum-within allows a longer wait");
  }

  @Test
  void waitsOneMinuteForAReplacement() {
    reserve("b");
    hold(20, "a");
    leader.prepare(settings, times.now());
    hold(60, "a");
    assertThat(leader.failure()).isEmpty();

    hold(1, "a");

    assertThat(leader.failure().orElseThrow()).endsWith("only a minute for other drones");
  }

  @Test
  void waitsLongerForAReplacementThatGeneratesLoad() {
    refuseAfterSetUp("b");
    holdWhileOthersAre(DroneInfo.State.RUNNING, "a");

    assertThat(sent(idle("c"), Message.Invitation.class)).isNotEmpty();
  }

  @Test
  void waitsLongerForAnyBusyDronesIfItHoldsNone() {
    refuseAfterSetUp("a", "b");
    holdWhileOthersAre(DroneInfo.State.RESERVED);

    assertThat(sent(idle("c"), Message.Invitation.class)).isNotEmpty();
  }

  @Test
  void doesNotWaitLongerForARunThatMayBeWaitingForIt() {
    refuseAfterSetUp("b");
    holdWhileOthersAre(DroneInfo.State.READY, "a");

    assertThat(leader.failure().orElseThrow()).endsWith("only a minute for other drones");
  }

  private void refuseAfterSetUp(String... drones) {
    reserve("b");
    leader.prepare(settings, times.now());
    for (String drone : drones) {
      receive(drone, new Message.Refuse(drone, "too fast", RefusalKind.OVER_LIMITS));
    }
  }

  private void holdWhileOthersAre(DroneInfo.State state, String... held) {
    for (int second = 0; second < 200; second++) {
      List.of("c", "d").forEach(drone -> receive(drone, status(drone, state, "another")));
      hold(1, held);
    }
  }

  @Test
  void keepsTheDronesOfARunThatIsCancelledInSetUpUntilItIsTornDown() {
    reserve("b");
    leader.order(Message.Order.ABORT, "cancelled", times.now());
    advance(100);

    assertThat(reserve("a")).isEqualTo(Membership.WELCOME);
    assertThat(only(leader.release(times.now()), Effect.Send.class))
        .map(Effect.Send::channel)
        .contains(Times.CHANNELS.drone("a"), Times.CHANNELS.drone("b"));
  }

  @Test
  void losesNoDroneAfterTheLoad() {
    running();
    receive("a", lastBatch(1, 1));
    receive("b", lastBatch(1, 1));

    receive("a", new Message.DroneHeartbeat(Message.Phase.RELEASED, 0, 0, 0, List.of()));
    advance(600);

    assertThat(leader.state()).isEqualTo(State.HOLDING);
    assertThat(leader.losses()).isEmpty();
  }

  private void hold(int seconds, String... drones) {
    for (int i = 0; i < seconds; i++) {
      List.of(drones).forEach(this::reserve);
      advance(1);
    }
  }
}
