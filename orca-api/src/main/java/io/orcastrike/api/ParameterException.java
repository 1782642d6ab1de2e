package io.orcastrike.api;

/** Thrown when a parameter is missing or has the wrong type. */
public final class ParameterException extends IllegalArgumentException {
  /** Creates the exception. A secret source may throw it for an unknown name. */
  public ParameterException(String message) {
    super(message);
  }
}
