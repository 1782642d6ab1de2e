package io.orcastrike.core.internal.drone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.engine.InFlight;
import io.orcastrike.core.internal.engine.User;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
@Tag("slow")
class CleanupTest {
  private static final LoadTest TEST =
      _ -> {
        throw new UnsupportedOperationException();
      };

  /** A call counts its limit in steps of 100 ms, and a freeze costs it only one of them. */
  private static final Duration SHORT = Duration.ofMillis(500);

  private static final Duration LONG = Duration.ofSeconds(20);

  private final List<String> closed = new CopyOnWriteArrayList<>();
  private Cleanup cleanup = within(LONG, LONG);

  /** Equal to any other of its name. */
  private record Client(String name, List<String> closed) implements AutoCloseable {
    @Override
    public void close() {
      closed.add(name);
    }
  }

  private Cleanup within(Duration limit, Duration limitForAll) {
    return of(TEST, limit, limitForAll, LONG);
  }

  private Cleanup of(LoadTest test, Duration limit, Duration limitForAll, Duration afterNormalEnd) {
    return new Cleanup(
        test,
        getClass().getClassLoader(),
        text -> text.replace("sesame", "***"),
        limit,
        limitForAll,
        afterNormalEnd);
  }

  /** Returns a test whose cleanup does something, and then hangs. */
  private static LoadTest hangingAfter(Runnable action) {
    return new LoadTest() {
      @Override
      public Plan plan(Parameters parameters) {
        return TEST.plan(parameters);
      }

      @Override
      public void cleanup() throws InterruptedException {
        action.run();
        new CountDownLatch(1).await();
      }
    };
  }

  private Client open(String name) {
    return cleanup.resources().add(new Client(name, closed));
  }

  @Test
  void closesEachObjectOnceNewestFirst() throws Exception {
    Client first = open("a");
    open("b");
    open("a");
    assertThat(cleanup.resources().add(first)).isSameAs(first);

    assertThat(cleanup.run()).isEmpty();
    assertThat(cleanup.run()).isEmpty();
    assertThat(closed).containsExactly("a", "b", "a");
  }

  @Test
  void goesOnAfterFailuresAndListsTheFirst() throws Exception {
    open("a");
    for (int i = 0; i < 5; i++) {
      String message = "sesame " + i;
      cleanup
          .resources()
          .add(
              () -> {
                throw new IOException(message);
              });
    }

    assertThat(cleanup.run())
        .hasSize(4)
        .startsWith("closing a resource of CleanupTest failed: IOException: *** 4")
        .endsWith("closing 2 more resources failed");
    assertThat(closed).containsExactly("a");
  }

  @Test
  void givesCleanupTheLongerLimitAfterNormalEnd() throws Exception {
    cleanup = of(hangingAfter(() -> {}), Duration.ZERO, LONG, SHORT);
    cleanup.endedNormally();

    assertThat(cleanup.run()).singleElement().asString().contains("did not return within 500 ms");
  }

  @Test
  void givesCleanupTheShortLimitAfterAnyOtherEnd() throws Exception {
    cleanup = of(hangingAfter(() -> {}), SHORT, LONG, Duration.ofHours(1));

    assertThat(cleanup.run()).singleElement().asString().contains("did not return within 500 ms");
  }

  @Test
  void restoresTheShortLimitWhenRunIsStoppedDuringCleanup() throws Exception {
    cleanup = of(hangingAfter(() -> cleanup.hurry()), SHORT, LONG, Duration.ofHours(1));
    cleanup.endedNormally();
    open("a");

    assertThat(cleanup.run()).singleElement().asString().contains("when the run was stopped");
    assertThat(closed).containsExactly("a");
  }

  @Test
  void goesOnAfterResourceThatIgnoresInterrupts() throws Exception {
    cleanup = within(SHORT, LONG);
    Semaphore stuck = new Semaphore(0);
    open("a");
    cleanup.resources().add(stuck::acquireUninterruptibly);

    assertThat(cleanup.run()).singleElement().asString().contains("did not return within 500 ms");
    assertThat(closed).containsExactly("a");
    stuck.release();
  }

  @Test
  void stopsWaitingForManyHangingResources() throws Exception {
    cleanup = within(SHORT, SHORT.multipliedBy(2));
    CountDownLatch stuck = new CountDownLatch(1);
    CountDownLatch last = new CountDownLatch(1);
    cleanup.resources().add(last::countDown);
    for (int i = 0; i < 100; i++) {
      cleanup.resources().add(stuck::await);
    }

    assertThat(cleanup.run()).first().asString().startsWith("resources were not closed within");
    stuck.countDown();
    last.await();
  }

  @Test
  void interruptsUserWhoseStateHangs() throws Exception {
    cleanup = within(SHORT, LONG);
    InFlight users = new InFlight();
    User user = new User(0);
    CountDownLatch closing = new CountDownLatch(1);
    AutoCloseable hanging =
        () -> {
          closing.countDown();
          new CountDownLatch(1).await();
        };
    user.keep("hanging", () -> hanging);
    users.enter(user);
    Thread leaving = Thread.startVirtualThread(() -> users.leave(user));
    closing.await();
    cleanup.awaits(List.of(users));
    open("a");

    assertThat(cleanup.run())
        .containsExactly("closing the state of 1 user failed: did not finish within 500 ms");
    assertThat(closed).containsExactly("a");
    leaving.join();
  }

  @Test
  void closesAndRejectsResourceThatComesTooLate() throws Exception {
    cleanup.run();

    assertThatThrownBy(() -> open("late")).hasMessageContaining("the run has ended");
    assertThat(closed).containsExactly("late");
  }

  @Test
  void closesAndRejectsResourceBeyondTheLimit() {
    for (int i = 0; i < 10_000; i++) {
      open("kept");
    }

    assertThatThrownBy(() -> open("more")).hasMessageContainingAll("10,000", "userState");
    assertThat(closed).containsExactly("more");
  }
}
