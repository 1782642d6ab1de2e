package io.orcastrike.http.internal.wire;

import io.orcastrike.http.internal.socket.AddressChooser.Endpoint;
import io.orcastrike.http.internal.socket.HostResolver;
import io.orcastrike.http.internal.socket.TlsSettings;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Opens a connection, trying the host's addresses one after another. */
final class ConnectionOpener {
  /** The longest wait for an address while others are left. TCP resends a lost SYN after 1 s. */
  private static final long MAX_ATTEMPT = Duration.ofSeconds(2).toNanos();

  /** The wait for an untried address if the other IP version is left; see RFC 8305, section 5. */
  private static final long FALLBACK_DELAY = Duration.ofMillis(200).toNanos();

  private final ConnectionPool pool;
  private final PhaseTimings timings;
  private final boolean http2;
  private final @Nullable HttpProxy proxy;
  private final long due;

  /** The proxy or the origin. */
  private final Origin firstHop;

  /** The endpoints that timed out, and how many nanoseconds each was given at most. */
  private final Map<Endpoint, Long> silent = new HashMap<>();

  /** The addresses tried and why they failed. Sorted, so that equal errors have equal messages. */
  private final Map<String, String> failures = new TreeMap<>();

  private long begin = System.nanoTime();
  private ExchangePhase part = ExchangePhase.CONNECT;
  private boolean reached;
  private boolean tunnels;

  /** A lack of local ports, which the failure of a later address must not hide. */
  private @Nullable BindException shortage;

  ConnectionOpener(ConnectionPool pool, PhaseTimings timings, boolean http2) {
    this.pool = pool;
    this.http2 = http2;
    this.timings = timings;
    this.proxy = pool.proxy();
    this.firstHop = proxy == null ? pool.origin() : proxy.address();
    this.due = begin + pool.settings().timeouts().connect().toNanos();
  }

  /** Asks a proxy for a tunnel even without TLS. */
  ConnectionOpener tunneled() {
    tunnels = true;
    return this;
  }

  HttpConnection run() throws IOException {
    List<Endpoint> endpoints =
        pool.client().addresses().endpoints(firstHop.host(), firstHop.port(), addresses());
    boolean hasFallback = endpoints.getFirst().isUntried() && putFallbackSecond(endpoints);
    for (int i = 0; ; i++) {
      Endpoint endpoint = endpoints.get(i);
      int left = endpoints.size() - i;
      boolean isBrief = hasFallback && i == 0;
      long patience = isBrief ? FALLBACK_DELAY : MAX_ATTEMPT;
      HttpConnection connection = new HttpConnection(pool);
      boolean opened = false;
      try {
        pool.add(connection);
        connection.beginCall(timings);
        long attempt = System.nanoTime();
        connect(connection, endpoint, left, patience);
        establish(connection, attempt);
        opened = true;
        return connection;
      } catch (IOException e) {
        recordFailure(connection, endpoint, e);
        if (reached || left == 1 || connection.isCallAborted() || System.nanoTime() - due >= 0) {
          boolean isRemote = !endpoint.remote().getAddress().isLoopbackAddress();
          String detail = tried() + (isRemote && !reached && shortage == null ? proxyAdvice() : "");
          throw connection.failed(part, reached || shortage == null ? e : shortage, detail);
        }
        timings.addressFailed();
        if (connection.isOverdue()) {
          silent.put(endpoint, patience);
          if (isBrief) {
            endpoints.add(endpoint); // it may only be far away
          }
        }
      } finally {
        if (!opened) {
          pool.forget(connection);
        }
      }
    }
  }

  /** Moves up a fallback for the first endpoint, and tells whether there is one. */
  private static boolean putFallbackSecond(List<Endpoint> endpoints) {
    for (int i = 1; i < endpoints.size(); i++) {
      if (endpoints.get(i).isFallbackFor(endpoints.getFirst())) {
        endpoints.add(1, endpoints.remove(i));
        return true;
      }
    }
    return false;
  }

