package io.orcastrike.probes.internal.prometheus;

import java.time.Duration;
import java.time.Instant;

/** A page, and when its response began to arrive. */
record Scrape(MetricsPage page, Instant time) {
  static final String START_TIME = "process_start_time_seconds";

  /**
   * Returns how fast a counter grew since an earlier scrape, per second. A counter that is new or
   * has been reset counts from zero.
   */
  double rate(SeriesName counter, Scrape earlier) {
    double now = page.value(counter);
    double before = earlier.page.value(counter);
    double increase = now >= before ? now - before : now;
    return increase * 1e9 / Duration.between(earlier.time, time).toNanos();
  }

  /** Tells whether another process wrote the earlier page. */
  boolean isRestartedSince(Scrape earlier) {
    // Some exporters derive the start time from the uptime, so it wavers.
    return page.series(START_TIME).stream()
        .anyMatch(start -> Math.abs(page.value(start) - earlier.page.value(start)) > 1);
  }
}
