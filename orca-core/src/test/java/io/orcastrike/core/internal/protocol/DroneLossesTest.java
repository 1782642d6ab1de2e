package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.only;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.protocol.Message.Membership;
import org.junit.jupiter.api.Test;

/** What a drone does when the leader lists losses. */
class DroneLossesTest extends DroneFixture {
  private static final long SECOND = 1_000_000_000L;
  private static final Loss FIRST = new Loss(0, 40 * SECOND);

  private final long t0 = running();

  @Test
  void carriesOnUnchangedWhenAnotherDroneIsLost() {
    assertThat(go(t0, FIRST)).isEmpty();
  }

  @Test
  void expiresLeaseImmediatelyWhenListedAsLost() {
    assertThat(aborts(go(t0, FIRST, new Loss(1, 90 * SECOND))))
        .containsExactly("the leader declared it lost");
    assertThat(only(answered(Membership.WELCOME, 1), Effect.Lease.class)).isEmpty();
  }
}
