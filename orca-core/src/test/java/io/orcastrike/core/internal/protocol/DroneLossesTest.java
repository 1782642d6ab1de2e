package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.only;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.protocol.Message.Membership;
import org.junit.jupiter.api.Test;

/** What a drone does when the leader has declared it lost. */
class DroneLossesTest extends DroneFixture {
  @Test
  void doesNotBeginOnceLost() {
    long t0 = armed();
    receive(new Message.Lost(new Loss(1, 0)));

    assertThat(only(go(t0), Effect.Begin.class)).isEmpty();
  }

  @Test
  void expiresLeaseImmediatelyWhenLost() {
    running();
    assertThat(aborts(receive(new Message.Lost(new Loss(1, 0)))))
        .containsExactly("the leader declared it lost");
    assertThat(only(answered(Membership.WELCOME, 1), Effect.Lease.class)).isEmpty();
  }
}