  private List<InetAddress> addresses() throws IOException {
    String host = firstHop.host();
    List<InetAddress> overrides = pool.settings().addresses().overridesOf(host);
    List<InetAddress> known =
        overrides.isEmpty() ? pool.client().resolver().known(host) : overrides;
    return known.isEmpty() ? lookUp(host) : known;
  }

  private List<InetAddress> lookUp(String host) throws IOException {
    long callLeft = timings.timeouts(pool.settings()).nanosLeft(timings.callBegin());
    long took = Long.MAX_VALUE;
    try {
      HostResolver.Found found =
          pool.client().resolver().lookUp(host, begin + Math.min(due - begin, callLeft));
      took = found.nanos();
      return found.addresses();
    } catch (UnknownHostException e) {
      String message = "unknown host: " + host + proxyAdvice();
      throw (UnknownHostException) new UnknownHostException(message).initCause(e.getCause());
    } catch (TimeoutException _) {
      // Not an HttpTimeoutException, which would count as a slow target.
      throw new UnknownHostException("DNS lookup of " + host + " timed out; check the name server");
    } finally {
      long end = System.nanoTime();
      timings.lookup(Math.min(end - begin, took));
      begin = end;
    }
  }

  private String proxyAdvice() {
    return pool.settings().proxy() == null ? HttpProxy.advice() : "";
  }

  /** Connects within this address's share of the remaining time. */
  private void connect(HttpConnection connection, Endpoint endpoint, int left, long patience)
      throws IOException {
    long now = System.nanoTime();
    long share = Math.min((connection.limited(due) - now) / left, patience);
    connection.dueAt(left == 1 ? due : now + share);
    endpoint.connecting();
    connection.connect(endpoint.nextLocal(), endpoint.remote());
    connection.dueAt(due);
    requireInTime(connection);
    endpoint.connected();
    reached = true;
    silent.remove(endpoint);
    silent.forEach(
        (other, given) -> {
          if (System.nanoTime() - now < given) { // or else it may be no slower than this one
            reportSilent(other, endpoint);
          }
        });
  }

  private void reportSilent(Endpoint endpoint, Endpoint used) {
    if (used.isFallbackFor(endpoint)) {
      endpoint.replaced();
    }
    pool.client()
        .warn(
            "%s did not answer at %s, so Orca used another of its addresses; check that server and the route to it"
                .formatted(firstHop, endpoint.remote().getAddress().getHostAddress()));
  }

  private void establish(HttpConnection connection, long attempt) throws IOException {
    if (proxy != null && (pool.origin().secure() || http2 || tunnels)) {
      connection.tunnel(proxy);
    }
    long connected = System.nanoTime();
    timings.connect(connected - begin);
    connection.idleClock().connectedIn(connected - attempt);
    if (pool.origin().secure()) {
      part = ExchangePhase.TLS;
      connection.dueIn(part, connected);
      connection.handshake(TlsSettings.protocols(http2));
      timings.tls(System.nanoTime() - connected);
    }
    connection.notDue();
    requireInTime(connection);
  }

  private static void requireInTime(HttpConnection connection) throws IOException {
    if (connection.isOverdue()) {
      throw new IOException("timed out");
    }
  }

  private void recordFailure(HttpConnection connection, Endpoint endpoint, IOException cause) {
    String reason = connection.isOverdue() ? "timed out" : String.valueOf(cause.getMessage());
    if (reached) {
      failures.clear(); // the others are not the cause
    } else if (cause instanceof BindException noPort) {
      shortage = noPort;
    } else if (!connection.isCallAborted()) {
      endpoint.failed();
    }
    failures.put(endpoint.remote().getAddress().getHostAddress(), reason);
  }

  /** Names the addresses tried, unless the URL already does. */
  private String tried() {
    if (proxy == null && !pool.origin().isNamed()) {
      return "";
    }
    StringJoiner text =
        new StringJoiner(", ", proxy == null ? " (tried " : " (tried proxy " + proxy + " at ", ")");
    failures.forEach(
        (address, reason) -> text.add(failures.size() == 1 ? address : address + ": " + reason));
    return text.toString();
  }
}
