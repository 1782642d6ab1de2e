package io.orcastrike.core.internal.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.metrics.Reply;
import io.orcastrike.core.internal.metrics.SeriesAggregator;
import io.orcastrike.core.internal.metrics.SeriesAggregator.Ended;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class SeriesRecorderTest {
  private static final SeriesKey KEY = Slices.key("a", "", IterationOutcome.SUCCEEDED);

  private final SeriesRecorder cell = new SeriesRecorder(KEY);

  @Test
  void assignsValuesToSliceBySecond() {
    cell.record(0, 10, 1, Ended.DURING_LOAD, new Reply("200", 3, 4, false));
    cell.record(1, 30, 2, Ended.AFTER_LOAD, new Reply("504", 5, 6, true));

    assertThat(cell.cut(1))
        .isEqualTo(
            new SeriesStats(KEY, Slices.micros(10), 1, 1, 0, 0, Map.of("200", 1L), 3, 4, 0, 0, 0));
    assertThat(cell.cut(1)).isEqualTo(new SeriesStats(KEY, Distribution.EMPTY));
    assertThat(cell.cut(2))
        .isEqualTo(
            new SeriesStats(KEY, Slices.micros(30), 2, 0, 1, 1, Map.of("504", 1L), 5, 6, 0, 0, 0));
  }

  @Test
  void movesLateValuesToNextSlice() {
    cell.record(3, 30);
    cell.record(1, 10);

    assertThat(cell.cut(3).times()).isEqualTo(Slices.micros(10));
    cell.record(0, 5);
    assertThat(cell.cut(4).times()).isEqualTo(Slices.micros(5, 30));
  }

  @Test
  void holdsBackCurrentSecond() {
    cell.record(2, 10);

    assertThat(cell.cut(2).count()).isZero();
    assertThat(cell.cut(Integer.MAX_VALUE).count()).isEqualTo(1);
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
                    cell.record(second.get(), value, 1, Ended.DURING_LOAD, Reply.NONE);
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

    SeriesAggregator sum = new SeriesAggregator(KEY);
    parts.forEach(sum::add);
    assertThat(sum.build().times()).isEqualTo(expected.build());
    assertThat(sum.build().times().encoded()).isEqualTo(expected.build().encoded());
    assertThat(sum.build().pausedMicros()).isEqualTo((long) writers * each);
  }
}
