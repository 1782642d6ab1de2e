package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.orcastrike.testkit.FakeIteration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who owns connections, and who waits for one. */
@Timeout(30)
class ConnectionUseTest {
  @Test
  void usersShareDroneConnections() throws Exception {
    try (Target target = new Target();
        Http http = Protocol.to(target.url()).sharedConnections(1).open()) {
      for (int i = 0; i < 3; i++) {
        try (FakeIteration it = new FakeIteration(i)) {
          http.user(it).get("/");
        }
      }

      assertThat(target.asked()).extracting(Target.Asked::from).containsOnly(target.last().from());
    }
  }

  @Test
  void keepsPerUserConnectionUntilUserEnds() throws Exception {
    assumeFalse(Protocol.HTTP2, "see Http2StreamsTest");
    try (Target target = new Target();
        Http http = Protocol.to(target.url()).connectionsPerUser(1).open()) {
      try (FakeIteration one = new FakeIteration();
          FakeIteration other = new FakeIteration()) {
        for (FakeIteration it : List.of(one, other, one, other)) {
          http.user(it).get("/");
        }
        List<Integer> from = target.asked().stream().map(Target.Asked::from).toList();

        assertThat(from.get(0)).isEqualTo(from.get(2)).isNotEqualTo(from.get(1));
        assertThat(from.get(1)).isEqualTo(from.get(3));
        assertThat(http.client().wire().openConnections()).isEqualTo(2);
      }
      assertThat(http.client().wire().openConnections()).isZero();
    }
  }

  @Test
  void opensConnectionPerRequestWithoutKeepAlive() throws Exception {
    try (Target target = new Target();
        Http without = Protocol.to(target.url()).sharedConnections(1).withoutKeepAlive().open();
        Http with = Protocol.to(target.url()).sharedConnections(1).open();
        FakeIteration it = new FakeIteration()) {
      for (int i = 0; i < 5; i++) {
        without.user(it).get("/");
        with.user(it).request().header("Connection", "close").get("/");
        assertThat(
                without.client().wire().openConnections() + with.client().wire().openConnections())
            .isZero();
      }

      assertThat(target.asked()).extracting(Target.Asked::from).doesNotHaveDuplicates();
      assertThat(target.asked())
          .allSatisfy(
              asked ->
                  assertThat(asked.header("Connection"))
                      .isEqualTo(Protocol.HTTP2 ? null : "close"));
    }
  }

  @Test
  void sendsRequestsOfOneUserInParallel() throws Exception {
    try (Target target = new Target();
        Http http = Protocol.to(target.url()).connectionsPerUser(6).open();
        FakeIteration it = new FakeIteration()) {
      target.on(
          "/image",
          exchange -> {
            String name = exchange.getRequestURI().getQuery();
            Target.answer(exchange, 200, "", "Set-Cookie", name + "=1; Path=/");
          });
      HttpUser user = http.user(it);
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        List<Future<Response>> images = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
          int name = i % 20;
          images.add(threads.submit(() -> user.step("image").get("/image?c{n}", name)));
        }
        for (Future<Response> image : images) {
          assertThat(image.get().status()).isEqualTo(200);
        }
      }
      user.get("/");

      assertThat(it.steps()).filteredOn("image"::equals).hasSize(200);
      assertThat(target.asked().stream().map(Target.Asked::from).distinct()).hasSizeBetween(1, 6);
      assertThat(target.last().header("Cookie").split("; ")).hasSize(20).doesNotHaveDuplicates();
    }
  }

  @Test
  void includesConnectionWaitInStep() throws Exception {
    assumeFalse(Protocol.HTTP2, "see Http2StreamsTest");
    CountDownLatch go = new CountDownLatch(1);
    CyclicBarrier arrived = new CyclicBarrier(2);
    try (Target target = new Target();
        Http http = Protocol.to(target.url()).sharedConnections(1).open();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        FakeIteration one = new FakeIteration();
        FakeIteration other = new FakeIteration()) {
      target.on(
          "/held",
          exchange -> {
            try {
              arrived.await(30, TimeUnit.SECONDS);
              go.await();
            } catch (Exception e) {
              throw new IllegalStateException(e);
            }
            Target.answer(exchange, 200, "held");
          });
      Future<Response> held = threads.submit(() -> http.user(one).get("/held"));
      arrived.await(30, TimeUnit.SECONDS);
      Thread waiting = Thread.ofVirtual().unstarted(() -> assertThat(get(http, other)).isNotNull());
      waiting.start();
      while (waiting.getState() != Thread.State.WAITING
          && waiting.getState() != Thread.State.TIMED_WAITING) {
        Thread.onSpinWait();
      }
      go.countDown();
      waiting.join();

      assertThat(held.get().text()).isEqualTo("held");
      assertThat(one.steps()).doesNotContain("GET /held > pool wait");
      assertThat(other.steps()).startsWith("GET /", "GET / > pool wait");
      assertThat(http.client().wire().openConnections()).isEqualTo(1);
    }
  }

  private static Response get(Http http, FakeIteration it) {
    try {
      return http.user(it).get("/");
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
