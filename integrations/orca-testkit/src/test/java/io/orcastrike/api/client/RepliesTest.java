package io.orcastrike.api.client;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.internal.WaitTimeoutException;
import io.orcastrike.core.Orca;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import io.orcastrike.testkit.OrcaAssertions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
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

  /** Advances by a nanosecond with each reading, and otherwise only when a test says so. */
  private final AtomicLong nanos = new AtomicLong();

  /** Has finished sending before it waits, however busy the machine is. */
  private final Replies<String, String> direct = sendingWith(Runnable::run);

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  private Replies<String, String> sendingWith(Executor sender) {
    return new Replies<>(drone, "replies", sender, nanos::incrementAndGet);
  }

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
    Scenario body =
        real -> {
          long begin = System.nanoTime();
          replies.step(real, "order").after(send).await("a");
          total.set(System.nanoTime() - begin);
        };
    Plan plan =
        Plan.named("orders").load("one", LoadProfile.iterations(1)).scenario("buy", body).build();

    RunReport report = Orca.test(() -> _ -> plan).maxLag(LONG).start().await();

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

    assertThat(replies.step(it, "order").awaitReplyTo(send)).isEqualTo("first");
    assertThat(drone.counters())
        .isEqualTo(Map.of("replies duplicate", 1L, "duplicate replies", 1L, "replies unknown", 1L));
  }

  @Test
  void countsLateDuplicateAndUnknownRepliesApart() throws Exception {
    assertThat(timeoutAfter(() -> {}))
        .isInstanceOf(WaitTimeoutException.class)
        .hasMessageStartingWith("no reply with key a in replies within 20 ms");
    for (String key : new String[] {"a", "a", "a", "b", "c", null}) {
      direct.deliver(key, "old");
    }

    assertThat(it.failedSteps()).containsExactly("order");
    assertThat(drone.counters())
        .isEqualTo(
            Map.of(
                "replies late",
                1L,
                "replies duplicate",
                2L,
                "duplicate replies",
                2L,
                "replies unknown",
                3L));
    assertThat(direct.step(it, "order").after(() -> direct.deliver("a", "new")).await("a"))
        .isEqualTo("new");
  }

  @Test
  void rejectsReplyAfterTimeoutThoughWaiterHasNotWoken() {
    Iteration.Action send =
        () -> {
          nanos.addAndGet(SHORT.toNanos());
          direct.deliver("a", "yes");
        };

    assertThatThrownBy(() -> direct.step(it, "order").timeout(SHORT).after(send).await("a"))
        .isInstanceOf(TimeoutException.class);
    assertThat(drone.counters()).isEqualTo(Map.of("replies late", 1L));
  }

  @Test
  void timesOutWhileSendingBlocks() {
    CountDownLatch begun = new CountDownLatch(1);
    Executor prompt =
        task -> {
          threads.execute(task);
          assertThatCode(begun::await).doesNotThrowAnyException();
        };
    Iteration.Action stuck =
        () -> {
          begun.countDown();
          new CountDownLatch(1).await();
        };
    var blocked = sendingWith(prompt);

    assertThatThrownBy(() -> blocked.step(it, "order").timeout(SHORT).after(stuck).await("a"))
        .isInstanceOf(TimeoutException.class)
        .hasMessageStartingWith("sending the request for replies did not finish within 20 ms");
  }

  @Test
  void failsOnlyTheStepInWhichSendingBlocks() throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    Executor prompt =
        task -> {
          threads.execute(task);
          assertThatCode(begun::await).doesNotThrowAnyException();
        };
    Iteration.Action stuck =
        () -> {
          begun.countDown();
          new CountDownLatch(1).await();
        };
    var blocked = sendingWith(prompt);
    blocked.listenerFailed(new IOException("unrelated"));
    Scenario body =
        real ->
            blocked
                .step(real, "confirmed")
                .timeout(SHORT)
                .after(() -> real.step("order", stuck))
                .await("a");
    Plan plan =
        Plan.named("orders").load("one", LoadProfile.iterations(1)).scenario("buy", body).build();

    RunReport report = Orca.test(() -> _ -> plan).maxLag(LONG).start().await();

    assertThat(report.measured().count()).isEqualTo(1);
    assertThat(report.measured().step("order").timeouts()).isEqualTo(1);
    assertThat(report.errors())
        .singleElement()
        .matches(error -> error.message().contains("did not finish within 20 ms"));
  }

  @Test
  void namesSendersQueueIfRequestWasSentTooLate() {
    Executor behind =
        task -> {
          nanos.addAndGet(SHORT.toNanos() / 2);
          task.run();
        };
    var queued = sendingWith(behind);

    assertThatThrownBy(() -> queued.step(it, "order").timeout(SHORT).awaitReplyTo(() -> "a"))
        .hasMessageContaining("spent most of its 20 ms in the sender's own queue");
  }

  @Test
  void showsUnknownKeyThatArrivedDuringWait() {
    assertThat(timeoutAfter(() -> direct.deliver("b", "yes")))
        .hasMessageStartingWith(
            "no reply with key a in replies within 20 ms, but one arrived with key b;");
    assertThat(timeoutAfter(() -> direct.deliver(null, "yes")))
        .hasMessageContaining("but one arrived without a key;");
    assertThat(timeoutAfter(() -> {})).hasMessageNotContaining("arrived");
  }

  @Test
  void doesNotSuspectTheKeyOnceAReplyHasMatched() throws Exception {
    direct.step(it, "order").after(() -> direct.deliver("c", "yes")).await("c");

    assertThat(timeoutAfter(() -> direct.deliver("of another drone", "yes")))
        .hasMessageEndingWith("late or lost")
        .hasMessageNotContaining("check");
  }

  private TimeoutException timeoutAfter(Iteration.Action send) {
    return catchThrowableOfType(
        TimeoutException.class,
        () -> direct.step(it, "order").timeout(SHORT).after(send).await("a"));
  }

  @Test
  void neverSendsRequestThatTimedOutInQueue() {
    List<Runnable> queue = new ArrayList<>();
    List<String> sent = new ArrayList<>();
    var queued = sendingWith(queue::add);

    assertThatThrownBy(
            () -> queued.step(it, "order").timeout(SHORT).after(() -> sent.add("a")).await("a"))
        .isInstanceOf(TimeoutException.class)
        .hasMessageContaining("in the sender's own queue");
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

    assertThatThrownBy(() -> replies.step(it, "order").after(throwing).await("a"))
        .isSameAs(refused);
    assertThatThrownBy(
            () -> replies.step(it, "order").after(() -> replies.fail("a", refused)).await("a"))
        .hasMessage("cannot send the request with key a")
        .hasCause(refused);
  }

  @Test
  void rejectsKeyInUseAndKeepsFirstWaiter() throws Exception {
    Future<String> first = waitFor("a");

    assertThatThrownBy(() -> replies.step(it, "order").after(() -> {}).await("a"))
        .hasMessageContaining("another iteration is waiting for key a");
    assertThatThrownBy(() -> replies.step(it, "order").awaitReplyTo(() -> "a"))
        .hasMessageContaining("another iteration is waiting for key a");
    replies.deliver("a", "yes");
    assertThat(first.get()).isEqualTo("yes");
  }

  @Test
  void waitSurvivesReconnect() throws Exception {
    Future<String> present = waitFor("a");
    replies.listenerFailed(new IOException("connection reset"));
    replies.deliver("a", "yes");

    assertThat(present.get()).isEqualTo("yes");
  }

  @Test
  void blamesListenerForReplyLostBeforeReconnect() {
    IOException reset = new IOException("connection reset");
    Iteration.Action lost =
        () -> {
          direct.listenerFailed(reset);
          direct.deliver("b", "yes");
        };

    assertThat(timeoutAfter(lost)).hasCause(reset);
  }

  @Test
  void goesOnAfterListenerFailedAndBlamesItUntilReplyArrives() throws Exception {
    IOException reset = new IOException("connection reset");
    direct.listenerFailed(reset);

    assertThat(timeoutAfter(() -> {})).hasMessageEndingWith("listener failed").hasCause(reset);
    assertThat(direct.step(it, "order").after(() -> direct.deliver("b", "yes")).await("b"))
        .isEqualTo("yes");
    assertThat(timeoutAfter(() -> {})).hasNoCause();
  }

  @Test
  void closingEndsPresentAndFutureWaits() throws Exception {
    Future<String> open = waitFor("a");
    replies.close();

    assertThatThrownBy(open::get).hasMessageEndingWith("the replies were closed");
    assertThatThrownBy(() -> replies.step(it, "order").after(() -> {}).await("b"))
        .hasMessage("cannot receive replies: the replies were closed");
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

    assertThatThrownBy(() -> replies.step(it, "order").after(send).await("a"))
        .isInstanceOf(InterruptedException.class);
    ended.await();
    replies.deliver("a", "yes");
    assertThat(drone.counters()).isEqualTo(Map.of("replies late", 1L));
  }

  @Test
  void neverInterruptsThreadOfGivenExecutor() throws Exception {
    var pooled = new Replies<String, String>(drone, "replies", threads);
    CountDownLatch failed = new CountDownLatch(1);
    Iteration.Action send =
        () -> {
          pooled.fail("a", new IOException("connection reset"));
          failed.await();
          pooled.deliver("a", "yes");
        };

    assertThatThrownBy(() -> pooled.step(it, "order").after(send).await("a"))
        .hasMessage("cannot send the request with key a");
    failed.countDown();
    threads.close();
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
    direct.step(it, "order").awaitReplyTo(flood);
    for (int i = 0; i < 10_000; i++) {
      String key = "key " + i;
      direct.step(it, "order").after(() -> direct.deliver(key, "")).await(key);
    }
    direct.deliver("early 5", "forgotten");
    direct.deliver("key 0", "remembered");

    assertThat(drone.counters())
        .isEqualTo(
            Map.of("replies unknown", 10_005L, "replies duplicate", 1L, "duplicate replies", 1L));
  }

  @Test
  void rejectsInvalidArguments() {
    var ofBytes = new Replies<byte[], String>(drone, "replies");

    assertThatThrownBy(() -> ofBytes.step(it, "order").after(() -> {}).await(new byte[1]))
        .hasMessage("key must be a value such as a string, was an array");
    assertThatThrownBy(() -> replies.step(it, "order").awaitReplyTo(() -> null))
        .hasMessageEndingWith("was null");
    assertThatThrownBy(
            () -> replies.step(it, "order").timeout(Duration.ZERO).after(() -> {}).await("a"))
        .hasMessageStartingWith("timeout must be 1 ms to 1 day");
    assertThatThrownBy(() -> replies.step(it, "order").await("a"))
        .hasMessageEndingWith("send the request in after(...)");
  }

  @Test
  void accountsForEveryReplyWhenDeliveriesRaceWithTimeouts() throws Exception {
    var racing = new Replies<String, String>(drone, "replies", Runnable::run);
    Random random = new Random(40);
    List<Future<Boolean>> waits = new ArrayList<>();
    Queue<CompletableFuture<Void>> deliveries = new ConcurrentLinkedQueue<>();
    try (ExecutorService listener = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 3_000; i++) {
        String key = "key " + i;
        int copies = 1 + random.nextInt(2);
        boolean isKeyKnown = random.nextBoolean();
        Duration timeout = random.nextBoolean() ? LONG : Duration.ofMillis(1);
        Executor delayed =
            CompletableFuture.delayedExecutor(random.nextInt(2_000), MICROSECONDS, listener);
        Callable<String> send =
            () -> {
              for (int copy = 0; copy < copies; copy++) {
                deliveries.add(CompletableFuture.runAsync(() -> racing.deliver(key, key), delayed));
              }
              return key;
            };
        waits.add(threads.submit(() -> isAnswered(racing, key, isKeyKnown, timeout, send)));
      }
      threads.close();
      deliveries.forEach(CompletableFuture::join);
    }

    long late = waits.stream().filter(wait -> !wait.resultNow()).count();
    assertThat(drone.counters().getOrDefault("replies late", 0L)).isEqualTo(late);
    assertThat(drone.counters())
        .containsEntry("replies duplicate", (long) deliveries.size() - waits.size())
        .doesNotContainKey("replies unknown");
  }

  private boolean isAnswered(
      Replies<String, String> racing,
      String key,
      boolean isKeyKnown,
      Duration timeout,
      Callable<String> send)
      throws Exception {
    try (FakeIteration own = new FakeIteration()) {
      String reply =
          isKeyKnown
              ? racing.step(own, "order").timeout(timeout).after(send::call).await(key)
              : racing.step(own, "order").timeout(timeout).awaitReplyTo(send);
      assertThat(reply).isEqualTo(key);
      return true;
    } catch (TimeoutException _) {
      return false;
    }
  }

  private Future<String> waitFor(String key) throws InterruptedException {
    CountDownLatch sent = new CountDownLatch(1);
    Future<String> reply =
        threads.submit(
            () -> replies.step(new FakeIteration(), "order").after(sent::countDown).await(key));
    sent.await();
    return reply;
  }
}
