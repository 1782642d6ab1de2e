package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Secret;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.client.BuiltCall;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.internal.WaitTimes;
import io.orcastrike.http.internal.encoding.FormEncoding;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.PercentEncoding;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.html.PageContext;
import io.orcastrike.http.internal.json.Json;
import io.orcastrike.http.internal.upgrade.Upgrade;
import io.orcastrike.http.internal.wire.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A builder for one HTTP call. Configure it, then call a verb method to send it as a step. An
 * iteration that builds calls and sends none fails.
 *
 * <p>Used by one thread, once.
 */
public final class HttpCall {
  private static final String JSON = "application/json";

  /** A shorter token, as of a stub, would match too much other text. */
  private static final int MIN_MASKED_TOKEN = 6;

  private HttpUser user;
  private final @Nullable String step;
  private final BuiltCall built;
  private List<HeaderField> headers = List.of();
  private @Nullable StringBuilder query;
  private @Nullable CallBody body;
  private List<Integer> accepted = List.of();
  private List<HttpCheck> checks = List.of();
  private List<HttpCheck> requirements = List.of();
  private @Nullable BodyReader reader;
  private @Nullable EventCall eventCall;
  private @Nullable Duration lateHeaders;
  private Timeouts timeouts;
  private boolean hasClientChecks = true;
  private boolean addedClientChecks;

  /** Null leaves it to the client. */
  private @Nullable Boolean resources;

  private boolean discards;
  private int redirects;
  private boolean redirectsBody;
  private @Nullable AccessToken token;
  private @Nullable Grant grant;

  private boolean isLogin;
  private boolean isConfidential;

  HttpCall(HttpUser user, @Nullable String step) {
    this.user = user;
    this.step = step;
    this.built = ClientIteration.of(user.iteration()).built(step == null ? "" : step);
    this.redirects = user.http().settings().redirects();
    this.timeouts = user.http().settings().wire().timeouts();
  }

  /**
   * Adds a header field; it takes the place of the user's or the client's. A name that the call
   * already has is sent twice, but a later {@code Content-Type} or {@code Connection} replaces the
   * earlier one. A {@code Cookie} header is merged with the user's cookies, and wins where names
   * are equal. With {@code Connection: close} the connection is not used again.
   */
  public HttpCall header(String name, String value) {
    HeaderField field = new HeaderField(name, value);
    if (field.is("Content-Length")
        || field.is("Transfer-Encoding")
        || (field.is("Connection") && !value.matches("(?i)close|keep-alive"))) {
      throw new IllegalArgumentException(
          "header %s is managed by the client and cannot be set".formatted(name));
    }
    if ((field.is("Content-Type") || field.is("Connection")) && !headers.isEmpty()) {
      headers.removeIf(earlier -> earlier.is(name));
    }
    headers = plus(headers, field);
    return this;
  }

  /** Adds each of a set of headers, as {@link #header}. */
  public HttpCall headers(Map<String, String> fields) {
    fields.forEach(this::header);
    return this;
  }

  /** Adds a query parameter, percent-encoded. */
  public HttpCall query(String name, Object value) {
    StringBuilder fields =
        query == null || query.isEmpty() ? new StringBuilder() : query.append('&');
    PercentEncoding.append(fields, name);
    PercentEncoding.append(fields.append('='), FormEncoding.text(value));
    query = fields;
    return this;
  }

  /**
   * Adds to the query a text that is already encoded, such as {@code wsdl} or {@code a=K%F6ln&b=|}.
   * Only spaces, {@code #}, control and non-ASCII characters are percent-encoded, as UTF-8.
   */
  public HttpCall rawQuery(String encoded) {
    query = query == null || query.isEmpty() ? new StringBuilder() : query.append('&');
    PercentEncoding.appendRaw(query, encoded);
    return this;
  }

  /** Sends a form: names, each followed by its value. */
  public HttpCall form(Object... namesAndValues) {
    return body(FormEncoding.of(namesAndValues), FormEncoding.TYPE);
  }

  /** Sends a form. */
  public HttpCall form(Map<String, ?> fields) {
    return body(FormEncoding.of(fields), FormEncoding.TYPE);
  }

