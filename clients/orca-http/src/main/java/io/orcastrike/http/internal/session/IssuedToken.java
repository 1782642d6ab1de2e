package io.orcastrike.http.internal.session;

import io.orcastrike.api.Iteration;
import io.orcastrike.http.internal.token.Token;

/** A token that the test has read as text in an iteration, and may have put anywhere. */
public record IssuedToken(TokenSource source, Token token, Iteration iteration) {
  public String text() {
    return token.text();
  }
}
