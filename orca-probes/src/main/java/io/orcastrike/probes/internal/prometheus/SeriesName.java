package io.orcastrike.probes.internal.prometheus;

import static java.util.stream.Collectors.joining;

import java.util.Map;
import java.util.TreeMap;

/** A metric's name and labels, which together identify a series on a page. */
record SeriesName(String metric, Map<String, String> labels) {

  /** Returns a label's value; empty if it is missing, as in Prometheus. */
  String label(String name) {
    return labels.getOrDefault(name, "");
  }

  /** Returns the series of another metric that has the same labels. */
  SeriesName sibling(String otherMetric) {
    return new SeriesName(otherMetric, labels);
  }

  /** Returns the name as a page writes it, with its labels sorted. */
  String text() {
    if (labels.isEmpty()) {
      return metric;
    }
    return new TreeMap<>(labels)
        .entrySet().stream()
            .map(label -> label.getKey() + "=\"" + escape(label.getValue()) + "\"")
            .collect(joining(",", metric + "{", "}"));
  }

  private static String escape(String value) {
    return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}
