package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.LEADER;
import static io.orcastrike.core.internal.protocol.Times.RUN;
import static io.orcastrike.core.internal.protocol.Times.only;
import static io.orcastrike.core.internal.protocol.Times.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.protocol.Message.Membership;
import io.orcastrike.core.internal.protocol.Message.Order;
import io.orcastrike.core.internal.protocol.Message.Phase;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which leader and which run a drone follows, and what it keeps of a run that is over. */
class DroneLeadersTest extends DroneFixture {
  private static final String OLDER = "20250101-000000-0001";

  @Test
  void ignoresAnotherLeader() {
    long t0 = running();
    leader = "another-leader";
    times.pass(20_000);
    assertThat(order(Order.ABORT, t0)).isEmpty();
    assertThat(answered(1)).isEmpty();
  }

  @Test
  void switchesToOlderRun() {
    joined();
    run = OLDER;
    leader = "older-leader";
    List<Effect> effects = invited();
    assertThat(only(effects, Effect.Release.class)).hasSize(1);
    assertThat(only(effects, Effect.Prepare.class))
        .singleElement()
        .matches(prepare -> prepare.run().equals(OLDER));
    assertThat(effects.indexOf(only(effects, Effect.Release.class).getFirst()))
        .isLessThan(effects.indexOf(only(effects, Effect.Prepare.class).getFirst()));
    // Later it may join the younger one after all.
    answered(Membership.NOT_NEEDED, 1);
    drone.prepared(Times.PREPARED, times.now());
    answered(Membership.NOT_NEEDED, 1);
    run = RUN;
    leader = LEADER;
    assertThat(only(invited(), Effect.Prepare.class)).hasSize(1);
  }

  @Test
  void switchesToOlderRunWhilePreparing() {
    invited();
    run = OLDER;
    assertThat(only(invited(), Effect.Prepare.class)).hasSize(1);
  }

  @Test
  void doesNotSwitchToNewerRun() {
    joined();
    run = "20270101-000000-0001";
    assertThat(invited()).isEmpty();
  }

  @Test
  void staysAfterConfirmingStart() {
    armed();
    run = OLDER;
    assertThat(invited()).isEmpty();
  }

  @Test
  void becomesIdleWhenArmedButNotNeeded() {
    armed();
    assertThat(only(answered(Membership.NOT_NEEDED, 1), Effect.Release.class)).hasSize(1);
    assertThat(invited()).isEmpty();
  }

  @Test
  void becomesIdleWhenRefused() {
    joined();
    assertThat(only(answered(Membership.REFUSED, 1), Effect.Release.class)).hasSize(1);
    assertThat(invited()).isEmpty();
  }

  @Test
  void rejoinsRunThatDidNotRespond() {
    joined();
    passAlone(30);
    assertThat(only(invited(), Effect.Prepare.class)).hasSize(1);
  }

  /** Leaves the drone free, with a batch that nobody acknowledges. */
  private void leftWithData() {
    running();
    pass(2);
    passAlone(31);
    drone.ended(Slices.of(0, 33, 5), Slices.last(Slices.sums()), times.now());
    tick();
    assertThat(drone.heard()).contains(run);
  }

  @Test
  void owesResultsWhileTheLeaderMayStillWaitOutAnOutage() {
    leftWithData();
    passAlone(29);
    assertThat(drone.owesResults(times.now())).isTrue();
    assertThat(drone.mayBeInvitedBack()).isFalse();
    passAlone(1);
    assertThat(drone.owesResults(times.now())).isFalse();
  }

  @Test
  void resendsItsBatchesAfterItHasLeftOnceTheLeaderAnswers() {
    leftWithData();
    List<Effect> effects = passAlone(60);
    assertThat(sent(effects, Message.DroneHeartbeat.class))
        .isNotEmpty()
        .allMatch(heartbeat -> heartbeat.phase() == Phase.STOPPED);
    assertThat(sent(pass(1), Message.Batch.class)).isNotEmpty();
    answered(3);
    assertThat(sent(passAlone(2), Message.Batch.class)).isEmpty();
    assertThat(only(passAlone(700), Effect.Discarded.class)).isEmpty();
  }

  @Test
  void abandonsUnacknowledgedBatchesAfterTenMinutes() {
    leftWithData();
    assertThat(only(passAlone(599), Effect.Discarded.class)).isEmpty();
    assertThat(only(passAlone(2), Effect.Discarded.class))
        .containsExactly(new Effect.Discarded(run, 2, 33));
    assertThat(only(passAlone(700), Effect.Discarded.class)).isEmpty();
  }

  @Test
  void keepsUnsentDataOfOneRunOnly() {
    leftWithData();
    run = "second run";
    invited();
    drone.prepared(Times.PREPARED, times.now());
    assertThat(only(answered(Membership.NOT_NEEDED, 1), Effect.Discarded.class)).hasSize(1);
    assertThat(drone.heard()).containsExactly("second run");
  }

  @Test
  void servesNextRunWhileHoldingUnsentData() {
    leftWithData();
    run = "second run";
    running();
    assertThat(sent(passAlone(1), Message.DroneHeartbeat.class))
        .extracting(Message.DroneHeartbeat::phase)
        .containsExactlyInAnyOrder(Phase.RUNNING, Phase.STOPPED);
  }
}
