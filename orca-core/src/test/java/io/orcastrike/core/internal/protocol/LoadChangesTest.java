package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.logged;
import static io.orcastrike.core.internal.protocol.Times.sent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orcastrike.core.internal.load.LoadChange;
import io.orcastrike.core.internal.protocol.Message.Order;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoadChangesTest extends LeaderFixture {
  private static final long SECOND = 1_000_000_000L;

  private List<Effect> steer(long second, double factor) {
    return done(leader.steer(new LoadChange(second * SECOND, factor), times.now()));
  }

  @Test
  void journalsAndAnnouncesAChange() {
    running();

    List<Effect> effects = steer(5, 2);

    assertThat(sent(effects, Message.LeaderHeartbeat.class))
        .isEqualTo(logged(effects, Message.LeaderHeartbeat.class))
        .flatMap(Message.LeaderHeartbeat::steering)
        .containsExactly(new LoadChange(5 * SECOND, 2));
  }

  @Test
  void restoresEachChangeOnce() {
    running();
    steer(5, 2);
    steer(5, 3);

    LeaderStateMachine restored = leader(2, 2);
    journal.forEach(entry -> restored.restore(entry, times.now()));

    assertThat(restored.steering()).extracting(LoadChange::factor).containsExactly(2.0, 3.0);
  }

  @Test
  void rejectsAChangeWithTooLittleNoticeOrBeforeAnother() {
    running();
    pass(2, "a", "b");

    assertThat(leader.steerableFrom(times.now())).isEqualTo(7 * SECOND);
    assertThatIllegalArgumentException().isThrownBy(() -> steer(6, 2));
    steer(20, 2);
    assertThat(leader.steerableFrom(times.now())).isEqualTo(20 * SECOND);
    assertThatIllegalArgumentException().isThrownBy(() -> steer(19, 3));
  }

  @Test
  void rejectsAChangeThatADroneCouldMiss() {
    running();
    pass(6, "a");

    assertThatIllegalStateException()
        .isThrownBy(() -> steer(20, 2))
        .withMessageContaining("a drone is unresponsive");
  }

  @Test
  void rejectsAChangeWhileTheRunIsStopping() {
    running();
    leader.order(Order.STOP, "by hand", times.now());

    assertThatIllegalStateException()
        .isThrownBy(() -> steer(20, 2))
        .withMessageContaining("not in progress");
  }

  @Test
  void rejectsAChangeAboveTheRateLimitOfADrone() {
    leader = leader(1, 1);
    List<Effect> joined = hear("a", new Message.Join("north", PlanDigest.of(Times.PLAN), 2));
    hear("a", new Message.Confirm(sent(joined, Message.Start.class).getFirst().t0()));

    steer(20, 2);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> steer(20, 2.5))
        .withMessage("rate factor must be at most 2 (rate limit of drone north), was 2.5");
  }
}
