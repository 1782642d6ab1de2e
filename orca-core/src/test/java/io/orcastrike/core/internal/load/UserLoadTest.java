package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.SeriesKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class UserLoadTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final AtomicInteger begun = new AtomicInteger();
  private final Semaphore target = new Semaphore(0, true);

  @Test
  void runsIterationsSequentially() {
    Map<Long, Long> userOf = new ConcurrentSkipListMap<>();
    Bench bench =
        Bench.started(
            Plans.of(
                users(3).hold(SECOND),
                it -> {
                  userOf.put(it.number(), it.user());
                  begun.incrementAndGet();
                  target.acquire();
                }));
    assertThat(begun.get()).isZero();
    bench.at(0).until(() -> begun.get() == 3);
    target.release(3);
    bench.until(() -> begun.get() == 6);
    assertThat(bench.load.inFlight()).isEqualTo(3);
    bench.at(1_000).until(bench.load::isStopped);
    target.release(3);

    Counts counts = bench.counts().checkBalance();
    assertThat(counts.started()).isGreaterThanOrEqualTo(6);
    assertThat(userOf.keySet()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
    assertThat(userOf.values()).containsOnly(0L, 1L, 2L);
  }

  @Test
  void measuresFromStartWithoutPacing() {
    Bench bench = Bench.started(Plans.of(users(1).hold(SECOND).grace(SECOND), _ -> wait(target)));
    bench.at(0).until(() -> bench.load.inFlight() == 1);
    bench.at(400);
    target.release();
    bench.until(() -> bench.load.inFlight() == 1 && target.availablePermits() == 0);
    bench.at(1_000).until(bench.load::isStopped);
    target.release(5);
    MetricsSnapshot snapshot = bench.ended();

    assertThat(snapshot.series())
        .extracting(part -> part.key().kind())
        .containsExactlyInAnyOrder(SeriesKey.Kind.ITERATION, SeriesKey.Kind.REQUEST);
    // Without due times there is no lag: zeros would only hide that of others.
    assertThat(snapshot.drone().lag().isEmpty()).isTrue();
  }

  @Test
  void followsUserCurve() {
    Set<Long> running = ConcurrentHashMap.newKeySet();
    Bench bench =
        Bench.started(
            Plans.of(
                users(0).rampTo(2, SECOND).hold(SECOND).rampTo(0, SECOND),
                it -> {
                  running.add(it.user());
                  begun.incrementAndGet();
                  target.acquire();
                  running.remove(it.user());
                }));
    bench.at(490);
    assertThat(running).isEmpty();
    bench.at(500).until(() -> running.equals(Set.of(0L)));
    bench.at(1_000).until(() -> running.equals(Set.of(0L, 1L)));
    bench.until(() -> target.getQueueLength() == 2); // else one user may take both permits
    bench.at(2_100);
    target.release(2);
    bench.until(() -> begun.get() == 3 && running.equals(Set.of(0L)));
    bench.at(2_600);
    target.release();
    bench.until(() -> bench.load.inFlight() == 0);
    bench.at(3_000);

    assertThat(bench.counts().checkBalance().succeeded()).isEqualTo(3);
    assertThat(running).isEmpty();
  }

  @Test
  void wakesPacedUsersOnStop() {
    Bench bench =
        Bench.started(
            Plans.of(
                users(2).hold(Duration.ofHours(1)).pacing(Duration.ofMinutes(1)),
                _ -> begun.incrementAndGet()));
    bench.at(0).until(() -> begun.get() == 1 && bench.load.inFlight() == 0);
    bench.until(() -> bench.load.activeUsers() == 2);
    bench.stop().until(() -> bench.load.activeUsers() == 0);

    assertThat(bench.counts().checkBalance().succeeded()).isEqualTo(1);
  }

  @Test
  void endsUsersWhenRowsRunOut() {
    Feeder<Integer> rows = Feeder.of("rows", IntStream.range(0, 10).boxed().toList()).once();
    List<Object> given = new CopyOnWriteArrayList<>();
    long unfed = 0;
    for (int drone = 0; drone < 5; drone++) {
      Plan plan =
          Plan.named("plan")
              .load("load", users(3).hold(Duration.ofHours(1)))
              .scenario("s", it -> given.add(it.row(rows)))
              .feed(rows)
              .build();
      Bench bench = new Bench(plan, drone, 5);
      bench.load.start();
      bench.at(0);
      unfed += bench.counts().checkBalance().notReached();
    }

    assertThat(given).hasSize(10).doesNotHaveDuplicates();
    assertThat(unfed).as("drones whose share ran out").isEqualTo(3);
  }

  @Test
  void skipsNoRowsForUsersWhoHaveNotJoined() {
    Feeder<Integer> rows = Feeder.of("rows", IntStream.range(0, 10).boxed().toList()).untilUsedUp();
    List<Integer> given = new CopyOnWriteArrayList<>();
    Bench bench =
        Bench.started(
            Plan.named("plan")
                .load("load", users(1).hold(Duration.ofHours(1)).rampTo(100, SECOND))
                .scenario("s", it -> given.add(it.row(rows)))
                .feed(rows)
                .build());

    assertThat(bench.at(0).counts().checkBalance().notReached()).isZero();
    assertThat(given).containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9);
  }

  @Test
  void sharesIterationsInProportionToUsers() {
    List<Long> shares = new ArrayList<>();
    for (int drone = 0; drone < 3; drone++) {
      Bench bench = new Bench(Plans.of(iterations(100).users(4), _ -> {}), drone, 3);
      bench.load.start();
      shares.add(bench.at(0).counts().checkBalance().succeeded());
    }

    assertThat(shares).containsExactly(50L, 25L, 25L);
  }

  @Test
  void spreadsSmallWorkloadsOverDrones() {
    Plan.Builder plan = Plan.named("plan");
    for (String name : List.of("a", "b", "c")) {
      plan.load(name, iterations(5)).scenario(name, _ -> {});
    }
    for (int drone = 0; drone < 3; drone++) {
      Bench bench = new Bench(plan.build(), drone, 3);
      bench.load.start();

      assertThat(bench.at(0).counts().checkBalance().succeeded()).isEqualTo(5);
    }
  }

  @Test
  void splitsUsersAmongDrones() {
    Set<Long> seen = ConcurrentHashMap.newKeySet();
    for (int drone = 0; drone < 3; drone++) {
      Bench bench =
          new Bench(
              Plans.of(
                  users(7).hold(SECOND),
                  it -> {
                    assertThat(seen.add(it.user())).isTrue();
                    wait(target);
                  }),
              drone,
              3);
      bench.load.start();
      int users = drone == 0 ? 3 : 2;
      bench.at(0).until(() -> bench.load.inFlight() == users);
      bench.load.abort();
      assertThat(bench.counts().checkBalance().interrupted()).isEqualTo(users);
    }
    assertThat(seen).containsExactlyInAnyOrder(0L, 1L, 2L, 3L, 4L, 5L, 6L);
  }

  @Test
  void sharesFixedIterationsWithFewerUsersThanDrones() {
    for (int drones = 1; drones <= 4; drones++) {
      Set<Long> numbers = ConcurrentHashMap.newKeySet();
      Counts sum = null;
      for (int drone = 0; drone < drones; drone++) {
        Bench bench =
            new Bench(
                Plans.of(iterations(25).users(2), it -> numbers.add(it.number())), drone, drones);
        bench.load.start();
        Counts counts = bench.at(0).counts().checkBalance();
        sum = sum == null ? counts : sum.plus(counts);
      }
      assertThat(sum.succeeded()).isEqualTo(25);
      assertThat(numbers).hasSize(25).allMatch(n -> n >= 0 && n < 25);
    }
  }

  @Test
  void reportsIterationsNotReached() {
    Bench bench =
        Bench.started(
            Plans.of(
                iterations(10).users(2).maxDuration(SECOND).grace(SECOND),
                _ -> {
                  begun.incrementAndGet();
                  target.acquire();
                }));
    bench.at(0).until(() -> begun.get() == 2);
    target.release(1);
    bench.until(() -> begun.get() == 3);
    bench.at(1_000).until(bench.load::isStopped);
    target.release(2);

    Counts counts = bench.counts().checkBalance();
    assertThat(counts.planned()).isEqualTo(10);
    assertThat(counts.succeeded()).isEqualTo(3);
    assertThat(counts.notReached()).isEqualTo(7);
  }

  @Test
  void clearsInterruptFlagBetweenIterations() {
    Bench bench =
        Bench.started(
            Plans.of(
                iterations(5),
                it -> {
                  it.pause(Duration.ZERO);
                  if (Thread.currentThread().isInterrupted()) {
                    throw new IllegalStateException("interrupted");
                  }
                  Thread.currentThread().interrupt();
                }));
    bench.at(0);

    assertThat(bench.counts().checkBalance().succeeded()).isEqualTo(5);
  }

  private static void wait(Semaphore target) throws InterruptedException {
    target.acquire();
  }
}
