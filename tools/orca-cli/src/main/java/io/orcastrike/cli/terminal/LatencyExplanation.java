package io.orcastrike.cli.terminal;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesStats;
import java.util.Locale;

/** Explains why response time and service time differ. */
public final class LatencyExplanation {
  private static final double CLEARLY = 1.5;
  private static final long NOTICEABLE_MICROS = 50_000;

  private LatencyExplanation() {}

  /** Returns the explanation; empty if the times are close. */
  public static String text(RunReport report) {
    Distribution response = sum(report, true);
    Distribution service = sum(report, false);
    for (double percent : new double[] {90, 95, 99}) {
      long responded = response.percentile(percent).orElse(0);
      long served = service.percentile(percent).orElse(0);
      if (responded > CLEARLY * served && responded - served > NOTICEABLE_MICROS) {
        return String.format(
            Locale.ROOT,
            """
            why response time and service time differ
              The p%.0f response time is %s ms, but the service time is only %s ms.
              Service time is measured from when an iteration actually started, response
              time from when it was scheduled to start. While the shop was stalled, the
              in-flight limit was reached and new shoppers had to queue. Only response
              time includes that wait. A tool that starts timing when it sends a request
              misses it (coordinated omission) and would report a fast shop.
            """,
            percent,
            Formats.millis(responded),
            Formats.millis(served));
      }
    }
    return "";
  }

  private static Distribution sum(RunReport report, boolean response) {
    DistributionBuilder sum = new DistributionBuilder();
    for (SeriesStats series : report.series()) {
      if (series.key().isIteration()
          && series.key().outcome() == IterationOutcome.SUCCEEDED
          && !series.key().warmUp()) {
        sum.add(response ? series.response() : series.service());
      }
    }
    return sum.build();
  }
}
