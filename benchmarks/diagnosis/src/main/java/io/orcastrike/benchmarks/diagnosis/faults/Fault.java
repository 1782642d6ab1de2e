package io.orcastrike.benchmarks.diagnosis.faults;

import java.util.Locale;

/** What is wrong with the box office. The README describes each. */
public enum Fault {
  NONE,
  N_PLUS_ONE,
  SLOW_QUERY,
  LOCKED_TABLE,
  ROW_LOCK,
  SMALL_POOL,
  CONNECTION_LEAK,
  MONITOR,
  REENTRANT_LOCK,
  DEADLOCK,
  FULL_HEAP,
  FULL_THREAD_POOL,
  EXCEPTIONS,
  COMPUTATION,
  DOWNSTREAM,
  BACKOFF,
  BACKGROUND_JOB,
  SECOND_CONNECTION,
  FUTURE,
  ASYNC,
  BUSY_MACHINE,
  SLOW_LOGGING,
  MISSING_INDEX,
  IDLE_TRANSACTION;

  /** Returns where it is planted: at the chosen site, unless it belongs to another thread. */
  public Site site(Site chosen) {
    return switch (this) {
      case BACKGROUND_JOB -> Site.SETTLE;
      case FUTURE -> Site.RENDER;
      case ASYNC -> Site.SEND;
      default -> chosen;
    };
  }

  /** Returns its name on a command line, such as {@code row-lock}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
