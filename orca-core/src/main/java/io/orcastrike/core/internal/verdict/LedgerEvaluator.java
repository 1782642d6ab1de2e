package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Metric.OfLedger.Anomaly;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import java.util.List;
import java.util.Optional;

/** Evaluates a threshold on the anomalies of a ledger, once the ledger has been read. */
record LedgerEvaluator(Threshold threshold, Origin origin, Metric.OfLedger metric) {

  /** Returns the result; none until the ledger has been read. */
  List<ThresholdResult> results(Verified verified, FailurePeriods periods) {
    return verified.ledgers().stream()
        .filter(
            found -> found.name().equals(metric.subject().orElseThrow()) && !repeatsFailure(found))
        .map(found -> result(found, periods))
        .toList();
  }

  /**
   * Tells whether to leave this default out because the ledger could not be read. The default on
   * lost writes already reports that.
   */
  private boolean repeatsFailure(LedgerResult found) {
    return origin == Origin.DEFAULT
        && metric.anomaly() != Anomaly.LOST
        && !found.failure().isEmpty();
  }

  private ThresholdResult result(LedgerResult found, FailurePeriods periods) {
    Anomaly anomaly = metric.anomaly();
    if (anomaly == Anomaly.LOST && found.acknowledged() == 0 && found.gap().isEmpty()) {
      Remark why =
          found.attempted() == 0 ? new Remark.NothingWritten() : new Remark.NothingAcknowledged();
      return ThresholdEvaluator.noData(threshold, origin, why);
    }
    Optional<AffectedWrites> known =
        switch (anomaly) {
          case LOST -> found.lost();
          case DUPLICATED -> found.duplicated();
          case UNEXPECTED -> found.unexpected();
        };
    if (known.isEmpty()) {
      Remark why = new Remark.Quoted(found.failure().isEmpty() ? found.gap() : found.failure());
      return ThresholdResultData.builder(threshold, origin, State.INCONCLUSIVE).remark(why).build();
    }
    AffectedWrites writes = known.get();
    double count = (double) writes.count();
    boolean foundOthers =
        found.ignored().orElse(0) > 0
            || found.unexpected().stream().anyMatch(ids -> ids.count() > 0);
    Optional<Remark> remark =
        count == 0
            ? Optional.empty()
            : Optional.of(
                new Remark.Writes(anomaly, writes, found.found().orElseThrow() == 0, foundOthers));
    ThresholdResultDataBuilder result =
        ThresholdResultData.builder(threshold, origin, State.PASSED).observed(count);
    if (!threshold.comparison().passes(count, threshold.bound())) {
      result.period(firstFailed(writes).map(it -> periods.of(it, false)));
      return result.state(State.FAILED).remark(remark).build();
    }
    return found.gap().isEmpty()
        ? result.remark(remark).build()
        : result.state(State.INCONCLUSIVE).remark(new Remark.Quoted(found.gap())).build();
  }

  /** Returns the period of the writes with which the count passed the bound. */
  private Optional<Stretch> firstFailed(AffectedWrites writes) {
    double sum = 0;
    for (AffectedWrites.Period period : writes.periods()) {
      sum += (double) period.count();
      if (!threshold.comparison().passes(sum, threshold.bound())) {
        return Optional.of(new Stretch(period.fromSecond(), period.toSecond()));
      }
    }
    return Optional.empty();
  }
}
