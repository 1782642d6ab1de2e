package io.orcastrike.http.internal.call;

import io.orcastrike.http.internal.exchange.Reply;

/**
 * The target rejected a valid token, and then accepted a new one. This fails the request, but is
 * not thrown to the test.
 */
final class TokenRejectedException extends ReplyException {
  private static final long serialVersionUID = 1;

  TokenRejectedException(Reply rejection) {
    super(
        rejection
            + " within the token's lifetime (60 s unless stated); after a logout, call"
            + " token.forget()",
        rejection);
  }
}
