package io.orcastrike.probes.internal.postgres;

import io.orcastrike.probes.internal.postgres.Statistics.Entry;
import io.orcastrike.probes.internal.profile.DatabaseRecorder;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Usage;
import io.orcastrike.result.StatementResult;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records what each statement used between two readings of {@code pg_stat_statements}.
 *
 * <p>Used by one thread at a time.
 */
final class StatementReader {
  /** The statements of this probe, and of other monitors. */
  private static final Pattern MONITORING = Pattern.compile("\\bpg_stat_|\\bpg_extension\\b");

  private static final SqlText UNKNOWN = new SqlText(StatementResult.OTHER, true);

  private final DatabaseRecorder recorder;
  private final Map<Long, SqlText> texts = new HashMap<>();
  private Map<Entry, Usage> totals = Map.of();
  private Set<Entry> lastUsed = Set.of();
  private @Nullable Instant lastTime;
  private boolean sawAny;

  StatementReader(DatabaseRecorder recorder) {

    this.recorder = recorder;
  }

  /**
   * Takes a reading.
   *
   * @return false if the period since the last one is left out, because counts were lost in it
   */
  boolean read(Statistics statistics) throws SQLException {
    Map<Entry, Usage> next = statistics.totals();
    Instant now = Instant.now();
    Map<Entry, Usage> used = new HashMap<>();
    next.forEach(
        (entry, total) -> used.put(entry, total.minus(totals.getOrDefault(entry, Usage.NONE))));
    used.values().removeIf(usage -> usage.calls() == 0);
    // The probe's own entry is always in use, so that no reset goes unnoticed.
    boolean isWhole =
        next.keySet().containsAll(lastUsed)
            && used.values().stream().allMatch(usage -> usage.calls() > 0);
    texts
        .keySet()
        .retainAll(next.keySet().stream().map(Entry::queryId).collect(Collectors.toSet()));
    texts.putAll(
        statistics.texts(
            used.keySet().stream()
                .map(Entry::queryId)
                .filter(id -> !texts.containsKey(id))
                .toList()));
    if (lastTime != null && isWhole) {
      Map<String, Usage> statements = byText(used);
      sawAny |= !statements.isEmpty();
      recorder.executed(lastTime, now, statements);
    }
    lastUsed = used.keySet();
    totals = next;
    lastTime = now;
    return isWhole;
  }

  private Map<String, Usage> byText(Map<Entry, Usage> used) {
    Map<String, Usage> byText = new HashMap<>();
    used.forEach(
        (entry, usage) -> {
          SqlText sql = texts.getOrDefault(entry.queryId(), UNKNOWN);
          if (sql.isQuery() && !MONITORING.matcher(sql.text()).find()) {
            byText.merge(sql.text(), usage, Usage::plus);
          }
        });
    return byText;
  }

  /** Tells whether a statement has been recorded. */
  boolean sawAny() {
    return sawAny;
  }

  /** Returns the text of a statement, which is known once the statement has completed. */
  Optional<String> text(long queryId) {
    return Optional.ofNullable(texts.get(queryId)).map(SqlText::text);
  }
}
