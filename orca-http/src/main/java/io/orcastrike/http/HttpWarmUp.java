package io.orcastrike.http;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.http.internal.wire.Http2Engine;
import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.PhaseTimings;
import io.orcastrike.http.internal.wire.WireRequest;
import io.orcastrike.http.internal.wire.WireResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Warms up the client's code against a loopback server, so that the first seconds of a run measure
 * the target and not the JIT compiler.
 */
final class HttpWarmUp {
  /** Code is compiled once for all clients of a process, so it is warmed up once. */
  private static final ReentrantLock WARMING = new ReentrantLock();

  /**
   * The minimum length of a round. It exceeds a second, since the first rollover of a second also
   * deoptimizes code.
   */
  private static final Duration PIECE = Duration.ofMillis(1_500);

  /** By whether the client speaks HTTP/2. */
  private static final Map<Boolean, Duration> WARMED = new HashMap<>();

  private HttpWarmUp() {}

  /**
   * Warms up until this process has had the warm-up time that the drone asks for. Concurrent
   * callers wait. Leaves no threads or sockets behind.
   *
   * @return whether anything was left to do
   */
  static boolean once(HttpSettings settings, DroneContext drone) {
    loadTls(settings);
    Duration length = drone.warmUp();
    WARMING.lock();
    try {
      if (settings.http2() && !WARMED.containsKey(true)) {
        loadHttp2(settings);
        WARMED.put(true, Duration.ZERO);
      }
      Duration warmed = WARMED.getOrDefault(settings.http2(), Duration.ZERO);
      if (length.compareTo(warmed) <= 0) {
        return false;
      }
      run(settings, drone, length.minus(warmed));
      WARMED.put(settings.http2(), length);
      return true;
    } finally {
      WARMING.unlock();
    }
  }

  /** Even without time to warm up, the first users must not wait for a provider to load. */
  private static void loadTls(HttpSettings settings) {
    Origin target = settings.origin();
    try {
      if (target.secure()) {
        settings.wire().tls().engines().prepare(target.host(), target.isNamed());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /** Nor must they wait for the classes of HTTP/2, which one request loads. */
  private static void loadHttp2(HttpSettings settings) {
    withHttp2(
        settings,
        http -> {
          WireRequest request = Objects.requireNonNull(http.route("GET", "/").plain());
          try (WireResponse reply =
              http.connections().exchange(http.settings().origin(), request, new PhaseTimings())) {
            reply.discard();
          }
        });
  }

  /**
   * Warms up in rounds, each with a new client. The JIT compiler then sees the opening and closing
   * paths early, and need not deoptimize for them later.
   */
  private static void run(HttpSettings settings, DroneContext drone, Duration length) {
    long pieces = Math.max(1, length.dividedBy(PIECE));
    for (long i = 0; i < pieces; i++) {
      visitFor(length.dividedBy(pieces), settings, drone);
    }
  }

  private static void visitFor(Duration length, HttpSettings settings, DroneContext drone) {
    if (!settings.http2()) {
      withHttp1(settings, http -> drone.warmUp(it -> visit(http, it), length));
    } else if (!settings.origin().secure()) {
      withHttp2(settings, http -> drone.warmUp(it -> visit(http, it), length));
    } else { // the HTTP/2 server has no TLS
      withHttp1(
          settings,
          tls ->
              withHttp2(
                  settings,
                  http ->
                      drone.warmUp(it -> visit(it.number() % 2 == 0 ? http : tls, it), length)));
    }
  }

  private static void withHttp1(HttpSettings settings, Use use) {
    try (EchoServer echo = new EchoServer(settings.origin().secure())) {
      use(HttpSettingsBuilder.builder(settings.forWarmUp(echo.origin())).http2(false).build(), use);
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private static void withHttp2(HttpSettings settings, Use use) {
    try (Http2Engine server = Http2Engine.create()) {
      use(settings.forWarmUp(server.startWarmUpServer(EchoServer.LENGTH)), use);
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private static void use(HttpSettings settings, Use use) throws IOException {
    try (Http http = new Http(settings)) {
      use.accept(http);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static UncheckedIOException failed(IOException cause) {
    return new UncheckedIOException("HTTP client warm-up on loopback failed", cause);
  }

  private static void visit(Http http, Iteration it) throws IOException, InterruptedException {
    HttpUser user = http.user(it);
    long number = it.number();
    user.get("/");
    user.step("warm-up").query("q", number).check(HttpCheck.status(200)).get("/{n}", number);
  }

  /** What to do with a client of a loopback server. */
  private interface Use {
    void accept(Http http) throws IOException, InterruptedException;
  }
}
