package io.orcastrike.report.internal.chart;

import java.util.Locale;

/** A chart on the page. The scripts use the same names. */
public enum Chart {
  REQUESTS("Requests per second", "Counted when they end."),
  ERRORS("Errors per second", "Failed requests, and iterations that failed or were dropped."),
  LATENCY(
      "Response time, ms",
      "Of the successful requests, half took no longer than the median, and 95% no longer than"
          + " p95."),
  USERS(
      "Active users",
      "Users who were working, pausing or still leaving. Each arrival in progress is a user."),
  HEAT("Response time heatmap, ms", "How many successful requests took how long."),
  CURVE("Percentile curve, ms", "The time within which a share of the successful requests ended."),
  THROUGHPUT(
      "Response time vs. requests per second",
      "Successes only, one dot per interval. Dots that rise on the right show where the target"
          + " saturates."),
  LOAD("Iterations per second", "An iteration is one pass through a scenario.");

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
