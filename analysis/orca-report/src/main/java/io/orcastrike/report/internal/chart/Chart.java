package io.orcastrike.report.internal.chart;

import java.util.Locale;

/** A chart on the page. The scripts use the same names. */
public enum Chart {
  REQUESTS(
      "Requests per second",
      "Counted when they end. In a scenario without steps, each iteration is a request."),
  ERRORS("Errors per second", "Failed requests, and iterations that failed or were dropped."),
  LATENCY(
      "Latency, ms",
      "Successful requests. An iteration's first request counts from when it was due."),
  USERS(
      "Active users",
      "Users who were working, pausing or still leaving. Each arrival in progress is a user."),
  HEAT("Latency heatmap, ms", "Times of successful requests."),
  CURVE("Percentile curve, ms", "Successes only."),
  THROUGHPUT(
      "Throughput vs. latency",
      "Successes only, one dot per interval. Dots that rise on the right show where the target"
          + " saturates."),
  LOAD("Iterations per second", "Planned, started and dropped iterations.");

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
