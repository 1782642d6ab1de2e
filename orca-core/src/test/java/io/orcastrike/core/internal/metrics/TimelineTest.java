package io.orcastrike.core.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Interval;
import io.orcastrike.result.internal.IntervalDataBuilder;
import java.util.List;
import java.util.function.IntUnaryOperator;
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
  void joinsTheSecondsThatADroneReportedAsOne() {
    Timeline timeline = withSnapshots(33, second -> second == 2 ? 30 : 1);

    assertThat(timeline.intervals()).map(Interval::toSecond).containsExactly(1, 2, 32, 33);
    assertThat(timeline.intervals())
        .map(Interval::startedIterations)
        .containsExactly(1L, 1L, 30L, 1L);
    assertThat(timeline.recent()).isEqualTo(timeline.intervals());
  }

  @Test
  void joinsOverlappingSnapshotsButNotWithoutEnd() {
    assertThat(withSnapshots(8, second -> second == 1 || second == 3 ? 4 : 1).intervals())
        .map(Interval::toSecond)
        .containsExactly(1, 7, 8);
    assertThat(withSnapshots(30, _ -> 2).intervals())
        .map(Interval::toSecond)
        .containsExactly(11, 22, 29, 30);
  }

  @Test
  void keepsTheSecondInWhichTheLoadEndedApart() {
    assertThat(withSnapshots(4, second -> second == 2 ? 2 : 1).intervals()).hasSize(4);
  }

  @Test
  void joinsALateReportInALongRun() {
    assertThat(withSnapshots(1_300, second -> second == 1_246 ? 5 : 1).intervals())
        .map(Interval::toSecond)
        .containsSequence(1_244, 1_251, 1_252, 1_256);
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
      timeline.add(second(second, times), second + 1);
    }
    return timeline;
  }

  /** Returns a timeline of seconds, in each of which a snapshot of some length begins. */
  private static Timeline withSnapshots(int seconds, IntUnaryOperator length) {
    Timeline timeline = new Timeline();
    for (int second = 0; second < seconds; second++) {
      timeline.add(second(second, Distribution.EMPTY), second + length.applyAsInt(second));
    }
    return timeline;
  }

  private static Interval second(int second, Distribution times) {
    return IntervalDataBuilder.builder()
        .fromSecond(second)
        .toSecond(second + 1)
        .dueIterations(1)
        .startedIterations(1)
        .succeededIterations(1)
        .users(second)
        .iterationTimesMicros(times)
        .requestTimesMicros(times)
        .build();
  }
}
