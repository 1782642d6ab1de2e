package io.orcastrike.result;

/**
 * Something in the system under test that coincided with slow responses. It need not be the cause.
 *
 * <p>Immutable.
 *
 * @param text one sentence with the evidence
 * @param metric the series that shows it
 * @param share how much of the waiting time it could account for, 0 to 1
 */
public record Finding(String text, TargetMetric metric, double share) {}
