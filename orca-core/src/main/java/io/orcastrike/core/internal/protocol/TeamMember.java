package io.orcastrike.core.internal.protocol;

/**
 * A drone of a team.
 *
 * <p>Immutable.
 *
 * @param process its identity
 * @param name the display name
 * @param maxFactor the drone's maximum factor for the plan's rate; 0 for no limit
 */
public record TeamMember(String process, String name, double maxFactor) {}
