package io.orcastrike.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.core.internal.metrics.StatsTree;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeShareTest {
  @Test
  void computesStepSharesLargestFirst() {
    List<TimeShare> shares =
        shares(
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
        shares(
            List.of(
                series("pay", "", IterationOutcome.FAILED, 1, 40_000),
                series("pay", "card", IterationOutcome.FAILED, 1, 40_000),
                new SeriesStats(warm, of(50, 90_000)),
                series("browse", "", IterationOutcome.SUCCEEDED, 1, 10_000)));
    assertThat(shares).extracting(TimeShare::step).containsExactly("card", "");
    assertThat(shares.get(0).share()).isCloseTo(0.8, within(1e-3));
  }

  @Test
  void sumsToOneForConcurrentSteps() {
    List<TimeShare> shares =
        shares(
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
        shares(
            List.of(
                series("pay", "", IterationOutcome.SUCCEEDED, 1, 10_000),
                inside(SeriesKey.Kind.GROUP, "", "card", 9_000),
                inside(SeriesKey.Kind.REQUEST, "card", "charge", 8_000),
                inside(SeriesKey.Kind.PHASE, "charge", "charge > first byte", 7_000)));
    assertThat(shares).extracting(TimeShare::step).containsExactly("card", "");
    assertThat(shares.get(0).share()).isCloseTo(0.9, within(1e-2));
  }

  @Test
  void creditsAGroupThatNeverEndedWithItsSteps() {
    List<TimeShare> shares =
        shares(
            List.of(
                series("browse", "", IterationOutcome.SUCCEEDED, 1, 1_000),
                series("pay", "", IterationOutcome.INTERRUPTED, 1, 10_000),
                inside(SeriesKey.Kind.GROUP, "loop", "card", 9_000),
                inside(SeriesKey.Kind.REQUEST, "card", "charge", 8_000)));
    assertThat(shares).extracting(TimeShare::step).containsExactly("loop", "");
    assertThat(shares.get(0).share()).isCloseTo(0.9, within(1e-2));
  }

  @Test
  void isEmptyWithoutMeasurements() {
    assertThat(shares(List.of())).isEmpty();
  }

  private static SeriesStats series(
      String scenario, String step, IterationOutcome outcome, int count, long micros) {
    return new SeriesStats(
        new SeriesKey("load", scenario, step, outcome, false), of(count, micros));
  }

  @Test
  void doesNotTakeStepsOfTheWarmUpForTimeOutsideOfSteps() {
    SeriesKey iteration = new SeriesKey("load", "buy", "", IterationOutcome.SUCCEEDED, false);
    SeriesKey first = new SeriesKey("load", "buy", "first", IterationOutcome.SUCCEEDED, true);
    SeriesKey second = new SeriesKey("load", "buy", "second", IterationOutcome.SUCCEEDED, false);

    assertThat(
            shares(
                List.of(
                    new SeriesStats(iteration, Slices.micros(1_000)),
                    new SeriesStats(first, Slices.micros(600)),
                    new SeriesStats(second, Slices.micros(400)))))
        .containsExactly(new TimeShare("buy", "second", 1));
  }

  private static List<TimeShare> shares(List<SeriesStats> series) {
    StatsTree tree = new StatsTree(series);
    return TimeShare.of(tree.measured(workload -> 1), tree.warmUp(workload -> 1));
  }

  private static SeriesStats inside(SeriesKey.Kind kind, String parent, String step, long micros) {
    SeriesKey key =
        new SeriesKey("load", "pay", kind, parent, step, IterationOutcome.SUCCEEDED, false);
    return new SeriesStats(key, of(1, micros));
  }

  private static Distribution of(int count, long micros) {
    DistributionBuilder builder = new DistributionBuilder();
    for (int i = 0; i < count; i++) {
      builder.record(micros);
    }
    return builder.build();
  }
}
