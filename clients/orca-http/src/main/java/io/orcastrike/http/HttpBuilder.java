package io.orcastrike.http;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Secret;
import io.orcastrike.api.Target;
import io.orcastrike.api.client.ClientContext;
import io.orcastrike.api.client.JoinGuard;
import io.orcastrike.api.internal.BasicAuth;
import io.orcastrike.api.internal.LeakNames;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.DefaultHeaders;
import io.orcastrike.http.internal.session.Client;
import io.orcastrike.http.internal.session.HttpSettings;
import io.orcastrike.http.internal.session.HttpSettings.Owner;
import io.orcastrike.http.internal.session.HttpSettingsBuilder;
import io.orcastrike.http.internal.session.Marks;
import io.orcastrike.http.internal.session.UserKeys;
import io.orcastrike.http.internal.socket.AddressSettings;
import io.orcastrike.http.internal.socket.TlsSessions.Scope;
import io.orcastrike.http.internal.socket.TlsSettings;
import io.orcastrike.http.internal.tls.KeyFiles;
import io.orcastrike.http.internal.tls.TlsEngines;
import io.orcastrike.http.internal.tls.TlsOptions;
import io.orcastrike.http.internal.wire.HttpProxy;
import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.Timeouts;
import io.orcastrike.http.internal.wire.WireSettings;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Builds an {@link Http} client. You must choose shared or per-user connections; everything else
 * has a default. {@link #open} reports all invalid settings at once.
 *
 * <p>Used by one thread.
 */
public final class HttpBuilder {
  private static final int MAX_CONNECTIONS = 1_000_000;
  private static final int MAX_HEAD_BYTES = 64 * 1024;

  private final List<String> errors = new ArrayList<>();
  private final List<HeaderField> headers = new ArrayList<>();
  private final List<Origin> allowed = new ArrayList<>();
  private final List<Pattern> excludedResources = new ArrayList<>();
  private final List<HttpCheck> checks = new ArrayList<>();
  private final List<HttpCheck> requirements = new ArrayList<>();
  private final List<RequestHook> hooks = new ArrayList<>();
  private final String url;
  private boolean continues;
  private boolean checksLeaks;
  private boolean resources;
  private @Nullable Owner owner;
  private int limit;
  private Duration wait = Timeouts.standard().waiting();
  private Duration connect = Timeouts.standard().connect();
  private Duration tls = Timeouts.standard().tls();
  private Duration firstByte = Timeouts.standard().firstByte();
  private Duration body = Timeouts.standard().body();
  private boolean isBodyExplicit;
  private @Nullable Duration call;
  private AddressSettings addresses = AddressSettings.STANDARD;
  private @Nullable HttpProxy proxy;
  private TlsOptions security = TlsOptions.STANDARD;
  private Optional<UserKeys> userKeys = Optional.empty();
  private boolean sharesSessions;
  private int redirects = 5;
  private long maxBody = 10_000_000;
  private @Nullable JsonCodec json;
  private boolean keepAlive = true;
  private @Nullable Duration lifetime;
  private boolean http2;
  private boolean gzip = true;
  private boolean recordsPhases = true;
  private boolean traced;

  HttpBuilder(String url) {
    this.url = url;
  }

  /**
   * Shares up to {@code limit} connections per origin among all users of the drone, like one
   * service calling another. If all are busy, the caller waits, and the wait counts towards the
   * step.
   */
  public HttpBuilder sharedConnections(int limit) {
    return connections(Owner.DRONE, limit);
  }

  /**
   * Gives each user up to {@code limit} connections per origin, closed when the user ends. Browsers
   * use 6. With 1, each user corresponds to one connection.
   */
  public HttpBuilder connectionsPerUser(int limit) {
    return connections(Owner.USER, limit);
  }

  private HttpBuilder connections(Owner chosen, int max) {
    if (owner != null && owner != chosen) {
      errors.add("sharedConnections(...) and connectionsPerUser(...) are mutually exclusive");
    }
    if (max < 1 || max > MAX_CONNECTIONS) {
      errors.add("connection limit must be 1 to 1,000,000, was " + max);
    }
    owner = chosen;
    limit = max;
    return this;
  }

  /**
   * Adds a header to every request. Origins other than the target get only {@code Accept}, {@code
   * User-Agent} and the like, since any other header may hold a secret.
   */
  public HttpBuilder header(String name, String value) {
    if (name.equalsIgnoreCase("Connection") && value.equalsIgnoreCase("close")) {
      return withoutKeepAlive();
    }
    collectingErrors(() -> headers.add(DefaultHeaders.field(name, value)));
    return this;
  }

  /** Like {@link #header(String, String)}, with a secret value. */
  public HttpBuilder header(String name, Secret value) {
    return header(name, value.reveal());
  }

  /** Like {@link #header(String, String)}, with a prefix such as {@code "Token "} and a secret. */
  public HttpBuilder header(String name, String prefix, Secret value) {
    return header(name, prefix + value.reveal());
  }

  /** Adds a Basic authentication header to every request to the target. */
  @Experimental
  public HttpBuilder basicAuth(String name, String password) {
    return header("Authorization", BasicAuth.header(name, password));
  }

  /** Like {@link #basicAuth(String, String)}, with a secret password. */
  @Experimental
  public HttpBuilder basicAuth(String name, Secret password) {
    return basicAuth(name, password.reveal());
  }

  /** Adds each of a set of headers, as {@link #header}. */
  public HttpBuilder headers(Map<String, String> fields) {
    fields.forEach(this::header);
    return this;
  }

  /**
   * Runs a hook before each request to the client's target, for example to sign it. The hook runs
   * again for each retry and redirect, until a redirect leaves the target. Its time counts in the
   * call. Several hooks run in the order in which they were added.
   */
  public HttpBuilder beforeRequest(RequestHook hook) {
    hooks.add(hook);
    return this;
  }

  /** Sets how long to wait for a free connection when all are in use; 30 s by default. */
  public HttpBuilder waitTimeout(Duration timeout) {
    wait = timeout;
    return this;
  }

  /**
   * Sets the connect timeout for the lookup and all addresses of a host together; 10 s by default.
   * While other addresses are left, one gets an equal share of the remaining time, and at most 2 s.
   */
  public HttpBuilder connectTimeout(Duration timeout) {
    connect = timeout;
    return this;
  }

  /** Sets the TLS handshake timeout; 10 s by default. */
  public HttpBuilder tlsTimeout(Duration timeout) {
    tls = timeout;
    return this;
  }

  /** Sets how long to wait for the response headers after sending; 30 s by default. */
  public HttpBuilder firstByteTimeout(Duration timeout) {
    firstByte = timeout;
    return this;
  }

  /**
   * Sets how long to wait for the next bytes of a body. The default is 30 s, unless the {@linkplain
   * HttpCall#timeout call} or {@linkplain EventStream#timeout stream} has a timeout of its own.
   */
  public HttpBuilder bodyTimeout(Duration timeout) {
    body = timeout;
    isBodyExplicit = true;
    return this;
  }

  /**
   * Sets a timeout for each whole call, from the wait for a connection to the end of the body,
   * including redirects and retries; none by default. The other timeouts still apply. Each resource
   * of a page is a call of its own.
   *
   * @param timeout 1 ms to 1 day
   */
  public HttpBuilder callTimeout(Duration timeout) {
    call = timeout;
    return this;
  }

  /** Sets the maximum number of redirects per call; 5 by default. With 0, none is followed. */
  public HttpBuilder redirects(int max) {
    collectingErrors(() -> redirects = HttpSettings.redirects(max));
    return this;
  }

  /**
   * Sends nothing to any server but the target and these, so that no third party gets load. A call,
   * form or redirect that leads elsewhere fails its step. A call that expects such a redirect
   * accepts it with {@link HttpCall#acceptStatus}, and gets it as the response.
   *
   * @param url such as {@code https://login.example}; only scheme, host and port count, and {@code
   *     http} on the default port includes {@code https}
   */
  public HttpBuilder restrictTo(String url, String... more) {
    Stream.concat(Stream.of(url), Stream.of(more))
        .forEach(each -> collectingErrors(() -> allowed.add(RequestAddress.of(each).origin())));
    return this;
  }

  /**
   * Lets the iteration go on after a bad status, a failed requirement, a timeout or a broken
   * connection. The call counts as failed, and returns a response instead of throwing, whose {@link
   * Response#failed} is true. The iteration does not fail, but the groups around the call do. A
   * single call can override this with {@link HttpCall#throwOnFailure}.
   *
   * <p>A call still throws if it opens an event stream or a WebSocket, is {@linkplain
   * Http#unmeasured unmeasured}, is part of a ledger's write or of a {@link Login}, or gets no
   * token. So does one that is interrupted, that has a mistake, whose compressed body turns out to
   * be corrupt after its step has ended, or that may have failed because of the drone, as for a
   * lack of ports or an unknown host.
   */
  public HttpBuilder continueOnFailure() {
    continues = true;
    return this;
  }

  /**
   * Adds checks to every call, as {@link HttpCall#check} does. They are left out for a call that is
   * {@linkplain Http#unmeasured unmeasured} or keeps no body: one that discards or streams it, an
   * event stream or a WebSocket. A check of the status is left out if the call checks or accepts a
   * status itself. Any call can opt out with {@link HttpCall#withoutClientChecks}.
   */
  public HttpBuilder check(HttpCheck... more) {
    checks.addAll(List.of(more));
    return this;
  }

  /** Adds requirements, as {@link HttpCall#require} does, to the same calls as {@link #check}. */
  public HttpBuilder require(HttpCheck... more) {
    requirements.addAll(List.of(more));
    return this;
  }

  /**
   * Fails every call that receives the {@linkplain HttpUser#mark mark} of another owner. An
   * account's mark counts whichever run stored it, and also if the receiver has no account. Any
   * other mark counts only in its own run.
   *
   * <p>The client searches the headers of each response, including redirects, and each body that it
   * keeps, whatever the status. Of a {@linkplain HttpCall#streaming streamed} body, it searches
   * what the test reads. It does not search discarded bodies, events or messages.
   *
   * <p>Each response counts in the check {@code no leaks}, and as a hit of the share {@code own
   * marks seen} if it holds the user's own mark, also in the warm-up. By default, one leak fails
   * the run, and a run in which no user saw their own mark does not pass, even if no response was
   * searched. A call for a public page opts out with {@link HttpCall#withoutClientChecks}. Only a
   * client that is {@linkplain #open(DroneContext) opened on a drone} has marks; any other can make
   * only unmeasured calls.
   */
  @Experimental
  public HttpBuilder requireNoLeaks() {
    checksLeaks = true;
    return this;
  }

  /**
   * Loads the resources of every response whose {@code Content-Type} is HTML, as {@link
   * HttpCall#withResources} does, unless the call is unmeasured, keeps no body or is {@link
   * HttpCall#withoutResources}.
   */
  public HttpBuilder withResources() {
    resources = true;
    return this;
  }

  /**
   * Makes {@link HttpCall#withResources} leave out some resources.
   *
   * @param paths regular expressions that match a whole path, without its query, such as {@code
   *     .*\.ico} or {@code /videos/.*}
   */
  public HttpBuilder excludeResources(String... paths) {
    Stream.of(paths)
        .forEach(each -> collectingErrors(() -> excludedResources.add(Pattern.compile(each))));
    return this;
  }

  /** Sets the maximum decoded size of a body kept in memory; 10 MB by default. */
  public HttpBuilder maxBody(long bytes) {
    maxBody = bytes;
    return this;
  }

  /** Converts objects to JSON and back with your own mapper, such as Gson or your application's. */
  public HttpBuilder jsonCodec(JsonCodec codec) {
    json = codec;
    return this;
  }

  /**
   * Opens a new connection for each request, like one-time clients. The limit then applies to
   * concurrent connections.
   *
   * <p>Linux runs out of ports at about 470 connections per second to one address, unless {@code
   * net.ipv4.tcp_tw_reuse} is 1.
   */
  public HttpBuilder withoutKeepAlive() {
    keepAlive = false;
    return this;
  }

  /**
   * Replaces connections as they age, so that the load follows a change in DNS and reaches new
   * servers behind a load balancer. By default, a connection is used until the server closes it.
   *
   * <p>Each connection takes new requests for a random 75 to 100% of this time. Requests in
   * progress are not disturbed, and the next one waits for the new connection. The JDK caches a
   * lookup for 30 s by default, so a change in DNS can take that much longer to apply.
   *
   * @param max 1 ms to 1 day
   */
  public HttpBuilder connectionLifetime(Duration max) {
    if (max.compareTo(Duration.ofMillis(1)) < 0 || max.compareTo(Duration.ofDays(1)) > 0) {
      errors.add("connectionLifetime must be 1 ms to 1 day, was " + max);
    }
    lifetime = max;
    return this;
  }

  /**
   * Speaks HTTP/2: by ALPN to an {@code https} target, and by prior knowledge (h2c) to an {@code
   * http} one. Calls fail if the target does not speak it. Other origins may fall back to HTTP/1.1,
   * which the result then says.
   *
   * <p>A user's own requests share one connection, up to the server's stream limit. A shared pool
   * opens connections up to its limit before it puts several requests on one.
   *
   * <p>A download receives at most 1 MB per network round trip, which limits its speed.
   *
   * <p>Needs the dependency {@code io.orcastrike:orca-http2}, which the command line has. Without
   * it, {@link #open} throws an {@link IllegalStateException}.
   */
  public HttpBuilder http2() {
    http2 = true;
    return this;
  }

  /**
   * Does not request compressed bodies. By default, a call sends {@code Accept-Encoding: gzip},
   * unless you set that header yourself or the call has a {@code Range} header.
   */
  public HttpBuilder withoutGzip() {
    gzip = false;
    return this;
  }

  /** Records only whole steps, without the timings of their phases. */
  public HttpBuilder withoutPhases() {
    recordsPhases = false;
    return this;
  }

  /**
   * Asks the target to trace a few iterations, whose trace ids the report then lists. A drone
   * chooses about two iterations of each scenario a second, at random moments, when they make their
   * first call with a traced client. All such calls of that iteration send a W3C {@code
   * traceparent} header with the same trace id, and other iterations send none. If you set that
   * header yourself, it is sent unchanged.
   */
  public HttpBuilder traced() {
    traced = true;
    return this;
  }

  /**
   * Connects through a proxy, such as a corporate or debugging proxy. Variables such as {@code
   * HTTPS_PROXY} have no effect, so that no load reaches a proxy by accident.
   *
   * @param address such as {@code http://proxy.acme.com:3128}, or with a login {@code
   *     http://user:password@proxy.acme.com:3128}
   */
  public HttpBuilder proxy(String address) {
    return proxy(address, "");
  }

  /**
   * Connects through a proxy, except to some hosts; otherwise as {@link #proxy(String)}.
   *
   * @param bypass a list as in {@code NO_PROXY}, such as {@code localhost,.acme.com,10.0.0.0/8}. A
   *     name includes its subdomains, with or without a leading dot. An address or range applies
   *     only to URLs that have an address as their host. An entry may end in a port, and {@code *}
   *     stands for all hosts. Null, as from a variable that is not set, stands for none
   */
  public HttpBuilder proxy(String address, @Nullable String bypass) {
    collectingErrors(() -> proxy = HttpProxy.of(address, bypass == null ? "" : bypass));
    return this;
  }

  /**
   * Connects to an address instead of looking up a host, on any port, like curl's {@code
   * --resolve}. The {@code Host} header, SNI and the certificate check still use the name. A drone
   * that restricts its targets must permit both name and address. With a {@linkplain #proxy(String,
   * String) proxy}, only the proxy's own name and the hosts that bypass it can be resolved.
   *
   * @param host a name without a port, such as {@code shop.example}
   * @param address an IPv4 or IPv6 address, or several separated by commas; repeated calls for a
   *     host add addresses, and connections are spread over all of them
   */
  public HttpBuilder resolve(String host, String address) {
    collectingErrors(() -> addresses = addresses.withOverride(Origin.hostName(host), address));
    return this;
  }

  /**
   * Connects from these addresses of the machine, each new connection from the next one. Only
   * addresses of the same family (IPv4 or IPv6) are paired, so a host's addresses of a family that
   * is missing here are not used.
   *
   * @param local one or more IP addresses, such as {@code 10.0.0.7}
   */
  public HttpBuilder localAddresses(String... local) {
    collectingErrors(() -> addresses = addresses.withLocal(local));
    return this;
  }

  /**
   * Lets users resume each other's TLS sessions, which saves the target and the drone most full
   * handshakes. By default, a user with its own connections resumes only its own sessions.
   */
  public HttpBuilder sharedTlsSessions() {
    sharesSessions = true;
    return this;
  }

  /**
   * Uses a context as it is, with its own provider, keys and trust. To keep the sessions of users
   * apart, the context is given a made-up peer port, which its key and trust managers see.
   */
  public HttpBuilder tls(SSLContext settings) {
    security = security.withContext(settings);
    return this;
  }

  /** Accepts any certificate for any host. Meant for test systems with self-signed certificates. */
  public HttpBuilder trustAll() {
    security = security.trustingAll();
    return this;
  }

  /**
   * Trusts the certificates in a PEM, DER or PKCS #7 file instead of the JDK's. Repeated calls add
   * to them.
   */
  public HttpBuilder trust(Path file) {
    collectingErrors(() -> security = security.trusting(KeyFiles.certificates(file)));
    return this;
  }

  /** Trusts the certificates in a PKCS #12 or JKS store; otherwise as {@link #trust(Path)}. */
  public HttpBuilder trust(Path store, String password) {
    collectingErrors(() -> security = security.trusting(KeyFiles.certificates(store, password)));
    return this;
  }

  /**
   * Presents a certificate to any server that asks for one, whatever issuers the server names.
   *
   * @param certificate a PEM file with the certificate, followed by any intermediate ones
   * @param key a PEM file, possibly the same, with an unencrypted PKCS #8, PKCS #1 or SEC 1 key
   */
  public HttpBuilder clientCertificate(Path certificate, Path key) {
    collectingErrors(() -> security = security.withKey(KeyFiles.key(certificate, key, null)));
    return this;
  }

  /** Like {@link #clientCertificate(Path, Path)}, with the password of an encrypted PKCS #8 key. */
  public HttpBuilder clientCertificate(Path certificate, Path key, String password) {
    collectingErrors(() -> security = security.withKey(KeyFiles.key(certificate, key, password)));
    return this;
  }

  /**
   * Presents the certificate of a PKCS #12 or JKS store whose only key has the store's password.
   */
  public HttpBuilder clientCertificate(Path store, String password) {
    collectingErrors(() -> security = security.withKey(KeyFiles.key(store, password, null)));
    return this;
  }

  /** Like {@link #clientCertificate(Path, String)}, for one of several keys in a store. */
  public HttpBuilder clientCertificate(Path store, String password, String alias) {
    collectingErrors(() -> security = security.withKey(KeyFiles.key(store, password, alias)));
    return this;
  }

  /**
   * Lets each user present its own certificate from a PKCS #12 or JKS store, whose keys have the
   * store's password. Needs {@link #connectionsPerUser}, and excludes {@link #sharedTlsSessions}.
   *
   * <p>{@linkplain Http#unmeasured Unmeasured} calls belong to no user. They present the {@link
   * #clientCertificate(Path, Path) clientCertificate}, if one is set.
   *
   * @param alias returns the alias of a user's key, such as {@code it -> "device" + it.user()}. It
   *     is called once for each user, by {@link Http#user}, which throws a {@link
   *     io.orcastrike.api.UsageException} if the store has no such key
   */
  public HttpBuilder clientCertificates(
      Path store, String password, Function<Iteration, String> alias) {
    userKeys =
        Optional.ofNullable(
            collectingErrors(() -> new UserKeys(store, KeyFiles.keys(store, password), alias)));
    userKeys.ifPresent(users -> security = security.withUsers(users.keys()));
    return this;
  }

  /** Offers only one version of TLS, {@code TLSv1.2} or {@code TLSv1.3}, instead of both. */
  public HttpBuilder tlsVersion(String version) {
    if (!List.of("TLSv1.2", "TLSv1.3").contains(version)) {
      errors.add("tlsVersion must be TLSv1.2 or TLSv1.3, was " + version);
    }
    security = security.withVersion(version);
    return this;
  }

  /**
   * Uses the JDK's TLS even if {@code orca-native-tls} is present, as on the command line.
   *
   * <p>Call this if the server requires DHE cipher suites, renegotiates TLS more than once on a
   * connection, has an Ed25519 or RSA-PSS key, or has a P-521 key with TLS 1.3.
   */
  public HttpBuilder withoutNativeTls() {
    security = security.onJdk();
    return this;
  }

  /**
   * Opens the client and warms it up for as long as the drone allows. The warm-up uses a loopback
   * server, never the target. The drone closes the client at the end of the run.
   *
   * @throws IllegalArgumentException if the settings are wrong, naming every mistake
   * @throws io.orcastrike.api.NotPermittedException if the drone may not send load to the target;
   *     steps that lead elsewhere, by an absolute URL or a redirect, throw it likewise
   */
  public Http open(DroneContext drone) {
    ClientContext context = ClientContext.of(drone);
    HttpSettings settings =
        settings(
            provider -> context.reportSetup("TLS", provider),
            checksLeaks ? Optional.of(new Marks(drone.runId())) : Optional.empty());
    Consumer<Origin> permission =
        origin -> {
          drone.requirePermitted(new Target(origin.host(), origin.port()));
          for (InetAddress address : settings.wire().addresses().overridesOf(origin.host())) {
            drone.requirePermitted(new Target(address.getHostAddress(), origin.port()));
          }
        };
    permission.accept(settings.origin());
    Client client =
        drone.closeAtEnd(
            new Client(
                settings,
                permission.andThen(origin -> context.reportTarget(origin.url())),
                () -> context.reportSetup("protocol", "HTTP/1.1"),
                drone::count,
                context::warn,
                context::withoutSecrets,
                new JoinGuard(drone.parameters())));
    // After closeAtEnd, so that a failed warm-up still frees the TLS context.
    WarmUpClient.warmUp(settings, context);
    context.reportSetup("protocol", http2 ? "HTTP/2" : "HTTP/1.1");
    if (checksLeaks) {
      context.reportSetup(LeakNames.SETUP, "on");
    }
    client.wire().eventLoops().forEach(context::watchEventLoop);
    return new Http(client, defaults(), /* lacksMarks= */ false);
  }

  /**
   * Opens the client without warm-up or target checks, for {@code setUp}, {@code tearDown} or a
   * unit test. The caller closes it.
   *
   * @throws IllegalArgumentException if the settings are wrong, naming every mistake
   */
  public Http open() {
    return new Http(new Client(settings(_ -> {}, Optional.empty())), defaults(), checksLeaks);
  }

  private CallDefaults defaults() {
    JsonCodec codec = json == null ? new BuiltInCodec() : json;
    return new CallDefaults(
        codec, List.copyOf(checks), List.copyOf(requirements), continues, resources);
  }

  private HttpSettings settings(Consumer<String> tlsProviders, Optional<Marks> marks) {
    RequestAddress target = collectingErrors(this::target);
    Timeouts timeouts =
        collectingErrors(
            () -> new Timeouts(wait, connect, tls, firstByte, body, call, isBodyExplicit));
    if (owner == null) {
      errors.add(
          "no connection pool configured: call sharedConnections(limit) for one pool per drone, or"
              + " connectionsPerUser(limit) (browsers use 6)");
    }
    if (maxBody < 0 || maxBody > Integer.MAX_VALUE - 8) {
      errors.add("maxBody must be 0 to 2,147,483,639 bytes, was " + maxBody);
    }
    if (!keepAlive && DefaultHeaders.isAmong(headers, "Connection")) {
      errors.add("withoutKeepAlive() contradicts the header Connection: keep-alive");
    }
    errors.addAll(security.conflicts());
    if (security.users() != null && (owner == Owner.DRONE || sharesSessions)) {
      errors.add(
          "clientCertificates(...) needs connectionsPerUser(...) without sharedTlsSessions(), or"
              + " users would act under each other's certificates");
    }
    if (proxy != null && !addresses.overrides().keySet().stream().allMatch(proxy::leavesLookup)) {
      errors.add(
          "resolve(...) has no effect with proxy(...), which looks up hosts itself; remove one of"
              + " them, or let the host bypass the proxy");
    }
    if (!errors.isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", errors));
    }
    RequestAddress checked = Objects.requireNonNull(target);
    return HttpSettingsBuilder.builder()
        .origin(checked.origin())
        .path(checked.target())
        .owner(Objects.requireNonNull(owner))
        .limit(limit)
        .headers(DefaultHeaders.of(headers, gzip, keepAlive))
        .wire(
            new WireSettings(
                Objects.requireNonNull(timeouts),
                tlsSettings(tlsProviders),
                addresses,
                keepAlive,
                proxy,
                MAX_HEAD_BYTES,
                lifetime))
        .userKeys(userKeys)
        .http2(http2)
        .redirects(redirects)
        .allowed(List.copyOf(allowed))
        .hook(
            hooks.isEmpty()
                ? Optional.empty()
                : Optional.of(new Hooks(List.copyOf(hooks), maxBody)))
        .marks(marks)
        .excludedResources(List.copyOf(excludedResources))
        .maxBody(maxBody)
        .recordsPhases(recordsPhases)
        .traced(traced)
        .build();
  }

  private TlsSettings tlsSettings(Consumer<String> providers) {
    // Without keep-alive, the connections of a shared pool stand for unrelated clients.
    Scope separate = owner == Owner.DRONE && !keepAlive ? Scope.NONE : Scope.POOL;
    return new TlsSettings(
        new TlsEngines(security, providers),
        !security.trustsAll(),
        sharesSessions ? Scope.CONTEXT : separate);
  }

  private RequestAddress target() {
    try {
      RequestAddress target = RequestAddress.of(url);
      if (!url.contains("?") && !url.contains("#")) {
        return target;
      }
    } catch (IllegalArgumentException e) {
      throw invalidTarget(": " + e.getMessage());
    }
    throw invalidTarget(": query and fragment are not allowed");
  }

  private IllegalArgumentException invalidTarget(String why) {
    return new IllegalArgumentException(
        "target must be a URL with a scheme, a host and an optional port and path, such as"
            + " http://127.0.0.1:8080, was "
            + RequestAddress.shown(url)
            + why);
  }

  /** Returns what the action returns, or null after adding its invalid argument to the errors. */
  private <T> @Nullable T collectingErrors(Supplier<T> action) {
    try {
      return action.get();
    } catch (IllegalArgumentException e) {
      errors.add(String.valueOf(e.getMessage()));
      return null;
    }
  }
}
