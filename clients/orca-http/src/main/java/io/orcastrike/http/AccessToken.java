package io.orcastrike.http;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.JoinGuard;
import io.orcastrike.http.internal.session.Client;
import io.orcastrike.http.internal.session.TokenSource;
import java.io.IOException;

/**
 * An access token that renews itself while it is used, after 70 to 80% of its lifetime, so that
 * users do not all ask at once. The iteration that needs it then logs in, before its call's step
 * begins. Others go on with the old token. If that has expired, they wait, for at most their
 * {@linkplain HttpBuilder#callTimeout call timeout}, or else the longest of the client's timeouts.
 *
 * <p>A call that gets no token throws, and is not sent. Only the requests of the login itself are
 * recorded.
 *
 * <p>If the target answers 401, the token is renewed, once for all users who share it, and the call
 * is sent once more. A streamed body or a write that a redirect has turned into a GET is not sent
 * again. Then, and if the new token is rejected too, a 401 causes no renewal for 5 seconds.
 *
 * <p>If the rejected token was within its {@linkplain Grant lifetime}, and its renewal had not
 * begun, the call counts as a failed request. It still returns the second response, so the
 * iteration goes on. After a logout, call {@link #forget}.
 *
 * <p>Safe for use by many threads.
 */
public final class AccessToken {
  private final TokenSource source;

  AccessToken(TokenSource source) {
    this.source = source;
  }

  /**
   * Returns the current token as text, without a prefix such as {@code Bearer}. Call this for each
   * request, since that is what renews the token.
   *
   * <p>Orca masks the text in the user's errors and logs, from six characters on, whichever client
   * quotes it. If a call of this iteration to the target of the token's own {@link Http} client has
   * it in a header or in its address, a 401 renews it there. Other clients, such as gRPC's, do not
   * renew it.
   *
   * @throws IOException if the login gives none in time, and the last one has expired
   */
  public String value(Iteration iteration) throws IOException, InterruptedException {
    Client client = source.client();
    return source
        .current(client.user(iteration), client.settings().wire().timeouts().longest())
        .text();
  }

  /**
   * Drops the token and its refresh token, as after a logout. The next call that needs the token
   * logs in again. A shared token is dropped for all its users.
   */
  @Experimental
  public void forget() {
    source.state().forget();
  }

  /** Returns a text that Orca's clients refuse to send. Use {@link #value} for the token. */
  @Override
  public String toString() {
    return JoinGuard.printToken();
  }

  TokenSource source() {
    return source;
  }
}
