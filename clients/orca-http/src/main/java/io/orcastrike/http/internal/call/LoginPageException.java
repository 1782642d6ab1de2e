package io.orcastrike.http.internal.call;

import io.orcastrike.api.RequirementException;
import io.orcastrike.api.internal.PathIds;
import io.orcastrike.http.internal.exchange.Reply;

/** Thrown when a call was redirected to a login page. */
public final class LoginPageException extends RequirementException {
  private static final long serialVersionUID = 1;

  private final transient Reply reply;
  private final boolean awaitedLogin;

  LoginPageException(Reply reply, boolean awaitedLogin) {
    super("no login page");
    this.reply = new Reply(reply.request(), reply.status(), reply.head(), null); // without the page
    this.awaitedLogin = awaitedLogin;
  }

  /** Masks the path only now, since that takes time, and a login usually follows. */
  @Override
  public String getMessage() {
    String page = PathIds.fold(reply.redirectPath().orElseThrow());
    return "%s was redirected to the login page %s%s; if that is intended, add require(HttpCheck.redirectedTo(\"%s\"))"
        .formatted(
            reply.request().call(),
            page,
            awaitedLogin ? ", and no login followed" : "",
            page.replaceAll("[^/]*\\*{3}[^/]*", PathIds.PLACEHOLDER));
  }
}
