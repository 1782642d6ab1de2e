package io.orcastrike.http;

import io.orcastrike.api.client.ResponseDetails;
import java.util.function.Supplier;

/**
 * Thrown when a body or a message is read as JSON but is not valid JSON, or lacks the value or the
 * shape that was asked for. The message names the place and shows the start of the text.
 */
public final class InvalidJsonException extends RuntimeException implements ResponseDetails {
  private static final long serialVersionUID = 1;

  private final int status;
  private final transient Supplier<String> text;

  InvalidJsonException(String message, int status, Supplier<String> text) {
    super(message);
    this.status = status;
    this.text = text;
  }

  /** Returns the status of the response, or 0 for a message. */
  @Override
  public int status() {
    return status;
  }

  @Override
  public String responseText() {
    return text.get();
  }
}
