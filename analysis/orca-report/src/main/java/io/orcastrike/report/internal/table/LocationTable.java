package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.RequestLocation;
import io.orcastrike.result.RunReport;
import java.util.List;
import java.util.Optional;

/** Where the delayed requests of a slow run were. */
public record LocationTable(List<RequestLocation> locations) {
  public static final String TITLE = "Where the delayed requests were";

  /** Returns the table of a run that was slow and had probes. */
  public static Optional<LocationTable> of(RunReport report) {
    return Optional.of(report.requestLocations())
        .filter(rows -> !rows.isEmpty())
        .map(LocationTable::new);
  }

  public Table<RequestLocation> table() {
    double all = locations.stream().mapToDouble(RequestLocation::requests).sum();
    Table<RequestLocation> table = Table.of(locations).text("place", RequestLocation::place);
    table.number(
        "requests",
        RequestLocation::requests,
        mean -> Formats.number(Math.round(10 * mean) / 10.0));
    table.number("share", row -> Math.round(100 * row.requests() / all) / 100.0, Formats::percent);
    return table;
  }
}
