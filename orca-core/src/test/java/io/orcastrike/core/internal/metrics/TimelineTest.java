package io.orcastrike.core.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Interval;
import io.orcastrike.result.internal.IntervalDataBuilder;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TimelineTest {

  @Test
  void keepsPerSecondResolutionWithinCapacity() {
    assertThat(timeline(600).intervals()).hasSize(600).allMatch(part -> part.seconds() == 1);
  }

  @Test
  void mergesNeighboursWhenFull() {
    List<Interval> intervals = timeline(601).intervals();

    assertThat(intervals).hasSize(301);
    assertThat(intervals.get(0).toSecond()).isEqualTo(2);
    assertThat(intervals.get(300).fromSecond()).isEqualTo(600);
    assertThat(intervals.get(300).toSecond()).isEqualTo(601);
  }

  @Test
  void staysWithinLimitWithoutLosingOrDuplicatingSeconds() {
    for (int seconds : new int[] {1, 599, 600, 601, 1_199, 1_200, 1_201, 2_400, 10_000, 86_400}) {
      List<Interval> intervals = timeline(seconds).intervals();

      assertThat(intervals).hasSizeLessThanOrEqualTo(Timeline.MAX_INTERVALS);
      int next = 0;
      long started = 0;
      for (Interval part : intervals) {
        assertThat(part.fromSecond()).isEqualTo(next);
        next = part.toSecond();
        assertThat(part.startedIterations()).isEqualTo(part.seconds());
        assertThat(part.users()).isEqualTo(next - 1);
        started += part.startedIterations();
      }
      assertThat(next).isEqualTo(seconds);
      assertThat(started).isEqualTo(seconds);
    }
  }

  @Test
  void keepsLastMinuteBySecond() {
    assertThat(timeline(10_000).recent())
        .hasSize(60)
        .allMatch(second -> second.seconds() == 1)
        .last()
        .extracting(Interval::fromSecond)
        .isEqualTo(9_999);
    assertThat(timeline(5).recent()).hasSize(5);
    assertThat(timeline(0).recent()).isEmpty();
  }

  @Test
  void keepsMergedDistributionsPacked() {
    DistributionBuilder times = new DistributionBuilder();
    LongStream.rangeClosed(20, 300).forEach(millis -> times.record(millis * 1_000));

    List<Interval> intervals = timeline(603, times.build()).intervals();

    assertThat(intervals)
        .allSatisfy(
            each -> {
              assertThat(each.iterationTimesMicros().packed())
                  .isSameAs(each.iterationTimesMicros());
              assertThat(each.requestTimesMicros().packed()).isSameAs(each.requestTimesMicros());
            });
    assertThat(intervals.stream().mapToLong(each -> each.iterationTimesMicros().count()).sum())
        .isEqualTo(603 * 281);
  }

  private static Timeline timeline(int seconds) {
    return timeline(seconds, Distribution.EMPTY);
  }

  private static Timeline timeline(int seconds, Distribution times) {
    Timeline timeline = new Timeline();
    for (int second = 0; second < seconds; second++) {
      timeline.add(
          IntervalDataBuilder.builder()
              .fromSecond(second)
              .toSecond(second + 1)
              .dueIterations(1)
              .startedIterations(1)
              .succeededIterations(1)
              .users(second)
              .iterationTimesMicros(times)
              .requestTimesMicros(times)
              .build());
    }
    return timeline;
  }
}
