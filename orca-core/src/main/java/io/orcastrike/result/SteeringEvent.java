package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/**
 * A steering command that a run accepted or refused.
 *
 * <p>Immutable.
 *
 * @param second of the run at which it came
 * @param command the command, such as {@code stop} or {@code rate 1.5}
 * @param by its sender, such as {@code terminal} or {@code live page}
 * @param accepted whether the run accepted it
 * @param text when it takes effect, or why it was refused
 */
@Experimental
public record SteeringEvent(
    long second, String command, String by, boolean accepted, String text) {}
