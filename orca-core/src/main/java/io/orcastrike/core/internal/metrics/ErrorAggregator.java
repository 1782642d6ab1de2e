package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.internal.ErrorGroupData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Groups of errors over drones and time; at most 100, the rest under "other".
 *
 * <p>Used by one thread at a time.
 */
public final class ErrorAggregator {
  private final Map<ErrorKey, ErrorGroup> groups = new LinkedHashMap<>();

  public void add(MetricsSnapshot snapshot) {
    for (MetricsSnapshot.Failures part : snapshot.errors()) {
      boolean isKept =
          groups.size() < MetricLimits.MAX_ERROR_GROUPS || groups.containsKey(part.key());
      ErrorKey key = isKept ? part.key() : ErrorKey.OTHER;
      ErrorGroup added =
          new ErrorGroupData(
              key,
              part.count(),
              snapshot.from(),
              snapshot.to() - 1,
              isKept ? part.samples() : List.of(),
              isKept ? part.response() : "",
              isKept ? ErrorSamples.merge(List.of(), part.examples()) : List.of());
      groups.merge(key, added, ErrorAggregator::join);
    }
  }

  /** Returns the groups, most frequent first. */
  public List<ErrorGroup> groups() {
    return groups.values().stream()
        .sorted(Comparator.comparingLong(ErrorGroup::count).reversed())
        .toList();
  }

  private static ErrorGroup join(ErrorGroup a, ErrorGroup b) {
    List<String> samples = new ArrayList<>(a.samples());
    for (String sample : b.samples()) {
      if (ErrorSamples.isNew(sample, samples)) {
        samples.add(sample);
      }
    }
    return new ErrorGroupData(
        a.key(),
        a.count() + b.count(),
        Math.min(a.firstAt().toSeconds(), b.firstAt().toSeconds()),
        Math.max(a.lastAt().toSeconds(), b.lastAt().toSeconds()),
        samples,
        a.response().isEmpty() ? b.response() : a.response(),
        ErrorSamples.merge(a.examples(), b.examples()));
  }
}
