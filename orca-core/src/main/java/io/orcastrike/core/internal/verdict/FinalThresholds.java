package io.orcastrike.core.internal.verdict;

import static java.util.stream.Collectors.joining;

import io.orcastrike.api.Ledger;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Metric.OfLedger.Anomaly;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.ThresholdResultBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** Evaluates the thresholds that are decided after the load: those of ledgers and final checks. */
public final class FinalThresholds {
  private static final int SHOWN_IDS = 3;

  private FinalThresholds() {}

  /** Returns the results of a ledger's thresholds: for each anomaly, the plan's or the default. */
  public static List<ThresholdResult> of(Plan plan, Ledger ledger, LedgerResult found) {
    List<ThresholdResult> results = new ArrayList<>();
    for (Anomaly anomaly : Anomaly.values()) {
      Metric.OfLedger metric = new Metric.OfLedger(anomaly, ledger.name());
      List<Threshold> planned =
          plan.thresholds().stream().filter(each -> each.metric().equals(metric)).toList();
      planned.forEach(threshold -> results.add(result(threshold, Origin.PLAN, anomaly, found)));
      boolean isAllowed = anomaly == Anomaly.DUPLICATED && ledger.allowsDuplicates();
      boolean repeatsFailure = anomaly != Anomaly.LOST && !found.failure().isEmpty();
      if (planned.isEmpty() && !isAllowed && !repeatsFailure) {
        results.add(result(metric.atMost(0), Origin.DEFAULT, anomaly, found));
      }
    }
    return results;
  }

  /**
   * Returns the result of a final check.
   *
   * @param state passed, failed, or inconclusive if the check did not run to its end
   */
  public static ThresholdResult of(Plan.FinalCheck check, State state, String explanation) {
    OptionalDouble violations =
        state == State.INCONCLUSIVE
            ? OptionalDouble.empty()
            : OptionalDouble.of(state == State.FAILED ? 1 : 0);
    String metric = "violations(" + check.name() + ")";
    return ThresholdResultBuilder.builder()
        .expression(metric + " <= 0")
        .metric(metric)
        .limit("0")
        .kind(Threshold.Kind.FINAL_CHECK)
        .subject(check.name())
        .origin(Origin.PLAN)
        .comparison(Threshold.Comparison.AT_MOST)
        .unit(Threshold.Unit.NONE)
        .state(state)
        .observed(violations)
        .loadAtBreach("")
        .explanation(explanation)
        .build();
  }

  private static ThresholdResult result(
      Threshold threshold, Origin origin, Anomaly anomaly, LedgerResult found) {
    if (anomaly == Anomaly.LOST && found.acknowledged() == 0 && found.gap().isEmpty()) {
      return ThresholdResult.builder(threshold, origin, State.NO_DATA)
          .explanation(
              found.attempted() == 0
                  ? "nothing was written; call write(...) in a scenario"
                  : "no write was acknowledged")
          .build();
    }
    if (!found.failure().isEmpty()) {
      return ThresholdResult.builder(threshold, origin, State.INCONCLUSIVE)
          .explanation(found.failure())
          .build();
    }
    AffectedWrites writes =
        switch (anomaly) {
          case LOST -> found.lost();
          case DUPLICATED -> found.duplicated();
          case UNEXPECTED -> found.unexpected();
        };
    double count = (double) writes.count();
    String explanation = writes.count() == 0 ? "" : describe(anomaly, writes, found);
    State state = State.PASSED;
    OptionalLong firstBreach = OptionalLong.empty();
    if (!threshold.comparison().passes(count, threshold.bound())) {
      state = State.FAILED;
      firstBreach = firstBreach(threshold, writes);
    } else if (!found.gap().isEmpty()) {
      state = State.INCONCLUSIVE;
      explanation = found.gap();
    }
    return ThresholdResult.builder(threshold, origin, state)
        .observed(OptionalDouble.of(count))
        .firstBreach(firstBreach)
        .explanation(explanation)
        .build();
  }

  /** Returns the end of the first second of the period in which the count passed the bound. */
  private static OptionalLong firstBreach(Threshold threshold, AffectedWrites writes) {
    double sum = 0;
    for (AffectedWrites.Period period : writes.periods()) {
      sum += (double) period.count();
      if (!threshold.comparison().passes(sum, threshold.bound())) {
        return OptionalLong.of(period.fromSecond() + 1L);
      }
    }
    return OptionalLong.empty();
  }

  private static String describe(Anomaly anomaly, AffectedWrites writes, LedgerResult found) {
    boolean isOne = writes.count() == 1;
    StringBuilder text = new StringBuilder(String.format(Locale.ROOT, "%,d ", writes.count()));
    text.append(
        switch (anomaly) {
          case LOST -> isOne ? "acknowledged write is missing" : "acknowledged writes are missing";
          case DUPLICATED -> (isOne ? "write is" : "writes are") + " stored more than once";
          case UNEXPECTED -> (isOne ? "stored id was" : "stored ids were") + " never written";
        });
    if (!writes.periods().isEmpty()) {
      text.append(isOne ? ", written between " : ", all written between ")
          .append(Formats.clock(writes.periods().getFirst().fromSecond()))
          .append(" and ")
          .append(Formats.clock(writes.periods().getLast().toSecond()));
    }
    String more = writes.count() > SHOWN_IDS ? ", …" : "";
    text.append(writes.ids().stream().limit(SHOWN_IDS).collect(joining(", ", ": ", more)));
    if (anomaly == Anomaly.LOST && found.found() == 0) {
      text.append("; the reader found none of the writes, so check that it ")
          .append(
              found.ignored() + found.unexpected().count() == 0
                  ? "reads where they are stored"
                  : "returns each id exactly as it was written");
    }
    return text.toString();
  }
}
