package io.orcastrike.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Replies;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.Orca;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests orca-api's {@link Replies}, which needs this module's fakes. */
@Timeout(60)
class RepliesTest {
  private static final Duration LONG = Duration.ofHours(1);
  private static final Duration SHORT = Duration.ofMillis(20);

  private final FakeDrone drone = new FakeDrone();
  private final FakeIteration it = new FakeIteration();
  private final Replies<String, String> replies = new Replies<>(drone, "replies");

  /** Has finished sending before it waits, however busy the machine is. */
  private final Replies<String, String> direct = new Replies<>(drone, "replies", Runnable::run);

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  @AfterEach
  void stopThreads() {
    threads.shutdownNow();
  }

  @Test
  void timesFromBeforeSendingUntilDelivery() throws Exception {
    Duration before = Duration.ofMillis(20);
    Duration after = Duration.ofMillis(50);
    AtomicLong total = new AtomicLong();
    Iteration.Action send =
        () -> {
          Thread.sleep(before);
          replies.deliver("a", "yes");
          Thread.sleep(after);
        };
    Scenario.Body body =
        real -> {
          long begin = System.nanoTime();
          replies.await(real, "order", "a", LONG, send);
          total.set(System.nanoTime() - begin);
        };
    Plan plan =
        Plan.named("orders").load("one", LoadProfile.iterations(1)).scenario("buy", body).build();

    RunReport report = Orca.test(() -> parameters -> plan).start().await();

    Duration untilDelivery = Duration.ofNanos(total.get()).minus(after.dividedBy(2));
    OrcaAssertions.assertThat(report).step("order").max().isBetween(before, untilDelivery);
  }

  @Test
  void keepsReplyThatOvertakesItsKey() throws Exception {
    Callable<String> send =
        () -> {
          replies.deliver("stranger", "no");
          replies.deliver("id", "first");
          replies.deliver("id", "second");
          return "id";
        };

    assertThat(replies.await(it, "order", LONG, send)).isEqualTo("first");
    assertThat(drone.counters()).isEqualTo(Map.of("replies duplicate", 1L, "replies unknown", 1L));
  }

  @Test
  void countsLateDuplicateAndUnknownRepliesApart() throws Exception {
    assertThatThrownBy(() -> direct.await(it, "order", "a", SHORT, () -> {}))
        .isInstanceOf(TimeoutException.class)
        .hasMessageStartingWith("no reply with key a in replies within 20 ms");
    for (String key : new String[] {"a", "a", "a", "b", "c", null}) {
      direct.deliver(key, "old");
    }

    assertThat(it.failedSteps()).containsExactly("order");
    assertThat(drone.counters())
        .isEqualTo(Map.of("replies late", 1L, "replies duplicate", 2L, "replies unknown", 3L));
    assertThat(direct.await(it, "order", "a", LONG, () -> direct.deliver("a", "new")))
        .isEqualTo("new");
  }

  @Test
  void rejectsReplyAfterTimeoutThoughWaiterHasNotWoken() {
    Iteration.Action send =
        () -> {
          Thread.sleep(SHORT.multipliedBy(2));
          direct.deliver("a", "yes");
        };

    assertThatThrownBy(() -> direct.await(it, "order", "a", SHORT, send))
        .isInstanceOf(TimeoutException.class);
    assertThat(drone.counters()).isEqualTo(Map.of("replies late", 1L));
  }

  @Test
  void timesOutWhileSendingBlocks() {
    assertThatThrownBy(() -> replies.await(it, "order", "a", SHORT, new CountDownLatch(1)::await))
        .isInstanceOf(TimeoutException.class)
        .hasMessageStartingWith("sending the request for replies did not finish within 20 ms");
  }

  @Test
  void neverSendsRequestThatTimedOutInQueue() {
    List<Runnable> queue = new ArrayList<>();
    List<String> sent = new ArrayList<>();
    var queued = new Replies<String, String>(drone, "replies", queue::add);

    assertThatThrownBy(() -> queued.await(it, "order", "a", SHORT, () -> sent.add("a")))
        .isInstanceOf(TimeoutException.class);
    queue.forEach(Runnable::run);
    assertThat(sent).isEmpty();
  }

  @Test
  void failsWithCauseOfFailedSending() {
    IOException refused = new IOException("refused");
    Iteration.Action throwing =
        () -> {
          throw refused;
        };

    assertThatThrownBy(() -> replies.await(it, "order", "a", LONG, throwing)).isSameAs(refused);
    assertThatThrownBy(
            () -> replies.await(it, "order", "a", LONG, () -> replies.fail("a", refused)))
        .hasMessage("cannot send the request with key a")
        .hasCause(refused);
  }

  @Test
  void rejectsKeyInUseAndKeepsFirstWaiter() throws Exception {
    Future<String> first = waitFor("a");

    assertThatThrownBy(() -> replies.await(it, "order", "a", LONG, () -> {}))
        .hasMessageContaining("another iteration is waiting for key a");
    assertThatThrownBy(() -> replies.await(it, "order", LONG, () -> "a"))
        .hasMessageContaining("another iteration is waiting for key a");
    replies.deliver("a", "yes");
    assertThat(first.get()).isEqualTo("yes");
  }

