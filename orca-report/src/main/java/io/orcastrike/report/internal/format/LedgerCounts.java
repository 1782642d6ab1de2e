package io.orcastrike.report.internal.format;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.LedgerResult;
import java.util.ArrayList;
import java.util.List;

/** A ledger as a row of a summary's table. */
public record LedgerCounts(LedgerResult ledger) {
  /** The titles of the counts. */
  public static final List<String> TITLES =
      List.of("attempted", "acknowledged", "lost", "duplicated", "unexpected", "recovered");

  /** Returns the counts. Those that depend on the reader are {@code ?} if it failed. */
  public List<String> cells() {
    return List.of(
        Formats.count(ledger.attempted()),
        Formats.count(ledger.acknowledged()),
        count(ledger.lost()),
        count(ledger.duplicated()),
        count(ledger.unexpected()),
        count(ledger.recovered()));
  }

  /** Returns a few words on what the counts leave out, or an empty string. */
  public String note() {
    if (!ledger.failure().isEmpty()) {
      return "nothing was compared";
    }
    List<String> notes = new ArrayList<>();
    if (!ledger.gap().isEmpty()) {
      notes.add("the counts are incomplete");
    }
    if (ledger.unreported() > 0) {
      notes.add(Formats.count(ledger.unreported()) + " found but unreported");
    }
    if (ledger.resent() > 0) {
      notes.add(Formats.count(ledger.resent()) + " found twice after Orca resent them");
    }
    return String.join("; ", notes);
  }

  private String count(AffectedWrites writes) {
    return ledger.failure().isEmpty() ? Formats.count(writes.count()) : "?";
  }
}
