package io.orcastrike.core.internal.protocol;

/**
 * A drone of a team.
 *
 * <p>Immutable.
 *
 * @param process its identity
 * @param name the display name
 * @param version of Orca, or empty
 */
public record TeamMember(String process, String name, String version) {}
