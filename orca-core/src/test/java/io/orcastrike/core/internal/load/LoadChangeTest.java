package io.orcastrike.core.internal.load;

import static io.orcastrike.core.internal.protocol.Times.logged;
import static io.orcastrike.core.internal.protocol.Times.only;
import static io.orcastrike.core.internal.protocol.Times.sent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.internal.protocol.DroneFixture;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.LeaderFixture;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.Message.Order;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadChangeTest extends LeaderFixture {
  private static final long SECOND = 1_000_000_000L;

  private static LoadChange at(int second) {
    return new LoadChange(second * SECOND, 1.5);
  }

  @Test
  void journalsChangeBeforeSendingAndRepeatsItInEveryBeat() {
    running();
    List<Effect> effects = done(leader.steer(at(10), times.now()));
    assertThat(effects.getFirst()).isInstanceOf(Effect.Log.class);
    assertThat(logged(effects, Message.LeaderHeartbeat.class).getFirst().steering())
        .containsExactly(at(10));
    assertThat(sent(effects, Message.LeaderHeartbeat.class).getFirst().steering())
        .containsExactly(at(10));
    assertThat(sent(pass(1, "a", "b"), Message.LeaderHeartbeat.class).getLast().steering())
        .containsExactly(at(10));
  }

  @Test
  void requiresFiveSecondsNoticeAndChronologicalOrder() {
    running();
    assertThatThrownBy(() -> leader.steer(at(4), times.now()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("5,000 ms ahead and not before the previous one, was at 4,000 ms");
    done(leader.steer(at(10), times.now()));
    assertThatThrownBy(() -> leader.steer(at(9), times.now()))
        .hasMessageContaining("previous 10,000 ms");
    assertThat(done(leader.steer(at(10), times.now()))).isNotEmpty();
  }

  @Test
  void acceptsManyChangesInQuickSuccession() {
    running();
    for (int i = 0; i < 20; i++) {
      done(leader.steer(at(10), times.now()));
    }
    assertThat(leader.steering()).hasSize(20);
  }

  @Test
  void rejectsChangeWhileDroneIsUnresponsive() {
    running();
    done(leader.steer(at(10), times.now()));
    pass(6, "a");
    assertThatThrownBy(() -> leader.steer(at(60), times.now()))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("while a drone is unresponsive");
    pass(1, "a", "b");
    assertThat(done(leader.steer(at(60), times.now()))).isNotEmpty();
  }

  @Test
  void acceptsChangeOnceSilentDroneIsLost() {
    losses = LossPolicy.carryOn(0.5);
    running();
    pass(16, "a");
    done(leader.steer(at(300), times.now()));
    assertThat(leader.steering()).containsExactly(at(300));
  }

  @Test
  void rejectsChangeWhileRunIsStopping() {
    running();
    leader.order(Order.STOP, "by hand", times.now());
    assertThatThrownBy(() -> leader.steer(at(60), times.now()))
        .hasMessageContaining("the run is not in progress");
  }

  @Test
  void requiresWholeSecondAndValidFactor() {
    assertThatThrownBy(() -> new LoadChange(1, 1)).hasMessageContaining("a whole second");
    assertThatThrownBy(() -> new LoadChange(SECOND, 0)).hasMessageContaining("must be positive");
  }

  @Test
  void droneAppliesEachChangeOnce() {
    DroneSteering drone = new DroneSteering();
    assertThat(drone.learns(at(10))).containsExactly(new Effect.ChangeLoad(at(10)));
    assertThat(drone.learns(at(10))).isEmpty();
    assertThat(drone.learns(at(10), at(20))).containsExactly(new Effect.ChangeLoad(at(20)));
  }

  private static final class DroneSteering extends DroneFixture {
    private final long t0 = armed();

    DroneSteering() {
      go(t0);
    }

    List<Effect.ChangeLoad> learns(LoadChange... known) {
      return only(
          hear(new Message.LeaderHeartbeat(Order.RUN, "", t0, List.of(), List.of(known), Map.of())),
          Effect.ChangeLoad.class);
    }
  }
}
