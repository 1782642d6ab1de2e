package io.orcastrike.http;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Target;
import io.orcastrike.http.HttpSettings.Owner;
import io.orcastrike.http.HttpSettings.Tracing;
import io.orcastrike.http.encoding.HeaderField;
import io.orcastrike.http.encoding.RequestAddress;
import io.orcastrike.http.socket.TrustAllCertificates;
import io.orcastrike.http.wire.HttpProxy;
import io.orcastrike.http.wire.Origin;
import io.orcastrike.http.wire.Timeouts;
import io.orcastrike.http.wire.WireSettings;
import java.lang.module.ModuleDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Settings of an {@link Http}: who owns connections must be chosen, all else has a default. What is
 * wrong is said by {@link #open}, all of it at once.
 *
 * <p>Used by one thread.
 */
public final class HttpBuilder {
  private static final int MAX_CONNECTIONS = 1_000_000;
  private static final int MAX_HEAD_BYTES = 64 * 1024;
  private static final List<String> OF_THE_WIRE =
      List.of("Connection", "Content-Length", "Host", "Transfer-Encoding");

  private final List<String> mistakes = new ArrayList<>();
  private final List<HeaderField> headers = new ArrayList<>();
  private final String url;
  private @Nullable Owner owner;
  private int limit;
  private Duration wait = Timeouts.standard().waiting();
  private Duration connect = Timeouts.standard().connect();
  private Duration tls = Timeouts.standard().tls();
  private Duration firstByte = Timeouts.standard().firstByte();
  private Duration body = Timeouts.standard().body();
  private @Nullable HttpProxy proxy;
  private @Nullable SSLContext context;
  private boolean trustsAll;
  private int redirects = 5;
  private long maxBody = 10_000_000;
  private boolean keepAlive = true;
  private boolean gzip = true;
  private boolean parts = true;
  private Tracing tracing = Tracing.NONE;

  HttpBuilder(String url) {
    this.url = url;
  }

  /**
   * All users of the drone share connections, at most {@code limit} to each origin: who finds none
   * free waits, and the wait is part of the step. A service that calls another one does so.
   */
  public HttpBuilder sharedConnections(int limit) {
    return connections(Owner.DRONE, limit);
  }

  /**
   * Each user has connections of its own, at most {@code limit} to each origin, which are closed
   * when the user has ended. Browsers do so, with 6; with 1, a user is a connection.
   */
  public HttpBuilder connectionsPerUser(int limit) {
    return connections(Owner.USER, limit);
  }

  private HttpBuilder connections(Owner chosen, int max) {
    if (owner != null && owner != chosen) {
      mistakes.add("connections must be shared or per user, were both");
    }
    if (max < 1 || max > MAX_CONNECTIONS) {
      mistakes.add("the limit of connections must be 1 to 1,000,000, was " + max);
    }
    owner = chosen;
    limit = max;
    return this;
  }

  /**
   * Adds a field to each request. Other origins than the target's get {@code Accept}, {@code
   * User-Agent} and the like only, since any other field may hold a secret.
   */
  public HttpBuilder header(String name, String value) {
    if (name.equalsIgnoreCase("Connection") && value.equalsIgnoreCase("close")) {
      return withoutKeepAlive();
    }
    if (OF_THE_WIRE.stream().anyMatch(name::equalsIgnoreCase)) {
      mistakes.add("header %s is set for each request and cannot be a default".formatted(name));
    } else {
      tried(() -> headers.add(new HeaderField(name, value)));
    }
    return this;
  }

  /** Waits so long for a connection, when as many as allowed are in use; by default 30 s. */
  public HttpBuilder waitTimeout(Duration longest) {
    wait = longest;
    return this;
  }

  /** Waits so long for a connection to be made; by default 10 s. */
  public HttpBuilder connectTimeout(Duration longest) {
    connect = longest;
    return this;
  }

  /** Waits so long for the handshake of TLS; by default 10 s. */
  public HttpBuilder tlsTimeout(Duration longest) {
    tls = longest;
    return this;
  }

  /** Waits so long for a response's head, once the request was sent; by default 30 s. */
  public HttpBuilder firstByteTimeout(Duration longest) {
    firstByte = longest;
    return this;
  }

  /** Waits so long for the next bytes of a body; by default 30 s. */
  public HttpBuilder bodyTimeout(Duration longest) {
    body = longest;
    return this;
  }

  /** Follows so many redirects of a call at most, 5 by default; 0: none is followed. */
  public HttpBuilder redirects(int max) {
    tried(() -> redirects = HttpSettings.redirects(max));
    return this;
  }

  /** Keeps so many bytes of a body at most, after decoding; by default 10 MB. */
  public HttpBuilder maxBody(long bytes) {
    maxBody = bytes;
    return this;
  }

  /**
   * Makes a new connection for each request, as clients do that come once; the limit is then one of
   * connections at the same time.
   */
  public HttpBuilder withoutKeepAlive() {
    keepAlive = false;
    return this;
  }

  /** Asks for no compressed bodies. */
  public HttpBuilder withoutGzip() {
    gzip = false;
    return this;
  }

  /** Records steps only, and not what their parts took. */
  public HttpBuilder withoutPhases() {
    parts = false;
    return this;
  }

  /**
   * Sends {@code traceparent}, asking the target to keep each trace; as {@link #traced(boolean)}.
   */
  public HttpBuilder traced() {
    return traced(true);
  }

  /**
   * Sends {@code traceparent} of W3C's Trace Context with each call, of a new trace each time, and
   * tells its id to the iteration: the slowest iterations and errors can then be looked up in the
   * target's traces. Where the author sets the field, that one is sent and its id told.
   *
   * @param sampled whether the target is asked to keep each trace, which costs it something; else
   *     it decides by itself
   */
  public HttpBuilder traced(boolean sampled) {
    tracing = sampled ? Tracing.SAMPLED : Tracing.UNSAMPLED;
    return this;
  }

  /**
   * Connects through a proxy, as from within a company, or to look at the traffic.
   *
   * @param address such as {@code http://proxy.acme.com:3128}, or with a login {@code
   *     http://user:password@proxy.acme.com:3128}
   */
  public HttpBuilder proxy(String address) {
    tried(() -> proxy = HttpProxy.of(address));
    return this;
  }

  /** Takes other keys and other trust than the JDK's. */
  public HttpBuilder tls(SSLContext settings) {
    context = settings;
    return this;
  }

  /** Takes any certificate of any host: for test systems that sign their own. */
  public HttpBuilder trustAll() {
    trustsAll = true;
    return this;
  }

  /**
   * Opens the client and warms it up, as long as the drone has time for: against an echo of its own
   * on loopback, never against the target.
   *
   * @throws IllegalArgumentException if the settings are wrong, naming every mistake
   * @throws io.orcastrike.api.NotPermittedException if the drone may not send load to the target;
   *     steps that lead elsewhere, by a whole URL or a redirect, throw it likewise
   */
  public Http open(DroneContext drone) {
    HttpSettings settings = settings();
    Consumer<Origin> permission =
        origin -> drone.requirePermitted(new Target(origin.host(), origin.port()));
    permission.accept(settings.origin());
    HttpWarmUp.once(settings, drone);
    return new Http(settings, permission);
  }

  /**
   * Opens the client as it is, for a test of one's own code.
   *
   * @throws IllegalArgumentException if the settings are wrong, naming every mistake
   */
  public Http open() {
    return new Http(settings(), origin -> {});
  }

  private HttpSettings settings() {
    RequestAddress target = tried(this::target);
    Timeouts timeouts = tried(() -> new Timeouts(wait, connect, tls, firstByte, body));
    if (owner == null) {
      mistakes.add(
          "who owns connections must be chosen: sharedConnections(limit) of the drone, or"
              + " connectionsPerUser(limit), 6 as in a browser");
    }
    if (maxBody < 0 || maxBody > Integer.MAX_VALUE - 8) {
      mistakes.add("maxBody must be 0 to 2147483639 bytes, was " + maxBody);
    }
    if (context != null && trustsAll) {
      mistakes.add("tls(...) and trustAll() exclude each other");
    }
    if (!mistakes.isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", mistakes));
    }
    RequestAddress checked = Objects.requireNonNull(target);
    return HttpSettingsBuilder.builder()
        .origin(checked.origin())
        .basePath(checked.target().replaceFirst("/$", ""))
        .owner(Objects.requireNonNull(owner))
        .limit(limit)
        .headers(new DefaultHeaders(sent()))
        .wire(
            new WireSettings(
                Objects.requireNonNull(timeouts),
                trustsAll ? TrustAllCertificates.context() : context,
                !trustsAll,
                keepAlive,
                proxy,
                MAX_HEAD_BYTES))
        .redirects(redirects)
        .maxBody(maxBody)
        .parts(parts)
        .tracing(tracing)
        .build();
  }

  private RequestAddress target() {
    try {
      RequestAddress target = RequestAddress.of(url);
      if (!url.contains("?") && !url.contains("#")) {
        return target;
      }
    } catch (IllegalArgumentException e) {
      throw noTarget(": " + e.getMessage());
    }
    throw noTarget(": it must have no query and no fragment");
  }

  private IllegalArgumentException noTarget(String why) {
    return new IllegalArgumentException(
        "target must be a URL of scheme, host and perhaps port and path, such as"
            + " http://127.0.0.1:8080, was "
            + RequestAddress.shown(url)
            + why);
  }

  /** The author's fields, and ours unless the author has them. */
  private List<HeaderField> sent() {
    List<HeaderField> sent = new ArrayList<>();
    if (!DefaultHeaders.isAmong(headers, "User-Agent")) {
      sent.add(new HeaderField("User-Agent", UserAgent.text()));
    }
    if (gzip && !DefaultHeaders.isAmong(headers, "Accept-Encoding")) {
      sent.add(new HeaderField("Accept-Encoding", "gzip"));
    }
    if (!keepAlive) {
      sent.add(new HeaderField("Connection", "close"));
    }
    sent.addAll(headers);
    return sent;
  }

  private <T> @Nullable T tried(Supplier<T> part) {
    try {
      return part.get();
    } catch (IllegalArgumentException e) {
      mistakes.add(String.valueOf(e.getMessage()));
      return null;
    }
  }

  /** What a request says of who makes it, unless the author says it. */
  private static final class UserAgent {
    private UserAgent() {}

    static String text() {
      @Nullable String version = version();
      return "orca/" + (version == null ? "dev" : version);
    }

    /** The packages of a named module have no version, the module has. */
    private static @Nullable String version() {
      ModuleDescriptor module = UserAgent.class.getModule().getDescriptor();
      return module == null
          ? UserAgent.class.getPackage().getImplementationVersion()
          : module.rawVersion().orElse(null);
    }
  }
}
