package io.orcastrike.report.internal.format;

import io.orcastrike.api.Cost;
import io.orcastrike.api.internal.Formats;

/** Names and formats a cost, given the name that it has in a result. */
public record CostFormat(String name) {
  /** Returns what people call it, such as {@code SQL statements}. */
  public String title() {
    return Cost.withId(name).map(CostFormat::title).orElse(name);
  }

  private static String title(Cost cost) {
    return switch (cost) {
      case DATABASE_STATEMENTS -> "database statements";
      case DATABASE_BLOCKS -> "database blocks";
      case ALLOCATED_BYTES -> "allocation";
      case PROCESSOR_MILLIS -> "processor time";
      case SQL_STATEMENTS -> "SQL statements";
      case REPOSITORY_CALLS -> "repository calls";
      case BORROWED_CONNECTIONS -> "borrowed connections";
      case HTTP_CALLS -> "outgoing HTTP calls";
    };
  }

  /** Tells whether it is a number of events, rather than bytes or time. */
  public boolean isCounter() {
    return !is(Cost.ALLOCATED_BYTES) && !is(Cost.PROCESSOR_MILLIS);
  }

  /** Tells whether it is a sum over a run's statements. */
  public boolean isOfDatabase() {
    return is(Cost.DATABASE_STATEMENTS) || is(Cost.DATABASE_BLOCKS);
  }

  /** Tells whether it is that well-known cost. */
  public boolean is(Cost cost) {
    return name.equals(cost.id());
  }

  /** Returns an amount with its unit. From 1 on, a counter is rounded to a tenth. */
  public String amount(double value) {
    if (!Double.isFinite(value)) {
      return Formats.NONE;
    }
    if (isCounter()) {
      return value < 1 ? Formats.number(value, 2) : Formats.number(Math.round(value * 10) / 10.0);
    }
    return is(Cost.ALLOCATED_BYTES)
        ? Formats.bytes(Math.round(value))
        : Formats.number(value) + " ms";
  }
}
