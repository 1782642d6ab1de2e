package io.orcastrike.api;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown when a parameter is missing or has the wrong type. */
public final class ParameterException extends IllegalArgumentException {
  private final @Nullable String missing;

  /** Creates the exception. A secret source may throw it for an unknown name. */
  public ParameterException(String message) {
    this(message, null);
  }

  private ParameterException(String message, @Nullable String missing) {
    super(message);
    this.missing = missing;
  }

  static ParameterException required(String name) {
    return new ParameterException("parameter \"%s\" is required".formatted(name), name);
  }

  /** Returns the required parameter that was not given; empty for a wrong value or a secret. */
  @Experimental
  public Optional<String> missing() {
    return Optional.ofNullable(missing);
  }
}
