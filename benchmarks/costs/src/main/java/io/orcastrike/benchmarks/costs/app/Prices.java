package io.orcastrike.benchmarks.costs.app;

import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.util.Locale;
import org.springframework.stereotype.Component;

/** Formats amounts of money. */
@Component
class Prices {
  private static final String PATTERN = "$#,##0.00";
  private static final DecimalFormatSymbols SYMBOLS = new DecimalFormatSymbols(Locale.US);

  private final Build build;
  private final NumberFormat shared = new DecimalFormat(PATTERN, SYMBOLS);

  Prices(Build build) {
    this.build = build;
  }

  synchronized String format(int cents) {
    NumberFormat format =
        build.has(Change.FORMAT_PER_CALL) ? new DecimalFormat(PATTERN, SYMBOLS) : shared;
    return format.format(BigDecimal.valueOf(cents, 2));
  }
}
