package io.orcastrike.http.internal.session;

import io.orcastrike.api.Iteration;
import io.orcastrike.http.internal.token.Token;
import org.jspecify.annotations.Nullable;

/**
 * A token that a user has sent or read. It may come back anywhere, as in a link or a cookie.
 *
 * @param iteration the last one that has asked for it; null outside the load
 */
public record RecentToken(TokenSource source, Token token, @Nullable Iteration iteration) {
  public String text() {
    return token.text();
  }
}
