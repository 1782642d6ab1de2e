package io.orcastrike.result;

/**
 * Something in the system under test that coincided with slow responses. It need not be the cause.
 *
 * <p>Immutable.
 */
public interface Finding {
  /** Returns one sentence with the evidence. */
  String text();

  /** Returns the metric that shows it. */
  TargetMetric metric();

  /** Returns how much of the waiting time it could account for, 0 to 1. */
  double share();
}
