package io.orcastrike.report.internal.format;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.time.Duration;

/** A threshold within a sentence. */
public record ThresholdWords(ThresholdResult result) {
  /** Returns the figure that is limited, with its window. */
  public String figure() {
    return result.description()
        + result
            .windowEnd()
            .map(
                end ->
                    " in a window of "
                        + Formats.duration(end.minus(result.windowStart().orElse(Duration.ZERO))))
            .orElse("");
  }

  /** Says, without figures, how a threshold did not pass. */
  public String outcome() {
    if (result.state() != State.FAILED) {
      return result.description() + " could not be judged";
    }
    return switch (result.kind()) {
      case FINAL_CHECK -> "the " + result.description() + " failed";
      case LEDGER -> "there were " + result.description();
      default ->
          result.description() + " was too " + (result.comparison().isMinimum() ? "low" : "high");
    };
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

  /** Returns the limit with any window and period, such as {@code limit 5% by default}. */
  public String fullLimit() {
    return side()
        + result.limit()
        + (result.origin() == ThresholdResult.Origin.DEFAULT ? " by default" : "");
  }

  private String limit() {
    return side() + bound();
  }

  private String side() {
    return result.comparison().isMinimum() ? "minimum " : "limit ";
  }
}
