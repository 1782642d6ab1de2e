package io.orcastrike.result;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * The comparison of a ledger with what its reader found in its last call. Warm-up is included.
 *
 * <p>Immutable.
 *
 * @param prefix the start of every id of the run
 * @param attempted writes that began
 * @param acknowledged writes whose action returned; the outcome of the others is unknown
 * @param found attempted writes that were found, each counted once
 * @param lost writes that were acknowledged, but not found
 * @param duplicated writes that were found more than once
 * @param unexpected ids with the prefix that were found, but never written
 * @param recovered writes that were found although their outcome was unknown, which is no fault
 * @param resent writes that were found twice because a client of Orca may have sent them twice;
 *     they do not count as duplicated
 * @param unreported ids that were found beyond the last report of a drone whose data is incomplete
 * @param ignored ids of other runs or ledgers
 * @param readings how often the reader was called
 * @param failure why nothing could be compared, so that only {@code attempted} and {@code
 *     acknowledged} are known; empty if the reader succeeded
 * @param gap why some writes could not be compared; empty if all were
 */
@RecordBuilder
public record LedgerResult(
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
    String gap) {}
