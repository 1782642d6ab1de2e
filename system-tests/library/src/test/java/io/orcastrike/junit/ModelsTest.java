package io.orcastrike.junit;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.Run;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.fixtures.StubClient;
import io.orcastrike.fixtures.StubScript;
import io.orcastrike.fixtures.StubServer;
import io.orcastrike.result.RunReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every load model over three drones, from the plan to the report. */
@Timeout(120)
@Tag("slow")
class ModelsTest {

  @Test
  void usersRunOneIterationAfterAnother() throws Exception {
    AtomicInteger max = new AtomicInteger();
    AtomicInteger iterations = new AtomicInteger();
    Map<Long, AtomicInteger> active = new ConcurrentHashMap<>();
    LoadProfile load = users(7).hold(Duration.ofMillis(1_500));

    RunReport report =
        run(
            load,
            it -> {
              AtomicInteger own = active.computeIfAbsent(it.user(), _ -> new AtomicInteger());
              max.accumulateAndGet(own.incrementAndGet(), Math::max);
              it.step("wait", () -> take(Duration.ofMillis(20)));
              own.decrementAndGet();
              iterations.incrementAndGet();
            });

    assertThat(report).passed().isBalanced().hasNoErrors();
    assertThat(max).as("iterations of a user at once").hasValue(1);
    assertThat(active.keySet()).containsExactlyInAnyOrder(0L, 1L, 2L, 3L, 4L, 5L, 6L);
    assertThat(report).succeededIterations().isEqualTo(iterations.get()).isBetween(7L + 1, 7L * 75);
  }

  @Test
  void pacedUsersOfAllDronesTakeTurns() throws Exception {
    Lockstep lockstep = new Lockstep();
    Map<Long, List<Long>> starts = new ConcurrentHashMap<>();
    Plan plan =
        plan(
            users(6).hold(Duration.ofMillis(1_200)).pacing(Duration.ofMillis(60)),
            it ->
                starts
                    .computeIfAbsent(it.user(), _ -> new CopyOnWriteArrayList<>())
                    .add(lockstep.clock().nanos()));

    RunReport report = lockstep.run(lockstep.builder(plan), Duration.ofMillis(1_190), 6);

    assertThat(report).passed().isBalanced().hasNoErrors();
    assertThat(report).plannedIterations().isEqualTo(6 * 20);
    long first = starts.get(0L).getFirst();
    assertThat(starts.values().stream().flatMap(List::stream).map(at -> (at - first) / 10_000_000))
        .containsExactlyInAnyOrderElementsOf(firstNumbers(120));
    assertThat(starts.values())
        .allSatisfy(its -> assertThat(its.getLast() - its.getFirst()).isEqualTo(19 * 60_000_000L));
  }

  @Test
  void splitsFixedIterationCountExactly() throws Exception {
    Queue<Long> numbers = new ConcurrentLinkedQueue<>();

    RunReport report = run(iterations(1_001).users(8), it -> numbers.add(it.number()));

    assertThat(report).passed().isBalanced().hasNoErrors();
    assertThat(report).succeededIterations().isEqualTo(1_001);
    assertThat(numbers).containsExactlyInAnyOrderElementsOf(firstNumbers(1_001));
  }

