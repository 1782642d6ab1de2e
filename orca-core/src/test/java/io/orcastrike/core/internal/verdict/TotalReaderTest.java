package io.orcastrike.core.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TotalReaderTest {
  @ParameterizedTest
  @CsvSource({"100, 0, 150, 150", "100, 25, 150, 200", "1000, 61, 939, 1000"})
  void allowsForTheRequestsOfArrivalsThatTheDronesDropped(
      long planned, long lost, double count, double high) {
    Sample sample = Sample.of(count, 0, 0);
    sample.seconds = 10;
    sample.planned = planned;
    sample.lost = lost;

    assertThat(reader(Metric.count().atLeast(1)).read(sample, 0))
        .contains(new MetricReading(count, count, high));
  }

  /** 600 requests in 10 s. With 2 s idle, they are the work of 8 s, or of 12 s that caught up. */
  @ParameterizedTest
  @CsvSource({
    "0, 0, 0, 60, 60",
    "2, 0, 0, 50, 75",
    "0, 2, 0, 50, 75",
    "2, 1, 0, 50, 75",
    "2, 0, 10, 50, 75",
    "2, 0, 50, 50, 120",
    "10, 0, 0, 30, Infinity"
  })
  void allowsForIdleTimeOrDroppedArrivalsWhicheverLostMore(
      double idle, double earlierGap, long lost, double low, double high) {
    Sample sample = Sample.of(600, 0, 0);
    sample.seconds = 10;
    sample.idleSeconds = idle;
    sample.earlierGap = earlierGap;
    sample.planned = 100;
    sample.lost = lost;

    assertThat(reader(Metric.throughput().above(Rate.perSecond(1))).read(sample, 0))
        .contains(new MetricReading(60, low, high));
  }

  private static TotalReader reader(Threshold threshold) {
    return new TotalReader(threshold, Selector.ALL, (_, _, _) -> 0);
  }
}
