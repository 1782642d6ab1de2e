package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.ConnectionTables;
import io.orcastrike.result.ConnectionResult;
import java.util.List;

/** The sockets and streams of a run, and why they ended. */
final class ConnectionsSection {
  private static final int MAX_ROWS = 200;

  private ConnectionsSection() {}

  static void write(HtmlWriter html, List<ConnectionResult> connections) {
    if (connections.isEmpty()) {
      return;
    }
    html.section("connections", "Connections");
    HtmlTable.write(
        html,
        "connections-table",
        "Sockets and streams",
        ConnectionTables.counts(connections, MAX_ROWS));
    if (connections.stream().anyMatch(each -> !each.reasons().isEmpty())) {
      html.element("h3", "Why they ended");
      HtmlTable.write(
          html,
          "connection-ends-table",
          "Why connections ended",
          ConnectionTables.reasons(connections, MAX_ROWS));
    }
    html.end();
  }
}
