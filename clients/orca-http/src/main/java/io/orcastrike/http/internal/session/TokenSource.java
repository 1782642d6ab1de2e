package io.orcastrike.http.internal.session;

import io.orcastrike.http.internal.token.Token;
import io.orcastrike.http.internal.token.TokenLogin;
import io.orcastrike.http.internal.token.TokenState;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Function;

/**
 * A token of a client, and the login that obtains it.
 *
 * <p>Safe for use by many threads.
 *
 * @param login returns the login for a session of that client
 */
public record TokenSource(Client client, TokenState state, Function<Session, TokenLogin> login) {
  /**
   * Returns a valid token, after a login if one is due. The caller's later calls recognise it.
   *
   * @param caller the session that needs it, which may be one of another client
   * @param maxWait for the login of another thread
   */
  public Token current(Session caller, Duration maxWait) throws IOException, InterruptedException {
    Token token =
        state.current(refresh -> login.apply(caller.with(client)).logIn(refresh), maxWait);
    caller.remember(this, token);
    return token;
  }
}
