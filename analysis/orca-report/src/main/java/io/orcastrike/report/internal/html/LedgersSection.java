package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.LedgerTable;
import io.orcastrike.result.LedgerResult;
import java.util.List;

/** A table for each ledger: what was written, and what was found of it. */
final class LedgersSection {
  private LedgersSection() {}

  static void write(HtmlWriter html, List<LedgerResult> ledgers) {
    if (ledgers.isEmpty()) {
      return;
    }
    html.section("ledgers", "Ledgers");
    for (int i = 0; i < ledgers.size(); i++) {
      LedgerResult ledger = ledgers.get(i);
      html.element("h3", ledger.name(), "dir", "auto");
      if (!ledger.failure().isEmpty()) {
        html.element("p", "Nothing was compared: " + ledger.failure(), "class", "worse");
      }
      if (!ledger.gap().isEmpty()) {
        html.element("p", "The counts are incomplete: " + ledger.gap(), "class", "worse");
      }
      HtmlTable.write(
          html,
          "ledger-table-" + i,
          "Writes of ledger " + ledger.name(),
          LedgerTable.full(ledger),
          writes -> new String[] {"class", writes.standsOut(ledger) ? "whole" : ""});
    }
    html.end();
  }
}
