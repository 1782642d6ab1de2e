package io.orcastrike.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.result.internal.SeriesStatsData;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeShareTest {
  @Test
  void computesStepSharesLargestFirst() {
    List<TimeShare> shares =
        TimeShare.of(
            List.of(
                series("browse", "", IterationOutcome.SUCCEEDED, 100, 30_000),
                series("browse", "search", IterationOutcome.SUCCEEDED, 200, 10_000),
                series("pay", "", IterationOutcome.SUCCEEDED, 10, 100_000),
                series("pay", "card", IterationOutcome.SUCCEEDED, 10, 100_000)));
    assertThat(shares).extracting(TimeShare::step).containsExactly("search", "", "card");
    assertThat(shares).extracting(TimeShare::scenario).containsExactly("browse", "browse", "pay");
    assertThat(shares.get(0).share()).isCloseTo(0.5, within(1e-3));
    assertThat(shares.get(1).share()).as("outside of steps").isCloseTo(0.25, within(1e-3));
  }

  @Test
  void includesFailuresAndExcludesWarmUp() {
    SeriesKey warm = new SeriesKey("load", "pay", "card", IterationOutcome.SUCCEEDED, true);
    List<TimeShare> shares =
        TimeShare.of(
            List.of(
                series("pay", "", IterationOutcome.FAILED, 1, 40_000),
                series("pay", "card", IterationOutcome.FAILED, 1, 40_000),
                new SeriesStatsData(warm, Distribution.EMPTY, of(50, 90_000), 0),
                series("browse", "", IterationOutcome.SUCCEEDED, 1, 10_000)));
    assertThat(shares).extracting(TimeShare::step).containsExactly("card", "");
    assertThat(shares.get(0).share()).isCloseTo(0.8, within(1e-3));
  }

  @Test
  void sumsToOneForConcurrentSteps() {
    List<TimeShare> shares =
        TimeShare.of(
            List.of(
                series("pay", "", IterationOutcome.SUCCEEDED, 1, 10_000),
                series("pay", "left", IterationOutcome.SUCCEEDED, 1, 9_000),
                series("pay", "right", IterationOutcome.SUCCEEDED, 1, 9_000)));
    assertThat(shares.stream().mapToDouble(TimeShare::share).sum()).isCloseTo(1, within(1e-9));
    assertThat(shares).extracting(TimeShare::step).containsExactlyInAnyOrder("left", "right");
  }

  @Test
  void countsOnlyTheOutermostSteps() {
    List<TimeShare> shares =
        TimeShare.of(
            List.of(
                series("pay", "", IterationOutcome.SUCCEEDED, 1, 10_000),
                inside(SeriesKey.Kind.ALL_REQUESTS, "", "", 8_000),
                inside(SeriesKey.Kind.GROUP, "", "card", 9_000),
                inside(SeriesKey.Kind.REQUEST, "card", "charge", 8_000),
                inside(SeriesKey.Kind.PHASE, "charge", "charge > first byte", 7_000)));
    assertThat(shares).extracting(TimeShare::step).containsExactly("card", "");
    assertThat(shares.get(0).share()).isCloseTo(0.9, within(1e-2));
  }

  @Test
  void creditsAGroupThatNeverEndedWithItsSteps() {
    List<TimeShare> shares =
        TimeShare.of(
            List.of(
                series("pay", "", IterationOutcome.INTERRUPTED, 1, 10_000),
                inside(SeriesKey.Kind.GROUP, "loop", "card", 9_000),
                inside(SeriesKey.Kind.REQUEST, "card", "charge", 8_000)));
    assertThat(shares).extracting(TimeShare::step).containsExactly("loop", "");
    assertThat(shares.get(0).share()).isCloseTo(0.9, within(1e-2));
  }

  @Test
  void isEmptyWithoutMeasurements() {
    assertThat(TimeShare.of(List.of())).isEmpty();
  }

  private static SeriesStats series(
      String scenario, String step, IterationOutcome outcome, int count, long micros) {
    Distribution times = of(count, micros);
    return new SeriesStatsData(
        new SeriesKey("load", scenario, step, outcome, false),
        step.isEmpty() ? times : Distribution.EMPTY,
        times,
        0);
  }

  private static SeriesStats inside(SeriesKey.Kind kind, String parent, String step, long micros) {
    SeriesKey key =
        new SeriesKey("load", "pay", kind, parent, step, IterationOutcome.SUCCEEDED, false);
    return new SeriesStatsData(
        key, key.hasResponseTimes() ? of(1, micros) : Distribution.EMPTY, of(1, micros), 0);
  }

  private static Distribution of(int count, long micros) {
    DistributionBuilder builder = new DistributionBuilder();
    for (int i = 0; i < count; i++) {
      builder.record(micros);
    }
    return builder.build();
  }
}
