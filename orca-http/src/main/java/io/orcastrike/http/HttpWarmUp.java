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
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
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

  /** How much longer than planned a warm-up may take. A leader waits 60 s for its drones. */
  private static final Duration SPARE_TIME = Duration.ofSeconds(20);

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
        runWithin(SPARE_TIME, () -> loadHttp2(settings));
        WARMED.put(true, Duration.ZERO);
      }
      Duration warmed = WARMED.getOrDefault(settings.http2(), Duration.ZERO);
      if (length.compareTo(warmed) <= 0) {
        return false;
      }
      Duration left = length.minus(warmed);
      runWithin(left.plus(SPARE_TIME), () -> run(settings, drone, left));
      WARMED.put(settings.http2(), length);
      return true;
    } finally {
      WARMING.unlock();
    }
  }

  /**
   * Runs a part of the warm-up on its own thread, and abandons it if it does not end in time. The
   * run can do without it, and some JDKs can lose a virtual thread (JDK-8373120, before 25.0.4).
   */
  static void runWithin(Duration limit, Runnable part) {
    FutureTask<?> task = new FutureTask<>(part, null);
    Thread thread = Thread.ofPlatform().daemon().name("orca-http warm-up").start(task);
    try {
      if (!thread.join(limit)) {
        System.getLogger(HttpWarmUp.class.getName())
            .log(
                Level.WARNING,
                "continuing without the HTTP client's warm-up, which is stuck at "
                    + List.of(thread.getStackTrace()));
        return;
      }
      task.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw new IllegalStateException("HTTP client warm-up failed: " + e.getCause(), e.getCause());
    } finally {
      thread.interrupt();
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
