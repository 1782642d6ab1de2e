package io.orcastrike.report.internal.limit;

import io.orcastrike.api.Statistic;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultData.SuccessTimes;
import java.util.Optional;

/** A limit on the times of successes, which are the only ones known over time. */
public record ChartedLimit(SuccessTimes times) {
  /** Returns the limit of a threshold, if it is such a limit. */
  public static Optional<ChartedLimit> of(ThresholdResult result) {
    return ((ThresholdResultData) result).successTimes().map(ChartedLimit::new);
  }

  /** Returns the limited figure. */
  public Statistic statistic() {
    if (times.percentile().isEmpty()) {
      return Statistic.Mean.MEAN;
    }
    double percent = times.percentile().getAsDouble();
    return percent > 0 && percent < 100 ? new Statistic.Percentile(percent) : Statistic.Max.MAX;
  }
}
