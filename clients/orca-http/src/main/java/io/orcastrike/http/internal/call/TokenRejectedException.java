package io.orcastrike.http.internal.call;

import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.http.internal.exchange.Reply;
import java.io.IOException;

/**
 * The target rejected a valid token, and then accepted a new one. This fails the request, but is
 * not thrown to the test.
 */
final class TokenRejectedException extends IOException implements ResponseDetails {
  private static final long serialVersionUID = 1;

  private final transient Reply rejection;

  TokenRejectedException(Reply rejection) {
    super(rejection + " before the token's lifetime was over; after a logout, call token.forget()");
    this.rejection = rejection;
  }

  @Override
  public int status() {
    return rejection.status();
  }

  @Override
  public String responseText() {
    return rejection.responseText();
  }
}
