package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.result.ThresholdResult;

/** The state of a threshold and when it first failed, as every output shows them. */
public record ThresholdRow(ThresholdResult result) {

  /** Returns when it first failed, such as {@code 00:41 (120/s)}; empty if that is not known. */
  public String breach() {
    if (result.firstFailedAt().isEmpty()) {
      return "";
    }
    String time = Formats.clock(result.firstFailedAt().orElseThrow().toSeconds());
    return result.loadAtBreach().isEmpty()
        ? time
        : "%s (%s)".formatted(time, result.loadAtBreach());
  }

  /** Returns {@link #breach} as a phrase or, for an undecided threshold, its best case. */
  public String breachText() {
    if (result.state() == ThresholdResult.State.UNDECIDED) {
      String best =
          result.bestCase().isEmpty()
              ? "pass"
              : "be " + result.text(result.bestCase().getAsDouble());
      return result.comparison().passes(result.observed().orElse(0), result.bound())
          ? ""
          : "might " + best + " without Orca's own delays";
    }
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
