package io.orcastrike.result.internal;

import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.LedgerResult;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;
import java.util.OptionalLong;

/** The implementation of {@link LedgerResult}. */
@RecordBuilder
public record LedgerResultData(
    String name,
    String prefix,
    long attempted,
    long acknowledged,
    OptionalLong found,
    Optional<AffectedWrites> lost,
    Optional<AffectedWrites> duplicated,
    Optional<AffectedWrites> unexpected,
    Optional<AffectedWrites> recovered,
    OptionalLong resent,
    OptionalLong unreported,
    OptionalLong ignored,
    int readings,
    String failure,
    String gap)
    implements LedgerResult {
  /** Returns a builder that begins with the values of another. */
  public static LedgerResultDataBuilder toBuilder(LedgerResult from) {
    return LedgerResultDataBuilder.builder((LedgerResultData) from);
  }
}
