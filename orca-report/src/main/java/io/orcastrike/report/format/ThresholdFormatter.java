package io.orcastrike.report.format;

import io.orcastrike.result.ThresholdResult;

/** Formats a threshold's values in the unit of its expression. */
public record ThresholdFormatter(ThresholdResult result) {
  public String observed() {
    return thin(result.observedText());
  }

  String bound() {
    return thin(result.text(result.bound()));
  }

  public String marginText() {
    return thin(result.marginText());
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
      case PASSED -> "kept";
      case FAILED -> "broken";
      case NO_DATA -> "no data";
      case UNDECIDED -> "undecided";
      case INCONCLUSIVE -> "cannot be judged";
    };
  }

  /** Puts thin spaces into numbers, as elsewhere on the page. */
  private static String thin(String text) {
    return text.replaceAll("(?<=[0-9]) (?=[0-9%])", String.valueOf(NumberFormatter.THIN));
  }
}
