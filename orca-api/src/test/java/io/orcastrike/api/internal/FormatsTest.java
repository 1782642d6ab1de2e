package io.orcastrike.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormatsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0        | 0       | 0
          -0.0     | 0       | 0
          0.00004  | 0.00004 | 0.00004
          0.125    | 0.125   | 0.13
          0.4      | 0.4     | 0.40
          9.996    | 10      | 10.0
          23.54    | 23.5    | 23.5
          -58      | -58     | -58.0
          99.96    | 100     | 100
          1910.4   | 1,910   | 1,910
          NaN      | -       | -
          Infinity | -       | -
          """)
  void roundsMeasurements(double value, String number, String threeDigits) {
    assertThat(Formats.number(value)).isEqualTo(number);
    assertThat(Formats.threeDigits(value)).isEqualTo(threeDigits);
  }

  @Test
  void formatsSizesInDecimalUnits() {
    assertThat(LongStream.of(0, 1, 999, 1_000, 12_345_678, 1_500_000_000).mapToObj(Formats::bytes))
        .containsExactly("0 bytes", "1 byte", "999 bytes", "1 kB", "12.3 MB", "1.5 GB");
  }

  @Test
  void groupsThousandsBeforeDecimals() {
    assertThat(Formats.number(1000.04, 6)).isEqualTo("1,000.04");
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0%",
    "0.0025, 0.25%",
    "0.05, 5%",
    "0.087, 8.7%",
    "0.664, 66%",
    "1, 100%",
    "NaN, -"
  })
  void formatsSharesInPercent(double share, String text) {
    assertThat(Formats.percent(share)).isEqualTo(text);
  }

  @Test
  void doesNotRoundRareFailuresToZero() {
    assertThat(Formats.percent(1e-6)).isEqualTo("0.0001%");
  }

  @ParameterizedTest
  @CsvSource({"0.994, 99%", "0.996, 99.6%", "0.999999, 99.9%", "-0.996, -99.6%"})
  void doesNotRoundNearlyAllToAll(double share, String text) {
    assertThat(Formats.percent(share)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({"41, 00:41", "3599, 59:59", "3723, 1:02:03"})
  void showsHoursOnlyAfterTheFirst(long seconds, String text) {
    assertThat(Formats.clock(seconds)).isEqualTo(text);
  }

  @Test
  void showsSettingsInFullWithoutFloatingPointError() {
    assertThat(Formats.exact(0.07 * 100)).isEqualTo("7");
    assertThat(Formats.exact(12_345.678)).isEqualTo("12345.678");
  }

  @ParameterizedTest
  @CsvSource({
    "PT0S, 0 s",
    "PT0.000000001S, 0.000001 ms",
    "PT0.25S, 250 ms",
    "PT1.5S, 1.5 s",
    "PT1H, 3600 s"
  })
  void parsesTheDurationsThatItFormats(Duration time, String text) {
    assertThat(Formats.duration(time)).isEqualTo(text);
    assertThat(Formats.parseDuration(text)).isEqualTo(time);
    assertThat(Formats.parseDuration(Formats.argument(time))).isEqualTo(time);
  }
}
