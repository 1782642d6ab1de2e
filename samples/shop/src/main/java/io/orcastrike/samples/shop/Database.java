package io.orcastrike.samples.shop;

import java.time.Duration;
import java.util.concurrent.Semaphore;

/**
 * Simulates a database behind a connection pool.
 *
 * <p>Safe for use by many threads.
 */
final class Database {
  private final int size;
  private final Semaphore connections;

  /** Creates a pool of this many connections; 0 means no pool. */
  Database(int size) {
    this.size = size;
    connections = new Semaphore(size, true);
  }

  /** Waits for a connection, and holds it for the given time. */
  void query(Duration time) throws InterruptedException {
    if (size == 0) {
      Thread.sleep(time);
      return;
    }
    connections.acquire();
    try {
      Thread.sleep(time);
    } finally {
      connections.release();
    }
  }

  /** Returns the pool's state, as Micrometer reports that of HikariCP. */
  String metrics() {
    if (size == 0) {
      return "";
    }
    return """
    hikaricp_connections_max{pool="shop-db"} %s
    hikaricp_connections_active{pool="shop-db"} %s
    hikaricp_connections_pending{pool="shop-db"} %s
    """
        .formatted(size, size - connections.availablePermits(), connections.getQueueLength());
  }
}