  @Test
  void deadListenerFailsPresentAndFutureWaits() throws Exception {
    Future<String> present = waitFor("a");
    IOException reset = new IOException("connection reset");
    Callable<String> stuck =
        () -> {
          replies.failAll(reset);
          new CountDownLatch(1).await();
          return "b";
        };

    assertThatThrownBy(() -> replies.await(it, "order", LONG, stuck)).hasCause(reset);
    assertThatThrownBy(present::get).hasRootCause(reset);
    replies.close();
    assertThatThrownBy(() -> replies.await(it, "order", "c", LONG, () -> {}))
        .hasMessage("cannot receive replies")
        .hasCause(reset);
  }

  @Test
  void closingEndsWaits() throws Exception {
    Future<String> open = waitFor("a");
    replies.close();

    assertThatThrownBy(open::get).hasRootCauseMessage("the replies were closed");
  }

  @Test
  void interruptEndsWaitAndSending() throws Exception {
    Thread user = Thread.currentThread();
    CountDownLatch ended = new CountDownLatch(1);
    Iteration.Action send =
        () -> {
          try {
            user.interrupt();
            new CountDownLatch(1).await();
          } finally {
            ended.countDown();
          }
        };

    assertThatThrownBy(() -> replies.await(it, "order", "a", LONG, send))
        .isInstanceOf(InterruptedException.class);
    ended.await();
    replies.deliver("a", "yes");
    assertThat(drone.counters()).isEqualTo(Map.of("replies late", 1L));
  }

  @Test
  void boundsEarlyRepliesAndRememberedKeys() throws Exception {
    Callable<String> flood =
        () -> {
          for (int i = 0; i < 10_005; i++) {
            direct.deliver("early " + i, "");
          }
          assertThat(drone.counters()).isEqualTo(Map.of("replies unknown", 5L));
          return "early 5";
        };
    direct.await(it, "order", LONG, flood);
    for (int i = 0; i < 10_000; i++) {
      String key = "key " + i;
      direct.await(it, "order", key, LONG, () -> direct.deliver(key, ""));
    }
    direct.deliver("early 5", "forgotten");
    direct.deliver("key 0", "remembered");

    assertThat(drone.counters())
        .isEqualTo(Map.of("replies unknown", 10_005L, "replies duplicate", 1L));
  }

  @Test
  void rejectsInvalidArguments() {
    var ofBytes = new Replies<byte[], String>(drone, "replies");

    assertThatThrownBy(() -> ofBytes.await(it, "order", new byte[1], LONG, () -> {}))
        .hasMessage("key must be a value such as a string, was an array");
    assertThatThrownBy(() -> replies.await(it, "order", LONG, () -> null))
        .hasMessageEndingWith("was null");
    assertThatThrownBy(() -> replies.await(it, "order", "a", Duration.ZERO, () -> {}))
        .hasMessageStartingWith("timeout must be positive");
  }

  @Test
  void accountsForEveryReplyWhenDeliveriesRaceWithTimeouts() throws Exception {
    Random random = new Random(40);
    List<Future<Boolean>> waits = new ArrayList<>();
    int delivered = 0;
    try (ExecutorService listener = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 3_000; i++) {
        String key = "key " + i;
        int copies = 1 + random.nextInt(2);
        boolean isKeyKnown = random.nextBoolean();
        Duration timeout =
            random.nextBoolean() ? LONG : Duration.ofNanos(1 + random.nextInt(99_999));
        Callable<String> send =
            () -> {
              for (int copy = 0; copy < copies; copy++) {
                listener.execute(() -> direct.deliver(key, key));
              }
              return key;
            };
        delivered += copies;
        waits.add(threads.submit(() -> isAnswered(key, isKeyKnown, timeout, send)));
      }
      threads.close();
    }

    long late = waits.stream().filter(wait -> !wait.resultNow()).count();
    assertThat(drone.counters().getOrDefault("replies late", 0L)).isEqualTo(late);
    assertThat(drone.counters())
        .containsEntry("replies duplicate", (long) delivered - waits.size())
        .doesNotContainKey("replies unknown");
  }

  private boolean isAnswered(
      String key, boolean isKeyKnown, Duration timeout, Callable<String> send) throws Exception {
    try (FakeIteration own = new FakeIteration()) {
      String reply =
          isKeyKnown
              ? direct.await(own, "order", key, timeout, send::call)
              : direct.await(own, "order", timeout, send);
      assertThat(reply).isEqualTo(key);
      return true;
    } catch (TimeoutException e) {
      return false;
    }
  }

  private Future<String> waitFor(String key) throws InterruptedException {
    CountDownLatch sent = new CountDownLatch(1);
    Future<String> reply =
        threads.submit(
            () -> replies.await(new FakeIteration(), "order", key, LONG, sent::countDown));
    sent.await();
    return reply;
  }
}
