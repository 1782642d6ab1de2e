package io.orcastrike.core.internal.engine;

import static io.orcastrike.core.internal.load.Bench.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.load.ManualClock;
import io.orcastrike.spi.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class PausesTest {
  private final ManualClock clock = new ManualClock();
  private final long begin = clock.nanos();
  private final EventLoops loops = new EventLoops();
  private final Pauses pauses = new Pauses(clock, loops, 2);

  /** The lengths of the pauses that have ended, in milliseconds; negative if interrupted. */
  private final List<Long> ended = new CopyOnWriteArrayList<>();

  @Test
  void endsEachPauseWhenItIsDue() throws InterruptedException {
    Thread later = pause(3_000);
    Thread sooner = pause(1_000);

    at(999);
    until(() -> clock.isAwaitedBeyond(clock.nanos(), "orca-pauses"));
    assertThat(ended).isEmpty();
    at(1_000);
    sooner.join();
    assertThat(ended).containsExactly(1_000L);
    at(3_000);
    later.join();
  }

  @Test
  void readsAnswersBetweenBatchesOfOverdueUsers() throws InterruptedException {
    BlockingQueue<List<Long>> seen = new LinkedBlockingQueue<>();
    List<Thread> users =
        List.of(pause(1_000), pause(1_010), pause(1_020), pause(1_200), pause(1_210));
    loops.add(
        task -> {
          until(() -> ended.size() >= 2 * (seen.size() + 1));
          seen.add(ended.stream().sorted().toList());
          task.run();
        });

    at(1_250);
    for (Thread user : users) {
      user.join();
    }

    assertThat(seen)
        .containsExactly(List.of(1_000L, 1_010L), List.of(1_000L, 1_010L, 1_020L, 1_200L));
  }

  @Test
  void forgetsAnInterruptedPauseAndStartsAgain() throws InterruptedException {
    Thread interrupted = pause(3_600_000);
    until(clock::isAwaited);

    interrupted.interrupt();
    interrupted.join();
    until(() -> !clock.isAwaited());
    Thread next = pause(500);
    at(500);
    next.join();

    assertThat(ended).containsExactly(-3_600_000L, 500L);
  }

  @Test
  void goesOnIfAnEventLoopIsBlocked() throws InterruptedException {
    loops.add(_ -> {});
    List<Thread> users = List.of(pause(1_000), pause(1_010), pause(1_020));

    at(1_250);
    for (Thread user : users) {
      user.join();
    }

    assertThat(ended).hasSize(3);
  }

  @Test
  void leavesAShortPauseToItsOwnTimer() throws InterruptedException {
    Thread user = pause(99);
    until(() -> clock.isAwaitedBeyond(begin, "user"));

    at(99);
    user.join();

    assertThat(ended).containsExactly(99L);
  }

  @Test
  void letsOtherThreadsRunBesideLoopsOfSkippedPauses() throws InterruptedException {
    int count = 4 * Runtime.getRuntime().availableProcessors();
    List<Thread> users = Stream.generate(this::skippingUser).limit(count).toList();
    try {
      // A virtual thread puts those that it starts in its own carrier's queue.
      Thread.startVirtualThread(() -> users.forEach(Thread::start)).join();
      for (int i = 0; i < 1_000; i++) {
        Thread.startVirtualThread(() -> {}).join();
      }
    } finally {
      users.forEach(Thread::interrupt);
    }
    for (Thread user : users) {
      user.join();
    }

    assertThat(ended).hasSize(count);
  }

  private Thread skippingUser() {
    Pauses real = new Pauses(Clock.system(), loops);
    return Thread.ofVirtual()
        .unstarted(
            () -> {
              try {
                while (true) {
                  real.pause(System.nanoTime(), 0);
                }
              } catch (InterruptedException _) {
                ended.add(0L);
              }
            });
  }

  /** Starts a user, and returns once it pauses. */
  private Thread pause(long millis) {
    Thread user =
        Thread.ofVirtual()
            .name("user")
            .start(
                () -> {
                  try {
                    pauses.pause(begin, millis * MILLI);
                    ended.add(millis);
                  } catch (InterruptedException _) {
                    ended.add(-millis);
                  }
                });
    until(() -> Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING).contains(user.getState()));
    return user;
  }

  private void at(long millis) {
    clock.set(begin + millis * MILLI);
  }

  private static void until(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      assertThat(Thread.currentThread().isInterrupted()).as("timed out").isFalse();
      Thread.yield();
    }
  }
}
