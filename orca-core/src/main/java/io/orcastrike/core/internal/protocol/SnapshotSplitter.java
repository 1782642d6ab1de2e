package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import java.util.List;

/**
 * Divides snapshots that are too large for one message.
 *
 * <p>Safe for use by many threads.
 */
public final class SnapshotSplitter {
  private static final int MAX_BYTES = 190 * 1024;

  /** Distributions are short in a message and long in memory; see {@link Codec}. */
  private static final long MAX_UNPACKED = Codec.MAX_UNPACKED / 2;

  private SnapshotSplitter() {}

  /** Splits a snapshot into parts that cover the same seconds and each fit in a message. */
  public static List<MetricsSnapshot> of(MetricsSnapshot snapshot) {
    boolean fits = snapshot.unpackedBytes() <= MAX_UNPACKED && size(snapshot) <= MAX_BYTES;
    return fits || !snapshot.isDivisible()
        ? List.of(snapshot)
        : snapshot.halves().stream().flatMap(half -> of(half).stream()).toList();
  }

  private static int size(MetricsSnapshot snapshot) {
    Header header = new Header(Header.VERSION, "", "", "", 0, 0);
    return Codec.encode(new Envelope(header, new Message.Batch(0, 0, snapshot, true, null))).length;
  }
}
