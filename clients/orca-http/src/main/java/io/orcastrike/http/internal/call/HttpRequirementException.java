package io.orcastrike.http.internal.call;

import io.orcastrike.api.RequirementException;
import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.http.internal.exchange.Reply;

/** Thrown when a response fails one of the call's requirements. */
public final class HttpRequirementException extends RequirementException
    implements ResponseDetails {
  private static final long serialVersionUID = 1;

  private final transient Reply reply;

  public HttpRequirementException(String requirement, Reply reply) {
    super(reply.hop().isRedirected() ? "%s (%s)".formatted(requirement, reply) : requirement);
    this.reply = reply;
  }

  @Override
  public int status() {
    return reply.status();
  }

  @Override
  public String responseText() {
    return reply.responseText();
  }
}
