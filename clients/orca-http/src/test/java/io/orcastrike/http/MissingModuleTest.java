package io.orcastrike.http;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.result.RunReport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MissingModuleTest {
  @Test
  void droneWithoutHttp2RefusesTheRunAndNamesTheDependency() throws Exception {
    assumeFalse(Protocol.HTTP2);
    LoadTest test =
        new LoadTest() {
          @Override
          public Plan plan(Parameters parameters) {
            return Plan.named("h2").load("once", iterations(1)).scenario("none", _ -> {}).build();
          }

          @Override
          public void prepare(DroneContext drone) {
            Http.to("http://127.0.0.1:1").http2().sharedConnections(1).open(drone);
          }
        };

    RunReport report = Orca.test(() -> test).clock(new FreezeProofClock()).start().await();

    assertThat(report.iterationTotals().started()).isZero();
    assertThat(report.reasons().toString()).contains("io.orcastrike:orca-http2");
  }
}