  /** Adds a Basic authentication header, which is not forwarded to other origins. */
  public HttpCall basicAuth(String name, String password) {
    return header("Authorization", basic(name, password));
  }

  /** Like {@link #basicAuth(String, String)}, with a secret password. */
  public HttpCall basicAuth(String name, Secret password) {
    return basicAuth(name, password.reveal());
  }

  static String basic(String name, String password) {
    return "Basic " + Base64.getEncoder().encodeToString((name + ":" + password).getBytes(UTF_8));
  }

  /** Adds a bearer token header, which is not forwarded to other origins. */
  public HttpCall bearer(String token) {
    return header("Authorization", "Bearer " + token);
  }

  /** Like {@link #bearer(String)}, with a secret token. */
  public HttpCall bearer(Secret token) {
    return bearer(token.reveal());
  }

  /**
   * Like {@link #bearer(String)}, with a self-renewing token. The call's time does not include a
   * login. After a 401 that the call does not accept, it is sent once more with a new token, as
   * {@link AccessToken} describes.
   */
  public HttpCall bearer(AccessToken token) {
    this.token = token;
    return this;
  }

  /** Reports that the target rejected the call's token, and tells whether another is available. */
  boolean rejectToken() {
    return token != null && grant != null && token.state().reject(grant);
  }

  /** Sets the header for the current token, if the call has one, and logs in if necessary. */
  void authorize() throws IOException, InterruptedException {
    if (token != null) {
      grant = token.current(user.iteration(), timeouts.longest());
      headers = new ArrayList<>(headers);
      headers.removeIf(field -> field.is("Authorization"));
      bearer(grant.token());
    }
  }

  /** Notes that the current thread is about to send this call. */
  HttpCall begin() {
    isConfidential = ClientTokens.isInAnyLogin();
    isLogin = isConfidential && user.http().tokens().isLoggingIn();
    return this;
  }

  /** Tells whether a {@link Login} sends this call, even one of another client. */
  boolean isConfidential() {
    return isConfidential;
  }

  /** Returns what takes tokens out of the texts about this call. */
  UnaryOperator<String> mask() {
    UnaryOperator<String> ofLogin =
        isConfidential ? Transcript::withoutTokens : UnaryOperator.identity();
    Grant sent = grant;
    if (sent == null || sent.token().length() < MIN_MASKED_TOKEN) {
      return ofLogin;
    }
    return text -> ofLogin.apply(text).replace(sent.token(), "***");
  }

  /** Reports that a new token is not known to help. */
  void keepToken() {
    Objects.requireNonNull(token).state().ignoreRejections();
  }

  /** Sends a string that is already JSON. */
  public HttpCall json(String text) {
    return body(text.getBytes(UTF_8), JSON);
  }

  /**
   * Sends JSON with a value in place of each {@code %s}, as in {@code {"user": %s}}. Strings and
   * secrets are quoted and escaped; {@code %%} is a per cent sign.
   *
   * @throws IllegalArgumentException if a value is missing, or cannot be written as JSON
   */
  public HttpCall json(String template, Object... values) {
    Object[] written = Stream.of(values).map(each -> new String(toJson(each), UTF_8)).toArray();
    return json(template.formatted(written));
  }

  /**
   * Sends an object as JSON: a record, a bean, a map, a collection or an array. Dates and times are
   * written as ISO 8601 text, secrets as their values, and Jackson's annotations apply. Text is
   * sent as it is, as by {@link #json(String)}.
   *
   * @throws IllegalArgumentException if a part of it cannot be written, naming its place
   */
  public HttpCall json(Object value) {
    return value instanceof CharSequence text ? json(text.toString()) : body(toJson(value), JSON);
  }

  private byte[] toJson(@Nullable Object value) {
    return Json.of(value, user.http().settings().json()::write);
  }

  /** Sends fields and files as a multipart form. */
  public HttpCall multipart(Part... parts) {
    String boundary = "orca-" + UUID.randomUUID();
    return body(
        CallBody.Multipart.of(boundary, List.of(parts), user.http().files()),
        "multipart/form-data; boundary=" + boundary);
  }

  /** Sends bytes, which must not change meanwhile. An empty type sends no {@code Content-Type}. */
  public HttpCall body(byte[] content, String type) {
    return body(new CallBody.Bytes(content), type);
  }

