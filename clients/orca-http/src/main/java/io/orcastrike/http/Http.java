package io.orcastrike.http;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Secret;
import io.orcastrike.api.client.Traffic;
import io.orcastrike.api.internal.conversation.UserConversations;
import io.orcastrike.http.HttpSettings.Owner;
import io.orcastrike.http.internal.encoding.BoundedCache;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.sse.OpenStreams;
import io.orcastrike.http.internal.tls.TlsOptions;
import io.orcastrike.http.internal.wire.Connections;
import io.orcastrike.http.internal.wire.Http2Engine;
import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.WireClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * The HTTP client of one drone. Open it in {@code prepare}; the drone closes it.
 *
 * <pre>{@code
 * http = Http.to("https://shop.example").connectionsPerUser(6).open(drone);
 * ...
 * HttpUser user = http.user(iteration);
 * Response catalog = user.get("/catalog");
 * user.step("item").check(HttpCheck.bodyContains("price")).get("/items/{item}", 17);
 * }</pre>
 *
 * <p>Safe for use by many threads.
 */
public final class Http implements AutoCloseable {
  /** The longest path or step name that is cached. Links and forms come from the target. */
  private static final int MAX_CACHED = 2_000;

  private final HttpSettings settings;
  private final WireClient wire;
  private final ObjLongConsumer<String> counters;
  private final ClientTokens tokens;
  private final OpenStreams streams = new OpenStreams();
  private final BodyFiles files = new BodyFiles();

  /** The pool for users that have no connections of their own. */
  private final Connections shared;

  private final BoundedCache<Route.Key, Route> routes;

  /** Whether any user ever had cookies, headers or a cache: until then, no state is looked for. */
  private volatile boolean hasUserState;

  Http(HttpSettings settings) {
    this(settings, origin -> {}, () -> {}, (counter, amount) -> {}, warning -> {});
  }

  /**
   * Creates a client that connects only to permitted origins.
   *
   * @param onFallback called when an origin gets HTTP/1.1 instead of HTTP/2
   * @param counters adds to a counter of the drone
   */
  Http(
      HttpSettings settings,
      Consumer<Origin> permission,
      Runnable onFallback,
      ObjLongConsumer<String> counters,
      Consumer<String> warnings) {
    WireClient.Http2 http2 =
        settings.http2()
            ? new WireClient.Http2(Http2Engine.create(), settings.origin(), onFallback)
            : null;
    this.settings = settings;
    this.counters = counters;
    this.tokens = new ClientTokens(this::user, warnings);
    this.wire = new WireClient(settings.wire(), permission, http2, warnings);
    this.shared = wire.connections(settings.limit());
    this.routes = new BoundedCache<>(key -> new Route(settings, key));
  }

  /**
   * Starts building a client.
   *
   * @param url such as {@code https://shop.example} or {@code http://127.0.0.1:8080/api}; its path
   *     is prepended to each request's path, but not to an absolute URL
   */
  public static HttpBuilder to(String url) {
    return new HttpBuilder(url);
  }

  /** Returns the HTTP session of the iteration's user. */
  public HttpUser user(Iteration iteration) {
    // Now, so that the test's choice of a certificate neither delays nor fails a request.
    if (settings.userKeys().isPresent()) {
      iteration.userState(this, () -> newUser(iteration));
    }
    return new HttpUser(this, iteration);
  }

  /**
   * Returns a new HTTP session for calls that are not part of the load, as in {@code setUp}, {@code
   * tearDown} or a ledger's reader. Its calls are not measured, so a {@link HttpCall#check check}
   * that fails throws like a {@link HttpCall#require requirement}. It cannot open event streams.
   *
   * <pre>{@code
   * try (Http http = Http.to("https://shop.example").sharedConnections(1).open()) {
   *   return Map.of("catalog", http.unmeasured().post("/catalogs").json("/id", String.class));
   * }
   * }</pre>
   */
  public HttpUser unmeasured() {
    return user(new NoIteration());
  }

