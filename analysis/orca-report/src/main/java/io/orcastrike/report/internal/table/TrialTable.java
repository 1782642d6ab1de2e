package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.LoadUnit;

/** The trials of a capacity search. */
public final class TrialTable {
  private TrialTable() {}

  /** Returns the figure that failed, which may be in no other column, or else the reason. */
  public static String why(Trial trial) {
    return trial.breaches().stream().findFirst().orElse(trial.reason());
  }

  /** Adds the columns of a trial to a table of trials. */
  public static Table<Trial> addTo(Table<Trial> trials, LoadUnit unit) {
    boolean isUsers = unit == LoadUnit.USERS;
    return trials
        .number(isUsers ? "users" : "rate/s", Trial::load, Formats::number)
        .number(
            isUsers ? "requests/s" : "achieved/s",
            trial -> trial.achieved().orElse(Double.NaN),
            Formats::threeDigits)
        .errorRate("errors", trial -> trial.errorRate().orElse(Double.NaN))
        .duration("p50 ms", Trial::p50)
        .detail()
        .duration("p95 ms", Trial::p95)
        .duration("p99 ms", Trial::p99)
        .detail()
        .word("thresholds", Trial::outcome)
        .detail()
        .text("why", TrialTable::why)
        .text("run", Trial::runId)
        .detail();
  }
}
