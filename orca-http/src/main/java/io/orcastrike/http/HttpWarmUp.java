package io.orcastrike.http;

import io.orcastrike.api.DroneContext;
import io.orcastrike.http.internal.wire.Origin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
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

  private static Duration warmed = Duration.ZERO;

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
      if (length.compareTo(warmed) <= 0) {
        return false;
      }
      run(settings, drone, length.minus(warmed));
      warmed = length;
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
    try (EchoServer echo = new EchoServer(settings.origin().secure());
        Http http = new Http(settings.forWarmUp(echo.origin()), origin -> {})) {
      drone.warmUp(it -> visit(http.user(it), it.number()), length);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      throw new UncheckedIOException("HTTP client warm-up on loopback failed", e);
    }
  }

  private static void visit(HttpUser user, long number) throws IOException, InterruptedException {
    user.get("/");
    user.step("warm-up").query("q", number).check(HttpCheck.status(200)).get("/{n}", number);
  }
}
