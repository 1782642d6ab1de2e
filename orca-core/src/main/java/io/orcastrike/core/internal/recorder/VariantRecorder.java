package io.orcastrike.core.internal.recorder;

import io.orcastrike.core.internal.metrics.MetricLimits;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Counts what the errors of one group have said on a drone, as far as they were read.
 *
 * <p>Used by one thread at a time.
 */
final class VariantRecorder {
  private static final int MAX_REMEMBERED = 64;

  /** The one that was seen longest ago comes first. */
  private final SequencedMap<Long, Tally> byShape = new LinkedHashMap<>();

  private long read;
  private long readAfterWarmUp;

  /** What an error has said, with its secrets masked. */
  record Text(long shape, String message, String response) {}

  private static final class Tally {
    private Text text;
    private long inRun;
    private long count;
    private long afterWarmUp;

    Tally(Text text) {
      this.text = text;
    }
  }

  /** Tells whether the next snapshot still lacks an error of the warm-up, or one after it. */
  boolean lacks(boolean isWarmUp) {
    return (isWarmUp ? read : readAfterWarmUp) == 0;
  }

  void add(Text text, boolean isWarmUp) {
    Tally tally = byShape.computeIfAbsent(text.shape, _ -> new Tally(text));
    byShape.putLast(text.shape, tally);
    if (byShape.size() > MAX_REMEMBERED) {
      byShape.pollFirstEntry();
    }
    if (tally.afterWarmUp == 0) { // a snapshot quotes an error of its own
      tally.text = text;
    }
    tally.inRun++;
    tally.count++;
    read++;
    if (!isWarmUp) {
      tally.afterWarmUp++;
      readAfterWarmUp++;
    }
  }

  /** Takes the commonest variants since the last cut, given its errors after the warm-up. */
  List<MetricsSnapshot.Variant> cut(long afterWarmUp) {
    double scale = (double) afterWarmUp / Math.max(1, readAfterWarmUp);
    List<MetricsSnapshot.Variant> commonest =
        byShape.values().stream()
            .filter(it -> it.count > 0)
            .sorted(
                Comparator.comparingLong((Tally it) -> -it.afterWarmUp)
                    .thenComparingLong(it -> -it.inRun))
            .limit(MetricLimits.MAX_ERROR_VARIANTS)
            .map(
                it ->
                    new MetricsSnapshot.Variant(
                        it.text.shape,
                        it.text.message,
                        it.text.response,
                        it.count,
                        Math.round(scale * it.afterWarmUp)))
            .toList();
    for (Tally each : byShape.values()) {
      each.count = 0;
      each.afterWarmUp = 0;
    }
    read = 0;
    readAfterWarmUp = 0;
    return commonest;
  }
}
