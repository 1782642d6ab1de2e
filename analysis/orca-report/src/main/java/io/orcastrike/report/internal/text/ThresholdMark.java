package io.orcastrike.report.internal.text;

import io.orcastrike.report.internal.table.ThresholdRow;
import io.orcastrike.result.ThresholdResult;

/** How a terminal shows whether a threshold passed. */
public record ThresholdMark(ThresholdResult result) {

  public String mark(TerminalCapabilities capabilities) {
    return switch (result.state()) {
      case PASSED -> capabilities.text("✓", "ok");
      case FAILED -> capabilities.text("✗", "FAILED");
      case NO_DATA -> capabilities.text("∅", "no data");
      case UNDECIDED, INCONCLUSIVE -> "?";
    };
  }

  public TextStyle paint() {
    return TextStyle.of(new ThresholdRow(result).tone());
  }
}