  @Test
  void rowsNeverCollide() throws Exception {
    Feeder<Long> once = Feeder.of("once", firstNumbers(90)).untilUsedUp();
    Feeder<Long> circular = Feeder.of("circular", firstNumbers(30));
    Queue<Long> first = new ConcurrentLinkedQueue<>();
    Queue<Long> second = new ConcurrentLinkedQueue<>();
    Plan plan =
        Plan.named("rows")
            .load("load", Truth.rate(300, Duration.ofSeconds(1)))
            .scenario("feeding", 3, it -> first.add(it.row(once)))
            .feed(once)
            .scenario("turning", 1, it -> second.add(it.row(circular)))
            .feed(circular)
            .build();

    RunReport report = LoadTestRunner.run(Truth.runAnywhere(plan));

    assertThat(report).passed().isBalanced().hasNoErrors();
    assertThat(first).containsExactlyInAnyOrderElementsOf(firstNumbers(90));
    Map<Long, Long> turns =
        second.stream().collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    assertThat(turns.keySet()).containsExactlyInAnyOrderElementsOf(firstNumbers(30));
    // The load ends when rows have run out: before the 91st "feeding".
    assertThat(report).plannedIterations().isEqualTo(90 + second.size());
    assertThat(second).hasSizeBetween(30, 31);
    assertThat(turns)
        .allSatisfy(
            (row, count) -> assertThat(count).isEqualTo(row == 0 && second.size() == 31 ? 2 : 1));
  }

  @Test
  void reportsWarmUpWithoutEvaluatingIt() throws Exception {
    var load = Truth.rate(100, Duration.ofSeconds(3)).warmUp(Duration.ofSeconds(1));

    RunReport report = new Lockstep().runCalls(load, number -> number < 100 ? 500 : 10, _ -> true);

    assertThat(report).passed().isBalanced().hasNoErrors();
    assertThat(report).startedIterations().isEqualTo(300);
    assertThat(report).step("get").count().isEqualTo(200);
    assertThat(report).step("get").max().isBetween(Duration.ofMillis(10), Duration.ofMillis(11));
    assertThat(report.warmUp().count()).isEqualTo(100);
    assertThat(report.warmUp().timesMicros().countFrom(500_000)).isEqualTo(100);
  }

  @Test
  void startsGracePeriodWhenWorkloadEnds() throws Exception {
    // The last arrival is due at 0.1 s; the load ends at 1.1 s and its grace at 1.3 s.
    LoadProfile load =
        Truth.rate(100, Duration.ofMillis(100))
            .rampTo(perSecond(0), Duration.ZERO)
            .hold(Duration.ofSeconds(1))
            .grace(Duration.ofMillis(200));

    RunReport report = run(load, _ -> take(Duration.ofMillis(600)));

    assertThat(report).passed().isBalanced().hasNoErrors();
    assertThat(report).succeededIterations().isEqualTo(10);
  }

  @Test
  void isolatesConcurrentLeaders() throws Exception {
    List<AutoCloseable> opened = new ArrayList<>();
    List<StubServer> servers = new ArrayList<>();
    List<Run> runs = new ArrayList<>();
    try {
      for (int i = 0; i < 3; i++) {
        StubServer server = StubServer.start(StubScript.after(Duration.ofMillis(3)));
        StubClient client = new StubClient(server);
        servers.add(server);
        opened.addAll(List.of(server, client));
        var load = Truth.rate(40 + 20 * i, Duration.ofSeconds(2));
        runs.add(Truth.runAnywhere(Truth.calls(load, client).build()).start());
      }
      for (int i = 0; i < 3; i++) {
        RunReport report = runs.get(i).await();
        assertThat(report).passed().isBalanced().hasNoErrors();
        assertThat(report)
            .succeededIterations()
            .isEqualTo(80 + 40 * i)
            .isEqualTo(servers.get(i).log().size());
      }
    } finally {
      for (AutoCloseable open : opened) {
        open.close();
      }
    }
  }

  private static RunReport run(LoadProfile load, Scenario body) throws Exception {
    return LoadTestRunner.run(Truth.runAnywhere(plan(load, body)));
  }

  private static Plan plan(LoadProfile load, Scenario body) {
    return Plan.named("model").load("load", load).scenario("scenario", body).build();
  }

  /** Lets time pass on the run's clock. */
  private static void take(Duration time) throws InterruptedException {
    FreezeProofClock clock = new FreezeProofClock();
    clock.sleepUntil(clock.nanos() + time.toNanos());
  }

  private static List<Long> firstNumbers(long count) {
    return LongStream.range(0, count).boxed().toList();
  }
}
