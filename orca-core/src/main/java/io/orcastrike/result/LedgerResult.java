package io.orcastrike.result;

/**
 * The comparison of a ledger with what its reader found in its last call. Warm-up is included.
 *
 * <p>Immutable.
 */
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
  long found();

  /** Returns the writes that were acknowledged, but not found. */
  AffectedWrites lost();

  /** Returns the writes that were found more than once. */
  AffectedWrites duplicated();

  /** Returns the ids with the prefix that were found, but never written. */
  AffectedWrites unexpected();

  /** Returns the writes that were found although their outcome was unknown, which is no fault. */
  AffectedWrites recovered();

  /**
   * Returns how many writes were found twice because a client of Orca may have sent them twice;
   * they do not count as duplicated.
   */
  long resent();

  /** Returns how many ids were found beyond the last report of a drone whose data is incomplete. */
  long unreported();

  /** Returns how many ids were of other runs or ledgers. */
  long ignored();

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
