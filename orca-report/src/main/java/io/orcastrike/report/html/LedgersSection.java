package io.orcastrike.report.html;

import static java.util.stream.Collectors.joining;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.LedgerResult;
import java.util.List;

/** A table for each ledger: what was written, and what was found of it. */
final class LedgersSection {
  private static final int MAX_EXAMPLES = 3;

  private final HtmlTable table;

  private LedgersSection(HtmlTable table) {
    this.table = table;
  }

  static void write(HtmlWriter html, List<LedgerResult> ledgers) {
    if (ledgers.isEmpty()) {
      return;
    }
    html.begin("section", "id", "ledgers").element("h2", "Ledgers");
    for (int i = 0; i < ledgers.size(); i++) {
      LedgerResult ledger = ledgers.get(i);
      html.element("h3", ledger.name(), "dir", "auto");
      if (!ledger.failure().isEmpty()) {
        html.element("p", "Nothing was compared: " + ledger.failure(), "class", "worse");
      }
      if (!ledger.gap().isEmpty()) {
        html.element("p", "The counts are incomplete: " + ledger.gap(), "class", "worse");
      }
      HtmlTable table =
          HtmlTable.begin(
              html,
              "ledger-table-" + i,
              "Writes of ledger " + ledger.name(),
              HtmlTable.Column.text("writes"),
              HtmlTable.Column.number("count"),
              HtmlTable.Column.text("meaning"),
              HtmlTable.Column.text("examples"));
      new LedgersSection(table).rows(ledger);
      table.end();
    }
    html.end();
  }

  private void rows(LedgerResult ledger) {
    row("attempted", ledger.attempted(), "begun, including the warm-up");
    row("acknowledged", ledger.acknowledged(), "confirmed by the target");
    if (!ledger.failure().isEmpty()) {
      return;
    }
    row("found", ledger.found(), "stored after the load, each counted once");
    row("lost", ledger.lost(), "acknowledged, but not found");
    row("duplicated", ledger.duplicated(), "found more than once");
    row("unexpected", ledger.unexpected(), "found, but never attempted");
    row("recovered", ledger.recovered(), "not acknowledged, but found; not a fault");
    if (ledger.resent() > 0) {
      row("resent", ledger.resent(), "found twice after Orca's client resent them; not a fault");
    }
    if (ledger.unreported() > 0) {
      row("unreported", ledger.unreported(), "found beyond a drone's last report; not compared");
    }
    if (ledger.ignored() > 0) {
      row("ignored", ledger.ignored(), "ids of other runs or ledgers");
    }
  }

  private void row(String term, long count, String meaning) {
    table.row().cell(term).count(count).cell(meaning).cell("").endRow();
  }

  private void row(String term, AffectedWrites writes, String meaning) {
    table.row("class", writes.count() > 0 ? "whole" : "").cell(term).count(writes.count());
    table.cell(meaning).cell(examples(writes)).endRow();
  }

  private static String examples(AffectedWrites writes) {
    String more = writes.examples().size() > MAX_EXAMPLES ? "\nmore in result.json" : "";
    return writes.examples().stream()
        .limit(MAX_EXAMPLES)
        .map(LedgersSection::text)
        .collect(joining("\n", "", more));
  }

  private static String text(AffectedWrites.ExampleWrite example) {
    return example.second().isEmpty()
        ? example.id()
        : example.id() + " at " + Formats.clock(example.second().getAsLong());
  }
}
