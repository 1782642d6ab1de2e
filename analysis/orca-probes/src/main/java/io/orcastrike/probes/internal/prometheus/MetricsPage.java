package io.orcastrike.probes.internal.prometheus;

import io.orcastrike.core.internal.text.TextClipper;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The wanted samples of one page in the Prometheus text format or OpenMetrics. Timestamps and
 * exemplars are ignored.
 */
final class MetricsPage {
  private static final List<String> CUMULATIVE = List.of("_total", "_count", "_sum", "_bucket");
  private static final Set<String> CUMULATIVE_TYPES = Set.of("counter", "summary", "histogram");

  /** How many series and labels are kept together, which limits a page to about 20 MB of heap. */
  private static final int MAX_PARTS = 150_000;

  private final Map<String, Map<SeriesName, Double>> samples = new TreeMap<>();
  private final Map<String, String> types = new HashMap<>();
  private final Map<String, Integer> parts = new TreeMap<>();
  private final Set<String> leftOut = new HashSet<>();
  private final boolean endsWithLineBreak;
  private int allParts;

  private MetricsPage(boolean endsWithLineBreak) {
    this.endsWithLineBreak = endsWithLineBreak;
  }

  /** Reads the samples of the given metrics, and skips malformed lines. */
  static MetricsPage parse(String text, Predicate<String> metrics) {
    MetricsPage page = new MetricsPage(text.endsWith("\n"));
    text.lines().forEach(line -> page.read(line, metrics));
    return page;
  }

  private void read(String line, Predicate<String> metrics) {
    if (line.startsWith("# TYPE ")) {
      LineScanner scanner = new LineScanner(line.substring("# TYPE ".length()));
      String family = scanner.name();
      if (Stream.concat(Stream.of(""), CUMULATIVE.stream())
              .anyMatch(suffix -> metrics.test(family + suffix))
          && types.size() < MAX_PARTS) {
        types.put(family, scanner.name());
      }
      return;
    }
    LineScanner scanner = new LineScanner(line);
    String metric = scanner.name();
    if (!metrics.test(metric) || leftOut.contains(metric)) {
      return;
    }
    try {
      Map<String, String> labels = new HashMap<>();
      for (LineScanner.Label label : scanner.labels()) {
        if (!label.value().isEmpty()) { // as in Prometheus, an empty label is a missing one
          labels.put(label.name(), TextClipper.name(label.value(), SeriesName.MAX_LENGTH));
        }
      }
      add(new SeriesName(metric, Map.copyOf(labels)), scanner.value());
    } catch (IllegalArgumentException _) {
      // One malformed line leaves the others usable.
    }
  }

  /** Leaves out the largest metric as a whole, since a part of it would give wrong sums. */
  private void add(SeriesName series, double value) {
    samples.computeIfAbsent(series.metric(), _ -> new LinkedHashMap<>()).put(series, value);
    parts.merge(series.metric(), 1 + series.labels().size(), Integer::sum);
    allParts += 1 + series.labels().size();
    if (allParts > MAX_PARTS) {
      var largest = Collections.max(parts.entrySet(), Map.Entry.comparingByValue());
      allParts -= largest.getValue();
      leftOut.add(largest.getKey());
      samples.keySet().removeAll(leftOut);
      parts.keySet().removeAll(leftOut);
    }
  }

  /** Returns the metrics that have too many series or labels to be kept. */
  Set<String> leftOut() {
    return leftOut;
  }

  boolean endsWithLineBreak() {
    return endsWithLineBreak;
  }

  /** Returns the names of the metrics, sorted. */
  Set<String> metrics() {
    return samples.keySet();
  }

  /** Returns a metric's series, in the page's order. */
  List<SeriesName> series(String metric) {
    return List.copyOf(samples.getOrDefault(metric, Map.of()).keySet());
  }

  List<SeriesName> series(SeriesSelector selector) {
    return series(selector.metric()).stream().filter(selector::matches).toList();
  }

  /** Returns a series' value; NaN if it is missing. */
  double value(SeriesName series) {
    return samples.getOrDefault(series.metric(), Map.of()).getOrDefault(series, Double.NaN);
  }

  /** Returns the metrics on this page that only grow. */
  List<String> counters() {
    return samples.keySet().stream().filter(this::isCounter).toList();
  }

  /** Takes metrics for counters, unless this page declares their type. */
  void assumeCounters(Set<String> metrics) {
    metrics.forEach(metric -> types.putIfAbsent(metric, "counter"));
  }

  /** Tells whether a metric only grows: by its declared type, or else by its suffix. */
  boolean isCounter(String metric) {
    String type = types.getOrDefault(metric, "untyped");
    if (!type.equals("untyped") && !type.equals("unknown")) {
      return type.equals("counter");
    }
    for (String suffix : CUMULATIVE) {
      if (metric.endsWith(suffix)) {
        String family = types.get(metric.substring(0, metric.length() - suffix.length()));
        return suffix.equals("_total") || (family != null && CUMULATIVE_TYPES.contains(family));
      }
    }
    return false;
  }
}
