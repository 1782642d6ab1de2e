package io.orcastrike.http;

import io.orcastrike.api.RequirementException;
import io.orcastrike.api.client.ResponseDetails;

/** Thrown when a response fails one of the call's requirements. */
final class HttpRequirementException extends RequirementException implements ResponseDetails {
  private static final long serialVersionUID = 1;

  private final transient Response response;

  HttpRequirementException(String requirement, Response response) {
    super(response.hop().isRedirected() ? "%s (%s)".formatted(requirement, response) : requirement);
    this.response = response;
  }

  @Override
  public int status() {
    return response.status();
  }

  @Override
  public String responseText() {
    return response.responseText();
  }
}
