package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.RequestLocation;
import java.util.List;

/** Where the delayed requests of a slow run were. */
public final class LocationTable {
  public static final String TITLE = "Where the delayed requests were";

  private LocationTable() {}

  public static Table<RequestLocation> of(List<RequestLocation> locations) {
    return Table.of(locations)
        .text("place", RequestLocation::place)
        .number(
            "requests",
            RequestLocation::requests,
            mean -> Formats.number(Math.round(10 * mean) / 10.0));
  }
}
