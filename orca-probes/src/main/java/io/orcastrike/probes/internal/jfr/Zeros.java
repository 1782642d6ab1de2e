package io.orcastrike.probes.internal.jfr;

import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.spi.Probe.Recorder;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Gives data to the thresholds on events that did not occur during the load.
 *
 * @param known the metrics that add up events, including the sites that have a series
 */
record Zeros(String source, List<TargetMetric> known, Recorder recorder) {
  private static final String VALUE = "=\"[^\"]+\"})?";

  /** The names that a site can have, with or without its label. A misspelt one has no data. */
  private static final Pattern SITE =
      Pattern.compile(
          String.join(
              "|",
              "jfr_((lock|permit|queue|http|thread)_wait|sleep|file_io)(\\{site" + VALUE,
              "jfr_pool_wait(\\{pool" + VALUE,
              "jfr_socket_(read|write)(\\{address" + VALUE,
              "jfr_running(\\{class" + VALUE));

  /** Adds 0 for a period in which the recording ran. */
  void record(Instant from, Instant to) {
    for (String name : recorder.required()) {
      metrics(name).forEach(metric -> recorder.add(metric, from, to, 0));
    }
  }

  private List<TargetMetric> metrics(String name) {
    List<TargetMetric> named = known.stream().filter(metric -> metric.isNamed(name)).toList();
    if (!named.isEmpty() || !SITE.matcher(name).matches()) {
      return named;
    }
    if (name.contains("{")) {
      recorder.warn("no event matched " + name + " for 0.25 s, which counts as 0; check its label");
    }
    return List.of(new TargetMetric(source, name, Kind.NUMBER, name));
  }
}
