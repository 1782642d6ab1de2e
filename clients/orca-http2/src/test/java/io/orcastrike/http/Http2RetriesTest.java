package io.orcastrike.http;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.http.FrameServer.Script;
import io.orcastrike.result.RunReport;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A run warns of retries that hide a fault, and of no others. */
@Timeout(60)
class Http2RetriesTest {
  @Test
  void warnsIfManyConnectionsEndWithoutAnAnswer() throws Exception {
    assertThat(run(3, peer -> peer.socket.close()))
        .passed()
        .hasWarning("5 of 23 HTTP requests were retried");
  }

  @Test
  void resendsAndWarnsOfWhatAFailingServerHadNotAccepted() throws Exception {
    assertThat(run(1, peer -> peer.goAway(1, FrameServer.INTERNAL_ERROR, "")))
        .passed()
        .hasWarning("5 of 11 HTTP requests were retried");
  }

  @Test
  void doesNotWarnOfASmallShare() throws Exception {
    assertThat(run(20, peer -> peer.socket.close()).warnings())
        .noneMatch(warning -> warning.contains("retried"));
  }

  @Test
  void doesNotWarnOfGracefulRecycling() throws Exception {
    RunReport report = run(1, peer -> peer.goAway(1));

    assertThat(report).passed().counter("http retries").isEqualTo(5);
    assertThat(report.warnings()).noneMatch(warning -> warning.contains("retried"));
  }

  /** Uses six connections. Each answers some requests, and ends at the next one. */
  private static RunReport run(int answers, Script ending) throws Exception {
    Script script =
        peer -> {
          for (int i = 0; i < answers; i++) {
            peer.answer(peer.request().stream(), "");
          }
          peer.request();
          ending.run(peer);
        };
    try (FrameServer server = new FrameServer(script)) {
      return Orca.test(() -> visits(server, 6 * answers))
          .jvmWarmUp(JvmWarmUp.NONE)
          .maxLag(Duration.ofHours(1))
          .clock(new FreezeProofClock())
          .start()
          .await();
    }
  }

  private static LoadTest visits(FrameServer server, int count) {
    return new LoadTest() {
      private Http http;

      @Override
      public Plan plan(Parameters parameters) {
        return Plan.named("retries")
            .load("all", iterations(count).users(1))
            .scenario("visit", it -> http.user(it).get("/"))
            .build();
      }

      @Override
      public void prepare(DroneContext drone) {
        http = server.client().sharedConnections(1).open(drone);
      }
    };
  }
}
