package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The comparison of a ledger with what its reader found in its last call. Warm-up is included. What
 * depends on the reader is empty after a {@link #failure}. With a {@link #gap} it may be too low,
 * so lost, duplicated and unexpected writes are then empty if none was found.
 *
 * <p>Immutable.
 */
@Experimental
public interface LedgerResult {
  /** Returns the ledger's name. */
  String name();

  /** Returns the start of every id of the run. */
  String prefix();

  /** Returns how many writes began. */
  long attempted();

  /** Returns how many writes' actions returned; the outcome of the others is unknown. */
  long acknowledged();

  /** Returns how many attempted writes were found, each counted once. */
  OptionalLong found();

  /** Returns the writes that were acknowledged, but not found. */
  Optional<AffectedWrites> lost();

  /** Returns the writes that were found more than once. */
  Optional<AffectedWrites> duplicated();

  /** Returns the ids with the prefix that were found, but never written. */
  Optional<AffectedWrites> unexpected();

  /** Returns the writes that were found although their outcome was unknown, which is no fault. */
  Optional<AffectedWrites> recovered();

  /**
   * Returns how many writes were found twice because a client of Orca may have sent them twice;
   * they do not count as duplicated.
   */
  OptionalLong resent();

  /** Returns how many ids were found beyond the last report of a drone whose data is incomplete. */
  OptionalLong unreported();

  /** Returns how many ids were of other runs or ledgers. */
  OptionalLong ignored();

  /** Returns how often the reader was called. */
  int readings();

  /**
   * Returns why nothing could be compared, so that only {@code attempted} and {@code acknowledged}
   * are known; empty if the reader succeeded.
   */
  String failure();

  /** Returns why some writes could not be compared; empty if all were. */
  String gap();
}
