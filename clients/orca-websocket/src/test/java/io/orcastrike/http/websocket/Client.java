package io.orcastrike.http.websocket;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.http.Http;
import io.orcastrike.http.HttpUser;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** One user with its clients. */
final class Client implements AutoCloseable {
  final FakeDrone drone = new FakeDrone();
  final FakeIteration iteration = new FakeIteration();
  final Http http;
  final HttpUser user;
  final WebSockets sockets;

  Client(String url, WebSockets.Builder builder) {
    http = Http.to(url).connectionsPerUser(6).trustAll().withoutPhases().open(drone);
    user = http.user(iteration);
    sockets = builder.open(drone);
  }

  Client(String url) {
    this(url, WebSockets.builder());
  }

  WebSocket open(String path) throws Exception {
    return sockets.open(user, path);
  }

  Duration took(String step) {
    return iteration.events().stream()
        .flatMap(each -> each instanceof IterationEvent.Step ended ? Stream.of(ended) : null)
        .filter(ended -> ended.name().equals(step))
        .findFirst()
        .orElseThrow()
        .duration();
  }

  List<String> transcript() {
    List<String> exchanges =
        iteration.events().stream()
            .flatMap(each -> each instanceof IterationEvent.Exchange one ? Stream.of(one) : null)
            .map(exchange -> exchange.text().get())
            .toList();
    assertThat(exchanges).isNotEmpty();
    return exchanges;
  }

  /** Waits until a socket has ended, without telling the test why. */
  static void awaitEnd(WebSocket socket) throws Exception {
    try (var cursor = socket.connection().state.buffer().cursor()) {
      cursor.take(_ -> false, System.nanoTime() + ofSeconds(30).toNanos());
    }
  }

  @Override
  public void close() {
    sockets.close();
    iteration.close();
    http.close();
  }
}
