package io.orcastrike.core.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.config.SteeringCommand;
import io.orcastrike.core.config.SteeringResponse;
import io.orcastrike.result.SteeringEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SteeringQueueTest {
  private final SteeringQueue queue = new SteeringQueue();
  private final List<SteeringEvent> listed = new ArrayList<>();

  @Test
  void stillStopsRunAfterTooManyCommands() throws Exception {
    for (int i = 0; i < 1_000; i++) {
      ask(new SteeringCommand.Rate(2));
    }

    assertThat(ask(new SteeringCommand.Rate(1)).text()).startsWith("too many commands");
    assertThat(ask(new SteeringCommand.Stop()).accepted()).isTrue();
    assertThat(listed).hasSize(1_000);
  }

  @Test
  void tellsWhetherStopWaits() throws Exception {
    assertThat(queue.hasStop()).isFalse();
    FutureTask<SteeringResponse> response =
        new FutureTask<>(() -> queue.ask(new SteeringCommand.Stop(), "test"));
    Thread.ofVirtual().start(response);
    while (!queue.hasStop() && !response.isDone()) {
      Thread.yield();
    }

    assertThat(queue.hasStop()).isTrue();
    queue.close();
    assertThat(queue.hasStop()).isFalse();
  }

  private SteeringResponse ask(SteeringCommand command) throws Exception {
    FutureTask<SteeringResponse> response = new FutureTask<>(() -> queue.ask(command, "test"));
    Thread.ofVirtual().start(response);
    while (!response.isDone()) {
      queue.apply(0, request -> SteeringResponse.yes("done"), listed::add).forEach(Runnable::run);
      Thread.yield();
    }
    return response.get();
  }
}
