package io.orcastrike.probes.internal.profile;

import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;

/** What a request thread is doing. Each has a series with the number of such threads. */
public enum Activity {
  RUNNING("threads_running", Finding.Kind.CPU, "using the CPU"),
  LOCK("threads_lock_wait", Finding.Kind.LOCK, "waiting for a lock"),
  DEADLOCK("threads_deadlock", Finding.Kind.DEADLOCK, "deadlocked"),
  POOL("threads_pool_wait", Finding.Kind.CONNECTION_POOL, "waiting for a database connection"),
  PERMIT("threads_permit_wait", Finding.Kind.SEMAPHORE, "waiting for a Semaphore or a pool"),
  QUEUE("threads_queue_wait", Finding.Kind.QUEUE, "waiting for room in a queue"),
  HTTP("threads_http_wait", Finding.Kind.HTTP_CALL, "waiting for an HTTP response"),
  SOCKET("threads_socket_io", Finding.Kind.NETWORK_IO, "waiting for the network"),
  FILE("threads_file_io", Finding.Kind.FILE_IO, "waiting for file I/O"),
  LOGGING("threads_logging", Finding.Kind.LOGGING, "logging"),
  SLEEP("threads_sleep", Finding.Kind.SLEEP, "sleeping"),
  CARRIER("threads_carrier_wait", Finding.Kind.CARRIER_THREAD, "waiting for a carrier thread"),
  THREAD("threads_future_wait", Finding.Kind.FUTURE, "waiting for another thread");

  private final String series;
  private final Finding.Kind cause;
  private final String description;

  Activity(String series, Finding.Kind cause, String description) {
    this.series = series;
    this.cause = cause;
    this.description = description;
  }

  /** Returns what follows "3 threads were", if nothing more is known. */
  public String description() {
    return description;
  }

  /** Returns the kind of a finding about it. */
  public Finding.Kind cause() {
    return cause;
  }

  /** Tells whether the thread waits to borrow something that other threads use. */
  public boolean waitsForPool() {
    return this == POOL || this == PERMIT;
  }

  /** Tells whether the thread competes for something that code anywhere else may be holding. */
  public boolean competes() {
    return switch (this) {
      case LOCK, DEADLOCK, POOL, PERMIT, QUEUE, LOGGING, CARRIER -> true;
      case RUNNING, HTTP, SOCKET, FILE, SLEEP, THREAD -> false;
    };
  }

  /** Returns its series. */
  public TargetMetric metric(String source) {
    Kind kind = this == RUNNING ? Kind.RUNNING : Kind.WAITING;
    return new TargetMetric(source, series, kind, description).withCause(cause);
  }
}
