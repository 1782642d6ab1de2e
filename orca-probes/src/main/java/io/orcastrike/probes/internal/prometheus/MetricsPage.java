package io.orcastrike.probes.internal.prometheus;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The wanted samples of one page in the Prometheus text format or OpenMetrics. Timestamps and
 * exemplars are ignored.
 */
final class MetricsPage {
  private static final List<String> CUMULATIVE = List.of("_total", "_count", "_sum", "_bucket");
  private static final Set<String> CUMULATIVE_TYPES = Set.of("counter", "summary", "histogram");

  private final Map<String, Map<SeriesName, Double>> samples = new HashMap<>();
  private final Map<String, String> types = new HashMap<>();

  private MetricsPage() {}

  /** Reads the samples of the given metrics, and skips malformed lines. */
  static MetricsPage parse(String text, Set<String> metrics) {
    MetricsPage page = new MetricsPage();
    text.lines().forEach(line -> page.read(line, metrics));
    return page;
  }

  private void read(String line, Set<String> metrics) {
    if (line.startsWith("# TYPE ")) {
      LineScanner scanner = new LineScanner(line.substring("# TYPE ".length()));
      types.put(scanner.name(), scanner.name());
      return;
    }
    LineScanner scanner = new LineScanner(line);
    String metric = scanner.name();
    if (!metrics.contains(metric)) {
      return;
    }
    try {
      Map<String, String> labels = new HashMap<>();
      scanner.labels().forEach(label -> labels.put(label.name(), label.value()));
      double value = scanner.value();
      samples
          .computeIfAbsent(metric, key -> new LinkedHashMap<>())
          .put(new SeriesName(metric, labels), value);
    } catch (IllegalArgumentException e) {
      // One malformed line leaves the others usable.
    }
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
