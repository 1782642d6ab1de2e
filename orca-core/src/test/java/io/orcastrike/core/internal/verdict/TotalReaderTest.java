package io.orcastrike.core.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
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

    assertThat(new TotalReader(Metric.count(), Selector.ALL, false).read(sample, 0))
        .contains(new MetricReading(count, count, high));
  }
}
