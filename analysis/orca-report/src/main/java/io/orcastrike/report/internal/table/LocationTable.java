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
    return Table.of(locations)
        .text("place", RequestLocation::place)
        .number(
            "requests",
            RequestLocation::requests,
            mean -> Formats.number(Math.round(10 * mean) / 10.0));
  }
}
