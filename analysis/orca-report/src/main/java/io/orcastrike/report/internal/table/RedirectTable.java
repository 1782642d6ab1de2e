package io.orcastrike.report.internal.table;

import io.orcastrike.result.RedirectResult;
import io.orcastrike.result.RedirectResult.Destination;
import java.util.Comparator;
import java.util.List;

/** The table of redirected requests, each with the paths at which it ended most often. */
public final class RedirectTable {
  private static final int MAX_PATHS = 3;

  /** One of the paths of a request. */
  public record Row(RedirectResult of, Destination to) {}

  private RedirectTable() {}

  public static Table<Row> of(List<RedirectResult> redirects, int max) {
    List<Row> rows =
        redirects.stream()
            .sorted(Comparator.comparingLong(each -> -each.redirected()))
            .flatMap(
                each -> each.destinations().stream().limit(MAX_PATHS).map(to -> new Row(each, to)))
            .toList();
    return Table.first(max, rows, "more paths")
        .name("scenario", row -> row.of.scenario())
        .name("request", row -> row.of.request())
        .count("succeeded", row -> row.of.succeeded())
        .count("redirected", row -> row.of.redirected())
        .text("ended at", row -> row.to.path())
        .count("times", row -> row.to.count());
  }
}
