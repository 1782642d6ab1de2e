package io.orcastrike.core.internal.protocol;

/**
 * A drone that a team has lost.
 *
 * <p>Immutable.
 *
 * @param drone its index in the team
 * @param instant when the leader declared it lost, in nanoseconds from T0
 */
public record Loss(int drone, long instant) {}
