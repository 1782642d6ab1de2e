package io.orcastrike.report.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.TextSummary;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.SeriesStatsData;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LatencySummaryTest {
  @Test
  void keepsTheScenarioOfEveryStepInAShortenedTable() {
    List<SeriesStats> all = new ArrayList<>(List.of(series("browse", "", 900)));
    for (int i = 0; i < 20; i++) {
      all.add(series("browse", "page-" + i, 100 + i));
    }
    all.add(series("pay", "", 1));
    all.add(series("pay", "card", 500));

    assertThat(summary(all))
        .containsPattern("page-19 .*\\R  pay +response.*\\R    card ")
        .contains("and 2 more in result.json");
  }

  @Test
  void showsTheScenarioOfAStepIfNoIterationEnded() {
    List<SeriesStats> all = List.of(series("browse", "", 9), series("listen", "open", 5));

    assertThat(summary(all))
        .containsPattern("\\R  listen +response +0 +- +- .*\\R    open +service");
  }

  @Test
  void keepsTheMethodOfAGrpcCallInTheTimeLine() {
    List<SeriesStats> all =
        List.of(
            series("a", "grpc.health.v1.Health/Check", 9),
            series("b", "grpc.health.v1.Health/Check", 5),
            phase("b", "grpc.health.v1.Health/Watch", "first message", 5));

    assertThat(summary(all))
        .contains("time    a / grpc...h.v1.Health/Check 64% | b / grpc...h.v1.Health/Check 36%");
  }

  private static SeriesStats series(String scenario, String step, long millis) {
    SeriesKey key = new SeriesKey("shoppers", scenario, step, IterationOutcome.SUCCEEDED, false);
    Distribution time = Reports.millis(millis);
    return new SeriesStatsData(key, step.isEmpty() ? time : Distribution.EMPTY, time, 0);
  }

  private static SeriesStats phase(String scenario, String request, String phase, long millis) {
    SeriesKey key =
        series(scenario, request, millis)
            .key()
            .withStep(SeriesKey.Kind.PHASE, request, SeriesKey.nameOfPhase(request, phase));
    return new SeriesStatsData(key, Distribution.EMPTY, Reports.millis(millis), 0);
  }

  private static String summary(List<SeriesStats> all) {
    return TextSummary.of(RunReportData.toBuilder(Reports.full()).series(all).build())
        .truncate(true)
        .text();
  }
}
