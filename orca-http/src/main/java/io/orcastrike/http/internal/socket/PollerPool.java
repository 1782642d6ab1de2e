package io.orcastrike.http.internal.socket;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Up to one poller per processor, started on demand. They are virtual threads only on Linux with
 * Java 25 or later; elsewhere, polling would pin the carrier thread.
 *
 * <p>Safe for use by many threads.
 */
public final class PollerPool implements AutoCloseable {
  private static final boolean MAY_POLL =
      Runtime.version().feature() >= 25 && System.getProperty("os.name").equals("Linux");

  private final int max = Runtime.getRuntime().availableProcessors();
  private final List<Poller> started = new CopyOnWriteArrayList<>();
  private int given;
  private boolean closed;

  /** Returns the next poller in turn; null if it would not be virtual, or the pool is closed. */
  public synchronized @Nullable Poller next() throws IOException {
    return closed || !MAY_POLL ? null : nextOfAnyKind();
  }

  /**
   * Returns the next poller in turn.
   *
   * @throws IOException if the pool is closed
   */
  public synchronized Poller nextOfAnyKind() throws IOException {
    if (closed) {
      throw new IOException("the client is closed");
    }
    if (started.size() < max) {
      started.add(Poller.start(MAY_POLL));
    }
    return started.get(Math.floorMod(given++, started.size()));
  }

  /** Tells whether the calling thread is one of the pollers. */
  public boolean isPolling() {
    for (Poller poller : started) {
      if (poller.isCurrentThread()) {
        return true;
      }
    }
    return false;
  }

  /** Ends them all; no connection may be in use. */
  @Override
  public synchronized void close() {
    closed = true;
    for (Poller poller : started) {
      try {
        poller.close();
      } catch (IOException e) {
        // shutting down anyway
      }
    }
  }
}
