package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.ResultSink;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs whose cleanup outlasts their load. The simulated clock has no drone that cleans up. */
@Timeout(60)
@Tag("slow")
class SlowCleanupTest {
  private final CountDownLatch mayEnd = new CountDownLatch(1);
  private final BlockingQueue<Progress> updates = new LinkedBlockingQueue<>();
  private final List<DroneContext> drones = new CopyOnWriteArrayList<>();

  @Test
  void showsAllOfTheLoadDuringCleanup() throws Exception {
    try (Run run = start()) {
      Progress ended = await(progress -> progress.iterationTotals().succeeded() == 12);
      Progress later = await(progress -> progress.elapsed().minus(ended.elapsed()).toSeconds() > 4);
      mayEnd.countDown();
      RunReport report = run.await();

      assertThat(later.hasCurrentData()).isTrue();
      assertThat(later.state()).isEqualTo(Progress.State.FINISHING);
      assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
      assertThat(report.counters()).containsEntry("deleted", 2L);
      assertThat(report.timeline())
          .as("and a second for the counter")
          .hasSize(later.recent().size() + 1);
    }
  }

  @Test
  void addsNoSecondsWhenAbortedDuringCleanup() throws Exception {
    try (Run run = start()) {
      Progress ended = await(progress -> progress.iterationTotals().succeeded() == 12);
      run.abort("enough");
      await(progress -> progress.elapsed().minus(ended.elapsed()).toSeconds() > 1);
      mayEnd.countDown();
      RunReport report = run.await();

      assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
      assertThat(report.timeline().getLast().toSecond())
          .isLessThanOrEqualTo((int) report.elapsed().toSeconds() + 2); // one for the counter
    }
  }

  @Test
  void judgesWhatCleanupHasCountedInAWindow() throws Exception {
    try (Run run = start(Metric.counter("deleted").below(1).over(Duration.ofSeconds(1)))) {
      await(progress -> progress.iterationTotals().succeeded() == 12);
      mayEnd.countDown();

      assertThat(run.await().verdict()).isEqualTo(Verdict.FAILED);
    }
  }

  private Run start(Threshold... thresholds) throws Exception {
    Plan.Builder plan =
        Plan.named("slow cleanup")
            .load("load", iterations(12).users(2))
            .scenario("step", Script::step);
    Stream.of(thresholds).forEach(plan::threshold);
    return new Script()
        .prepare(drones::add)
        .plan(_ -> plan.build())
        .cleanup(
            name -> {
              mayEnd.await();
              drones.stream()
                  .filter(drone -> drone.name().equals(name))
                  .forEach(drone -> drone.count("deleted", 1));
            })
        .run()
        .drones(2)
        .sink(new Watcher())
        .start();
  }

  private Progress await(Predicate<Progress> wanted) throws InterruptedException {
    Progress progress = updates.take();
    while (!wanted.test(progress)) {
      progress = updates.take();
    }
    return progress;
  }

  private final class Watcher implements ResultSink {
    @Override
    public String name() {
      return "watcher";
    }

    @Override
    public void progressed(Progress progress) {
      updates.add(progress);
    }

    @Override
    public void ended(RunReport report) {}
  }
}
