package io.orcastrike.report.file;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.core.Script;
import io.orcastrike.core.internal.leader.NotedRecordSink;
import io.orcastrike.result.DroneInterval;
import io.orcastrike.result.Interval;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.SwarmInterval;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.StatsData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the recorded intervals of a run on two drones in which 8 of 20 iterations hang. */
@Tag("slow")
class HungStepTest {
  private static final NotedRecordSink SINK = new NotedRecordSink();

  @TempDir static Path folder;
  private static RunReport report;

  @BeforeAll
  static void run() throws Exception {
    LoadProfile load =
        iterations(20).users(20).maxDuration(Duration.ofSeconds(5)).grace(Duration.ofSeconds(2));
    report =
        new Script()
            .load(load, HungStepTest::buy)
            .run()
            .drones(2)
            .results(_ -> folder)
            .sink(SINK)
            .start()
            .await();
  }

  private static void buy(Iteration it) throws Exception {
    it.step("pay", () -> new CountDownLatch(it.number() % 5 < 2 ? 1 : 0).await());
  }

  @Test
  void countsHungIterationsAsFailed() {
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.FAILED);
    assertThat(report.hasAllData()).isTrue();
    assertThat(report.iterationTotals())
        .extracting(
            IterationTotals::started,
            IterationTotals::succeeded,
            IterationTotals::failed,
            IterationTotals::interrupted)
        .containsExactly(20L, 12L, 8L, 0L);
  }

  @Test
  void droneIntervalsAddUpToTheReport() {
    List<DroneInterval> all = intervals(DroneInterval.class);

    assertThat(
            all.stream()
                .map(DroneInterval::iterationTotals)
                .reduce(IterationTotals.ZERO, IterationTotals::plus))
        .isEqualTo(report.iterationTotals());
    assertThat(counts(all.stream().map(DroneInterval::measured)))
        .isEqualTo(counts(Stream.of(report.measured())));
    assertThat(report.drones())
        .hasSize(2)
        .allSatisfy(
            drone ->
                assertThat(
                        all.stream()
                            .filter(interval -> interval.drone() == drone.number())
                            .map(DroneInterval::iterationTotals)
                            .reduce(IterationTotals.ZERO, IterationTotals::plus))
                    .isEqualTo(drone.iterationTotals()));
  }

  @Test
  void swarmIntervalsAddUpToTheReport() {
    Interval sum =
        intervals(SwarmInterval.class).stream()
            .map(SwarmInterval::interval)
            .reduce(Interval::join)
            .orElseThrow();

    assertThat(sum)
        .extracting(
            Interval::startedIterations, Interval::succeededIterations, Interval::failedIterations)
        .containsExactly(20L, 12L, 8L);
  }

  @Test
  void givesEachIntervalItsOwnIdentity() {
    assertThat(intervals(DroneInterval.class))
        .extracting(interval -> List.of(interval.process(), interval.number()))
        .doesNotHaveDuplicates();
  }

  @Test
  void replaysTheSameIntervals() throws Exception {
    ResultJson.write(folder.resolve(ResultJson.NAME), report);
    NotedRecordSink later = new NotedRecordSink();

    Replay.of(folder).into(later);

    assertThat(later.intervals).containsExactlyElementsOf(SINK.intervals);
  }

  private static <T extends RecordedInterval> List<T> intervals(Class<T> type) {
    return SINK.intervals.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Returns how many requests and iterations had each outcome. */
  private static List<Long> counts(Stream<Stats> runs) {
    Stats sum = StatsData.run(runs.flatMap(run -> run.children().stream()).toList());
    return Stream.of(sum, sum.step("pay"), sum.iterations())
        .flatMap(each -> Stream.of(each.succeeded(), each.failed(), each.interrupted()))
        .toList();
  }
}
