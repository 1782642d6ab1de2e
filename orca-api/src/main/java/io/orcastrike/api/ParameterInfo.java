package io.orcastrike.api;

import java.util.Optional;

/**
 * A parameter that a test has asked for.
 *
 * <p>Immutable.
 *
 * @param name as the test spells it
 * @param type the type that the test asked for
 * @param required whether the test read it without a default
 * @param defaultValue in command-line form, such as {@code 30s}; empty if there is none
 */
@Experimental
public record ParameterInfo(
    String name, Type type, boolean required, Optional<String> defaultValue) {

  /** The types, each named after the method of {@link Parameters} that reads it. */
  @Experimental
  public enum Type {
    /** Any text. */
    TEXT,
    /** A number such as 200 or 0.5. */
    NUMBER,
    /** A whole number. */
    INTEGER,
    /** A duration such as 250ms or 2m. */
    DURATION,
    /** Either true or false. */
    FLAG
  }
}
