package io.orcastrike.core.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.TimeSeries;
import io.orcastrike.result.internal.SeriesStatsData;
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

    TimeSeries overTime = timeSeries.with(Map.of()).getFirst();
    assertThat(overTime.key()).isEqualTo(PAY);
    assertThat(overTime.points()).hasSize(120);
    assertThat(overTime.points().get(7).fromSecond()).isEqualTo(7);
    assertThat(overTime.points().get(7).toSecond()).isEqualTo(8);
    assertThat(overTime.points().get(7).response()).isEqualTo(values(7));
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
          List<TimeSeries.Point> blocks = timeSeries.with(Map.of()).getFirst().points();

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
        counts.add(counts(CARD, second).snapshot(second, second + 1, 0));
        card.record(second);
      }
      timeSeries.add(second, counts);
    }

    List<TimeSeries> all = timeSeries.with(Map.of(5_000, counts(PAY, 5)));
    pay.record(5);
    assertThat(all).extracting(TimeSeries::key).containsExactly(PAY, CARD);
    assertThat(sum(all.get(0))).isEqualTo(pay.build());
    assertThat(sum(all.get(1))).isEqualTo(card.build());
    assertThat(all.get(1).points()).allMatch(block -> block.response().isEmpty());
  }

  @Test
  void isUnaffectedByIntermediateReads() {
    TimeSeriesAggregator timeSeries = new TimeSeriesAggregator();
    timeSeries.add(0, counts(PAY, 1));
    assertThat(timeSeries.with(Map.of(1, counts(PAY, 2))).getFirst().points()).hasSize(2);

    timeSeries.add(1, counts(PAY, 3));
    assertThat(sum(timeSeries.with(Map.of()).getFirst())).isEqualTo(values(1, 3));
  }

  private static Distribution sum(TimeSeries overTime) {
    return overTime.points().stream()
        .map(overTime::judged)
        .reduce(Distribution.EMPTY, Distribution::plus);
  }

  private static MetricsAggregator counts(SeriesKey key, long value) {
    Distribution response = key.isIteration() ? values(value) : Distribution.EMPTY;
    MetricsAggregator counts = new MetricsAggregator();
    counts.add(
        MetricsSnapshotBuilder.builder()
            .to(1)
            .series(List.of(new SeriesStatsData(key, response, values(value), 0)))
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
