package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.internal.capacity.CapacitySearchResult;
import io.orcastrike.report.internal.format.LoadScale;
import java.util.List;

/**
 * What the trials of a search measured of all requests together, which no threshold may be about.
 */
public final class TrialTable {
  private TrialTable() {}

  public static Table<Trial> of(CapacitySearchResult search) {
    LoadScale scale = new LoadScale(search.planned());
    List<Trial> trials = search.capacity().trials();
    return Table.of(trials)
        .count("trial", trial -> trials.indexOf(trial) + 1L)
        .number(scale.unit(), trial -> scale.inUnit(trial.load()), Formats::number)
        .number(
            scale.isUsers() ? "requests/s" : "served",
            trial -> scale.inUnit(trial.achieved().orElse(Double.NaN)),
            Formats::threeDigits)
        .errorRate("errors", trial -> trial.errorRate().orElse(Double.NaN))
        .duration("median ms", Trial::p50)
        .duration("p95 ms", Trial::p95)
        .duration("p99 ms", Trial::p99)
        .text("run", Trial::runId)
        .detail();
  }
}
