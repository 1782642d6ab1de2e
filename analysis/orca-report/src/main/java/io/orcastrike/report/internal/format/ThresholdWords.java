package io.orcastrike.report.internal.format;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.ThresholdResult;

/** A threshold within a sentence. */
public record ThresholdWords(ThresholdResult result) {
  /** Returns the figure that is limited. */
  public String figure() {
    return result.description();
  }

  /** Returns the bound, such as {@code 1 s}. */
  public String bound() {
    return result.boundTime().map(Formats::time).orElseGet(() -> result.text(result.bound()));
  }

  /** Returns the rule, such as {@code p95: limit 1 s}. */
  public String rule() {
    return figure() + ": " + limit();
  }

  /** Returns the measured figure with its limit. */
  public String breach() {
    String observed =
        result
            .observedTime()
            .map(Formats::time)
            .filter(time -> !time.equals(bound()))
            .orElseGet(result::observedText);
    return "%s was %s, %s".formatted(figure(), observed, limit());
  }

  private String limit() {
    return (result.comparison().isMinimum() ? "minimum " : "limit ") + bound();
  }
}
