package io.orcastrike.http.internal.call;

import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.internal.LoginWords;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.RedirectStep;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.exchange.Request;
import io.orcastrike.http.internal.session.LoginPages;
import io.orcastrike.http.internal.session.Session;
import java.io.IOException;
import java.util.Optional;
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
    if (isLogin
        || request
            .texts(LoginPages::mayBeForm)
            .anyMatch(text -> !secrets.apply(text).equals(text))) {
      iteration.loggingIn();
      pages.openedUnderLoad();
    }
    return new LoginWatch(call, session, isLogin);
  }

  /**
   * Judges the reply of a call that has succeeded so far.
   *
   * @param to where it was redirected to, if it was
   * @param request null outside the load
   * @return whether the redirect was to be expected
   * @throws LoginPageException if a write that is no login has ended at a login page
   */
  boolean judge(Reply reply, @Nullable RequestAddress to, @Nullable ClientRequest request)
      throws IOException {
    RedirectStep first = call.request().hop();
    LoginPages pages = session.client().loginPages();
    RequestAddress before = session.mayHaveState() ? session.state().redirect() : null;
    if (isLogin) {
      pages.add(first.address());
      Optional.ofNullable(before).ifPresent(pages::add);
      session.state().isLoggedIn(true);
    }
    boolean isOwnPage = to != null && to.isPageOf(first.address(), reply.hop().redirects() > 1);
    boolean mayOpenLogin = to != null && first.isSafe() && !isOwnPage;
    boolean mayBeginLogin = before != null && answers(before);
    if (mayOpenLogin || (before != null && !mayBeginLogin)) {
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
      return judgeAtLoginPage(reply, mayBeginLogin, request);
    }
    // A start page sends on the users who have logged in.
    return isExpected || (first.isSafe() && isStart(first.address()) && pages.isBehindLogin(to));
  }

  /**
   * Tells whether a guest writes to the page, or the other server, to which it was just sent. A
   * provider may ask for the name first.
   */
  private boolean answers(RequestAddress page) {
    RedirectStep write = call.request().hop();
    return !write.isSafe()
        && !session.state().isLoggedIn()
        && write.origin().equals(page.origin())
        && (!page.origin().equals(session.settings().origin())
            || write.address().plainPath().equals(page.plainPath()));
  }

  private boolean isStart(RequestAddress page) {
    return page.plainPath().equals(session.settings().path())
        || LoginWords.isPage(page.plainPath());
  }

  private boolean judgeAtLoginPage(
      Reply reply, boolean mayBeginLogin, @Nullable ClientRequest request) {
    Request first = call.request();
    LoginPages pages = session.client().loginPages();
    if (LoginWords.logsOut(first.target() + " " + call.name())) {
      session.state().isLoggedIn(false);
      return true;
    }
    if (!first.hop().isSafe() && !mayBeginLogin && !pages.logsIn(first)) {
      throw new LoginPageException(reply, false);
    }
    if (request != null) {
      // A request that is held back counts in a later second. Spare those that open the login.
      boolean opensLogin = pages.isOpenedUnderLoad() && !session.state().isLoggedIn();
      request.awaitLogin(new LoginPageException(reply, true), !opensLogin);
    }
    return false;
  }
}
