package io.orcastrike.result.internal;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.result.StatementResult;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * The implementation of {@link StatementResult}.
 *
 * @param millis for how many milliseconds it ran, including waits for locks but not planning
 */
public record StatementResultData(
    String text,
    long calls,
    long rows,
    long blocks,
    double millis,
    OptionalDouble iterations,
    Map<String, Long> tables)
    implements StatementResult {
  /** Copies the tables. */
  public StatementResultData {
    tables = Collections.unmodifiableMap(new TreeMap<>(tables));
  }

  @Override
  public Duration time() {
    return Durations.ofSeconds(millis / 1e3);
  }

  /** Returns a statement of any class as this record. */
  public static StatementResultData copyOf(StatementResult it) {
    double millis = it.time().toNanos() / 1e6;
    return new StatementResultData(
        it.text(), it.calls(), it.rows(), it.blocks(), millis, it.iterations(), it.tables());
  }
}
