package io.orcastrike.report.internal.format;

import io.orcastrike.result.Verdict;

/** The icon and colour of a status. Colour is never the only cue. */
public enum StatusStyle {
  GOOD("good", "#009e73", "M4 10l4 4 8-9"),
  BAD("bad", "#d55e00", "M5 5l10 10M15 5L5 15"),
  DOUBTFUL("doubtful", "#b37400", "M10 4v8M10 15v1");

  private final String name;
  private final String color;
  private final String path;

  StatusStyle(String name, String color, String path) {
    this.name = name;
    this.color = color;
    this.path = path;
  }

  public static StatusStyle of(Verdict verdict) {
    return switch (verdict) {
      case PASSED, SMOKE_OK -> GOOD;
      case INTERNAL_ERROR, USAGE, NO_QUORUM, NOT_PREPARED, NOT_COMPLETED, FAILED, SMOKE_BROKEN ->
          BAD;
      case INVALID, INCONCLUSIVE, INTERRUPTED, TERMINATED -> DOUBTFUL;
    };
  }

  /**
   * Tells whether a share of failures, 0 to 1, stands out in tables. tables.js has the same rule.
   */
  public static boolean isHighErrorRate(double share) {
    return share >= 0.01;
  }

  /** Returns its class in the style sheet. */
  public String styled() {
    return name;
  }

  /** Writes the icon, which needs no style sheet. */
  public void write(HtmlWriter html, int size) {
    String side = Integer.toString(size);
    html.begin("svg")
        .with("class", "sign")
        .with("width", side)
        .with("height", side)
        .with("viewBox", "0 0 20 20")
        .with("aria-hidden", "true");
    html.begin("circle", "cx", "10", "cy", "10", "r", "10", "fill", color).end();
    html.begin("path")
        .with("d", path)
        .with("fill", "none")
        .with("stroke", "#ffffff")
        .with("stroke-width", "2.6")
        .with("stroke-linecap", "round")
        .end();
    html.end().text(" ");
  }
}
