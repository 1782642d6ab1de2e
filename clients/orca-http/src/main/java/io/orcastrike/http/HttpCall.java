package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Secret;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.client.BuiltCall;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.JoinGuard;
import io.orcastrike.api.internal.BasicAuth;
import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.api.internal.PercentEncoding;
import io.orcastrike.api.internal.WaitTimes;
import io.orcastrike.http.internal.call.Call;
import io.orcastrike.http.internal.call.HttpStep;
import io.orcastrike.http.internal.call.JoinedValues;
import io.orcastrike.http.internal.call.Receiver;
import io.orcastrike.http.internal.call.TokenUse;
import io.orcastrike.http.internal.encoding.FormEncoding;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.encoding.ValueText;
import io.orcastrike.http.internal.exchange.CallBody;
import io.orcastrike.http.internal.exchange.DecodedBody;
import io.orcastrike.http.internal.exchange.DefaultHeaders;
import io.orcastrike.http.internal.exchange.RedirectStep;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.exchange.Request;
import io.orcastrike.http.internal.exchange.Route;
import io.orcastrike.http.internal.json.Json;
import io.orcastrike.http.internal.session.HttpSettings;
import io.orcastrike.http.internal.session.RecentToken;
import io.orcastrike.http.internal.session.Session;
import io.orcastrike.http.internal.session.StreamSearch;
import io.orcastrike.http.internal.upgrade.Upgrade;
import io.orcastrike.http.internal.wire.Timeouts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A builder for one HTTP call. Configure it, then call a verb method to send it as a step. An
 * iteration that builds calls and sends none fails.
 *
 * <p>A call that was sent can be sent again, but only unchanged and with the same method. Anything
 * else throws {@link UsageException}. So does sending a text to which a {@link Secret} or an {@link
 * AccessToken} was joined, as in {@code "Bearer " + secret}. An {@code Optional} from a response of
 * this iteration that was joined to a text throws {@link IllegalArgumentException}.
 *
 * <p>Used by one thread.
 */
public final class HttpCall {
  /** The charset that a content type declares, unless it is UTF-8. */
  private static final Pattern CHARSET = Pattern.compile("(?i)(?<=charset=)(?!\"?utf-8)[^;]*");

  private static final Pattern NOT_FOR_STREAMS = Pattern.compile("(?i)(br|zstd)\\s*(;.*)?");
  private static final String JSON = "application/json";

  private final Session session;
  private final CallDefaults defaults;
  private final @Nullable String step;
  private final BuiltCall built;
  private List<HeaderField> headers = List.of();
  private List<TokenUse> tokens = List.of();
  private @Nullable StringBuilder query;
  private @Nullable CallBody body;
  private @Nullable String boundary;
  private List<Integer> accepted = List.of();
  private List<HttpCheck> checks = List.of();
  private List<HttpCheck> requirements = List.of();
  private boolean hasClientChecks = true;
  private @Nullable BodyReader reader;
  private boolean discards;
  private @Nullable Duration lateHeaders;
  private Timeouts timeouts;
  private int redirects;
  private boolean redirectsBody;
  private boolean continues;

  /** Null to use the client's setting. */
  private @Nullable Boolean resources;

  /** The method with which it was sent; null until then. */
  private @Nullable String sentAs;

  HttpCall(Session session, CallDefaults defaults, @Nullable String step) {
    this.session = session;
    this.defaults = defaults;
    this.step = step;
    this.built =
        session.isMeasured()
            ? ClientIteration.of(session.iteration()).built(step == null ? "" : step)
            : () -> {};
    this.timeouts = session.settings().wire().timeouts();
    this.redirects = session.settings().redirects();
    this.continues = defaults.continues();
  }

  /**
   * Adds a header field, overriding any user or client header of that name. A name that the call
   * already has is sent twice, but a later {@code Content-Type} or {@code Connection} replaces the
   * earlier one. A {@code Cookie} header is merged with the user's cookies, and wins where names
   * are equal. With {@code Connection: close} the connection is not used again.
   */
  public HttpCall header(String name, String value) {
    HeaderField field = field(name, value);
    if ((field.is("Content-Type") || field.is("Connection")) && !headers.isEmpty()) {
      headers.removeIf(earlier -> earlier.is(name));
    }
    headers = plus(headers, field);
    return changed();
  }

