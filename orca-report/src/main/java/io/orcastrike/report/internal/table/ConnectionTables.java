package io.orcastrike.report.internal.table;

import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.ConnectionResult.Reason;
import java.util.Comparator;
import java.util.List;

/** The tables of a run's sockets and streams. Losses come first. */
public final class ConnectionTables {
  /** One of the reasons for which some connections ended. */
  public record End(ConnectionResult of, Reason reason) {}

  private ConnectionTables() {}

  /** Returns the counts by scenario and protocol. */
  public static Table<ConnectionResult> counts(List<ConnectionResult> connections, int max) {
    List<ConnectionResult> rows =
        connections.stream().sorted(Comparator.comparingLong(each -> -each.lost())).toList();
    return Table.first(max, rows, "more")
        .name("scenario", ConnectionResult::scenario)
        .name("protocol", ConnectionResult::protocol)
        .count("opened", ConnectionResult::opened)
        .count("ended by server", ConnectionResult::ended)
        .count("lost", ConnectionResult::lost);
  }

  /** Returns the reasons. */
  public static Table<End> reasons(List<ConnectionResult> connections, int max) {
    List<End> rows =
        connections.stream()
            .flatMap(each -> each.reasons().stream().map(reason -> new End(each, reason)))
            .sorted(
                Comparator.comparing((End end) -> !end.reason.lost())
                    .thenComparingLong(end -> -end.reason.count()))
            .toList();
    return Table.first(max, rows, "more reasons")
        .name("scenario", end -> end.of.scenario())
        .name("protocol", end -> end.of.protocol())
        .count("count", end -> end.reason.count())
        .text("end", end -> end.reason.lost() ? "lost" : "normal")
        .name("reason", end -> end.reason.text());
  }
}
