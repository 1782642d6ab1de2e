package io.orcastrike.http2.internal;

import io.netty.channel.EventLoop;
import io.orcastrike.http.internal.wire.Connections;
import io.orcastrike.http.internal.wire.Http2Connector;
import io.orcastrike.http.internal.wire.Lifetime;
import io.orcastrike.http.internal.wire.PhaseTimings;
import io.orcastrike.http.internal.wire.RequestBody;
import io.orcastrike.http.internal.wire.Timeouts;
import io.orcastrike.http.internal.wire.WireRequest;
import io.orcastrike.http.internal.wire.WireResponse;
import io.orcastrike.http2.internal.Inbox.Resend;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP/2 connections to one origin. It lends out their streams; if there is none and no further
 * connection is allowed, callers wait in order.
 *
 * <p>Safe for use by many threads. Nothing blocks while the pool is locked.
 */
final class Http2Pool implements Connections.Pool {
  /** How often a request is resent to a server that refuses it. */
  private static final int MAX_REFUSALS = 5;

  /** How often a request is resent because it just missed a connection that served others. */
  private static final int MAX_MISSES = 100;

  private final Http2Connector connector;
  private final Supplier<EventLoop> loops;
  private final ArrayDeque<Claim> waiting = new ArrayDeque<>(0);

  /** The connections that take new streams. Only they count towards the limit. */
  private final List<Lease> usable = new ArrayList<>();

  private final Set<Lease> open = new HashSet<>();
  private int opening;
  private int turn;
  private boolean keepsNone;
  private volatile boolean closed;

  Http2Pool(Http2Connector connector, Supplier<EventLoop> loops) {
    this.connector = connector;
    this.loops = loops;
  }

  Http2Connector connector() {
    return connector;
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public WireResponse exchange(WireRequest asked, PhaseTimings timings)
      throws IOException, InterruptedException {
    WireRequest request = asked;
    timings.http2(true);
    RequestBody body = request.body();
    int refusals = 0;
    int misses = 0;
    while (true) {
      Http2Exchange exchange = new Http2Exchange(this, take(request, timings), request, timings);
      try {
        return exchange.run(body);
      } catch (IOException e) {
        Resend resend = exchange.resend();
        boolean mayResend =
            switch (resend) {
              case NEVER -> false;
              case REFUSED -> ++refusals <= MAX_REFUSALS;
              case MISSED, CUT_OFF -> ++misses <= MAX_MISSES;
              case IF_IDEMPOTENT -> request.isRepeatable() && refusals++ == 0;
            };
        if (refusals > MAX_REFUSALS || misses > MAX_MISSES) {
          throw new IOException(
              e.getMessage() + "; the request was not processed, even after several retries", e);
        }
        if (!mayResend) {
          throw e;
        }
        body = body == null ? null : exchange.bodyToResend(e);
        request = request.again();
        if (resend == Resend.MISSED) {
          timings.retryMissed();
        } else {
          timings.retry(resend == Resend.REFUSED || resend == Resend.CUT_OFF);
        }
        timings.timeouts(connector.settings()).requireTimeLeft(timings, connector.origin());
      }
    }
  }

  /** Reserves a stream, on a new connection if necessary. */
  private Http2Connection take(WireRequest request, PhaseTimings timings)
      throws IOException, InterruptedException {
    Claim claim = new Claim(request.isRepeatable());
    boolean isQueued;
    synchronized (this) {
      isQueued = !closed && !(waiting.isEmpty() && grant(claim));
      if (isQueued) {
        waiting.addLast(claim);
      }
    }
    if (isQueued) {
      await(claim, timings);
    }
    if (!claim.granted) {
      throw connector.closedException();
    }
    return claim.lease == null ? open(timings) : claim.lease.connection;
  }

  private void await(Claim claim, PhaseTimings timings) throws IOException, InterruptedException {
    Timeouts timeouts = timings.timeouts(connector.settings());
    long begin = System.nanoTime();
    connector.watcher().add(claim);
    timeouts.limit(claim, timings);
    claim.dueAt(begin + timeouts.waiting().toNanos());
    try {
      claim.await(() -> claim.granted || closed);
    } catch (IOException _) {
      withdraw(claim);
      String what = "waiting for a free HTTP/2 stream to " + connector.origin();
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted while " + what);
      }
      throw timeouts.waitTimedOut(claim, what);
    } finally {
      connector.watcher().remove(claim);
      timings.waited(System.nanoTime() - begin);
    }
  }

  /** Leaves the queue, and gives back what was granted meanwhile. */
  private synchronized void withdraw(Claim claim) {
    if (claim.lease != null) {
      claim.lease.release();
    } else if (claim.granted) {
      openingEnded();
    } else {
      waiting.remove(claim);
    }
  }

