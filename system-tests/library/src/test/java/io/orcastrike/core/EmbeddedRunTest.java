package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.StatsData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the guarantees for programs that embed Orca. */
@Timeout(60)
@Tag("slow")
class EmbeddedRunTest {
  private static final Duration LONG = Duration.ofMinutes(10);

  @TempDir Path folder;
  private final List<Run> started = new ArrayList<>();

  private Run running(LoadProfile profile) throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    Run run =
        new Script()
            .load(
                profile,
                it -> {
                  begun.countDown();
                  it.pause(Duration.ofMillis(10));
                })
            .run()
            .drones(2)
            .start();
    started.add(run);
    begun.await();
    return run;
  }

  /** Keeps a ten-minute run from overlapping with the next test. */
  @AfterEach
  void abort() throws InterruptedException {
    for (Run run : started) {
      run.abort("the test is over");
      run.await();
    }
  }

  @Test
  void hasNoProgressBeforeLoadStarts() throws Exception {
    CountDownLatch asked = new CountDownLatch(1);
    Script script =
        new Script()
            .setUp(
                _ -> {
                  asked.await();
                  return Map.of();
                });
    Run run = script.run().start();

    assertThat(run.progress()).isEmpty();
    assertThat(run.report()).isEmpty();
    assertThat(run.await(Duration.ZERO)).isEmpty();
    asked.countDown();
    run.await();
  }

  @Test
  void reportsProgressWithoutSinks() throws Exception {
    Run run = running(arrivalRate(perSecond(100)).hold(LONG));
    Progress first = await(run, Duration.ZERO);
    Progress later = await(run, first.elapsed().plusSeconds(1));
    run.stop("seen enough");
    RunReport report = run.await();

    assertThat(later.iterationTotals().started()).isGreaterThan(first.iterationTotals().started());
    assertThat(later.state()).isEqualTo(Progress.State.RUNNING);
    assertThat(later.drones()).hasSize(2).allMatch(Progress.DroneStatus::working);
    assertThat(report.verdict()).isEqualTo(Verdict.INTERRUPTED);
    assertThat(report.reasons()).containsExactly("seen enough");
    assertThat(run.await(Duration.ZERO)).containsSame(report);
    assertThat(run.report()).containsSame(report);
    assertThat(run.progress().orElseThrow().iterationTotals().started())
        .isBetween(later.iterationTotals().started(), report.iterationTotals().started());
  }

  @Tag("machine") // the leader must answer within a second
  @Test
  void givesALateFirstReaderTheCurrentProgress() throws Exception {
    Run unread = running(arrivalRate(perSecond(100)).hold(LONG));
    Run unreadToItsEnd = running(arrivalRate(perSecond(100)).hold(Duration.ofSeconds(4)));
    unreadToItsEnd.await();

    assertThat(unread.progress().orElseThrow().elapsed()).isGreaterThan(Duration.ofSeconds(3));
    assertThat(unreadToItsEnd.progress().orElseThrow().iterationTotals().started())
        .isGreaterThan(200);
  }

  private static Progress await(Run run, Duration elapsed) throws InterruptedException {
    while (true) {
      if (run.progress().filter(p -> p.elapsed().compareTo(elapsed) >= 0).isPresent()) {
        return run.progress().orElseThrow();
      }
      assertThat(run.await(Duration.ofMillis(10))).isEmpty();
    }
  }

  @Tag("machine")
  @Test
  void doesNotKeepJvmAliveOrLeakThreads() throws Exception {
    Set<String> others = Threads.dumped("orca-", folder);
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    Run open = running(arrivalRate(perSecond(50)).hold(LONG));
    Run closed = running(users(3).hold(LONG));
    List<Thread> ours =
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> !before.contains(thread) && thread.getName().startsWith("orca-"))
            .toList();

    assertThat(ours)
        .allMatch(Thread::isDaemon)
        .extracting(Thread::getName)
        .contains("orca-leader", "orca-drone", "orca-arrivals-load", "orca-users-load");
    open.abort("seen enough");
    closed.abort("seen enough");
    open.await();
    closed.await();
    Threads.assertGoneToo("orca-", folder, others);
  }

  /** The results that do not depend on timing, and so not on concurrent runs. */
  private record Outcome(
      Verdict verdict,
      long planned,
      long succeeded,
      long failed,
      Map<String, Long> counters,
      List<String> steps,
      Map<String, String> parameters,
      long seed) {
    static Outcome of(RunReport report) {
      return new Outcome(
          report.verdict(),
          report.iterationTotals().planned(),
          report.iterationTotals().succeeded(),
          report.iterationTotals().failed(),
          report.counters(),
          report.measured().children().stream()
              .flatMap(StatsData::nodes)
              .map(each -> each.kind() + " " + each.name())
              .sorted()
              .toList(),
          report.info().parameters(),
          report.info().seed());
    }
  }

  /** Returns a test that sums a random number from each iteration, which identifies the run. */
  private static LoadTest drawing() {
    return parameters ->
        Plan.named("drawing")
            .load("load", arrivalRate(perSecond(parameters.number("rate", 1))).hold(ofSecond()))
            .scenario(
                parameters.text("name"),
                it -> {
                  it.count("drawn", it.random().nextInt(1_000_000));
                  it.step("fails sometimes", () -> failSometimes(it.random().nextInt(10)));
                })
            .build();
  }

  private static Duration ofSecond() {
    return Duration.ofSeconds(1);
  }

  private static void failSometimes(int drawn) {
    if (drawn == 0) {
      throw new IllegalStateException("drawn");
    }
  }

  private static Orca.Builder drawing(String name, int rate, long seed) {
    return Orca.test(EmbeddedRunTest::drawing)
        .parameter("name", name)
        .parameter("rate", "" + rate)
        .seed(seed)
        .drones(2)
        .maxLag(Duration.ofHours(1))
        .clock(new FreezeProofClock());
  }

  @Test
  void isolatesConcurrentRuns() throws Exception {
    Outcome alone = Outcome.of(drawing("one", 200, 1).start().await());
    Outcome otherAlone = Outcome.of(drawing("other", 130, 2).start().await());
    Run run = drawing("one", 200, 1).start();
    Run other = drawing("other", 130, 2).start();

    assertThat(Outcome.of(run.await())).isEqualTo(alone);
    assertThat(Outcome.of(other.await())).isEqualTo(otherAlone);
    assertThat(alone.counters()).isNotEqualTo(otherAlone.counters());
    assertThat(alone.failed()).isPositive();
    assertThat(alone.planned()).isEqualTo(200);
    assertThat(otherAlone.planned()).isEqualTo(130);
  }
}
