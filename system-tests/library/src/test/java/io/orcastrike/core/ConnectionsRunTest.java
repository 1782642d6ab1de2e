package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ConnectionRecorder;
import io.orcastrike.result.ConnectionResult.Reason;
import io.orcastrike.result.IterationEvent.Connection;
import io.orcastrike.result.IterationEvent.Connection.State;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.ConnectionResultData;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@Tag("slow")
class ConnectionsRunTest {
  @Test
  void failsForLossesAfterLastIteration() throws Exception {
    Script script =
        new Script()
            .load(
                iterations(3),
                it -> {
                  ConnectionRecorder connection = ClientIteration.of(it).opened("mqtt");
                  AutoCloseable goodbye = () -> connection.lost("no answer");
                  it.userState(it.number(), () -> goodbye);
                });

    RunReport report = script.run().start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.connections())
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("meanOpen")
        .containsExactly(
            new ConnectionResultData(
                "scenario",
                "mqtt",
                3,
                0,
                3,
                OptionalDouble.empty(),
                List.of(new Reason(true, "no answer", 3))));
  }

  @Test
  void debugRunEndsHoldAndListsLoss() throws Exception {
    Script script =
        new Script()
            .load(
                users(1).hold(ofHours(1)),
                it -> {
                  ClientIteration.of(it).opened("mqtt").lost("reset");
                  ClientIteration.of(it)
                      .pauseUntil(ClientIteration.of(it).loadEnd().toCompletableFuture());
                });

    assertThat(DebugRun.of(script.run()).results().getFirst().events())
        .contains(new Connection("mqtt", State.LOST, "reset"));
  }
}
