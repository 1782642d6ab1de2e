package io.orcastrike.redis;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a transport connected. A dedicated thread checks both connections regularly and replaces
 * them after any failure.
 */
final class ConnectionMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionMonitor.class);
  private static final int MAX_LOGGED = 10;

  private final RedisAddress address;
  private final RedisConnector connector;
  private final ChannelSubscriptions readers;
  private final RedisTimeouts timing;
  private final Semaphore ended = new Semaphore(0);
  private final Thread thread;

  /** The reasons that have been logged during this outage. Only the monitor's thread uses it. */
  private final Set<String> logged = new HashSet<>();

  private volatile @Nullable RedisConnection link;
  private volatile @Nullable IOException disconnectCause;

  ConnectionMonitor(
      RedisAddress address,
      RedisConnector connector,
      ChannelSubscriptions readers,
      RedisTimeouts timing) {
    this.address = address;
    this.connector = connector;
    this.readers = readers;
    this.timing = timing;
    this.thread = Thread.ofVirtual().name("orca-redis-upkeep").unstarted(this::run);
  }

  /**
   * Connects, and stays connected from then on.
   *
   * @throws IOException if the first attempt fails; it is not retried
   */
  void start() throws IOException {
    connect();
    thread.start();
  }

  /** Connects as soon as possible, and stays connected from then on. */
  void startInBackground() {
    thread.start();
  }

  /** Returns the connection to publish on. */
  RedisConnection link() throws IOException {
    RedisConnection now = link;
    if (now == null) {
      IOException cause = disconnectCause;
      String reason = cause == null ? "" : ": " + cause.getMessage();
      throw new IOException("not connected to " + address + reason, cause);
    }
    return now;
  }

  boolean isConnected() {
    return link != null;
  }

  private void run() {
    Duration pause = RedisTimeouts.FIRST_PAUSE;
    try {
      while (!Thread.currentThread().isInterrupted()) {
        if (link != null) {
          ended.tryAcquire(timing.checkEvery().toNanos(), TimeUnit.NANOSECONDS);
          pause = RedisTimeouts.FIRST_PAUSE;
          check();
        } else {
          Thread.sleep(jittered(pause));
          pause = Collections.min(List.of(pause.multipliedBy(2), timing.longestPause()));
          reconnect();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void check() {
    RedisConnection now = link;
    try {
      if (now != null) {
        now.check();
      }
    } catch (IOException e) {
      if (!Thread.currentThread().isInterrupted()) {
        LOG.warn("lost connection to {}, reconnecting: {}", address, e.getMessage());
      }
      disconnect(e);
    }
  }

  private void reconnect() {
    try {
      connect();
      LOG.info("connected to {}", address);
      logged.clear();
    } catch (IOException e) {
      disconnect(e);
      if (!Thread.currentThread().isInterrupted()
          && logged.size() < MAX_LOGGED
          && logged.add(String.valueOf(e.getMessage()))) {
        LOG.warn("cannot connect to {}, retrying: {}", address, e.getMessage());
      }
    }
  }

  private void connect() throws IOException {
    RedisConnection next = connector.connect();
    ended.drainPermits();
    next.addListeners(readers, ended::release);
    try {
      readers.moveTo(next);
    } catch (IOException e) {
      next.close();
      throw e;
    }
    link = next;
  }

  private void disconnect(IOException reason) {
    RedisConnection last = link;
    disconnectCause = reason;
    link = null;
    readers.leave(reason);
    if (last != null) {
      last.close();
    }
  }

  /** Adds jitter, so that the drones do not all reconnect at once. */
  private static Duration jittered(Duration pause) {
    return Duration.ofNanos(
        ThreadLocalRandom.current().nextLong(pause.toNanos() / 2, pause.toNanos() + 1));
  }

  /** Stops monitoring. Open connections are closed with the {@link LettuceClient}. */
  @Override
  public void close() {
    thread.interrupt();
    link = null;
    disconnectCause = new IOException("the transport is closed");
    try {
      thread.join(timing.connecting());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
