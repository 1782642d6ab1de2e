package io.orcastrike.cli.terminal;

import io.orcastrike.result.ThresholdResult;

/** How a terminal shows whether a threshold was kept. */
record ThresholdMark(ThresholdResult result) {
  String observed() {
    return result.observedText();
  }

  String mark(TerminalCapabilities capabilities) {
    return switch (result.state()) {
      case PASSED -> capabilities.text("✓", "ok");
      case FAILED -> capabilities.text("✗", "FAILED");
      case NO_DATA -> capabilities.text("∅", "no data");
      case UNDECIDED, INCONCLUSIVE -> "?";
    };
  }

  TextStyle paint() {
    return switch (result.state()) {
      case PASSED -> TextStyle.GOOD;
      case FAILED -> TextStyle.BAD;
      case NO_DATA, UNDECIDED, INCONCLUSIVE -> TextStyle.DOUBTFUL;
    };
  }
}