  private Http2Connection open(PhaseTimings timings) throws IOException {
    Lease lease;
    try {
      lease = new Lease(connector.open(timings));
    } catch (IOException | RuntimeException e) {
      openingEnded();
      throw e;
    }
    lease.connection.start(); // first, so that its tasks follow
    add(lease);
    return lease.connection;
  }

  private synchronized void add(Lease lease) {
    lease.retired |= closed || keepsNone || !connector.settings().keepAlive();
    if (!lease.retired) {
      usable.add(lease);
    }
    if (closed) {
      lease.connection.close();
    } else {
      open.add(lease);
    }
    if (connector.settings().keepAlive()) { // otherwise it keeps its place until it is released
      openingEnded();
    }
  }

  private synchronized void openingEnded() {
    opening--;
    serveWaiting();
  }

  private void serveWaiting() {
    while (!waiting.isEmpty() && grant(waiting.getFirst())) {
      waiting.removeFirst().wake();
    }
  }

  /** Gives the claim a stream, or the right to open a connection; false if it has to wait. */
  private boolean grant(Claim claim) {
    boolean spreads = connector.spreads() || !connector.settings().keepAlive();
    Lease lease = find(mayOpen() && spreads);
    while (lease != null && lease.retireIfUnfit(claim)) {
      lease = find(mayOpen() && spreads);
    }
    if (lease != null) {
      lease.streams++;
      claim.lease = lease;
    } else if (mayOpen() && (spreads || !awaitsSettings())) {
      opening++;
    } else {
      return false;
    }
    claim.granted = true;
    return true;
  }

  private boolean mayOpen() {
    return usable.size() + opening < connector.limit();
  }

  private @Nullable Lease find(boolean idleOnly) {
    for (int i = 0; i < usable.size(); i++) {
      turn = connector.spreads() ? (turn + 1) % usable.size() : i;
      Lease lease = usable.get(turn);
      if (lease.streams < Math.min(lease.maxStreams, idleOnly ? 1 : Integer.MAX_VALUE)) {
        return lease;
      }
    }
    return null;
  }

  /** Tells whether a new connection is about to have room for more streams. */
  private boolean awaitsSettings() {
    return opening > 0 || usable.stream().anyMatch(lease -> !lease.hasSettings);
  }

  @Override
  public synchronized void retire() {
    keepsNone = true;
    List.copyOf(usable).forEach(Lease::retire);
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      waiting.forEach(Claim::wake);
      waiting.clear();
      open.forEach(lease -> lease.connection.close());
    }
    connector.close();
  }

  /** A thread's request for a stream. */
  private static final class Claim extends Blocked {
    private final boolean isRepeatable;

    /** Null if the thread may open a connection. */
    private @Nullable Lease lease;

    private volatile boolean granted;

    private Claim(boolean isRepeatable) {
      this.isRepeatable = isRepeatable;
    }
  }

  /** The pool's account of a connection, which reports to it. */
  final class Lease {
    private final Http2Connection connection;
    private final Lifetime lifetime = new Lifetime(connector.settings().lifetime());
    private int streams = 1;

    /** The first request does not wait for the server's settings; all others do. */
    private int maxStreams = 1;

    private boolean hasSettings;
    private boolean retired;

    /** Whether no response has come since it rested for nearly the server's idle timeout. */
    private boolean mayBeClosing;

    private Lease(Http2Connector.Transport transport) {
      connection = new Http2Connection(this, connector, transport, loops.get());
    }

    /** Sets the server's stream limit. */
    void allow(int max) {
      synchronized (Http2Pool.this) {
        maxStreams = max;
        hasSettings = true;
        serveWaiting();
      }
    }

    /** Gives back a stream. */
    void release() {
      synchronized (Http2Pool.this) {
        streams--;
        if (!connector.settings().keepAlive()) {
          opening--;
        }
        closeIfDone();
        serveWaiting();
      }
    }

    /** Lends out no more streams, and closes the connection after the last one. */
    void retire() {
      synchronized (Http2Pool.this) {
        stopLending();
        serveWaiting();
      }
    }

    /** Stops lending if the connection is too old, or too risky for the claim; false if neither. */
    private boolean retireIfUnfit(Claim claim) {
      mayBeClosing = (streams == 0 || mayBeClosing) && connection.idleClock().nearsTimeout();
      boolean isRisky = mayBeClosing && !claim.isRepeatable;
      if (!isRisky && !lifetime.isOver()) {
        return false;
      }
      if (isRisky && streams == 0 && open.remove(this)) {
        connection.setAside();
      }
      stopLending();
      return true;
    }

    private void stopLending() {
      retired = true;
      usable.remove(this);
      closeIfDone();
    }

    private void closeIfDone() {
      if (retired && streams == 0 && open.remove(this)) {
        connection.close();
      }
    }
  }
}