  /** Like {@link #header(String, String)}, with a secret value. */
  public HttpCall header(String name, Secret value) {
    return header(name, value.reveal());
  }

  /** Like {@link #header(String, String)}, with a prefix such as {@code "Token "} and a secret. */
  public HttpCall header(String name, String prefix, Secret value) {
    return header(name, prefix + value.reveal());
  }

  /**
   * Sets a header to a self-renewing token, as in {@code header("X-Auth-Token", token)}; otherwise
   * as {@link #bearer(AccessToken)}.
   */
  @Experimental
  public HttpCall header(String name, AccessToken token) {
    return header(name, "", token);
  }

  /**
   * Sets a header to a prefix followed by a self-renewing token, as in {@code
   * header("Authorization", "Token ", token)}; otherwise as {@link #bearer(AccessToken)}.
   */
  @Experimental
  public HttpCall header(String name, String prefix, AccessToken token) {
    tokens = plus(tokens, new TokenUse.InHeader(token.source(), name, field(name, prefix).value()));
    return changed();
  }

  private static HeaderField field(String name, String value) {
    HeaderField field = new HeaderField(name, value);
    JoinGuard.requireNoOptional(value, name);
    if (field.is("Content-Length")
        || field.is("Transfer-Encoding")
        || (field.is("Connection") && !value.matches("(?i)close|keep-alive"))) {
      throw new IllegalArgumentException(
          "header %s is managed by the client and cannot be set".formatted(name));
    }
    return field;
  }

  /** Adds each of a set of headers, as {@link #header}. */
  public HttpCall headers(Map<String, String> fields) {
    fields.forEach(this::header);
    return changed();
  }

  /**
   * Adds a query parameter, percent-encoded. An {@code Optional} gives its value, and a collection
   * repeats the name for each element.
   *
   * <p>An {@link AccessToken} comes last in the query, and renews itself as in {@link
   * #bearer(AccessToken)}. It is left out of the {@code Referer}, and a redirect that would take it
   * to another origin fails the call.
   *
   * @throws IllegalArgumentException if the value is null, an empty {@code Optional} or a map
   * @throws UsageException if its type has no text of its own, as an array, a row or a response
   */
  public HttpCall query(String name, Object value) {
    if (value instanceof AccessToken token) {
      tokens = plus(tokens, new TokenUse.InQuery(token.source(), name));
      return changed();
    }
    for (String text : ValueText.each(value, name)) {
      query = query == null || query.isEmpty() ? new StringBuilder() : query.append('&');
      PercentEncoding.append(query, name);
      PercentEncoding.append(query.append('='), text);
    }
    return changed();
  }

  /**
   * Adds to the query a text that is already encoded, such as {@code wsdl} or {@code a=K%F6ln&b=|}.
   * Only spaces, {@code #}, control and non-ASCII characters are percent-encoded, as UTF-8.
   */
  public HttpCall rawQuery(String encoded) {
    query = query == null || query.isEmpty() ? new StringBuilder() : query.append('&');
    PercentEncoding.appendRaw(query, encoded);
    return changed();
  }

  /** Sends a form, given as alternating names and values. Values are taken as by {@link #query}. */
  public HttpCall form(Object... namesAndValues) {
    return textBody(FormEncoding.of(namesAndValues), FormEncoding.TYPE);
  }

  /** Sends a form. Values are taken as by {@link #query}. */
  public HttpCall form(Map<String, ?> fields) {
    return textBody(FormEncoding.of(fields), FormEncoding.TYPE);
  }

  /** Adds a Basic authentication header, which is not forwarded to other origins. */
  public HttpCall basicAuth(String name, String password) {
    return header("Authorization", BasicAuth.header(name, password));
  }

  /** Like {@link #basicAuth(String, String)}, with a secret password. */
  public HttpCall basicAuth(String name, Secret password) {
    return basicAuth(name, password.reveal());
  }

