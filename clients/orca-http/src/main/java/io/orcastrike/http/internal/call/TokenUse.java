package io.orcastrike.http.internal.call;

import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.exchange.Request;
import io.orcastrike.http.internal.exchange.TokenMask;
import io.orcastrike.http.internal.session.RecentToken;
import io.orcastrike.http.internal.session.Session;
import io.orcastrike.http.internal.session.TokenSource;
import io.orcastrike.http.internal.token.Token;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * A token of a call, and its place in the request.
 *
 * <p>Used by one thread at a time.
 */
public sealed interface TokenUse {
  TokenSource source();

  /** Returns the token with which the call is sent at first. */
  default Token first(Session session, Duration maxWait) throws IOException, InterruptedException {
    return source().current(session, maxWait);
  }

  /** Returns the token with which the call is sent again. */
  default Token renewed(Session session, Duration maxWait)
      throws IOException, InterruptedException {
    return source().current(session, maxWait);
  }

  /** Returns the request with the token in its place. */
  Request placeIn(Request request, String token);

  /** A token in a header, after a prefix that may be empty. */
  record InHeader(TokenSource source, String name, String prefix) implements TokenUse {
    @Override
    public Request placeIn(Request request, String token) {
      return request.withHeader(name, prefix + token);
    }
  }

  /** A token in the query. */
  record InQuery(TokenSource source, String name) implements TokenUse {
    @Override
    public Request placeIn(Request request, String token) {
      return request.withParameter(name, token);
    }
  }

  /** A token that is in the address, the call's headers or the user's as text, as from a link. */
  final class AsText implements TokenUse {
    private final RecentToken recent;

    /** An event stream sends its call again and again. */
    private volatile Token latest;

    public AsText(RecentToken recent) {
      this.recent = recent;
      this.latest = recent.token();
    }

    /**
     * Tells whether a request to the client's target has the token. One of an earlier iteration
     * does not count, since its login may use that iteration.
     */
    public boolean isIn(Request request, Session session) {
      return request.getsCredentials()
          && session.hasAskedFor(recent)
          && Stream.concat(
                  Stream.of(request.target()),
                  Stream.concat(request.headers().stream(), session.headers().fields().stream())
                      .map(HeaderField::value))
              .anyMatch(text -> TokenMask.holds(text, recent.text()));
    }

    @Override
    public TokenSource source() {
      return recent.source();
    }

    @Override
    public Token first(Session session, Duration maxWait) {
      return latest;
    }

    @Override
    public Token renewed(Session session, Duration maxWait)
        throws IOException, InterruptedException {
      Token token = source().current(session, maxWait);
      session.state().changeHeaders(headers -> headers.replacing(latest.text(), token.text()));
      latest = token;
      return token;
    }

    @Override
    public Request placeIn(Request request, String token) {
      return request.replacing(recent.text(), token);
    }
  }
}
