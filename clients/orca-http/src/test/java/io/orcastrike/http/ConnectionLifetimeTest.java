package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ConnectionLifetimeTest {
  private final Target target;
  private final Set<Integer> clientPorts = ConcurrentHashMap.newKeySet();
  private final ExecutorService users = Executors.newVirtualThreadPerTaskExecutor();

  ConnectionLifetimeTest() throws IOException {
    target = new Target();
    target.on(
        "/orders",
        exchange -> {
          clientPorts.add(exchange.getRemoteAddress().getPort());
          Target.answer(exchange, 200, "placed");
        });
  }

  @AfterEach
  void close() {
    users.shutdownNow();
    target.close();
  }

  @Test
  void keepsAConnectionWithinItsLifetime() throws Exception {
    try (Http http = open(1, Duration.ofDays(1))) {
      post(http, "/orders");
      post(http, "/orders");
    }

    assertThat(clientPorts).hasSize(1);
  }

  @Test
  void replacesBusyConnectionsWithoutFailingOrRepeatingARequest() throws Exception {
    int sent = 0;
    try (Http http = open(2, Duration.ofMillis(5))) {
      Callable<Integer> user =
          () -> {
            int orders = 0;
            for (; clientPorts.size() < 20; orders++) {
              post(http, "/orders");
            }
            return orders;
          };
      for (Future<Integer> orders : users.invokeAll(Collections.nCopies(8, user))) {
        sent += orders.get();
      }
    }

    assertThat(target.asked()).hasSize(sent);
  }

  @Test
  void finishesARequestThatOutlivesItsConnection() throws Exception {
    CompletableFuture<Void> arrived = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    target.on(
        "/slow",
        exchange -> {
          arrived.complete(null);
          released.join();
          Target.answer(exchange, 200, "late");
        });
    try (Http http = open(2, Duration.ofMillis(1))) {
      Future<String> slow = users.submit(() -> post(http, "/slow"));
      arrived.get();
      while (clientPorts.size() < 5) {
        post(http, "/orders");
      }
      released.complete(null);

      assertThat(slow.get()).isEqualTo("late");
    } finally {
      released.complete(null);
    }
  }

  @Test
  void rejectsALifetimeOfZero() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> open(1, Duration.ZERO))
        .withMessageContaining("connectionLifetime must be 1 ms to 1 day");
  }

  private Http open(int connections, Duration lifetime) {
    return Protocol.to(target.url())
        .sharedConnections(connections)
        .connectionLifetime(lifetime)
        .open();
  }

  private static String post(Http http, String path) throws Exception {
    try (FakeIteration it = new FakeIteration()) {
      return http.user(it).request().json("{}").post(path).text();
    }
  }
}