  /**
   * Sends a file. A relative path names a file that travels with the test, as that of a feeder
   * does: next to the {@code .java} file, or on the test's class path. An absolute path names a
   * file on the drone's own disk, which may have any size.
   *
   * @throws io.orcastrike.api.UsageException if the file is missing, which ends the run
   */
  public HttpCall body(Path file, String type) {
    return body(user.http().files().find(file), type);
  }

  /** Streams the body from a writer, with chunked encoding. */
  public HttpCall body(BodyWriter writer, String type) {
    return body(new CallBody.Streamed(writer), type);
  }

  private HttpCall body(CallBody content, String type) {
    if (body != null) {
      throw new IllegalStateException("request body is already set");
    }
    body = content;
    if (!type.isEmpty() && !DefaultHeaders.isAmong(headers, "Content-Type")) {
      headers = plus(headers, new HeaderField("Content-Type", type));
    }
    return this;
  }

  /**
   * Accepts these statuses, which would otherwise fail the step: of 400 or above, or of a redirect
   * that may not be followed.
   *
   * <p>Other statuses below 400 still pass. To demand a status, {@link #require} it.
   *
   * @throws UsageException if a status does not have three digits
   */
  public HttpCall acceptStatus(int... statuses) {
    for (int each : statuses) {
      if (each < 100 || each > 999) {
        throw new UsageException("an accepted status must have three digits, was " + each);
      }
      accepted = plus(accepted, each);
    }
    return this;
  }

  /** Adds checks that run on the response whatever its status, outside the step's time. */
  public HttpCall check(HttpCheck... more) {
    if (user.iteration() instanceof NoIteration) {
      return require(more); // nothing would count a failure
    }
    for (HttpCheck each : more) {
      checks = plus(checks, each);
    }
    return this;
  }

  /**
   * Adds checks that run within the step. The first one that fails also fails the step. A required
   * {@linkplain HttpCheck#status status} of 300 or above is also {@linkplain #acceptStatus
   * accepted}.
   */
  public HttpCall require(HttpCheck... more) {
    for (HttpCheck each : more) {
      requirements = plus(requirements, each);
      // Accepting a 200 would let any page pass for an event stream.
      BuiltInCheck.statuses(each).stream().filter(code -> code >= 300).forEach(this::acceptStatus);
    }
    return this;
  }

  /**
   * Leaves out the checks and requirements of the {@linkplain HttpBuilder#check client}, including
   * that {@linkplain HttpBuilder#requireNoLeaks for leaks}.
   */
  public HttpCall withoutClientChecks() {
    hasClientChecks = false;
    return this;
  }

  /**
   * Also loads the page's styles, scripts, images and icons within the step, if they are on the
   * client's target and not {@linkplain HttpBuilder#excludeResources excluded}. Each user caches
   * and revalidates them as a browser does. If any fails to load, the step still succeeds, but the
   * check {@code resources loaded} fails, and an error of the phase {@code resources} names it.
   */
  public HttpCall withResources() {
    resources = true;
    return this;
  }

  /** Loads no resources, even if the {@linkplain HttpBuilder#withResources client} would. */
  public HttpCall withoutResources() {
    resources = false;
    return this;
  }

  /** Reads the body and does not keep it. */
  public HttpCall discardBody() {
    discards = true;
    return this;
  }

  /** Streams the body of an accepted response to a reader. */
  public HttpCall streaming(BodyReader bodyReader) {
    reader = bodyReader;
    return this;
  }

  /**
   * Sets how long this call may take, in place of the client's {@link HttpBuilder#callTimeout} and
   * {@link HttpBuilder#firstByteTimeout}. It may be longer than these. The other timeouts still
   * apply, and the resources of a page keep the client's.
   *
   * @param timeout 1 ms to 1 day
   */
  public HttpCall timeout(Duration timeout) {
    timeouts = timeouts.ofCall(WaitTimes.requireTime("timeout", timeout));
    user.http().watchFor(timeout);
    return this;
  }

  /** Sets the maximum number of redirects to follow; 0 follows none. */
  public HttpCall redirects(int max) {
    redirects = HttpSettings.redirects(max);
    return this;
  }

