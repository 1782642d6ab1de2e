package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.only;
import static io.orcastrike.core.internal.protocol.Times.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.protocol.Message.Membership;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a drone takes over what others made. */
class DroneLossesTest extends DroneFixture {
  private static final long SECOND = 1_000_000_000L;
  private static final Loss FIRST = new Loss(0, 40 * SECOND, 0, List.of(1, 3));
  private static final Loss NEXT = new Loss(2, 50 * SECOND, 0, List.of(1, 3));

  private final long t0 = running();

  private List<Loss> takenOver(Loss... known) {
    return takenOver(go(t0, known));
  }

  private static List<Loss> takenOver(List<Effect> effects) {
    return only(effects, Effect.TakeOver.class).stream().map(Effect.TakeOver::loss).toList();
  }

  @Test
  void appliesEachLossOnce() {
    assertThat(takenOver(FIRST)).containsExactly(FIRST);
    assertThat(takenOver(FIRST, NEXT)).containsExactly(NEXT);
    assertThat(sent(pass(1), Message.DroneHeartbeat.class))
        .singleElement()
        .matches(heartbeat -> heartbeat.lossesKnown() == 2);
    assertThat(takenOver(FIRST, NEXT)).isEmpty();
  }

  @Test
  void expiresLeaseImmediatelyWhenListedAsLost() {
    assertThat(aborts(go(t0, FIRST, new Loss(1, 90 * SECOND, 0, List.of(3)))))
        .containsExactly("the leader declared it lost");
    assertThat(only(answered(Membership.WELCOME, 1), Effect.Lease.class)).isEmpty();
  }
}
