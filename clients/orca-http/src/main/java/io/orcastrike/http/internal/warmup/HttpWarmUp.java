package io.orcastrike.http.internal.warmup;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.client.ClientContext;
import io.orcastrike.api.client.WarmUp;
import io.orcastrike.http.internal.encoding.PageSummary;
import io.orcastrike.http.internal.socket.HostResolver;
import io.orcastrike.http.internal.wire.Http2Engine;
import io.orcastrike.http.internal.wire.Origin;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Warms up the client's code against a loopback server, so that the first seconds of a run measure
 * the target and not the JIT compiler.
 *
 * <p>Safe for use by many threads.
 *
 * @param secure whether the client's target uses TLS
 * @param http2 whether the client speaks HTTP/2
 */
public record HttpWarmUp(boolean secure, boolean http2, Clients clients) {
  /**
   * The minimum length of a round. It exceeds a second, since the first rollover of a second also
   * deoptimizes code.
   */
  private static final Duration ROUND = Duration.ofMillis(1_500);

  private static final Duration MAX_LOOKUP = Duration.ofSeconds(1);

  /** Guards what has been warmed up. Code is compiled once for all clients of a process. */
  private static final ReentrantLock WARMING = new ReentrantLock();

  /** The kinds of client that have run an iteration in this process. */
  private static final Set<Kind> USED = ConcurrentHashMap.newKeySet();

  private static Duration http1Warmed = Duration.ZERO;
  private static Duration http2Warmed = Duration.ZERO;
  private static boolean isHttp2Loaded;

  private record Kind(boolean secure, boolean http2) {}

  /** Opens clients like the one to warm up. */
  @FunctionalInterface
  public interface Clients {
    /** Returns a client of a loopback server. */
    Client open(Origin server, boolean http2);
  }

  /** A client of a loopback server, whose iterations make typical calls. */
  public interface Client extends Scenario, AutoCloseable {
    @Override
    void run(Iteration it) throws IOException, InterruptedException;

    /** Makes one request outside of an iteration. */
    void ping() throws IOException, InterruptedException;

    @Override
    void close();
  }

  /**
   * Warms up until this process has had the warm-up time that the drone asks for, and at least one
   * iteration of this kind of client. Concurrent callers wait. Leaves no threads or sockets behind.
   */
  public void runOn(ClientContext drone) throws InterruptedException {
    WARMING.lockInterruptibly();
    try {
      if (http2 && !isHttp2Loaded) {
        // Even if the drone runs no warm-up iterations, the first users must not wait for its
        // classes.
        drone.warmUp(_ -> withHttp2(Client::ping));
        isHttp2Loaded = true;
      }
      Duration length = drone.warmUpLength();
      Duration left = length.minus(http2 ? http2Warmed : http1Warmed);
      if (left.isPositive()) {
        drone.warmUp(runner -> runRounds(runner, left));
        USED.add(new Kind(secure, http2));
        if (http2) {
          http2Warmed = length;
        } else {
          http1Warmed = length;
        }
      } else if (!USED.contains(new Kind(secure, http2))) {
        drone.warmUp(runner -> runner.run(this::loadClasses, Duration.ZERO));
      }
    } finally {
      WARMING.unlock();
    }
  }

  /**
   * Makes the first calls. The iteration starts its own server, so a drone that runs none opens no
   * port, and one that may not listen still runs its test.
   */
  private void loadClasses(Iteration it)
      throws IOException, InterruptedException, TimeoutException {
    USED.add(new Kind(secure, http2));
    if (http2) {
      withHttp2(client -> client.run(it));
    }
    if (!http2 || secure) { // the HTTP/2 server has no TLS
      withHttp1(client -> client.run(it));
    }
    // Those servers have no name, but most targets do.
    try (HostResolver names = new HostResolver(InetAddress::getAllByName, _ -> {})) {
      names.lookUp("localhost", System.nanoTime() + MAX_LOOKUP.toNanos());
    }
  }

  /**
   * Warms up in rounds, each with a new client. The JIT compiler then sees the opening and closing
   * paths early, and need not deoptimize for them later.
   */
  private void runRounds(WarmUp.Runner runner, Duration length)
      throws IOException, InterruptedException {
    // Otherwise the first error page would hold up users while the HTML parser is loaded.
    PageSummary.of("<html><title>Error</title><p>&amp;", "text/html");
    long rounds = Math.max(1, length.dividedBy(ROUND));
    for (long i = 0; i < rounds; i++) {
      runRound(runner, length.dividedBy(rounds));
    }
  }

  private void runRound(WarmUp.Runner runner, Duration length)
      throws IOException, InterruptedException {
    if (!http2) {
      withHttp1(client -> runner.run(client, length));
    } else if (!secure) {
      withHttp2(client -> runner.run(client, length));
    } else { // the HTTP/2 server has no TLS
      withHttp1(
          tls ->
              withHttp2(
                  plain -> runner.run(it -> (it.number() % 2 == 0 ? plain : tls).run(it), length)));
    }
  }

  private void withHttp1(Use use) throws IOException, InterruptedException {
    try (EchoServer server = new EchoServer(secure);
        Client client = clients.open(server.origin(), false)) {
      use.accept(client);
    }
  }

  private void withHttp2(Use use) throws IOException, InterruptedException {
    try (Http2Engine server = Http2Engine.create();
        Client client = clients.open(server.startWarmUpServer(EchoServer.LENGTH), true)) {
      use.accept(client);
    }
  }

  /** What to do with a client of a loopback server. */
  private interface Use {
    void accept(Client client) throws IOException, InterruptedException;
  }
}