  /**
   * Allows a redirect to resend the body to another origin, as some file stores require, but never
   * from HTTPS to HTTP. By default, such a redirect fails the call.
   */
  public HttpCall redirectBody() {
    redirectsBody = true;
    return this;
  }

  /** Sends GET, as {@link #send}. */
  public Response get(String path, Object... values) throws IOException, InterruptedException {
    return send("GET", path, values);
  }

  /** Sends HEAD, as {@link #send}. */
  public Response head(String path, Object... values) throws IOException, InterruptedException {
    return send("HEAD", path, values);
  }

  /** Sends POST, as {@link #send}. */
  public Response post(String path, Object... values) throws IOException, InterruptedException {
    return send("POST", path, values);
  }

  /** Sends PUT, as {@link #send}. */
  public Response put(String path, Object... values) throws IOException, InterruptedException {
    return send("PUT", path, values);
  }

  /** Sends PATCH, as {@link #send}. */
  public Response patch(String path, Object... values) throws IOException, InterruptedException {
    return send("PATCH", path, values);
  }

  /** Sends DELETE, as {@link #send}. */
  public Response delete(String path, Object... values) throws IOException, InterruptedException {
    return send("DELETE", path, values);
  }

  /** Sends OPTIONS, as {@link #send}. */
  public Response options(String path, Object... values) throws IOException, InterruptedException {
    return send("OPTIONS", path, values);
  }

  /**
   * Sends the call and waits for the response, redirects included, as one step.
   *
   * @param path an absolute URL, or a path, which may be empty. The path of the client's URL is put
   *     before every path. Each {@code {placeholder}} is replaced by a percent-encoded value. As in
   *     browsers, spaces and other illegal characters are encoded, and a fragment is not sent
   * @throws HttpStatusException if the status is 400 or more and not accepted
   * @throws IOException if there was no response, or none in time
   * @see HttpBuilder#continueOnFailure
   */
  public Response send(String method, String path, Object... values)
      throws IOException, InterruptedException {
    Route route = user.http().route(method, path);
    return run(route, route.target(values));
  }

  /**
   * Sends the call, as {@link #send}, and returns its server-sent events. The step ends with the
   * response headers, so checks see no body.
   *
   * @throws IOException also if the response is no event stream, unless {@link #acceptStatus}
   *     accepts it
   */
  public EventStream events(String method, String path, Object... values)
      throws IOException, InterruptedException {
    headerIfAbsent("Accept", "text/event-stream");
    headerIfAbsent("Cache-Control", "no-cache");
    Route route = user.http().route(method, path);
    return new EventSource(this, route, withQuery(route.target(values))).open(lateHeaders);
  }

  /**
   * Lets {@link #events} return after this time even without a response, for a server that sends
   * its headers with the first event. The test can then trigger that event.
   *
   * @param wait 1 ms to 1 day; long enough for the request to reach the server
   */
  public HttpCall lateHeaders(Duration wait) {
    lateHeaders = WaitTimes.requireTime("wait", wait);
    return this;
  }

  HttpCall readBy(EventCall events) {
    eventCall = events;
    return this;
  }

  /** Sets the session and the last id with which an event stream resumes; the id may be empty. */
  void resume(HttpUser current, String id) {
    user = current;
    headers.removeIf(field -> field.is("Last-Event-ID"));
    headerIfAbsent(
        "Last-Event-ID", id.isEmpty() ? null : new String(id.getBytes(UTF_8), ISO_8859_1));
  }

  /**
   * Sends a form of a page, as {@link #send}. Without a name of its own the step is named by method
   * and path, without the query and {@code ;jsessionid=…}, which may differ for each session.
   *
   * @throws IllegalArgumentException if a browser would send no HTTP request for the form
   */
  public Response submit(Form form) throws IOException, InterruptedException {
    RequestAddress address = form.action();
    String path = RequestAddress.withoutQuery(address.target());
    referredBy(form.page(), address);
    if (form.isGet()) { // replaces the action's query; browsers send "?" even without fields
      StringBuilder fields = new StringBuilder(form.urlEncoded());
      query = query == null ? fields : fields.isEmpty() ? query : query.append('&').append(fields);
    } else {
      headerIfAbsent(
          "Origin", form.page().policy().origin(form.page().address(), address.origin()));
      form.writeTo(this);
    }
    String written = new RequestAddress(address.origin(), address.plainPath()).url();
    Route route = user.http().route(form.isGet() ? "GET" : "POST", written);
    return run(route, form.isGet() ? path : address.target());
  }

