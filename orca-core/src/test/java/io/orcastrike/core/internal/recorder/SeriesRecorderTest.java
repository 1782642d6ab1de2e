package io.orcastrike.core.internal.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.metrics.SeriesAggregator;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SeriesStats;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class SeriesRecorderTest {
  private final SeriesRecorder cell =
      new SeriesRecorder(Slices.key("a", "", IterationOutcome.SUCCEEDED));

  @Test
  void assignsValuesToSliceBySecond() {
    cell.record(0, 20, 10, 1, true);
    cell.record(1, 40, 30, 2, true);

    SeriesStats first = cell.cut(1);
    assertThat(first.response()).isEqualTo(Slices.micros(20));
    assertThat(first.service()).isEqualTo(Slices.micros(10));
    assertThat(first.pausedMicros()).isEqualTo(1);
    assertThat(cell.cut(1).count()).isZero();
    assertThat(cell.cut(2).service()).isEqualTo(Slices.micros(30));
  }

  @Test
  void movesLateValuesToNextSlice() {
    cell.record(3, 0, 30, 0, true);
    cell.record(1, 0, 10, 0, true);

    assertThat(cell.cut(3).service()).isEqualTo(Slices.micros(10));
    cell.record(0, 0, 5, 0, true);
    assertThat(cell.cut(4).service()).isEqualTo(Slices.micros(5, 30));
  }

  @Test
  void holdsBackCurrentSecond() {
    cell.record(2, 0, 10, 0, true);

    assertThat(cell.cut(2).count()).isZero();
    assertThat(cell.cut(Integer.MAX_VALUE).count()).isEqualTo(1);
  }

  @Test
  void recordsNoResponseTimeForSteps() {
    SeriesRecorder step = new SeriesRecorder(Slices.key("a", "step", IterationOutcome.SUCCEEDED));
    step.record(0, 99, 10, 0, true);

    assertThat(step.cut(1).response().isEmpty()).isTrue();
  }

  @Test
  void losesNoValuesUnderConcurrency() throws Exception {
    int writers = 4;
    int each = 50_000;
    AtomicInteger second = new AtomicInteger();
    List<SeriesStats> parts = new ArrayList<>();
    DistributionBuilder expected = new DistributionBuilder();
    for (int i = 0; i < writers; i++) {
      SplittableRandom random = new SplittableRandom(i);
      for (int j = 0; j < each; j++) {
        expected.record(random.nextInt(1_000_000));
      }
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(writers)) {
      List<Future<?>> running = new ArrayList<>();
      for (int i = 0; i < writers; i++) {
        SplittableRandom random = new SplittableRandom(i);
        running.add(
            threads.submit(
                () -> {
                  for (int j = 0; j < each; j++) {
                    long value = random.nextInt(1_000_000);
                    cell.record(second.get(), value, value, 1, true);
                    if (j % 1_000 == 0) {
                      second.incrementAndGet();
                    }
                  }
                }));
      }
      while (running.stream().anyMatch(task -> !task.isDone())) {
        parts.add(cell.cut(second.get()));
        Thread.yield();
      }
      for (Future<?> task : running) {
        task.get();
      }
    }
    parts.add(cell.cut(Integer.MAX_VALUE));

    SeriesAggregator sum = new SeriesAggregator(Slices.key("a", "", IterationOutcome.SUCCEEDED));
    parts.forEach(sum::add);
    assertThat(sum.build().service()).isEqualTo(expected.build());
    assertThat(sum.build().response().encoded()).isEqualTo(expected.build().encoded());
    assertThat(sum.build().pausedMicros()).isEqualTo((long) writers * each);
  }
}
