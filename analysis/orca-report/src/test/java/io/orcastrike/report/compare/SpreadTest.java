package io.orcastrike.report.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpreadTest {
  /** From the table in the NIST/SEMATECH e-Handbook of Statistical Methods, 1.3.6.7.2. */
  @ParameterizedTest
  @CsvSource({
    "0.01,1,31.821",
    "0.01,2,6.965",
    "0.01,3,4.541",
    "0.001,4,7.173",
    "0.025,9,2.262",
    "0.005,19,2.861",
    "0.01,100,2.364"
  })
  void matchesPublishedQuantiles(double probability, int degrees, double quantile) {
    assertThat(StudentT.upperQuantile(probability, degrees)).isCloseTo(quantile, within(0.0006));
  }

  @Test
  void isUnknownWithTwoRunsAgainstOne() {
    assertThat(Spread.of(new double[] {1, 2}, new double[] {3})).isEmpty();
  }

  @Test
  void predictsOneFurtherRun() {
    Spread spread = Spread.of(new double[] {8, 9, 10, 11, 12}, new double[] {20}).orElseThrow();

    assertThat(spread.difference()).isEqualTo(10);
    assertThat(spread.margin(1)).isCloseTo(3.747 * Math.sqrt(2.5 * (1 + 1 / 5.0)), within(0.002));
  }

  /** The variances of the means are 1/3 and 100/3, for 2.04 degrees of freedom. */
  @Test
  void doesNotPoolUnequalVariances() {
    Spread spread = Spread.of(new double[] {9, 10, 11}, new double[] {20, 30, 40}).orElseThrow();

    assertThat(spread.margin(1)).isCloseTo(6.965 * Math.sqrt(101 / 3.0), within(0.005));
  }

  @ParameterizedTest
  @CsvSource({"3,1", "5,1", "10,1", "20,1", "2,2", "5,5"})
  void raisesAtMostOneFalseAlarmInHundred(int before, int after) {
    Random random = new Random(53);
    int alarms = 0;
    for (int trial = 0; trial < 20_000; trial++) {
      Spread spread =
          Spread.of(
                  DoubleStream.generate(random::nextGaussian).limit(before).toArray(),
                  DoubleStream.generate(random::nextGaussian).limit(after).toArray())
              .orElseThrow();
      alarms += spread.difference() > spread.margin(1) ? 1 : 0;
    }

    assertThat(alarms).isBetween(100, 240);
  }
}
