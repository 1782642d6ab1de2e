package io.orcastrike.core.internal.metrics;

/** Limits that keep the measurements of a drone, and of a run, bounded. */
public final class MetricLimits {
  /** The limit on distinct names, separately for steps, checks, counters and distributions. */
  public static final int MAX_NAMES = 400;

  /** The limit on groups of errors. */
  public static final int MAX_ERROR_GROUPS = 100;

  private MetricLimits() {}
}
