package io.orcastrike.report.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.ProgressData;
import io.orcastrike.testkit.SampleReports;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LiveSectionsTest {
  @Test
  void saysWhatTheRunWaitsForAfterTheLoad() {
    RunReport report = SampleReports.passed();
    Progress finishing =
        ProgressData.toBuilder(SampleReports.progress(report, 20))
            .graceLeft(Optional.of(Duration.ofSeconds(594)))
            .build();
    HtmlWriter html = new HtmlWriter();

    LiveSections.write(html, report.info(), finishing, List.of());

    assertThat(html.toString())
        .contains("waiting up to 09:54 for 6 iterations to finish. Press Stop");
  }
}
