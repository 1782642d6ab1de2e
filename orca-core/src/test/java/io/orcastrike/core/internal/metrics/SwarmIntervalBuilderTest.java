package io.orcastrike.core.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.Interval;
import io.orcastrike.result.internal.IntervalDataBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SwarmIntervalBuilderTest {

  private static List<Interval> seconds(int count) {
    SplittableRandom random = new SplittableRandom(count);
    List<Interval> seconds = new ArrayList<>();
    for (int second = 0; second < count; second++) {
      seconds.add(
          IntervalDataBuilder.builder()
              .fromSecond(second)
              .toSecond(second + 1)
              .dueIterations(random.nextInt(99))
              .startedIterations(random.nextInt(99))
              .succeededIterations(random.nextInt(99))
              .failedIterations(random.nextInt(99))
              .droppedIterations(random.nextInt(99))
              .users(second)
              .iterationTimesMicros(Slices.micros(random.nextInt(9_000)))
              .requestTimesMicros(Slices.micros(random.nextInt(9_000)))
              .build());
    }
    return seconds;
  }

  private static List<Interval> through(List<Interval> seconds) {
    List<Interval> closed = new ArrayList<>();
    SwarmIntervalBuilder intervals = new SwarmIntervalBuilder(closed::add);
    seconds.forEach(intervals::add);
    intervals.close();
    return closed;
  }

  @Test
  void buildsTenSecondIntervalsExceptLast() {
    List<Interval> seconds = seconds(37);
    List<Interval> closed = through(seconds);
    assertThat(closed).extracting(Interval::fromSecond).containsExactly(0, 10, 20, 30);
    assertThat(closed).extracting(Interval::toSecond).containsExactly(10, 20, 30, 37);
    assertThat(closed).extracting(Interval::users).containsExactly(9L, 19L, 29L, 36L);
    assertThat(closed.stream().reduce(Interval::join))
        .isEqualTo(seconds.stream().reduce(Interval::join));
  }

  @Test
  void closesEachIntervalOnce() {
    List<Interval> closed = new ArrayList<>();
    SwarmIntervalBuilder intervals = new SwarmIntervalBuilder(closed::add);
    seconds(20).forEach(intervals::add);
    intervals.close();
    intervals.close();
    assertThat(closed).hasSize(2);
  }
}
