package io.orcastrike.report.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.result.Totals;
import java.util.ArrayList;
import java.util.List;

/** Describes the planned and the achieved load. */
final class LoadSection {
  private LoadSection() {}

  /** Returns the totals of a run as text. */
  static String sums(Totals totals) {
    List<String> sums = new ArrayList<>();
    sums.add("planned " + Formats.count(totals.planned()));
    sums.add("started " + Formats.count(totals.started()));
    sums.add("succeeded " + Formats.count(totals.succeeded()));
    sums.add("failed " + Formats.count(totals.failed()));
    sums.add("dropped " + Formats.count(totals.dropped().total()));
    sums.addAll(RunTables.unfinished(totals));
    return String.join(" · ", sums);
  }
}
