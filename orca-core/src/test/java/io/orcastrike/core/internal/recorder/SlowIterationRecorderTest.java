package io.orcastrike.core.internal.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.core.internal.metrics.SlowIterationAggregator;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.internal.SlowIterationDataBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SlowIterationRecorderTest {

  @Test
  void keepsOnlySlowestIterations() {
    SlowIterationRecorder log = new SlowIterationRecorder();
    assertThat(log.admits(0)).isTrue();
    for (int i = 1; i <= SlowIteration.MAX_PER_SCENARIO; i++) {
      log.add(slow(i, 10 * i));
    }

    assertThat(log.admits(10)).isFalse();
    assertThat(log.admits(11)).isTrue();
    log.add(slow(9, 10)); // had asked before
    log.add(slow(10, 11));
    assertThat(log.cut()).extracting(SlowIteration::number).containsExactly(2L, 3L, 4L, 5L, 10L);
  }

  @Test
  void reportsEachIterationOnce() {
    SlowIterationRecorder log = new SlowIterationRecorder();
    log.add(slow(1, 10));

    assertThat(log.cut()).hasSize(1);
    assertThat(log.cut()).isEmpty();
    log.add(slow(2, 5));
    assertThat(log.cut()).extracting(SlowIteration::number).containsExactly(2L);
  }

  @Test
  void preservesOverallSlowestAcrossDrones() {
    SplittableRandom random = new SplittableRandom(5);
    for (int round = 0; round < 200; round++) {
      List<SlowIteration> all = new ArrayList<>();
      List<SlowIterationRecorder> drones =
          List.of(
              new SlowIterationRecorder(),
              new SlowIterationRecorder(),
              new SlowIterationRecorder());
      SlowIterationAggregator sums = new SlowIterationAggregator();
      for (int number = 0; number < 200; number++) {
        SlowIteration iteration = slow(number, random.nextLong(1L << 40));
        all.add(iteration);
        SlowIterationRecorder drone = drones.get(random.nextInt(3));
        if (drone.admits(Durations.micros(iteration.took()))) {
          drone.add(iteration);
        }
        if (random.nextInt(10) == 0) {
          add(sums, drones.get(random.nextInt(3)));
        }
      }
      drones.forEach(drone -> add(sums, drone));

      assertThat(sums.slowest())
          .isEqualTo(
              all.stream()
                  .sorted(Comparator.comparing(SlowIteration::took).reversed())
                  .limit(SlowIteration.MAX_PER_SCENARIO)
                  .toList());
    }
  }

  @Test
  void boundsMergedSizeForAnyNumberOfScenarios() {
    SlowIterationAggregator sums = new SlowIterationAggregator();
    SlowIteration some = slow(1, 1);
    List<SlowIteration> many = new ArrayList<>();
    for (int i = 0; i < 2 * SlowIterationAggregator.MAX_SCENARIOS; i++) {
      many.add(
          SlowIterationDataBuilder.builder()
              .workload("load" + i)
              .scenario("a")
              .number(i)
              .tookMicros(i)
              .outcome(some.outcome())
              .trace("")
              .build());
    }
    many.forEach(sums::add);

    assertThat(sums.slowest()).hasSize(SlowIterationAggregator.MAX_SCENARIOS);
  }

  private static void add(SlowIterationAggregator sums, SlowIterationRecorder drone) {
    drone.cut().forEach(sums::add);
  }

  private static SlowIteration slow(long number, long micros) {
    return Slices.second(0).slow(number, micros).build().slowest().get(0);
  }
}
