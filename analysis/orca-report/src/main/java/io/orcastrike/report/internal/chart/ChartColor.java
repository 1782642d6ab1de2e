package io.orcastrike.report.internal.chart;

import java.util.Locale;

/**
 * A chart colour from a colour-blind-safe palette (Okabe and Ito). The style sheet has a colour of
 * the same name for each theme.
 */
public enum ChartColor {
  BLUE("#0072b2"),
  ORANGE("#d98200"),
  GREEN("#009e73"),
  RED("#d55e00"),
  SKY("#3f9fd6"),
  PURPLE("#b8578f"),
  GREY("#777777");

  private final String color;

  ChartColor(String color) {
    this.color = color;
  }

  public String color() {
    return color;
  }

  /** Returns its name in the style sheet and the scripts. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the class of lines in this colour. */
  String line() {
    return "l-" + word();
  }

  /** Returns the class of areas in this colour. */
  public String area() {
    return "a-" + word();
  }
}
