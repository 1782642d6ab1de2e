package io.orcastrike.report.html;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.report.html.TimeBreakdown.Part;
import io.orcastrike.report.internal.format.StepSummary;
import io.orcastrike.report.internal.format.StepSummaryBuilder;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.SeriesKey;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeBreakdownTest {
  @Test
  void splitsTimeIntoWaitingStepsAndRest() {
    TimeBreakdown spent =
        TimeBreakdown.of(List.of(row("", 1_000, 600), row("slow", 0, 400), row("fast", 0, 150)))
            .get(0);
    assertThat(spent.parts())
        .extracting(Part::name)
        .containsExactly("waiting to start", "slow", "fast", "outside of steps");
    assertThat(spent.parts()).extracting(Part::micros).containsExactly(40.0, 40.0, 15.0, 5.0);
    assertThat(spent.sumMicros()).isCloseTo(spent.meanMicros(), within(1e-9));
  }

  @Test
  void countsWaitForLimitOnce() {
    TimeBreakdown spent =
        TimeBreakdown.of(
                List.of(row("", 1_000, 600), row(SeriesKey.WAITING, 0, 400), row("it", 0, 600)))
            .get(0);
    assertThat(spent.parts()).extracting(Part::name).containsExactly("waiting to start", "it");
  }

  @Test
  void countsStepPhaseOnce() {
    TimeBreakdown spent =
        TimeBreakdown.of(
                List.of(row("", 600, 600), row("it", 0, 600), row("it > first byte", 0, 500)))
            .get(0);
    assertThat(spent.parts()).extracting(Part::name).containsExactly("it");
  }

  @Test
  void ordersScenariosByTotalTime() {
    List<StepSummary> rows =
        List.of(
            StepSummaryBuilder.builder()
                .workload("w")
                .scenario("a")
                .step("")
                .count(9)
                .failed(9)
                .response(Distribution.EMPTY)
                .service(Distribution.EMPTY)
                .totalResponseMicros(10)
                .totalServiceMicros(10)
                .build(),
            StepSummaryBuilder.builder()
                .workload("w")
                .scenario("b")
                .step("")
                .count(9)
                .failed(9)
                .response(Distribution.EMPTY)
                .service(Distribution.EMPTY)
                .totalResponseMicros(20)
                .totalServiceMicros(10)
                .build());
    assertThat(TimeBreakdown.of(rows))
        .extracting(TimeBreakdown::scenario)
        .containsExactly("b", "a");
  }

  /** Ten failed iterations, so that no distribution is needed. */
  private static StepSummary row(String step, double response, double service) {
    return StepSummaryBuilder.builder()
        .workload("w")
        .scenario("s")
        .step(step)
        .count(10)
        .failed(10)
        .response(Distribution.EMPTY)
        .service(Distribution.EMPTY)
        .totalResponseMicros(response)
        .totalServiceMicros(service)
        .build();
  }
}
