package io.orcastrike.report.internal.format;

import io.orcastrike.result.ledger.AffectedWrites;
import io.orcastrike.result.ledger.LedgerResult;
import java.util.List;

/** A ledger as a row of a summary's table. */
public record LedgerCounts(LedgerResult ledger) {
  /** The titles of the counts. */
  public static final List<String> TITLES =
      List.of("attempted", "acknowledged", "lost", "duplicated", "unexpected", "recovered");

  /** Returns the counts. Those that depend on the reader are {@code ?} if it failed. */
  public List<String> cells() {
    return List.of(
        NumberFormatter.count(ledger.attempted()),
        NumberFormatter.count(ledger.acknowledged()),
        count(ledger.lost()),
        count(ledger.duplicated()),
        count(ledger.unexpected()),
        count(ledger.recovered()));
  }

  /** Returns a few words if the counts are unknown or incomplete. The thresholds say why. */
  public String note() {
    if (!ledger.failure().isEmpty()) {
      return "nothing was compared";
    }
    return ledger.gap().isEmpty() ? "" : "the counts are incomplete";
  }

  private String count(AffectedWrites writes) {
    return ledger.failure().isEmpty() ? NumberFormatter.count(writes.count()) : "?";
  }
}
