package io.orcastrike.core.loader;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.Orca;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.core.config.ProtocolTiming;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.bundle.Sha256;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.LockedFile;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Drones that have nothing run a test that their leader sends. */
@Timeout(60)
class InlineRunTest {
  private final InProcessTransport transport = new InProcessTransport();
  private final Swarm swarm =
      Swarm.on(transport).namespace("tests").timing(ProtocolTiming.SWARM.scaled(0.1));
  private final List<SwarmDrone> drones = new ArrayList<>();
  @TempDir Path folder;

  private static TestBundle nothing(String test) throws TestNotFoundException {
    throw new TestNotFoundException("this drone has no test");
  }

  private void drone(String name) throws IOException {
    drones.add(Orca.drone(InlineRunTest::nothing, swarm).name(name).acceptInline().start());
  }

  @AfterEach
  void endDrones() throws InterruptedException {
    drones.forEach(SwarmDrone::close);
    for (SwarmDrone drone : drones) {
      drone.await();
    }
    transport.close();
  }

  @Test
  void runsTestOfMaximumSizeOnEveryDrone() throws Exception {
    InlineBundle bundle = Packed.shop(folder, 15_000_000);
    drone("a");
    drone("b");
    for (int run = 1; run <= 2; run++) {
      RunReport report =
          Orca.test(bundle).on(swarm).drones(2).maxLag(Duration.ofHours(1)).start().await();
      assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
      assertThat(report.drones()).extracting(DroneResult::name).containsExactly("a", "b");
      assertThat(report.totals().succeeded()).isEqualTo(20);
      assertThat(report.info().test()).isEqualTo(bundle.address().toString());
      assertThat(report.info().lock())
          .contains(new LockedFile("Shop.jar", Sha256.hex(bundle.content())))
          .extracting(LockedFile::name)
          .containsExactly("Shop.jar", "000-one.jar", "001-two.jar");
    }
  }

  @Test
  void reportsDroneThatRejectsInlineTests() throws Exception {
    InlineBundle bundle = Packed.shop(folder, 1);
    drones.add(Orca.drone(InlineRunTest::nothing, swarm).name("a").start());
    Swarm hasty = swarm.timing(swarm.timing().withQuorumWithin(Duration.ofSeconds(3)));
    RunReport report = Orca.test(bundle).on(hasty).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NO_QUORUM);
    assertThat(report.reasons().toString()).contains("a refused: this drone has no test");
  }
}