  private Response run(Route route, String target) throws IOException, InterruptedException {
    begin();
    if (hasClientChecks && !addedClientChecks && takesClientSettings()) {
      addedClientChecks = true;
      addClientChecks();
    }
    return new HttpStep(this, route, withQuery(target)).run();
  }

  /** A call's own word on its status replaces the client's. */
  private void addClientChecks() {
    HttpSettings settings = user.http().settings();
    if (settings.requirements().isEmpty() && settings.checks().isEmpty()) {
      return;
    }
    boolean hasStatus =
        !accepted.isEmpty()
            || Stream.concat(requirements.stream(), checks.stream()).anyMatch(HttpCall::isStatus);
    Predicate<HttpCheck> applies = each -> !hasStatus || !isStatus(each);
    settings.requirements().stream().filter(applies).forEach(this::require);
    settings.checks().stream().filter(applies).forEach(this::check);
  }

  private static boolean isStatus(HttpCheck check) {
    return !BuiltInCheck.statuses(check).isEmpty();
  }

  /** Tells whether the call is measured and keeps its body, as the client's checks expect. */
  private boolean takesClientSettings() {
    return !discards
        && !isLogin
        && reader == null
        && eventCall == null
        && !(user.iteration() instanceof NoIteration);
  }

  /** Adds the {@code Referer} that a browser would send from a page. */
  HttpCall referredBy(PageContext page, RequestAddress to) {
    headerIfAbsent("Referer", page.policy().referer(page.address(), to.origin()));
    return this;
  }

  private void headerIfAbsent(String name, @Nullable String value) {
    if (value != null && !DefaultHeaders.isAmong(headers, name)) {
      header(name, value);
    }
  }

  private String withQuery(String target) {
    return query == null ? target : target + (target.indexOf('?') < 0 ? '?' : '&') + query;
  }

  private static <T> List<T> plus(List<T> list, T more) {
    List<T> longer = list.isEmpty() ? new ArrayList<>(2) : list;
    longer.add(more);
    return longer;
  }

  BuiltCall built() {
    return built;
  }

  HttpUser user() {
    return user;
  }

  /** Tells whether the call adds no headers, query or body. */
  boolean isPlain() {
    return headers.isEmpty() && query == null && body == null;
  }

  @Nullable String step() {
    return step;
  }

  List<HeaderField> headers() {
    return headers;
  }

  boolean closesConnection() {
    return "close".equalsIgnoreCase(DefaultHeaders.first(headers, "Connection"));
  }

  @Nullable CallBody body() {
    return body;
  }

  boolean accepts(int status) {
    return status < 400 || expects(status);
  }

  boolean expects(int status) {
    return accepted.contains(status);
  }

  /** Tells whether the call accepts, requires or checks for the status of a redirect. */
  boolean expectsRedirect(int status) {
    return expects(status)
        || checks.stream().anyMatch(each -> BuiltInCheck.statuses(each).contains(status));
  }

  /** Returns the marks to look for in this call's responses. */
  Optional<Marks> marks() {
    return hasClientChecks ? user.marks() : Optional.empty();
  }

  List<HttpCheck> checks() {
    return checks;
  }

  List<HttpCheck> requirements() {
    return requirements;
  }

  @Nullable BodyReader reader() {
    return reader;
  }

  @Nullable EventCall eventCall() {
    return eventCall;
  }

  /**
   * Tells whether a response can stand in for a failure, which it cannot for a stream or socket.
   */
  boolean continuesOnFailure() {
    return user.http().settings().continues()
        && !isLogin
        && eventCall == null
        && !(reader instanceof Upgrade);
  }

  boolean loadsResources(Response page) {
    return resources == null
        ? user.http().settings().resources() && takesClientSettings() && page.isHtml()
        : resources;
  }

  boolean discards() {
    return discards;
  }

  Timeouts timeouts() {
    return timeouts;
  }

  int redirects() {
    return redirects;
  }

  boolean redirectsBody() {
    return redirectsBody;
  }
}
