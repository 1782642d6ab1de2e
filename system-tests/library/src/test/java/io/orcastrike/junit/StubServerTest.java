package io.orcastrike.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.fixtures.ManualClock;
import io.orcastrike.fixtures.StubClient;
import io.orcastrike.fixtures.StubScript;
import io.orcastrike.fixtures.StubServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StubServerTest {

  @Test
  void followsScriptAndLogsRequests() throws Exception {
    StubScript script =
        (number, _) ->
            switch ((int) number) {
              case 0 -> StubScript.Reply.after(Duration.ofMillis(30));
              case 1 -> new StubScript.Reply(Duration.ZERO, StubScript.Kind.FAILURE);
              default -> new StubScript.Reply(Duration.ZERO, StubScript.Kind.HANG_UP);
            };
    try (StubServer server = StubServer.start(script);
        StubClient client = new StubClient(server)) {
      client.call();
      assertThatThrownBy(client::call).isInstanceOf(IOException.class).hasMessageContaining("fail");
      assertThatThrownBy(client::call).isInstanceOf(IOException.class);

      List<StubServer.Request> log = server.log();
      assertThat(log).extracting(StubServer.Request::path).containsExactly("/0", "/1", "/2");
      assertThat(Truth.serverNanos(log.subList(0, 1))[0]).isGreaterThanOrEqualTo(30_000_000);
      assertThat(log.get(1).repliedNanos()).isPresent();
      assertThat(log.get(2).repliedNanos()).isEmpty();
      assertThat(client.calls()).hasSize(1);
      StubClient.Call call = client.calls().get(0);
      assertThat(call.beginNanos()).isLessThan(log.get(0).arrivedNanos());
      assertThat(call.endNanos()).isGreaterThan(log.get(0).repliedNanos().orElseThrow());
    }
  }

  @Test
  void holdsAllRepliesUntilStallEnds() throws Exception {
    Duration end = Duration.ofMillis(300);
    StubScript script = StubScript.after(Duration.ZERO).stalling(Duration.ZERO, end);
    ManualClock clock = new ManualClock();
    try (StubServer server = StubServer.start(script, clock);
        StubClient client = new StubClient(server);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> calls =
          List.of(threads.submit(() -> call(client)), threads.submit(() -> call(client)));
      server.awaitRequests(2);
      clock.advance(end);
      for (Future<?> call : calls) {
        call.get();
      }
      client.call();

      assertThat(Truth.serverNanos(server.log())).containsExactly(0, end.toNanos(), end.toNanos());
    }
  }

  @Test
  void servesHttp() throws Exception {
    try (StubServer server = StubServer.start(StubScript.after(Duration.ZERO));
        HttpClient client = HttpClient.newHttpClient()) {
      URI uri = URI.create(server.address() + "/catalog");
      for (int i = 0; i < 2; i++) {
        var response = client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("ok");
      }
      assertThat(server.log()).extracting(StubServer.Request::path).containsOnly("/catalog");
    }
  }

  private static void call(StubClient client) {
    try {
      client.call();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
