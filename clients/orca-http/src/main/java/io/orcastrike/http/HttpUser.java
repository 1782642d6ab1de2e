package io.orcastrike.http;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Secret;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.internal.CheckReturnValue;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.exchange.DefaultHeaders;
import io.orcastrike.http.internal.session.HttpSettings;
import io.orcastrike.http.internal.session.Marks;
import io.orcastrike.http.internal.session.Session;
import java.io.IOException;
import java.util.Map;
import java.util.NoSuchElementException;

/**
 * A user's HTTP session within an iteration. Each call is a step, named by default after its method
 * and path template, such as {@code GET /items/{item}}, so all items share one step. The user keeps
 * its cookies, headers and own connections from iteration to iteration.
 *
 * <p>Safe for use by many threads that the iteration starts, for example to load a page's resources
 * in parallel.
 */
public final class HttpUser {
  private final Session session;
  private final CallDefaults defaults;

  HttpUser(Session session, CallDefaults defaults) {
    this.session = session;
    this.defaults = defaults;
  }

  /** Starts a call with the given step name. */
  @CheckReturnValue
  public HttpCall step(String name) {
    return new HttpCall(session, defaults, name);
  }

  /** Starts a call with the default step name, {@code METHOD path}. */
  @CheckReturnValue
  public HttpCall request() {
    return new HttpCall(session, defaults, null);
  }

  /** Sends GET, as {@link HttpCall#send}. */
  public Response get(String path, Object... values) throws IOException, InterruptedException {
    return request().get(path, values);
  }

  /** Sends HEAD, as {@link HttpCall#send}. */
  public Response head(String path, Object... values) throws IOException, InterruptedException {
    return request().head(path, values);
  }

  /** Sends POST without a body, as {@link HttpCall#send}. */
  public Response post(String path, Object... values) throws IOException, InterruptedException {
    return request().post(path, values);
  }

  /** Sends PUT without a body, as {@link HttpCall#send}. */
  public Response put(String path, Object... values) throws IOException, InterruptedException {
    return request().put(path, values);
  }

  /** Sends PATCH without a body, as {@link HttpCall#send}. */
  public Response patch(String path, Object... values) throws IOException, InterruptedException {
    return request().patch(path, values);
  }

  /** Sends DELETE, as {@link HttpCall#send}. */
  public Response delete(String path, Object... values) throws IOException, InterruptedException {
    return request().delete(path, values);
  }

  /** Submits a form of a page, as {@link HttpCall#submit}. */
  public Response submit(Form form) throws IOException, InterruptedException {
    return request().submit(form);
  }

  /**
   * Sets a header for the user's later calls, also in later iterations, such as the token of a
   * login. It replaces the user's or the client's header of that name. Other origins get it only as
   * {@link HttpBuilder#header} describes.
   *
   * @throws IllegalArgumentException if it cannot be sent, or depends on the request, as {@code
   *     Content-Length} does
   */
  public HttpUser header(String name, String value) {
    HeaderField field = DefaultHeaders.field(name, value);
    session.state().changeHeaders(headers -> headers.with(field));
    return this;
  }

  /** Like {@link #header(String, String)}, with a secret value. */
  public HttpUser header(String name, Secret value) {
    return header(name, value.reveal());
  }

  /** Like {@link #header(String, String)}, with a prefix such as {@code "Token "} and a secret. */
  public HttpUser header(String name, String prefix, Secret value) {
    return header(name, prefix + value.reveal());
  }

  /** Sets each of a set of headers, as {@link #header}. */
  public HttpUser headers(Map<String, String> fields) {
    fields.forEach(this::header);
    return this;
  }

  /** Leaves a header of the user or the client out of the user's later calls, as after a logout. */
  public HttpUser removeHeader(String name) {
    session.state().changeHeaders(headers -> headers.without(name));
    return this;
  }

  /**
   * Returns the value of one of the user's cookies, such as a CSRF token that scripts copy into a
   * header. If several hosts have set that name, the cookie of the client's target is preferred.
   *
   * @throws NoSuchElementException if the user has no such cookie; lists the available ones
   */
  public String cookie(String name) {
    Map<String, String> cookies = session.state().cookies().values(session.settings().origin());
    String value = cookies.get(name);
    if (value == null) {
      throw new NoSuchElementException(
          "user has no cookie %s (cookies: %s)"
              .formatted(
                  HeaderField.quoted(name),
                  cookies.isEmpty() ? "none" : String.join(", ", cookies.keySet())));
    }
    return value;
  }

  /**
   * Sets a cookie for all paths of the client's target, as a script would. It replaces the target's
   * cookies of that name, and lasts until the target changes it or the user ends.
   *
   * @param value sent as it is, without encoding
   * @throws IllegalArgumentException if a {@code Cookie} header cannot hold the name or the value
   */
  public void setCookie(String name, String value) {
    session.client().joinGuard().check(session.recorder(), () -> value, name);
    session.state().cookies().set(session.settings().origin(), name, value);
  }

  /** Clears the user's cookies, as if the browser had been closed. */
  public void forgetCookies() {
    if (session.mayHaveState()) {
      session.state().cookies().clear();
      session.state().isLoggedIn(false);
    }
  }

  /** Clears the user's cache of {@linkplain HttpCall#withResources page resources}. */
  public void forgetCache() {
    if (session.mayHaveState()) {
      session.state().cache().clear();
    }
  }

  /**
   * Closes the user's connections, so that its next call opens a new one. Calls, streams and
   * sockets that are in progress are not affected.
   *
   * @throws UsageException if the client's connections are shared
   */
  public void forgetConnections() {
    if (session.settings().owner() != HttpSettings.Owner.USER) {
      throw new UsageException(
          "forgetConnections() cannot close shared connections; use connectionsPerUser(...)");
    }
    session.connections().retire();
  }

  /**
   * Returns the text to put into this user's private data, so that {@link
   * HttpBuilder#requireNoLeaks} notices if anyone else receives it. A mark has 24 lower-case
   * letters and digits. It stands for the account that the user {@linkplain #actAs acts as}, and is
   * then the same in every run. Without an account, it stands for this user of this workload in
   * this run.
   *
   * @throws UsageException if the session is unmeasured, or its client does not check for leaks
   */
  @Experimental
  public String mark() {
    return session
        .marks()
        .orElseThrow(
            () ->
                new UsageException(
                    "mark() needs http.user(iteration) of a client with requireNoLeaks() and"
                        + " open(drone)"))
        .of(session.iteration());
  }

  /**
   * Makes an account the owner of this user's {@linkplain #mark mark}, in all clients and for as
   * long as its session lasts. All users of an account have the same mark, in every run. The user's
   * previous mark now belongs to another owner. This method sends nothing, so call it just before
   * the user logs in.
   *
   * @param account any text that identifies the account, the same in every run; errors may show it
   */
  @Experimental
  public HttpUser actAs(String account) {
    if (session.isMeasured()) {
      Marks.actAs(session.iteration(), account);
    }
    return this;
  }
}
