package io.orcastrike.result.internal;

import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.LedgerResult;
import io.soabase.recordbuilder.core.RecordBuilder;

/** The implementation of {@link LedgerResult}. */
@RecordBuilder
public record LedgerResultData(
    String name,
    String prefix,
    long attempted,
    long acknowledged,
    long found,
    AffectedWrites lost,
    AffectedWrites duplicated,
    AffectedWrites unexpected,
    AffectedWrites recovered,
    long resent,
    long unreported,
    long ignored,
    int readings,
    String failure,
    String gap)
    implements LedgerResult {
  /** Returns a builder that begins with the values of another. */
  public static LedgerResultDataBuilder toBuilder(LedgerResult from) {
    return LedgerResultDataBuilder.builder((LedgerResultData) from);
  }
}
