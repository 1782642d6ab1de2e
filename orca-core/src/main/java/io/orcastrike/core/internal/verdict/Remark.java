package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Metric.OfLedger.Anomaly;
import io.orcastrike.api.Statistic;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.TargetMetric;
import java.time.Duration;
import java.util.List;

/** What a reader should know about the result of a threshold, besides its figures and faults. */
sealed interface Remark {
  /** A remark without figures. */
  enum Plain implements Remark {
    NONE,
    NOT_MEASURED,
    NO_NAMED_REQUEST,
    NEVER_COUNTED,
    DATA_MISSING,
    COST_UNKNOWN,
    TOO_CLOSE,
    NOTHING_WRITTEN,
    NOTHING_ACKNOWLEDGED
  }

  /**
   * The metric refers to a name that the test did not record.
   *
   * @param recorded the names of the same kind that it did record
   * @param isScenario whether a scenario has that name
   */
  record UnknownName(Metric metric, List<String> recorded, boolean isScenario) implements Remark {}

  /** A percentile has so few values that it is their maximum. */
  record FewValues(long count, Statistic statistic) implements Remark {}

  /** The request with the highest p95 in the whole run. */
  record Slowest(String request, Duration p95) implements Remark {}

  /** Some of the requests ended too late for a throughput. */
  record AfterLoad(long count, long total) implements Remark {}

  /** A probe has data for only some of the measured seconds. */
  record ProbeGap(int covered, int seconds) implements Remark {}

  /** A probe knows the cost of only a share of the iterations. */
  record CostGap(double covered) implements Remark {}

  /** The worst of several series of the target. */
  record WorstSeries(TargetMetric metric) implements Remark {}

  /** The writes of a ledger that had an anomaly. */
  record Writes(Anomaly anomaly, AffectedWrites writes, LedgerResult ledger) implements Remark {}

  /** What a ledger's reader or a final check reported. */
  record Quoted(String message) implements Remark {}
}
