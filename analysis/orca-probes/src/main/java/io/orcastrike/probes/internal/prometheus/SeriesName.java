package io.orcastrike.probes.internal.prometheus;

import static java.util.stream.Collectors.joining;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.core.internal.text.TextClipper;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A metric's name and labels, which together identify a series on a page. */
record SeriesName(String metric, Map<String, String> labels) implements Comparable<SeriesName> {
  /** Far more than a recorder shows, so that no secret is cut there before it is masked. */
  static final int MAX_LENGTH = 2_000;

  /** Returns a label's value; empty if it is missing, as in Prometheus. */
  String label(String name) {
    return labels.getOrDefault(name, "");
  }

  /** Returns the series of another metric that has the same labels. */
  SeriesName sibling(String otherMetric) {
    return new SeriesName(otherMetric, labels);
  }

  /** Returns the name as a page writes it, with its labels sorted; clipped if very long. */
  String text() {
    return text(SeriesName::shown);
  }

  /** Returns a text that tells series apart even if only their secrets differ. Never show it. */
  String key() {
    return text(value -> value);
  }

  private String text(UnaryOperator<String> values) {
    if (labels.isEmpty()) {
      return metric;
    }
    String text =
        new TreeMap<>(labels)
            .entrySet().stream()
                .map(
                    label -> label.getKey() + "=\"" + escape(values.apply(label.getValue())) + "\"")
                .collect(joining(",", metric + "{", "}"));
    return TextClipper.name(text, MAX_LENGTH);
  }

  /** Keeps a hash map fast even if a page's labels all have the same hash code. */
  @Override
  public int compareTo(SeriesName other) {
    return key().compareTo(other.key());
  }

  /** Returns a label's value for people. Some pools are named by their URL, with its password. */
  static String shown(String value) {
    return Addresses.maskPasswords(value.contains("://") ? Addresses.shown(value) : value);
  }

  private static String escape(String value) {
    return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}
