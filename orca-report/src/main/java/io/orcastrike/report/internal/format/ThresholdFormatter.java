package io.orcastrike.report.internal.format;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.ThresholdResult;

/** Formats a threshold's values in the unit of its bound. */
public record ThresholdFormatter(ThresholdResult result) {
  public String observed() {
    return result.observedText();
  }

  String bound() {
    return result.text(result.bound());
  }

  public String marginText() {
    return result.marginText();
  }

  /** Returns when it first failed, such as {@code 00:41 (120/s)}; empty if that is not known. */
  public String breach() {
    if (result.firstBreach().isEmpty()) {
      return "";
    }
    String time = Formats.clock(result.firstBreach().getAsLong());
    return result.loadAtBreach().isEmpty()
        ? time
        : "%s (%s)".formatted(time, result.loadAtBreach());
  }

  /** Returns {@link #breach} as a phrase. */
  public String breachText() {
    return breach().isEmpty() ? "" : "first failed at " + breach();
  }

  public StatusStyle tone() {
    return switch (result.state()) {
      case PASSED -> StatusStyle.GOOD;
      case FAILED -> StatusStyle.BAD;
      case NO_DATA, UNDECIDED, INCONCLUSIVE -> StatusStyle.DOUBTFUL;
    };
  }

  public String state() {
    return switch (result.state()) {
      case PASSED -> "passed";
      case FAILED -> "failed";
      case NO_DATA -> "no data";
      case UNDECIDED -> "undecided";
      case INCONCLUSIVE -> "inconclusive";
    };
  }
}
