package io.orcastrike.core.internal.profile;

import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;

/** What a request thread is doing. Each has a series with the number of such threads. */
public enum Activity {
  RUNNING("jfr_running", "running"),
  LOCK("jfr_lock_wait", "waiting for a lock"),
  DEADLOCK("jfr_deadlock", "deadlocked"),
  POOL("jfr_pool_wait", "waiting for a database connection"),
  PERMIT("jfr_permit_wait", "waiting for a Semaphore or a pool"),
  QUEUE("jfr_queue_wait", "waiting for room in a queue"),
  HTTP("jfr_http_wait", "waiting for an HTTP response"),
  SOCKET("jfr_socket_io", "waiting for the network"),
  FILE("jfr_file_io", "waiting for file I/O"),
  SLEEP("jfr_sleep", "sleeping"),
  CARRIER("jfr_carrier_wait", "waiting for a carrier thread"),
  THREAD("jfr_thread_wait", "waiting for another thread");

  private final String series;
  private final String description;

  Activity(String series, String description) {
    this.series = series;
    this.description = description;
  }

  /** Returns what follows "3 threads were", if nothing more is known. */
  public String description() {
    return description;
  }

  /** Returns its series. */
  public TargetMetric metric(String source) {
    return new TargetMetric(
        source, series, this == RUNNING ? Kind.RUNNING : Kind.WAITING, description);
  }
}
