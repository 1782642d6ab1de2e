package io.orcastrike.probes.internal.jfr;

import io.orcastrike.core.internal.metrics.TextClipper;
import io.orcastrike.result.TargetMetric.Kind;
import java.util.List;

/**
 * A place where threads wait or run.
 *
 * @param name of its series
 * @param details the first that holds for most of the series' time continues the description
 * @param minThreads how many threads must be seen here before it counts as part of the requests
 */
record Site(String name, Kind kind, String description, List<String> details, int minThreads) {
  /** More than a recorder shows. */
  private static final int MAX_TEXT = 500;

  /** Clips the name of a class, method, host or file. */
  static String clipped(String name) {
    return TextClipper.name(name, MAX_TEXT);
  }

  /** Returns {@code metric{label="value"}}. */
  static String name(String metric, String label, String value) {
    return metric + "{" + label + "=\"" + value + "\"}";
  }
}
