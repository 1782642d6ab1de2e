package io.orcastrike.http.internal.session;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.JoinGuard;
import io.orcastrike.api.client.Traffic;
import io.orcastrike.api.internal.PathIds;
import io.orcastrike.http.internal.encoding.BoundedCache;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.BodyFiles;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.exchange.Route;
import io.orcastrike.http.internal.exchange.TokenMask;
import io.orcastrike.http.internal.json.JsonTemplates;
import io.orcastrike.http.internal.session.HttpSettings.Owner;
import io.orcastrike.http.internal.tls.TlsOptions;
import io.orcastrike.http.internal.token.ClientTokens;
import io.orcastrike.http.internal.wire.Connections;
import io.orcastrike.http.internal.wire.Http2Engine;
import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.WireClient;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.UnaryOperator;

/**
 * What all users of an HTTP client share.
 *
 * <p>Safe for use by many threads.
 */
public final class Client implements AutoCloseable {
  /** The longest path or step name that is cached. Links and forms come from the target. */
  static final int MAX_CACHED = 2_000;

  private final HttpSettings settings;
  private final WireClient wire;
  private final ObjLongConsumer<String> counters;
  private final ClientTokens tokens;
  private final TokenMask mask;
  private final OpenStreams streams = new OpenStreams();
  private final BodyFiles files = new BodyFiles();
  private final JsonTemplates templates = new JsonTemplates();
  private final BoundedCache<Route.Key, Route> routes = new BoundedCache<>(this::newRoute);
  private final Map<String, String> destinations = new ConcurrentHashMap<>();
  private final LoginPages loginPages = new LoginPages();
  private final JoinGuard joinGuard;

  /** The pool for users that have no connections of their own. */
  private final Connections shared;

  /** Whether any user ever had cookies, headers or a cache: until then, no state is looked for. */
  private volatile boolean hasUserState;

  /** Creates a client that connects to any origin, and reports to no drone. */
  public Client(HttpSettings settings) {
    this(
        settings,
        _ -> {},
        () -> {},
        (_, _) -> {},
        _ -> {},
        UnaryOperator.identity(),
        new JoinGuard(null));
  }

  /**
   * Creates a client that connects only to permitted origins.
   *
   * @param onFallback called when an origin gets HTTP/1.1 instead of HTTP/2
   * @param counters adds to a counter of the drone
   * @param secrets masks the test's secrets
   */
  public Client(
      HttpSettings settings,
      Consumer<Origin> permission,
      Runnable onFallback,
      ObjLongConsumer<String> counters,
      Consumer<String> warnings,
      UnaryOperator<String> secrets,
      JoinGuard joinGuard) {
    WireClient.Http2 http2 =
        settings.http2()
            ? new WireClient.Http2(Http2Engine.create(), settings.origin(), onFallback)
            : null;
    this.settings = settings;
    this.counters = counters;
    this.joinGuard = joinGuard;
    this.mask = TokenMask.of(secrets);
    this.tokens = new ClientTokens(warnings);
    this.wire = new WireClient(settings.wire(), permission, http2, warnings);
    this.shared = wire.connections(settings.limit());
  }

  /** Returns the session of an iteration's user. */
  public Session user(Iteration iteration) {
    // Now, so that the test's choice of a certificate neither delays nor fails a request.
    UserState state = settings.userKeys().isPresent() ? stateOf(iteration) : null;
    return new Session(this, iteration, state);
  }

  /** Returns a new session outside the load. Closing the client closes its connections. */
  public Session unmeasured() {
    return new Session(this, null, newState(TlsOptions.CLIENT_ALIAS));
  }

  /**
   * Returns the masked path at which a call ended. Searching a call for its tokens costs more than
   * sending it, so the first path decides for all that differ from it only in their ids.
   */
  public String destination(String path, Reply reply) {
    // Folding allocates, and a path without ids is its own key.
    String key = destinations.containsKey(path) ? path : PathIds.fold(path);
    String masked = destinations.get(key);
    if (masked == null) {
      masked = reply.redirectPath().orElseThrow();
      if (path.length() <= MAX_CACHED && destinations.size() < BoundedCache.MAX_ENTRIES) {
        destinations.put(key, masked);
      }
    }
    return masked.equals(path) || PathIds.fold(masked).equals(key) ? path : masked;
  }

  /** Returns the state of an iteration's user, and creates it on first use. */
  UserState stateOf(Iteration iteration) {
    if (!hasUserState) {
      hasUserState = true;
    }
    return iteration.userState(
        this,
        () ->
            newState(
                settings
                    .userKeys()
                    .map(keys -> keys.aliasOf(iteration))
                    .orElse(TlsOptions.CLIENT_ALIAS)));
  }

  private UserState newState(String alias) {
    return new UserState(
        settings.owner() == Owner.USER ? wire.userConnections(settings.limit(), alias) : null,
        settings.headers());
  }

  /** Tells whether a user may have state. */
  public boolean keepsUsers() {
    return settings.owner() == Owner.USER || hasUserState;
  }

  /** Returns the route for a method and a path, as the author wrote them. */
  public Route route(String method, String path) {
    Route.Key key = new Route.Key(method, path);
    return path.length() > MAX_CACHED ? newRoute(key) : routes.of(key);
  }

  private Route newRoute(Route.Key key) {
    RequestAddress base = new RequestAddress(settings.origin(), settings.path());
    return new Route(base, settings.headers(), key, mask.secrets());
  }

  void count(Traffic traffic, long amount) {
    counters.accept(traffic.counter(), amount);
  }

  public HttpSettings settings() {
    return settings;
  }

  public WireClient wire() {
    return wire;
  }

  public Connections connections() {
    return shared;
  }

  TokenMask mask() {
    return mask;
  }

  public LoginPages loginPages() {
    return loginPages;
  }

  public JoinGuard joinGuard() {
    return joinGuard;
  }

  public ClientTokens tokens() {
    return tokens;
  }

  public OpenStreams streams() {
    return streams;
  }

  public JsonTemplates templates() {
    return templates;
  }

  public BodyFiles files() {
    return files;
  }

  @Override
  public void close() {
    wire.close();
    settings.wire().tls().engines().close();
  }
}