  /**
   * Adds a bearer token header, which is not forwarded to other origins. The call's errors and logs
   * mask the token if it has at least six characters.
   */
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
    return header("Authorization", "Bearer ", token);
  }

  /**
   * Sends a string that is already JSON, as it is. The {@code Content-Type} is that of the call, or
   * else a JSON type of the user or the client, such as {@code application/vnd.api+json}, or else
   * {@code application/json}.
   *
   * @throws UsageException if it has a {@code %s} or {@code %d} outside of quotes, whose value is
   *     missing
   */
  public HttpCall json(String text) {
    session.client().templates().requireNoPlaceholder(text);
    return jsonBody(text.getBytes(UTF_8));
  }

  /**
   * Sends JSON with a value in place of each {@code %s} or {@code %d}, as in {@code {"user": %s,
   * "id": "c-%d"}}. Values are written as by {@link #json(Object)}, so strings and secrets are
   * quoted and escaped. Inside quotes, a value is only escaped. {@code %d} takes a number, or the
   * text of one. {@code %%} is one per cent sign, and any other {@code %} is sent as it is.
   *
   * @throws UsageException if there are not as many values as placeholders, or the result is not
   *     valid JSON
   * @throws IllegalArgumentException if a value cannot be written in its place, or a placeholder is
   *     numbered, as in {@code %1$s}
   */
  public HttpCall json(String template, @Nullable Object... values) {
    return jsonBody(
        session
            .client()
            .templates()
            .fill(template, values, BuiltInCodec.writerOf(defaults.json())));
  }

  /**
   * Sends an object as JSON: a record, a bean, a feeder's row, a map, a collection or an array.
   * Dates and times are written as ISO 8601 text, secrets as their values, and Jackson's
   * annotations apply. Text is sent as it is, as by {@link #json(String)}.
   *
   * @throws IllegalArgumentException if a part of it cannot be written; the message names the part
   */
  public HttpCall json(Object value) {
    return value instanceof CharSequence text
        ? json(text.toString())
        : jsonBody(Json.of(value, BuiltInCodec.writerOf(defaults.json())));
  }

  private HttpCall jsonBody(byte[] json) {
    String type = session.headers().first("Content-Type");
    return textBody(
        json, type != null && isJson(type) ? CHARSET.matcher(type).replaceFirst("UTF-8") : JSON);
  }

  /**
   * Also accepts types such as {@code application/x-ndjson} and {@code application/x-amz-json-1.1}.
   */
  private static boolean isJson(String type) {
    int at = type.toLowerCase(Locale.ROOT).indexOf("json");
    return at >= 0 && type.lastIndexOf(';', at) < 0;
  }

  /**
   * Sends fields and files as a multipart form. If the call has a {@code Content-Type} of its own,
   * such as {@code multipart/related}, Orca sets the boundary in it.
   */
  public HttpCall multipart(Part... parts) {
    boundary = "orca-" + UUID.randomUUID();
    return body(
        Part.multipart(boundary, List.of(parts), session.client().files()), "multipart/form-data");
  }

  /**
   * Sends a text, such as XML or CSV, in the charset that the type names, or else in UTF-8. An
   * empty type sends no {@code Content-Type}.
   *
   * @throws IllegalArgumentException if that charset is unknown or lacks one of the characters
   */
  @Experimental
  public HttpCall body(String text, String type) {
    Matcher named = CHARSET.matcher(type);
    if (!named.find()) {
      return textBody(text.getBytes(UTF_8), type);
    }
    Charset charset = Charset.forName(named.group().replace("\"", "").strip(), null);
    if (charset == null || !charset.newEncoder().canEncode(text)) {
      throw new InvalidArgumentException(
          "cannot encode the body as %s: %s"
              .formatted(
                  HeaderField.quoted(type),
                  charset == null ? "unknown charset" : "the charset lacks a character"));
    }
    return textBody(text.getBytes(charset), type);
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
    return body(session.client().files().find(file), type);
  }

  /** Streams the body from a writer, with chunked encoding. */
  public HttpCall body(BodyWriter writer, String type) {
    return body(new CallBody.Streamed(writer::writeTo), type);
  }

  private HttpCall textBody(byte[] text, String type) {
    return body(new CallBody.Bytes(text, true), type);
  }

  private HttpCall body(CallBody content, String type) {
    if (changed().body != null) {
      throw new IllegalStateException("request body is already set");
    }
    body = content;
    if (!type.isEmpty() && !DefaultHeaders.isAmong(headers, "Content-Type")) {
      headers = plus(headers, new HeaderField("Content-Type", type));
    }
    return this;
  }

  /**
   * Accepts these statuses, which would otherwise fail the step: a status of 400 or above, or that
   * of a redirect which may not be followed.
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
    return changed();
  }

  /** Adds checks that run on the response whatever its status, outside the step's time. */
  public HttpCall check(HttpCheck... more) {
    if (!session.isMeasured()) {
      return require(more); // unmeasured calls do not count failed checks
    }
    for (HttpCheck each : more) {
      checks = plus(checks, each);
    }
    return changed();
  }

  /**
   * Adds checks that run within the step. The first one that fails also fails the step. A required
   * {@linkplain HttpCheck#status status} of 300 or above is also {@linkplain #acceptStatus
   * accepted}.
   */
  public HttpCall require(HttpCheck... more) {
    for (HttpCheck each : more) {
      requirements = plus(requirements, each);
    }
    return changed();
  }

  /**
   * Leaves out the checks and requirements of the {@linkplain HttpBuilder#check client}, including
   * that {@linkplain HttpBuilder#requireNoLeaks for leaks}.
   */
  public HttpCall withoutClientChecks() {
    hasClientChecks = false;
    return changed();
  }

  /**
   * Lets the iteration continue if this call fails, as {@link HttpBuilder#continueOnFailure} does
   * for all calls, and with the same exceptions.
   */
  @Experimental
  public HttpCall continueOnFailure() {
    continues = true;
    return changed();
  }

  /**
   * Throws if this call fails, even if its client {@linkplain HttpBuilder#continueOnFailure
   * continues}.
   */
  @Experimental
  public HttpCall throwOnFailure() {
    continues = false;
    return changed();
  }

  /**
   * Also loads the page's styles, scripts and images within the step, if they are on the client's
   * target and not {@linkplain HttpBuilder#excludeResources excluded}. Each user caches and
   * revalidates them as a browser does. If a resource fails to load, the step still succeeds, but
   * the check {@code resources loaded} fails, and an error of the phase {@code resources} names it.
   * Like any check, it fails the run by default if it fails over 5% of the time. An {@linkplain
   * Http#unmeasured unmeasured} call throws that error.
   */
  public HttpCall withResources() {
    resources = true;
    return changed();
  }

  /** Loads no resources, even if the {@linkplain HttpBuilder#withResources client} would. */
  public HttpCall withoutResources() {
    resources = false;
    return changed();
  }

  /** Reads the body and discards it. */
  public HttpCall discardBody() {
    discards = true;
    return changed();
  }

  /** Streams the body of an accepted response to a reader. */
  public HttpCall streaming(BodyReader bodyReader) {
    reader = bodyReader;
    return changed();
  }

  /**
   * Sets how long this call may take, in place of the client's {@link HttpBuilder#callTimeout} and
   * {@link HttpBuilder#firstByteTimeout}, and of the default of {@link HttpBuilder#bodyTimeout},
   * also for an upload. It may be longer than these. The other timeouts still apply, and the
   * resources of a page keep the client's.
   *
   * <p>For {@link #events}, it limits the whole response, even if the stream is held or kept.
   *
   * @param timeout 1 ms to 1 day
   */
  public HttpCall timeout(Duration timeout) {
    timeouts = timeouts.ofCall(WaitTimes.requireTime("timeout", timeout));
    session.client().wire().watchFor(timeout);
    return changed();
  }

  /** Sets the maximum number of redirects to follow; 0 follows none. */
  public HttpCall redirects(int max) {
    redirects = HttpSettings.redirects(max);
    return changed();
  }

  /**
   * Allows a redirect to resend the body to another origin, as some file stores require, but never
   * from HTTPS to HTTP. By default, such a redirect fails the call.
   */
  public HttpCall redirectBody() {
    redirectsBody = true;
    return changed();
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
   *     before every path. Each {@code {placeholder}} is replaced by a percent-encoded value. Other
   *     braces, such as those of JSON, are encoded and sent. As in browsers, spaces and other
   *     illegal characters are encoded, and a fragment is not sent
   * @param values taken as by {@link #query}, except that a collection is refused
   * @throws HttpStatusException if the status is 400 or more and not accepted
   * @throws IOException if there was no response, or none in time
   * @throws io.orcastrike.api.RequirementException if a requirement fails, or a write is redirected
   *     to a login page that the call does not expect
   * @see HttpBuilder#continueOnFailure
   */
  public Response send(String method, String path, Object... values)
      throws IOException, InterruptedException {
    Route route = session.client().route(method, path);
    return run(route, route.target(values));
  }

  /**
   * Sends the call, as {@link #send}, and returns its server-sent events. Checks see no body.
   * {@link EventStream} says when the step ends. Even if {@code Accept-Encoding} lists them, the
   * call asks neither for Brotli, whose decoder would hold back events until the stream ends, nor
   * for Zstandard, which Orca cannot decode.
   *
   * @throws IOException also if the response is no event stream, unless {@link #acceptStatus}
   *     accepts it
   */
  public EventStream events(String method, String path, Object... values)
      throws IOException, InterruptedException {
    headerIfAbsent("Accept", "text/event-stream");
    headerIfAbsent("Cache-Control", "no-cache");
    acceptOnlyStreamable();
    Route route = session.client().route(method, path);
    Call call = build(route, route.target(values), true);
    return new EventStream(call, session, defaults.json()).open(lateHeaders);
  }

  /**
   * Lets {@link #events} return after this time even without a response, for a server that sends
   * its headers with the first event. The test can then trigger that event.
   *
   * @param wait 1 ms to 1 day; long enough for the request to reach the server
   */
  public HttpCall lateHeaders(Duration wait) {
    lateHeaders = WaitTimes.requireTime("wait", wait);
    return changed();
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
    session.mask().referer(form.page(), address).ifPresent(page -> headerIfAbsent("Referer", page));
    if (form.isGet()) { // replaces the action's query; browsers send "?" even without fields
      changed();
      StringBuilder fields = new StringBuilder(form.urlEncoded());
      query = query == null ? fields : fields.isEmpty() ? query : query.append('&').append(fields);
    } else {
      headerIfAbsent(
          "Origin", form.page().policy().origin(form.page().address(), address.origin()));
      switch (form.encoding()) {
        case "multipart/form-data" -> multipart(form.parts());
        case "text/plain" -> body(form.plainText(), "text/plain");
        default -> textBody(form.urlEncoded().getBytes(ISO_8859_1), FormEncoding.TYPE);
      }
    }
    String written = new RequestAddress(address.origin(), address.plainPath()).url();
    Route route = session.client().route(form.isGet() ? "GET" : "POST", written);
    return run(route, form.isGet() ? path : address.target());
  }

  private Response run(Route route, String target) throws IOException, InterruptedException {
    Call call = build(route, target, false);
    Receiver receiver = receiver(call);
    if (!session.isMeasured()) {
      return new Response(
          call.sendUnmeasured(session, receiver), defaults.json(), session.recorder(), null);
    }
    HttpStep.Outcome outcome = new HttpStep(call, session, receiver).run();
    Upgrade upgrade = call.request().upgrade();
    if (upgrade != null) {
      upgrade.maskWith(outcome.reply().request().mask()::apply);
    }
    return new Response(outcome.reply(), defaults.json(), session.recorder(), outcome.failure());
  }

  private HttpCall changed() {
    if (sentAs != null) {
      throw reused("changed");
    }
    return this;
  }

  private UsageException reused(String how) {
    return new UsageException(
        "a call that was sent as %s cannot be %s, since it keeps its values; start each call with user.%s"
            .formatted(
                sentAs,
                how,
                step == null ? "request()" : "step(" + HeaderField.quoted(step) + ")"));
  }

  /** Builds an immutable call from these settings and the client's defaults. */
  private Call build(Route route, String target, boolean isEventStream) {
    built.sent();
    Request request =
        request(route, query == null ? target : RequestAddress.withQuery(target, query));
    if (sentAs != null && !sentAs.equals(request.hop().method())) {
      throw reused("sent as " + request.hop().method());
    }
    sentAs = request.hop().method();
    JoinedValues.refuseIn(request, session);
    String name = step == null ? request.mask().withoutKnown(route.name()) : step;
    boolean isLogin = session.client().tokens().isLoggingIn();
    boolean keepsBody = !discards && reader == null && !isEventStream;
    boolean takesDefaults = keepsBody && !isLogin && session.isMeasured();
    boolean hasResponse = !isEventStream && request.upgrade() == null;
    CallChecks own =
        new CallChecks(
            name,
            List.copyOf(accepted),
            List.copyOf(requirements),
            List.copyOf(checks),
            defaults.json(),
            session.settings());
    return new Call(
        name,
        request,
        tokensOf(request),
        takesDefaults && hasClientChecks ? own.and(defaults) : own,
        new Call.Options(
            redirects,
            redirectsBody,
            hasClientChecks,
            hasClientChecks && hasResponse && reader != null ? streamSearch() : null,
            continues && hasResponse && !isLogin,
            loadsResources(takesDefaults)));
  }

  private Request request(Route route, String target) {
    RedirectStep hop = route.hop(target, body != null);
    Upgrade upgrade = reader instanceof Upgrade to ? to : null;
    List<HeaderField> sent =
        boundary == null ? List.copyOf(headers) : headers.stream().map(this::withBoundary).toList();
    return new Request(route, hop, sent, body, timeouts, upgrade, session.mask());
  }

  private HeaderField withBoundary(HeaderField field) {
    return field.is("Content-Type")
        ? new HeaderField(
            field.name(),
            field.value().replaceFirst("(?i);\\s*boundary=(\"[^\"]*\"|[^;]*)", "")
                + "; boundary="
                + boundary)
        : field;
  }

  /**
   * Returns the tokens set on this call, and any recent tokens whose text occurs in the request.
   */
  private List<TokenUse> tokensOf(Request request) {
    List<TokenUse> all = List.copyOf(tokens);
    for (RecentToken token : session.recentTokens()) {
      TokenUse.AsText use = new TokenUse.AsText(token);
      if (use.isIn(request, session)) {
        all = Stream.concat(all.stream(), Stream.of(use)).toList();
      }
    }
    return all;
  }

  private Predicate<Reply> loadsResources(boolean takesDefaults) {
    if (resources != null) {
      return resources ? _ -> true : _ -> false;
    }
    return takesDefaults && defaults.resources() ? Reply::isHtml : _ -> false;
  }

  private @Nullable StreamSearch streamSearch() {
    return session
        .marks()
        .map(marks -> new StreamSearch(marks, marks.of(session.iteration())))
        .orElse(null);
  }

  private Receiver receiver(Call call) {
    Request request = call.request();
    Upgrade upgrade = request.upgrade();
    if (upgrade != null) {
      Iteration iteration = session.iteration();
      return response -> {
        upgrade.accept(response, iteration);
        return null;
      };
    }
    BodyReader streamed = reader;
    if (streamed != null) {
      StreamSearch search = call.options().streamed();
      return response -> {
        try (InputStream decoded = new DecodedBody(response, request.call()).decoded()) {
          streamed.read(search == null ? decoded : search.watch(decoded));
        }
        return null;
      };
    }
    if (discards) {
      return response -> {
        response.discard();
        return null;
      };
    }
    return response -> new DecodedBody(response, request.call()).keep(session.settings().maxBody());
  }

  private void acceptOnlyStreamable() {
    String name = "Accept-Encoding";
    List<String> asked =
        (DefaultHeaders.isAmong(headers, name) ? headers : session.headers().fields())
            .stream()
                .filter(field -> field.is(name))
                .flatMap(field -> Stream.of(field.value().split("\\s*,\\s*", -1)))
                .toList();
    List<String> others =
        asked.stream().filter(each -> !NOT_FOR_STREAMS.matcher(each).matches()).toList();
    if (others.size() < asked.size()) {
      headers = new ArrayList<>(headers);
      headers.removeIf(field -> field.is(name));
      header(name, others.isEmpty() ? "identity" : String.join(", ", others));
    }
  }

  private void headerIfAbsent(String name, String value) {
    if (!DefaultHeaders.isAmong(headers, name)) {
      header(name, value);
    }
  }

  private static <T> List<T> plus(List<T> list, T more) {
    List<T> longer = list.isEmpty() ? new ArrayList<>(2) : list;
    longer.add(more);
    return longer;
  }
}
