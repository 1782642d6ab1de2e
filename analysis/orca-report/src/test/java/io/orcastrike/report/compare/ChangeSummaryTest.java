package io.orcastrike.report.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.Subjects;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeSummaryTest {
  @Test
  void tellsCloseSharesApart() {
    Change change =
        new ChangeData(
            Subjects.requests("browse"),
            Change.Kind.ERRORS,
            "errors",
            0.1,
            0.104,
            0.002,
            Outcome.WORSE);

    assertThat(ChangeSummary.of(List.of(change)))
        .containsExactly("browse fails more often: from 10% to 10.4%");
  }
}
