package io.orcastrike.core.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.core.transport.InProcessTransport;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SwarmTest {
  private final Swarm swarm = Swarm.on(new InProcessTransport());

  @Test
  void hasTheProtocolsTimingByDefault() {
    assertThat(ProtocolTiming.of(swarm)).isEqualTo(ProtocolTiming.SWARM);
  }

  @Test
  void scalesOnlyTheDefaultWaitForAQuorum() {
    assertThat(swarm.timeScale(0.5).quorumWithin()).hasSeconds(30);
    assertThat(swarm.quorumWithin(Duration.ofSeconds(8)).timeScale(0.5).quorumWithin())
        .hasSeconds(8);
  }

  @Test
  void rejectsNegativeWaitForAQuorum() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> swarm.quorumWithin(Duration.ofSeconds(-1)))
        .withMessage("quorumWithin must be >= 0, was PT-1S");
  }

  @Test
  void hasALimitOfItsOwnForPreparing() {
    Swarm patient = swarm.prepareWithin(Duration.ofMinutes(10)).quorumWithin(Duration.ofSeconds(8));

    assertThat(ProtocolTiming.of(patient.timeScale(0.5).size(2)).prepare()).hasMinutes(10);
    assertThatIllegalArgumentException().isThrownBy(() -> swarm.prepareWithin(Duration.ofHours(1)));
  }
}
