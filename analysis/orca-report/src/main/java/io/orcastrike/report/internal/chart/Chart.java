package io.orcastrike.report.internal.chart;

import java.util.Locale;

/** A chart on the page. The scripts use the same names. */
public enum Chart {
  LOAD("Load", "Iterations per second and iterations in flight."),
  LATENCY(
      "Percentiles over time, ms",
      "Response time is measured from the scheduled start, service time from the actual start. A"
          + " gap between them means that iterations were queued."),
  HEAT("Latency heatmap, ms", "Response time of successful iterations."),
  CURVE("Percentile curve, ms", "Successful iterations only."),
  THROUGHPUT(
      "Throughput vs. latency",
      "Successes only, one dot per interval. Dots that rise on the right show where the target"
          + " saturates."),
  ERRORS("Errors over time", "Failed and dropped iterations per second.");

  private final String title;
  private final String text;

  Chart(String title, String text) {
    this.title = title;
    this.text = text;
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String title() {
    return title;
  }

  public String text() {
    return text;
  }
}
