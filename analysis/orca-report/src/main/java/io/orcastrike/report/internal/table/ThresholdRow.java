package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.wording.ThresholdWords;
import java.util.Optional;
import java.util.StringJoiner;

/** The state of a threshold and when it failed, as every output shows them. */
public record ThresholdRow(ThresholdResult result) {

  /** Returns the beginning of a period with its load, such as {@code 00:41 (120/s)}. */
  private static String start(FailurePeriod period) {
    StringJoiner load = new StringJoiner(" and ", " (", ")").setEmptyValue("");
    if (period.arrivalRate() > 0) {
      load.add(Formats.number(period.arrivalRate(), 2) + "/s");
    }
    if (period.users() > 0) {
      load.add(Formats.plural(period.users(), "user"));
    }
    return Formats.clock(period.from().toSeconds()) + load;
  }

  private static Optional<String> end(FailurePeriod period) {
    String recovery = period.recovered() ? "; recovered" : "";
    return period.until().map(until -> " to " + Formats.clock(until.toSeconds()) + recovery);
  }

  /**
   * Returns the period as a phrase that also fits a run in progress or, for an undecided threshold,
   * its best case.
   */
  public String breachText() {
    if (result.state() == ThresholdResult.State.UNDECIDED) {
      return new ThresholdWords(result).bestCase();
    }
    return result.period().map(it -> "failed from " + start(it) + end(it).orElse(" on")).orElse("");
  }

  public StatusStyle tone() {
    return switch (result.state()) {
      case PASSED -> StatusStyle.GOOD;
      case FAILED -> StatusStyle.BAD;
      case NO_DATA, UNDECIDED, INCONCLUSIVE -> StatusStyle.DOUBTFUL;
    };
  }
}
