package io.orcastrike.http.internal.socket;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Up to one poller per processor, started on demand. Pollers are used only on Linux; elsewhere,
 * polling would pin the carrier thread.
 *
 * <p>Safe for use by many threads.
 */
public final class PollerPool implements AutoCloseable {
  private static final boolean MAY_POLL = System.getProperty("os.name").equals("Linux");

  private final int max = Runtime.getRuntime().availableProcessors();
  private final List<Poller> started = new ArrayList<>();
  private int given;
  private boolean closed;

  /** Returns the next poller in turn; null if polling is unsupported or the pool is closed. */
  public synchronized @Nullable Poller next() throws IOException {
    if (closed || !MAY_POLL) {
      return null;
    }
    if (started.size() < max) {
      started.add(Poller.start());
    }
    return started.get(Math.floorMod(given++, started.size()));
  }

  /** Ends them all; no connection may be in use. */
  @Override
  public synchronized void close() {
    closed = true;
    for (Poller poller : started) {
      try {
        poller.close();
      } catch (IOException _) {
        // shutting down anyway
      }
    }
  }
}
