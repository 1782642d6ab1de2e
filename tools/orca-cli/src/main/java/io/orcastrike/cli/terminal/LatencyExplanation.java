package io.orcastrike.cli.terminal;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;

/** Explains why the times of the demo include the wait for the in-flight limit. */
public final class LatencyExplanation {
  private static final long NOTICEABLE_MICROS = 50_000;

  private LatencyExplanation() {}

  /** Returns the explanation; empty if nobody waited for long. */
  public static String text(RunReport report) {
    long waited = report.measured().step(Stats.WAITING).timesMicros().max().orElse(0);
    if (waited <= NOTICEABLE_MICROS) {
      return "";
    }
    return """
    why the stall shows in the percentiles
      While the shop was stalled, the in-flight limit was reached, and new shoppers
      had to queue for up to %s ms. Orca times a shopper's first request from
      when it was due, so the p99 of %s ms includes that wait. A tool that
      starts timing when it sends a request misses the wait, and would report a
      fast shop. That mistake is called coordinated omission.
    """
        .formatted(
            Formats.millis(waited), Formats.millis(report.measured().timesMicros().percentile(99)));
  }
}
