package io.orcastrike.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.orcastrike.api.Experimental;
import io.orcastrike.api.Metric.OfLedger.Anomaly;
import io.orcastrike.api.Threshold;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a reader should know about the result of a threshold, besides its figures and faults. Later
 * versions may add kinds.
 *
 * <p>Immutable.
 */
@Experimental
public sealed interface Remark {
  /** Returns the simple name of the record, such as {@code UnknownName}. */
  @JsonProperty
  default String kind() {
    return getClass().getSimpleName();
  }

  /** Nothing was measured for the metric. */
  @Experimental
  record NotMeasured() implements Remark {}

  /** The threshold is on each request, and no request had a name. */
  @Experimental
  record NoNamedRequest() implements Remark {}

  /** One of the names that were merged into "(other)" could have failed the threshold. */
  @Experimental
  record NamesMerged() implements Remark {}

  /** The counter was never incremented. */
  @Experimental
  record NeverCounted() implements Remark {}

  /** Data is missing that could change the result. */
  @Experimental
  record DataMissing() implements Remark {}

  /** A minimum held until the run ended for lack of users, but the rest could have failed it. */
  @Experimental
  record HeldUntilUsersLeft() implements Remark {}

  /** A probe measured the cost, but not for a known number of iterations. */
  @Experimental
  record CostUnknown() implements Remark {}

  /** The cost misses its limit by less than its standard error. */
  @Experimental
  record TooClose() implements Remark {}

  /** Nothing was written to the ledger. */
  @Experimental
  record NothingWritten() implements Remark {}

  /** No write of the ledger was acknowledged. */
  @Experimental
  record NothingAcknowledged() implements Remark {}

  /** No response held its user's own mark, so a leak could not have shown either. */
  @Experimental
  record NoOwnMark() implements Remark {}

  /** A minimum failed in a window of a load that has ramps. */
  @Experimental
  record RampsJudged() implements Remark {}

  /**
   * The threshold's subject is a name that the test did not record.
   *
   * @param recorded up to 20 names of the same kind that it did record
   * @param more how many others it recorded
   * @param isScenario whether a scenario has that name
   */
  @Experimental
  record UnknownName(List<String> recorded, int more, boolean isScenario) implements Remark {
    /** Copies the list. */
    public UnknownName {
      recorded = List.copyOf(recorded);
    }
  }

  /** A percentile has so few values that it is their maximum. */
  @Experimental
  record FewValues(long count, double percentile) implements Remark {}

  /** Some of the requests ended too late for a throughput. */
  @Experimental
  record AfterLoad(long count, long total) implements Remark {}

  /**
   * A probe has data for only some of the measured seconds.
   *
   * @param source whose data is missing; empty if that of all sources is
   */
  @Experimental
  record ProbeGap(int covered, int seconds, Optional<String> source) implements Remark {}

  /** A probe knows the cost of only a share of the iterations, from 0 to 1. */
  @Experimental
  record CostGap(double covered) implements Remark {}

  /** The worst of several series of the target. */
  @Experimental
  record WorstSeries(String name, String source) implements Remark {}

  /**
   * The writes of a ledger that had an anomaly.
   *
   * @param foundNone whether the reader found none of the ledger's writes
   * @param foundOthers whether it returned ids that the run did not write
   */
  @Experimental
  record Writes(Anomaly anomaly, AffectedWrites writes, boolean foundNone, boolean foundOthers)
      implements Remark {}

  /**
   * What the service got wrong last, before it recovered from a disruption or the run ended.
   *
   * @param broken the kind of the threshold that it broke
   * @param subject the name of that threshold's check or custom metric; may be empty
   * @param beganEarlier whether it had broken that threshold since before the disruption
   */
  @Experimental
  record LastTrouble(Threshold.Kind broken, String subject, boolean beganEarlier)
      implements Remark {}

  /**
   * Requests were too rare to show whether the service recovered in time.
   *
   * @param earliest the shortest recovery time that is possible; the observed one is the longest
   */
  @Experimental
  record RecoveredBetween(Duration earliest) implements Remark {}

  /**
   * The code of the disruption returned only after the load had ended. Before format 16, it may
   * only have outlasted the limit on the recovery.
   */
  @Experimental
  record CodeOverran() implements Remark {}

  /** The disruption did not begin. */
  @Experimental
  record NotBegun() implements Remark {}

  /** What a ledger's reader or a final check reported. */
  @Experimental
  record Quoted(String message) implements Remark {}
}
