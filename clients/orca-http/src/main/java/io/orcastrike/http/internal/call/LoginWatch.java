package io.orcastrike.http.internal.call;

import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.session.Session;
import io.orcastrike.http.internal.session.UserState;
import io.orcastrike.http.internal.session.UserState.SentPassword;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** Follows a user's logins, so that the verdict can tell what a redirect means. */
record LoginWatch(Call call, Session session) {
  /** Notes a call that has succeeded, and reports the login that came before it. */
  void follow(Reply reply, ClientRequest request) throws IOException {
    boolean isLogin =
        reply.status() < 400 && session.client().sendsPassword(call.name(), call.request());
    if (!isLogin && !session.mayHaveState()) {
      return;
    }
    UserState user = session.state();
    RequestAddress end = reply.redirect().orElse(reply.hop().address());
    SentPassword last = user.sentPassword();
    if (isLogin) {
      user.sentPassword(
          new SentPassword(
              call.name(),
              formShownAgain(
                  reply, Objects.requireNonNullElse(user.page(), call.request().hop().address()))));
    } else if (last != null) {
      boolean isAtForm = last.wasRefused() && last.form().contains(end.plainPath());
      if (last.wasRefused() && !isAtForm && castsDoubt(reply)) {
        user.sentPassword(new SentPassword(last.step(), List.of()));
      }
      request.afterLogin(last.step(), isAtForm);
    }
    user.page(end);
  }

  /**
   * Tells whether a call elsewhere shows that the login may have worked after all: the user has
   * sent more, such as a second factor, or the site has a password field on other pages too. A page
   * that is merely served may be public.
   */
  private boolean castsDoubt(Reply reply) throws IOException {
    return !call.request().hop().isSafe() || reply.asksForPassword();
  }

  /**
   * Returns the paths of the login's form if the login has unexpectedly ended at it; otherwise
   * none.
   *
   * @param page where the user was before
   */
  private List<String> formShownAgain(Reply reply, RequestAddress page) throws IOException {
    String end = reply.hop().address().plainPath();
    boolean isBack =
        end.equals(page.plainPath()) || end.equals(call.request().hop().address().plainPath());
    return isBack && !call.checks().expectsDestination(reply) && reply.asksForPassword()
        ? List.of(end, page.plainPath())
        : List.of();
  }
}
