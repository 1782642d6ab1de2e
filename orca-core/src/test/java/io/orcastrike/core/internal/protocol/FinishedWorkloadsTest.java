package io.orcastrike.core.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.internal.protocol.Message.Order;
import io.orcastrike.core.internal.protocol.Message.Phase;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How the leader decides that a workload has finished, so that others can follow. */
class FinishedWorkloadsTest extends LeaderFixture {
  private void finishes(String drone) {
    receive(drone, new Message.DroneHeartbeat(Phase.RUNNING, 1, 0, 0, List.of("first")));
    tick();
  }

  @Test
  void announcesOnceWhenAllDronesHaveFinished() {
    running(); // until T0
    finishes("a");
    assertThat(leader.finished()).isEmpty();

    times.advance(2_000);
    finishes("b");
    times.advance(1_000);
    finishes("b");

    assertThat(leader.finished()).isEqualTo(Map.of("first", 5_000_000_000L));
  }

  @Test
  void waitsUntilALostDroneHasSurelyStopped() {
    losses = LossPolicy.carryOn(0.5);
    running();
    advance(17, "a");

    finishes("a");

    long lost = leader.losses().getFirst().instant();
    assertThat(leader.finished())
        .as("the lease of 30 s, and the usual notice of 3 s")
        .isEqualTo(Map.of("first", lost + 33_000_000_000L));
  }

  @Test
  void startsNothingAfterAStop() {
    running();
    done(leader.order(Order.STOP, "enough", times.now()));

    finishes("a");
    finishes("b");

    assertThat(leader.finished()).isEmpty();
  }

  @Test
  void restoresAnnouncementsFromTheJournal() {
    running();
    finishes("a");
    finishes("b");

    LeaderStateMachine restored = leader(2, 2);
    journal.forEach(entry -> restored.restore(entry, times.now()));

    assertThat(restored.finished()).isNotEmpty().isEqualTo(leader.finished());
  }
}
