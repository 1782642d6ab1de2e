package io.orcastrike.samples.diagnosis.faults;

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
  PINNING;

  /** Returns its name on a command line, such as {@code row-lock}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
