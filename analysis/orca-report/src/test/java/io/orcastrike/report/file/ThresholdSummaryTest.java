package io.orcastrike.report.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.html.ReportPage;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.ThresholdResultData;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class ThresholdSummaryTest {
  private final List<ThresholdResult> thresholds = new ArrayList<>();

  @Test
  void countsFailedDefaultsThatRepeatAKind() {
    failed(Origin.DEFAULT, "lostConnections < 5%");
    for (int i = 1; i <= 6; i++) {
      failed(Origin.DEFAULT, "errorRate(s" + i + ") < 5%");
    }
    for (int i = 1; i <= 6; i++) {
      failed(Origin.DEFAULT, "failedTime(w" + i + ") < 20%");
    }

    String text = TextSummary.of(report()).text();

    assertThat(text.lines().skip(1).limit(5))
        .containsExactly(
            "  failed: lostConnections",
            "  failed: errorRate(s1)",
            "  failed: errorRate(s2)",
            "  failed: failedTime(w1)",
            "  and 9 more in result.json");
    assertThat(text)
        .contains("failedTime(w1) < 20% by default", "FAILED  9 more default thresholds failed")
        .doesNotContain("(s3)", "(w2)");
    assertThat(ReportPage.of(report()).html()).contains("errorRate(s6)", "failedTime(w6)");
  }

  @Test
  void listsAllThresholdsOfThePlanAndOfLedgers() {
    for (int i = 1; i <= 5; i++) {
      failed(Origin.PLAN, "errorRate(s" + i + ") < 1%");
    }
    for (int i = 1; i <= 5; i++) {
      failed(Origin.DEFAULT, "lost(l" + i + ") <= 0");
    }

    assertThat(TextSummary.of(report()).text())
        .contains("failed: errorRate(s5)", "failed: lost(l5)", "lost(l5) <= 0 by default")
        .doesNotContain(" more ");
  }

  private void failed(Origin origin, String rule) {
    thresholds.add(
        ThresholdResultData.builder(Threshold.parse(rule), origin, State.FAILED)
            .observed(OptionalDouble.of(1))
            .build());
  }

  private RunReport report() {
    List<Notice> reasons =
        thresholds.stream()
            .map(
                each ->
                    new Notice(
                        Notice.Kind.THRESHOLD, each.expression(), "failed: " + each.metric(), ""))
            .toList();
    return RunReportData.toBuilder(Reports.full()).thresholds(thresholds).reasons(reasons).build();
  }
}
