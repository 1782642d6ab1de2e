package io.orcastrike.core.internal.metrics;

import java.util.List;

/**
 * A checksum of all that a drone recorded, sent at the end to compare with what arrived. Series are
 * reduced to a digest, since they may not fit in one message.
 *
 * <p>Immutable.
 *
 * @param ended how many iterations and steps ended
 * @param digest of every series: how many ended, the longest, the time spent in pauses
 * @param loads by workload, in order
 */
public record MetricsChecksum(
    long ended, String digest, List<MetricsSnapshot.WorkloadCounts> loads) {

  /** Copies the lists. */
  public MetricsChecksum {
    loads = List.copyOf(loads);
  }
}
