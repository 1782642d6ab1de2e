package io.orcastrike.api;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown when a parameter is missing or has the wrong type. */
public final class ParameterException extends IllegalArgumentException {
  private final @Nullable String missing;
  private final @Nullable String missingSecret;

  /** Creates the exception. A secret source may throw it for an unknown name. */
  public ParameterException(String message) {
    this(message, null, null);
  }

  private ParameterException(
      String message, @Nullable String missing, @Nullable String missingSecret) {
    super(message);
    this.missing = missing;
    this.missingSecret = missingSecret;
  }

  static ParameterException required(String name) {
    return new ParameterException("parameter \"%s\" is required".formatted(name), name, null);
  }

  /** Returns the required parameter that was not given; empty for a wrong value or a secret. */
  @Experimental
  public Optional<String> missing() {
    return Optional.ofNullable(missing);
  }

  /** Returns the exception for a secret that is missing or empty. */
  @Experimental
  public static ParameterException ofMissingSecret(String name, String message) {
    return new ParameterException(message, null, name);
  }

  /** Returns the name of the secret that is missing, if that is the problem. */
  @Experimental
  public Optional<String> missingSecret() {
    return Optional.ofNullable(missingSecret);
  }
}
