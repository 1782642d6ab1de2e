package io.orcastrike.http;

import io.orcastrike.api.Iteration;
import io.orcastrike.http.internal.session.Client;
import io.orcastrike.http.internal.session.Session;
import io.orcastrike.http.internal.session.TokenSource;
import io.orcastrike.http.internal.token.TokenLogin;
import io.orcastrike.http.internal.token.TokenState;
import java.util.Objects;

/** Makes the access tokens of a client from the logins of a test. */
record Logins(Client client, CallDefaults defaults) {
  /** Returns the token that all users share under a key. */
  AccessToken shared(Object key, Login login) {
    return token(client.tokens().shared(key), login);
  }

  /** Returns the token that an iteration's user keeps under a key. */
  AccessToken ofUser(Iteration iteration, Object key, Login login) {
    return token(client.tokens().ofUser(iteration, key), login);
  }

  private AccessToken token(TokenState state, Login login) {
    return new AccessToken(new TokenSource(client, state, session -> bound(login, session)));
  }

  private TokenLogin bound(Login login, Session session) {
    return refreshToken -> {
      Grant grant = login.logIn(new HttpUser(session, defaults), refreshToken);
      return Objects.requireNonNull(grant, "the login returned null").token();
    };
  }
}
