package io.orcastrike.http;

/** Thrown when a body is read as JSON but is not valid JSON. */
public final class InvalidJsonException extends RuntimeException {
  private static final long serialVersionUID = 1;

  InvalidJsonException(String reason) {
    super("invalid JSON body: " + reason);
  }
}
