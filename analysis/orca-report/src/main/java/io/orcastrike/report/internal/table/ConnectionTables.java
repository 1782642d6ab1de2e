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
        .count("closed by test", each -> Math.max(0, each.opened() - each.ended() - each.lost()))
        .count("ended normally", ConnectionResult::ended)
        .count("lost", ConnectionResult::lost)
        .errorRate("of opened", each -> (double) each.lost() / Math.max(1, each.opened()));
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
        .count("connections", end -> end.reason.count())
        .text("counted as", end -> end.reason.lost() ? "lost" : "ended normally")
        .text("reason", end -> end.reason.text());
  }
}
