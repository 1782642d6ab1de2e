package io.orcastrike.http;

import io.orcastrike.api.RequirementException;
import io.orcastrike.api.client.ResponseDetails;

/** Thrown when a response holds the mark of another owner. */
final class LeakException extends RequirementException implements ResponseDetails {
  private static final long serialVersionUID = 1;

  private final int status;

  LeakException(Marks.Leak leak, String call, int status) {
    super("%s, but %s (%s)".formatted(Marks.CHECK, leak.describe(), call));
    this.status = status;
  }

  @Override
  public int status() {
    return status;
  }

  /** Returns no text, because the response holds someone's private data. */
  @Override
  public String responseText() {
    return "";
  }
}
