package io.orcastrike.report.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.TextSummary;
import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.report.internal.format.MarkdownFormatter;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.testkit.SampleReports;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Names and messages of a test or its target cannot control the terminal. */
class ControlCharactersTest {
  private static final String ESCAPE = "\u001b";
  private static final RunReport REPORT = SampleReports.named(ESCAPE + "[2J");

  @Test
  void replacesThemInSummary() {
    assertThat(TextSummary.of(REPORT).text()).contains("?[2J").doesNotContain(ESCAPE);
  }

  @Test
  void replacesThemInMarkdown() {
    String text = "a\u001bb\u009bc\u202ed";

    assertThat(MarkdownFormatter.plain(text)).isEqualTo("a b c d");
    assertThat(MarkdownFormatter.code(text)).isEqualTo("a b c d");
  }

  @Test
  void replacesThemInPlaceOfError() {
    ErrorText text = new ErrorText(REPORT.errors().getFirst(), TerminalCapabilities.PLAIN, 0);

    assertThat(text.where()).contains("?[2J").doesNotContain(ESCAPE);
  }

  @Test
  void replacesThemInReasonThatEndedSearch() {
    EarlyEnd end = new EarlyEnd(REPORT, Verdict.USAGE, Optional.of(ESCAPE + "[2J"));

    assertThat(CapacityText.endedBy(end)).contains("?[2J").doesNotContain(ESCAPE);
  }
}
