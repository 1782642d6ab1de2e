package io.orcastrike.result;

/**
 * A drone that was lost during a run.
 *
 * <p>Immutable.
 *
 * @param drone its name
 * @param second the second of the run in which the leader declared it lost
 * @param reason in plain words
 */
public record DroneLoss(String drone, long second, String reason) {}
