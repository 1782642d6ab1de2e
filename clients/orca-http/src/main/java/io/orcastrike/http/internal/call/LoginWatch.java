package io.orcastrike.http.internal.call;

import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.internal.LoginWords;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.RedirectStep;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.exchange.Request;
import io.orcastrike.http.internal.session.LoginPages;
import io.orcastrike.http.internal.session.Session;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Fails a call that is redirected to a login page, unless its user is logging in or out. */
record LoginWatch(Call call, Session session, boolean isLogin) {
  /** Begins to watch a call that is about to be sent. */
  static LoginWatch of(Call call, Session session) {
    Request request = call.request();
    if (request.hop().isSafe()) {
      return new LoginWatch(call, session, false);
    }
    LoginPages pages = session.client().loginPages();
    ClientIteration iteration = session.recorder();
    if (iteration == null || !iteration.awaitsLogin()) {
      return new LoginWatch(
          call, session, pages.mayLogIn(call.name(), request) && pages.logsIn(request));
    }
    boolean isLogin = pages.logsIn(request);
    UnaryOperator<String> secrets = request.mask().secrets();
    if (isLogin || request.texts().stream().anyMatch(text -> !secrets.apply(text).equals(text))) {
      iteration.loggingIn();
    }
    return new LoginWatch(call, session, isLogin);
  }

  /**
   * Judges the reply of a call that has succeeded so far.
   *
   * @param to where it was redirected to, if it was
   * @return whether the redirect was to be expected
   * @throws LoginPageException if a write that is no login has ended at a login page
   */
  boolean judge(Reply reply, @Nullable RequestAddress to) throws IOException {
    RedirectStep first = call.request().hop();
    LoginPages pages = session.client().loginPages();
    if (isLogin) {
      pages.add(first.address());
      RequestAddress before = session.mayHaveState() ? session.state().redirect() : null;
      if (before != null) {
        pages.add(before);
      }
    }
    boolean isOwnPage = to != null && to.isPageOf(first.address(), reply.hop().redirects() > 1);
    boolean mayOpenLogin = to != null && first.isSafe() && !isOwnPage;
    if (mayOpenLogin || session.mayHaveState()) {
      session.state().redirect(mayOpenLogin ? to : null);
    }
    if (to == null || (isOwnPage && first.isSafe())) {
      return true;
    }
    boolean isExpected = call.checks().expectsRedirect(reply);
    // A login is looked at even so, since it shows which page is none.
    if ((isLogin || !isExpected)
        && reply.status() < 400
        && pages.isLoginPage(call.request(), isLogin, to, reply)
        && !isExpected) {
      return LoginWords.logsOut(first.address().target() + " " + call.name()) || fail(reply);
    }
    // A start page sends on the users who have logged in.
    return isExpected || (first.isSafe() && isStart(first.address()) && pages.isBehindLogin(to));
  }

  private boolean isStart(RequestAddress page) {
    return page.plainPath().equals(session.settings().path())
        || LoginWords.isPage(page.plainPath());
  }

  private boolean fail(Reply reply) {
    Request request = call.request();
    if (!request.hop().isSafe() && !session.client().loginPages().logsIn(request)) {
      throw new LoginPageException(reply, false);
    }
    ClientIteration iteration = session.recorder();
    if (iteration != null) {
      iteration.awaitLogin(new LoginPageException(reply, true));
    }
    return false;
  }
}
