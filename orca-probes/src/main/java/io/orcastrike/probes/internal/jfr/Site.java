package io.orcastrike.probes.internal.jfr;

import io.orcastrike.result.probe.TargetMetric.Kind;

/**
 * A place where threads wait or run.
 *
 * @param name of its series
 * @param detail continues the description, if it holds for most of the series' time
 * @param minThreads how many threads must be seen here before it counts as part of the requests
 */
record Site(String name, Kind kind, String description, String detail, int minThreads) {

  /** Returns {@code metric{label="value"}}. */
  static String name(String metric, String label, String value) {
    return metric + "{" + label + "=\"" + value + "\"}";
  }
}
