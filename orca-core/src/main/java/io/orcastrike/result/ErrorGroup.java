package io.orcastrike.result;

import java.util.List;

/**
 * Errors that are counted together.
 *
 * <p>Immutable.
 *
 * @param key what they have in common
 * @param count how often
 * @param firstSecond of the run
 * @param lastSecond of the run
 * @param samples the first message, verbatim, and up to two that differ from it in more than
 *     numbers and ids
 * @param response the beginning of one response, its status line first; empty: none is known
 */
public record ErrorGroup(
    ErrorKey key,
    long count,
    long firstSecond,
    long lastSecond,
    List<String> samples,
    String response) {
  /** Copies the samples. */
  public ErrorGroup {
    samples = List.copyOf(samples);
  }

  /**
   * Returns the share of calls, 0 to 1, that ended with this error: of its step, or else of its
   * scenario's iterations.
   *
   * @param run the series of the run
   */
  public double share(List<SeriesStats> run) {
    long calls =
        run.stream()
            .filter(
                series ->
                    key.equals(ErrorKey.OTHER) || series.key().scenario().equals(key.scenario()))
            .filter(series -> series.key().step().equals(key.step()))
            .mapToLong(SeriesStats::count)
            .sum();
    return (double) count / Math.max(1, Math.max(count, calls));
  }

  /** Returns the first message. */
  public String message() {
    return samples.isEmpty() ? key.type() : samples.get(0);
  }
}
