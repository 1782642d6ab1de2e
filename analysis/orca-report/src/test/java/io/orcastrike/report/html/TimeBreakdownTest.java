package io.orcastrike.report.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.html.TimeBreakdown.Part;
import io.orcastrike.report.internal.format.StepSummary;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesKey.Kind;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.internal.RatesData;
import io.orcastrike.result.internal.SeriesStatsData;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeBreakdownTest {
  @Test
  void splitsTimeIntoWaitingStepsAndRest() {
    TimeBreakdown spent =
        of(iterations("s", 100, 60), request("fast", 15), request("slow", 40)).getFirst();

    assertThat(spent.parts())
        .extracting(Part::name)
        .containsExactly("waiting to start", "slow", "fast", "outside of steps");
    assertThat(spent.parts()).extracting(Part::micros).containsExactly(400.0, 400.0, 150.0, 50.0);
    assertThat(TimeBreakdownSection.svg(spent).toString()).containsPattern("fast: \\S+ ms, 15%");
  }

  @Test
  void countsWaitForLimitOnce() {
    TimeBreakdown spent =
        of(
                iterations("s", 100, 60),
                step(Kind.WAITING, "", SeriesKey.WAITING, 40),
                request("it", 60))
            .getFirst();

    assertThat(spent.parts()).extracting(Part::name).containsExactly("waiting to start", "it");
  }

  @Test
  void countsStepPhaseOnce() {
    TimeBreakdown spent =
        of(
                iterations("s", 60, 60),
                request("it", 60),
                step(Kind.PHASE, "it", "it > first byte", 50))
            .getFirst();

    assertThat(spent.parts()).extracting(Part::name).containsExactly("it");
  }

  @Test
  void countsAGroupInsteadOfTheStepsInsideIt() {
    TimeBreakdown spent =
        of(
                iterations("s", 100, 100),
                step(Kind.GROUP, "", "log in", 40),
                step(Kind.REQUEST, "log in", "show form", 20),
                step(Kind.REQUEST, "log in", "credentials", 20),
                request("pay", 60))
            .getFirst();

    assertThat(spent.parts()).extracting(Part::name).containsExactly("pay", "log in");
    assertThat(spent.parts()).extracting(Part::micros).containsExactly(600.0, 400.0);
  }

  @Test
  void showsOnlySharesIfStepsOfOtherIterationsWereMeasuredToo() {
    TimeBreakdown spent =
        of(iterations("s", 100, 100), request("list", 50), request("pay", 150)).getFirst();
    assertThat(TimeBreakdownSection.svg(spent).toString()).contains("pay: 75%; list: 25%");
  }

  @Test
  void splitsTheTimeOfAnEndlessLoop() {
    TimeBreakdown spent =
        of(request("start", 10), step(Kind.REQUEST, "play", "segment", 90)).getFirst();
    assertThat(TimeBreakdownSection.svg(spent).toString()).contains("play: 90%; start: 10%");
  }

  @Test
  void ordersScenariosByTotalTime() {
    assertThat(of(iterations("a", 10, 10), iterations("b", 20, 10)))
        .extracting(TimeBreakdown::scenario)
        .containsExactly("b", "a");
  }

  private static List<TimeBreakdown> of(SeriesStats... series) {
    return TimeBreakdown.of(StepSummary.of(List.of(series), RatesData.NONE));
  }

  private static SeriesStats iterations(String scenario, long response, long service) {
    SeriesKey key = new SeriesKey("w", scenario, "", IterationOutcome.SUCCEEDED, false);
    return new SeriesStatsData(key, tenTimes(response), tenTimes(service), 0);
  }

  private static SeriesStats request(String name, long micros) {
    return step(Kind.REQUEST, "", name, micros);
  }

  private static SeriesStats step(Kind kind, String parent, String name, long micros) {
    SeriesKey key = new SeriesKey("w", "s", kind, parent, name, IterationOutcome.SUCCEEDED, false);
    return new SeriesStatsData(key, Distribution.EMPTY, tenTimes(micros), 0);
  }

  private static Distribution tenTimes(long micros) {
    DistributionBuilder times = new DistributionBuilder();
    times.record(micros, 10);
    return times.build();
  }
}