  /**
   * Returns an event stream that the user keeps across iterations, and that is closed when the user
   * ends. Call this in each iteration that uses the stream. One that has ended or was lost is
   * resumed while it has {@linkplain EventStream#reconnects reconnects} left, unless it has {@link
   * HttpCall#lateHeaders}.
   *
   * @param name tells the user's streams apart
   * @param opener opens the stream: on first use, and again after it has ended for good
   * @throws IOException if the stream was lost unnoticed; the next call opens a new one
   * @throws Exception what the opener threw
   */
  public EventStream keep(Iteration iteration, String name, Callable<EventStream> opener)
      throws Exception {
    EventStream stream =
        UserConversations.keep(iteration, List.of(this, name), opener, EventStream::state);
    stream.resume();
    return stream;
  }

  /**
   * Returns a source of access tokens that uses this client and its TLS settings. An endpoint on
   * the client's target also gets the client's headers.
   *
   * @param url the URL of the token endpoint, or its path below the client's base URL, such as
   *     {@code /token}
   * @param client the client id
   * @param secret the client secret, or empty if there is none
   */
  public OAuth oauth(String url, String client, String secret) {
    String endpoint =
        url.startsWith("/")
            ? new RequestAddress(settings.origin(), route("POST", url).target()).url()
            : url;
    return new OAuth(this, endpoint, client, secret);
  }

  /** Like {@link #oauth(String, String, String)}, with a {@link Secret}. */
  public OAuth oauth(String url, String client, Secret secret) {
    return oauth(url, client, secret.reveal());
  }

  /**
   * Returns a token that all users of this client share, and that the test's own code obtains.
   *
   * <pre>{@code
   * AccessToken token = http.token("service", (user, refreshToken) ->
   *     Grant.of(user.step("log in").form("assertion", newAssertion()).post("/token")));
   * }</pre>
   *
   * @param name tells the client's tokens apart; the first 1,000 are kept
   */
  public AccessToken token(String name, Login login) {
    return new AccessToken(this, tokens.shared(name), login);
  }

  /**
   * Returns such a token for the iteration's user, who keeps it across iterations. Call this in
   * each iteration that needs the token. The login may then use that iteration, for example for a
   * feeder's row.
   */
  public AccessToken token(Iteration iteration, String name, Login login) {
    return new AccessToken(this, tokens.ofUser(iteration, name), login);
  }

  /** Closes all connections. Waiting or reading threads get an exception. */
  @Override
  public void close() {
    wire.close();
    settings.wire().tls().engines().close();
  }

  List<Executor> eventLoops() {
    return wire.eventLoops();
  }

  int openConnections() {
    return wire.openConnections();
  }

  void watchFor(Duration timeout) {
    wire.watchFor(timeout);
  }

  void count(Traffic traffic, long amount) {
    counters.accept(traffic.counter(), amount);
  }

  HttpSettings settings() {
    return settings;
  }

  BodyFiles files() {
    return files;
  }

  OpenStreams streams() {
    return streams;
  }

  Route route(String method, String path) {
    Route.Key key = new Route.Key(method, path);
    return path.length() > MAX_CACHED ? new Route(settings, key) : routes.of(key);
  }

  ClientTokens tokens() {
    return tokens;
  }

  Connections connections() {
    return shared;
  }

  /** Records that a user has something to keep. */
  void keepUsers() {
    if (!hasUserState) {
      hasUserState = true;
    }
  }

  /** Tells whether per-user state may be needed. */
  boolean keepsUsers() {
    return settings.owner() == Owner.USER || hasUserState;
  }

  UserState newUser(Iteration iteration) {
    String alias =
        settings.userKeys().isEmpty() || iteration instanceof NoIteration
            ? TlsOptions.CLIENT_ALIAS
            : settings.userKeys().get().aliasOf(iteration);
    return new UserState(
        settings.owner() == Owner.USER ? wire.userConnections(settings.limit(), alias) : null,
        settings.headers());
  }
}
