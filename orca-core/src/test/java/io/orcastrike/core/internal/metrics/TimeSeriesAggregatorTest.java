package io.orcastrike.core.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Stats.Point;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TimeSeriesAggregatorTest {
  private static final SeriesKey PAY =
      new SeriesKey("w", "pay", "", IterationOutcome.SUCCEEDED, false);
  private static final SeriesKey CARD =
      new SeriesKey("w", "pay", "card", IterationOutcome.FAILED, false);

  @Test
  void keepsPerSecondResolutionWithinCapacity() {
    TimeSeriesAggregator timeSeries = new TimeSeriesAggregator();
    for (int second = 0; second < 120; second++) {
      timeSeries.add(second, counts(PAY, second));
    }

    List<Point> points = timeSeries.with(Map.of()).get(PAY);
    assertThat(points).hasSize(120);
    assertThat(points.get(7)).isEqualTo(new Point(7, 8, 1, 0, values(7)));
  }

  @Tag("machine")
  @Test
  void mergesNeighboursAtAlignedBoundaries() {
    Map<Integer, Integer> grains =
        Map.of(121, 5, 600, 5, 601, 10, 1_200, 10, 1_201, 30, 3_601, 60, 7_201, 300, 86_400, 900);
    MetricsAggregator one = counts(PAY, 1);
    grains.forEach(
        (seconds, grain) -> {
          TimeSeriesAggregator timeSeries = new TimeSeriesAggregator();
          for (int second = 0; second < seconds; second++) {
            timeSeries.add(second, one);
          }
          List<Point> blocks = timeSeries.with(Map.of()).get(PAY);

          assertThat(blocks).hasSizeLessThanOrEqualTo(TimeSeriesAggregator.MAX_POINTS);
          for (int i = 0; i < blocks.size(); i++) {
            assertThat(blocks.get(i).fromSecond()).isEqualTo(i * grain);
            assertThat(blocks.get(i).toSecond()).isEqualTo(Math.min(seconds, (i + 1) * grain));
          }
        });
  }

  @Test
  void putsEveryValueInExactlyOneBlock() {
    SplittableRandom random = new SplittableRandom(7);
    TimeSeriesAggregator timeSeries = new TimeSeriesAggregator();
    DistributionBuilder pay = new DistributionBuilder();
    DistributionBuilder card = new DistributionBuilder();
    for (int second = 0; second < 5_000; second++) {
      MetricsAggregator counts = new MetricsAggregator();
      if (random.nextInt(3) > 0) {
        long value = random.nextInt(1_000_000);
        counts = counts(PAY, value);
        pay.record(value);
      }
      if (random.nextInt(20) == 0) {
        counts.add(
            counts(CARD, second).snapshot(second, second + 1, MetricsSnapshot.DroneStats.UNKNOWN));
        card.record(second);
      }
      timeSeries.add(second, counts);
    }

    Map<SeriesKey, List<Point>> all = timeSeries.with(Map.of(5_000, counts(PAY, 5)));
    pay.record(5);
    assertThat(all).containsOnlyKeys(PAY, CARD);
    assertThat(sum(all.get(PAY))).isEqualTo(pay.build());
    assertThat(all.get(CARD).stream().mapToLong(Point::failed).sum()).isEqualTo(card.count());
    assertThat(all.get(CARD))
        .allMatch(point -> point.succeeded() == 0 && point.timesMicros().isEmpty());
  }

  @Test
  void isUnaffectedByIntermediateReads() {
    TimeSeriesAggregator timeSeries = new TimeSeriesAggregator();
    timeSeries.add(0, counts(PAY, 1));
    assertThat(timeSeries.with(Map.of(1, counts(PAY, 2))).get(PAY)).hasSize(2);

    timeSeries.add(1, counts(PAY, 3));
    assertThat(sum(timeSeries.with(Map.of()).get(PAY))).isEqualTo(values(1, 3));
  }

  @Test
  void countsUntimedRequestsWithoutATimeAndLeavesOutWhatWasCutOff() {
    SeriesKey untimed =
        new SeriesKey("w", "pay", SeriesKey.Kind.UNTIMED, "", "", IterationOutcome.FAILED, false);
    TimeSeriesAggregator timeSeries = new TimeSeriesAggregator();
    timeSeries.add(0, counts(untimed, 0));
    timeSeries.add(
        1, counts(new SeriesKey("w", "pay", "", IterationOutcome.INTERRUPTED, false), 5));

    assertThat(timeSeries.with(Map.of()))
        .isEqualTo(Map.of(untimed, List.of(new Point(0, 1, 0, 1, Distribution.EMPTY))));
  }

  private static Distribution sum(List<Point> points) {
    return points.stream().map(Point::timesMicros).reduce(Distribution.EMPTY, Distribution::plus);
  }

  private static MetricsAggregator counts(SeriesKey key, long value) {
    MetricsAggregator counts = new MetricsAggregator();
    counts.add(
        MetricsSnapshotBuilder.builder()
            .to(1)
            .series(List.of(new SeriesStats(key, values(value))))
            .drone(MetricsSnapshot.DroneStats.UNKNOWN)
            .build());
    return counts;
  }

  private static Distribution values(long... values) {
    DistributionBuilder builder = new DistributionBuilder();
    for (long value : values) {
      builder.record(value);
    }
    return builder.build();
  }
}
