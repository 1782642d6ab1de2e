package io.orcastrike.probes.internal.jfr;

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

  /** Returns {@code metric{label="value"}}. */
  static String name(String metric, String label, String value) {
    return metric + "{" + label + "=\"" + value + "\"}";
  }
}
