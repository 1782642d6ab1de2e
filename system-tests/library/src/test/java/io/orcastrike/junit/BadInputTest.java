package io.orcastrike.junit;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.Orca;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.testkit.SampleReports;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how runs handle common mistakes of test authors. */
@Timeout(120)
@Tag("slow")
class BadInputTest {

  @Test
  void groupsFailuresOfThrowingScenarioIntoOneError() throws Exception {
    Plan plan =
        plan(
                iterations(500).users(10),
                it -> {
                  throw new IllegalStateException("order " + it.number() + " is unknown");
                })
            .threshold(errorRate().below(0.01))
            .build();

    RunReport report = LoadTestRunner.run(Truth.runAnywhere(plan));

    assertThat(report).hasVerdict(Verdict.FAILED).hasThreshold("errorRate < 1%", State.FAILED);
    assertThat(report).isBalanced().hasError(" is unknown");
    assertThat(report).failedIterations().isEqualTo(500);
    assertThat(report).iterations().errorRate().isEqualTo(1);
    assertThat(report.errors())
        .singleElement()
        .satisfies(error -> assertThat(error.count()).isEqualTo(500));
  }

  @Test
  void interruptsHangingScenarioAfterGracePeriod() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    // None is due shortly before the load ends: one that began after it would not count as failed.
    LoadProfile load =
        Truth.rate(100, Duration.ofMillis(500))
            .rampTo(perSecond(0), Duration.ZERO)
            .hold(Duration.ofMillis(500))
            .grace(Duration.ofMillis(500));

    RunReport report =
        LoadTestRunner.run(Truth.runAnywhere(plan(load, _ -> never.await()).build()));

    assertThat(report).isBalanced().isComplete().hasVerdict(Verdict.FAILED);
    assertThat(report).hasError("no response in the time allowed after the load");
    assertThat(report).failedIterations().isEqualTo(50);
    assertThat(report.elapsed()).isBetween(Duration.ofMillis(1_500), Duration.ofSeconds(4));
    Distribution cut = report.measured().failureTimesMicros();
    assertThat(cut.min().orElseThrow()).as("cut - due").isGreaterThanOrEqualTo(1_000_000);
    assertThat(cut.max().orElseThrow()).as("cut - due").isGreaterThanOrEqualTo(1_450_000);
  }

  @Test
  void failsEveryIterationWhoseStepOutlastsTheGracePeriod() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    LoadProfile load = users(50).hold(Duration.ofSeconds(2)).grace(Duration.ofMillis(500));
    Plan plan = plan(load, it -> it.step("call", () -> never.await())).build();

    RunReport report = LoadTestRunner.run(Truth.runAnywhere(plan));

    assertThat(report).isBalanced().isComplete().hasVerdict(Verdict.FAILED);
    assertThat(report).hasError("no response in the time allowed after the load");
    assertThat(report).failedIterations().isEqualTo(50);
  }

  @Test
  void reportsScenarioThatIgnoresInterrupts() throws Exception {
    AtomicBoolean over = new AtomicBoolean();
    LoadProfile load = iterations(3).users(3).maxDuration(Duration.ofSeconds(1));
    Plan plan = plan(load.grace(Duration.ofMillis(200)), _ -> sleepDeeply(over)).build();
    try {
      RunReport report = LoadTestRunner.run(Truth.runAnywhere(plan));

      assertThat(report)
          .hasVerdict(Verdict.NOT_COMPLETED)
          .hasReason("3 iterations of workload \"load\" did not stop when interrupted");
      assertThat(report).failedIterations().isEqualTo(3);
    } finally {
      over.set(true);
    }
  }

  @Tag("machine")
  @Test
  void boundsMemoryWithMillionStepNames() throws Exception {
    // Kept apart, they would take some 50 GB: a series has 50 KB.
    Plan plan = plan(iterations(1_000).users(6), BadInputTest::visitAThousandPages).build();

    RunReport report = LoadTestRunner.run(Truth.runAnywhere(plan));

    List<Stats> steps = report.measured().requests();
    assertThat(report).passed().isBalanced().hasNoErrors().hasWarning("too many names");
    // A team keeps a third more than one drone does, and "other".
    assertThat(steps).hasSizeLessThanOrEqualTo(1_334 + 1);
    assertThat(steps.stream().mapToLong(Stats::count).sum()).isEqualTo(1_000_000);
    assertThat(report).step(Stats.OTHER).count().isGreaterThan(900_000);
  }

  @Test
  void rejectsEmptyCsvBeforeRun() {
    Feeder<?> header = Feeder.csv("io/orcastrike/junit/header.csv");
    Feeder<?> empty = Feeder.csv("io/orcastrike/junit/empty.csv");
    for (Feeder<?> feeder : List.of(header, empty)) {
      Plan plan = plan(iterations(1), it -> it.row(feeder)).feed(feeder).build();

      assertThatThrownBy(() -> LoadTestRunner.run(Truth.runAnywhere(plan)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("has no rows")
          .hasMessageContaining(feeder.name());
    }
  }

  @Test
  void handlesHostileNames() throws Exception {
    String hostile = SampleReports.HOSTILE;
    String arrived = hostile.replace('\ud800', '?'); // half a surrogate pair cannot be sent
    LoadTest test =
        new LoadTest() {
          @Override
          public Plan plan(Parameters parameters) {
            return BadInputTest.plan(iterations(30).users(3), BadInputTest::nameBadly).build();
          }

          @Override
          public void prepare(DroneContext context) {
            context.result(hostile, hostile);
          }
        };

    RunReport report = LoadTestRunner.run(Orca.test(() -> test).drones(3).tag(hostile, hostile));

    assertThat(report).isComplete().isBalanced();
    assertThat(report).failedIterations().isEqualTo(30);
    assertThat(report).step(arrived).count().isEqualTo(30);
    assertThat(report).checkRate(arrived).isEqualTo(1);
    assertThat(report).counter(arrived).isEqualTo(30);
    assertThat(report.distributions().get(arrived).count()).isEqualTo(30);
    assertThat(report.drones())
        .allSatisfy(drone -> assertThat(drone.results()).containsEntry(arrived, arrived));
  }

  private static void nameBadly(Iteration it) throws Exception {
    it.step(SampleReports.HOSTILE, () -> {});
    it.check(SampleReports.HOSTILE, true);
    it.count(SampleReports.HOSTILE, 1);
    it.record(SampleReports.HOSTILE, 1);
    throw new IllegalStateException(SampleReports.HOSTILE);
  }

  private static Plan.Builder plan(LoadProfile load, Scenario body) {
    return Plan.named("bad input").load("load", load).scenario("scenario", body);
  }

  private static void visitAThousandPages(Iteration it) throws Exception {
    for (int i = 0; i < 1_000; i++) {
      it.step("page " + (it.number() * 1_000 + i), () -> {});
    }
    it.pause(Duration.ofMillis(5));
  }

  private static void sleepDeeply(AtomicBoolean over) {
    while (!over.get()) {
      try {
        new CountDownLatch(1).await(100, TimeUnit.MILLISECONDS);
      } catch (InterruptedException _) {
        // this is what authors must not do
      }
    }
  }
}
