package io.orcastrike.core.internal.protocol;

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
    times.advance(20_000);
    assertThat(order(Order.ABORT, t0)).isEmpty();
    assertThat(answered(1)).isEmpty();
  }

  @Test
  void switchesToOlderRunOnceItsLeaderLetsItGo() {
    reserved(Membership.RESERVED);
    run = OLDER;
    assertThat(invited()).isEmpty();
    run = RUN;
    assertThat(sent(advanceAlone(1), Message.Reserve.class))
        .containsExactly(new Message.Reserve(true));

    answered(Membership.NOT_YET, 1);

    run = OLDER;
    assertThat(only(tickAndAdmit(), Effect.Prepare.class))
        .map(Effect.Prepare::run)
        .containsExactly(OLDER);
  }

  @Test
  void staysWithARunThatIsSetUp() {
    joined();
    run = OLDER;
    assertThat(invited()).isEmpty();
  }

  @Test
  void asksToLeaveWhenItShutsDownUnlessSetUpHasBegun() {
    reserved(Membership.RESERVED);
    drone.drain();
    assertThat(sent(tick(), Message.Reserve.class)).containsExactly(new Message.Reserve(true));

    assertThat(sent(advance(1), Message.Reserve.class)).containsExactly(new Message.Reserve(false));
    assertThat(only(invited(), Effect.Prepare.class)).hasSize(1);
  }

  @Test
  void leavesALeaderThatDiesInSetUp() {
    reserved(Membership.WELCOME);

    assertThat(only(advanceAlone(29), Effect.Release.class)).isEmpty();
    assertThat(only(advanceAlone(1), Effect.Release.class)).hasSize(1);
  }

  @Test
  void allowsAnHourFromSetUpHoweverLongItWasReserved() {
    reserved(Membership.RESERVED);
    times.advance(3_590_000);

    assertThat(only(advance(3_600), Effect.Release.class)).isEmpty();
    assertThat(only(advance(1), Effect.Release.class)).hasSize(1);
  }

  @Test
  void tellsTheLeaderIfItExitsDuringTearDown() {
    running();
    drone.ended(Slices.of(0, 1, 5), Slices.last(Slices.sums()), times.now());
    answered(3);

    assertThat(sent(drone.exit(times.now()), Message.DroneHeartbeat.class))
        .map(Message.DroneHeartbeat::phase)
        .containsExactly(Phase.RELEASED);
  }

  private void reserved(Membership view) {
    receive(new Message.Offer(times.now().nanos(), "shop.jar", Demand.NONE));
    tick();
    answered(view, 1);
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
    advanceAlone(30);
    assertThat(only(invited(), Effect.Prepare.class)).hasSize(1);
  }

  /** Leaves the drone free, with a batch that nobody acknowledges. */
  private void leftWithData() {
    running();
    advance(2);
    advanceAlone(31);
    drone.ended(Slices.of(0, 33, 5), Slices.last(Slices.sums()), times.now());
    tick();
    assertThat(drone.heard()).contains(run);
  }

  @Test
  void owesResultsWhileTheLeaderMayStillWaitOutAnOutage() {
    leftWithData();
    advanceAlone(29);
    assertThat(drone.owesResults(times.now())).isTrue();
    assertThat(drone.mayBeInvitedBack()).isFalse();
    advanceAlone(1);
    assertThat(drone.owesResults(times.now())).isFalse();
  }

  @Test
  void resendsItsBatchesAfterItHasLeftOnceTheLeaderAnswers() {
    leftWithData();
    List<Effect> effects = advanceAlone(60);
    assertThat(sent(effects, Message.DroneHeartbeat.class))
        .isNotEmpty()
        .allMatch(heartbeat -> heartbeat.phase() == Phase.STOPPED);
    assertThat(sent(advance(1), Message.Batch.class)).isNotEmpty();
    answered(3);
    assertThat(sent(advanceAlone(2), Message.Batch.class)).isEmpty();
    assertThat(only(advanceAlone(700), Effect.Discarded.class)).isEmpty();
  }

  @Test
  void abandonsUnacknowledgedBatchesAfterTenMinutes() {
    leftWithData();
    assertThat(only(advanceAlone(599), Effect.Discarded.class)).isEmpty();
    assertThat(only(advanceAlone(2), Effect.Discarded.class))
        .containsExactly(new Effect.Discarded(run, 2, 33));
    assertThat(only(advanceAlone(700), Effect.Discarded.class)).isEmpty();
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
    assertThat(sent(advanceAlone(1), Message.DroneHeartbeat.class))
        .extracting(Message.DroneHeartbeat::phase)
        .containsExactlyInAnyOrder(Phase.RUNNING, Phase.STOPPED);
  }
}
