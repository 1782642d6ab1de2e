package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.only;
import static io.orcastrike.core.internal.protocol.Times.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.protocol.Message.Membership;
import io.orcastrike.core.internal.protocol.Message.Order;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DroneLeaseTest extends DroneFixture {
  private static final long SECOND = 1_000_000_000L;

  /** So much may clocks have drifted apart since they were compared. */
  private static final long DRIFT_PER_SECOND = 100_000;

  private List<Effect> answeredWith(long sentAt, long echoed) {
    return receive(
        ++number, sentAt, new Message.Acknowledgement(Membership.WELCOME, "", 1, echoed, 1));
  }

  private static long until(List<Effect> effects) {
    return only(effects, Effect.Lease.class).getLast().until();
  }

  @Test
  void stopsLoadAfterThirtySecondsOfLeaderSilence() {
    running();
    advance(10);
    assertThat(advanceAlone(29)).noneMatch(Effect.Abort.class::isInstance);
    assertThat(aborts(advanceAlone(1))).containsExactly("no response from the leader for 30 s");
    assertThat(aborts(advanceAlone(30))).isEmpty();
  }

  @Test
  void letsTicksWaitOnlyWhileTheLoadGoesOn() {
    long t0 = running();
    tick();
    long start = times.now().nanos();
    assertThat(drone.nextTick(times.now())).isEqualTo(start + SECOND / 10);

    times.advance(970);
    assertThat(drone.nextTick(times.now())).as("its heartbeat").isEqualTo(start + SECOND);

    order(Order.STOP, t0);
    assertThat(drone.nextTick(times.now())).isEqualTo(times.now().nanos());
  }

  @Test
  void becomesIdleAfterLoadWhenLeaderIsSilent() {
    running();
    advance(10);
    advanceAlone(31);
    List<Effect> effects = drone.ended(Slices.of(0, 41), Slices.last(Slices.sums()), times.now());
    assertThat(sent(effects, Message.Batch.class)).hasSize(2);
    assertThat(only(effects, Effect.Release.class)).hasSize(1);
    run = "another run";
    assertThat(only(invited(), Effect.Prepare.class)).hasSize(1);
  }

  @Test
  void becomesIdleAfterThirtySecondsOfSilenceWithoutLoad() {
    joined();
    assertThat(only(advanceAlone(29), Effect.Release.class)).isEmpty();
    assertThat(only(advanceAlone(1), Effect.Release.class)).hasSize(1);
  }

  @Test
  void measuresLeaseFromResponseSendTime() {
    running();
    times.advance(20_000);
    long delayed = times.in(-12_000);
    assertThat(until(answeredWith(delayed, times.in(-12_000))))
        .isEqualTo(times.now().nanos() + 18 * SECOND - 20 * DRIFT_PER_SECOND);
  }

  @Test
  void measuresLeaseByLeaderClock() {
    invited();
    drone.prepared(Times.PREPARED, times.now());
    long ahead = 400 * SECOND;
    answeredWith(times.now().wall() + ahead, times.now().wall());
    receive(start(times.in(403_000)));
    receive(new Message.LeaderHeartbeat(Order.RUN, "", times.in(403_000), Map.of()));
    times.advance(10_000);
    assertThat(until(answeredWith(times.in(-4_000) + ahead, times.in(-4_000))))
        .isEqualTo(times.now().nanos() + 26 * SECOND - 10 * DRIFT_PER_SECOND);
  }

  @Test
  void doesNotShortenLeaseOnStaleResponse() {
    running();
    times.advance(5_000);
    answered(1);
    assertThat(only(answeredWith(times.in(-3_000), times.in(-3_000)), Effect.Lease.class))
        .isEmpty();
  }

  @Test
  void doesNotRenewLeaseOnBroadcast() {
    long t0 = running();
    for (int i = 0; i < 29; i++) {
      times.advance(1_000);
      assertThat(go(t0)).isEmpty();
      assertThat(only(tick(), Effect.Abort.class)).isEmpty();
    }
    times.advance(1_000);
    go(t0);
    assertThat(aborts(tick())).hasSize(1);
  }

  @Test
  void neverRenewsExpiredLease() {
    running();
    advanceAlone(31);
    assertThat(only(advance(10), Effect.Lease.class)).isEmpty();
  }

  @Test
  void startsInLeaderProcessAfterInitialFreeze() {
    drone =
        new DroneStateMachine(
            DRONE, "north", "", ProtocolTiming.IN_PROCESS, Times.CHANNELS, times.now());
    long t0 = armed();
    times.advance(15_000);
    tick();
    assertThat(only(go(t0), Effect.Begin.class)).hasSize(1);
  }

  @Test
  void doesNotStartWithoutLease() {
    long t0 = armed();
    times.advance(29_900); // its process stood still
    receive(start(times.in(300)));
    times.advance(200);
    assertThat(only(go(times.in(100)), Effect.Begin.class)).isEmpty();
    assertThat(only(go(t0), Effect.Begin.class)).isEmpty();
  }

  @Test
  void expiresAfterOneMinuteWithoutAcknowledgement() {
    running();
    tick();
    drone.recorded(Slices.of(0, 1, 5), times.now());
    assertThat(aborts(advance(59))).isEmpty();
    assertThat(aborts(advance(2))).containsExactly("nothing it sent was acknowledged for 60 s");
  }

  @Test
  void doesNotExpireWithNothingToAcknowledge() {
    running();
    assertThat(aborts(advance(200))).isEmpty();
  }

  @Test
  void expiresWhenClocksDiverge() {
    running();
    times.stepWall(4_900);
    assertThat(aborts(tick())).isEmpty();
    times.stepWall(200);
    assertThat(aborts(tick()))
        .containsExactly("its machine was suspended or its clock was changed");
  }

  @Test
  void expiresWhenClockIsSetBack() {
    running();
    times.stepWall(-5_100);
    assertThat(aborts(tick())).hasSize(1);
  }

  @Test
  void expiresWhenDroppedByLeader() {
    running();
    List<Effect> effects = answered(Membership.PUT_OUT, 1);
    assertThat(aborts(effects)).containsExactly("the leader declared it lost");
    assertThat(only(effects, Effect.Release.class)).isEmpty();
    assertThat(only(answered(1), Effect.Lease.class)).isEmpty();
  }

  @Test
  void expiresWhenLost() {
    running();
    assertThat(aborts(receive(new Message.Lost(new Loss(1, 40 * SECOND)))))
        .containsExactly("the leader declared it lost");
  }

  @Test
  void expiresWhenDriverDetectsExpiredLease() {
    running();
    assertThat(aborts(drone.lapsed("too late", times.now()))).containsExactly("too late");
    assertThat(drone.lapsed("too late", times.now())).isEmpty();
  }

  @Test
  void resynchronizesAfterClockJumpBeforeStart() {
    long t0 = armed();
    times.stepWall(10_000);
    assertThat(only(go(t0), Effect.Begin.class)).isEmpty();
    assertThat(sent(tick(), Message.Join.class)).hasSize(1);
    // The leader's clock is now 10 s behind.
    long leaders = times.in(-10_000);
    receive(
        ++number,
        leaders,
        new Message.Acknowledgement(Membership.WELCOME, "", 1, times.now().wall(), 1));
    receive(start(t0));
    Effect.Begin begin = only(go(t0), Effect.Begin.class).getFirst();
    assertThat(begin.t0()).isEqualTo(times.now().nanos() + 3 * SECOND);
  }

  @Test
  void reportsElapsedTime() {
    running();
    times.advance(10_000);
    assertThat(sent(tick(), Message.DroneHeartbeat.class).getFirst().elapsedNanos())
        .isEqualTo(7 * SECOND);
  }

  @Test
  void confirmsNoStartAfterClockJumpUntilClocksAreComparedAgain() {
    joined();
    times.stepWall(10_000);

    assertThat(sent(receive(start(times.in(3_000))), Message.Confirm.class)).isEmpty();
  }

  @Test
  void resendsAtOnceWhenASilentLeaderAnswers() {
    running();
    drone.recorded(Slices.of(0, 1, 5), times.now());
    drone.recorded(Slices.of(1, 2, 5), times.now());
    assertThat(sent(advanceAlone(8), Message.Batch.class)).isEmpty();

    answered(1);

    assertThat(sent(tick(), Message.Batch.class))
        .extracting(Message.Batch::number)
        .containsExactly(1L, 2L);
  }

  @Test
  void sendsAllBatchesNowAndThenOnceTheLeaderHasBeenSilentForTheWholeLease() {
    running();
    drone.recorded(Slices.of(0, 1, 5), times.now());
    assertThat(sent(advanceAlone(29), Message.Batch.class)).isEmpty();

    assertThat(sent(advanceAlone(45), Message.Batch.class))
        .extracting(Message.Batch::number)
        .containsExactly(1L, 1L);
  }

  @Test
  void resendsMissingBatchesEverySecondWhileTheLeaderAnswers() {
    running();
    drone.recorded(Slices.of(0, 1, 5), times.now());
    drone.recorded(Slices.of(1, 2, 5), times.now());
    advance(7);

    assertThat(sent(advance(3), Message.Batch.class))
        .extracting(Message.Batch::number)
        .containsExactly(1L, 2L, 1L, 2L, 1L, 2L);
  }

  @Test
  void discardsUnacknowledgedBatchesOnceWhenItExits() {
    running();
    drone.recorded(Slices.of(0, 1, 5), times.now());
    drone.recorded(Slices.of(1, 2, 5), times.now());
    answered(2);

    assertThat(only(drone.giveUpData(times.now()), Effect.Discarded.class))
        .containsExactly(new Effect.Discarded(run, 1, 1));
    assertThat(drone.giveUpData(times.now())).isEmpty();
  }

  @Test
  void isBusyFromTheStartUntilItIsReleased() {
    long t0 = armed();
    assertThat(drone.isBusy()).isFalse();
    go(t0);
    assertThat(drone.isBusy()).isTrue();
    drone.ended(Slices.of(0, 1), Slices.last(Slices.sums()), times.now());
    assertThat(drone.isBusy()).isTrue();
    order(Order.RELEASE, t0);
    assertThat(drone.isBusy()).isFalse();
  }

  @Test
  void doesNotExpireWhileABacklogIsBeingAcknowledged() {
    running();
    drone.recorded(Slices.of(0, 1, 5), times.now());
    drone.recorded(Slices.of(1, 2, 5), times.now());
    advance(50);

    answered(2);

    assertThat(aborts(advance(50))).isEmpty();
  }
}
