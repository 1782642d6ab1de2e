package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something in the system under test that coincided with slow or failed responses. It need not be
 * the cause.
 *
 * <p>Immutable.
 */
@Experimental
public interface Finding {
  /** Returns a clause for people that names the culprit. The wording may change. */
  String culprit();

  /** Returns a few clauses that support it. The wording may change. */
  List<String> evidence();

  /**
   * Returns a short name for what is blamed, such as {@code Billing.reserve (line 88)} or the
   * beginning of an SQL statement. The wording may change.
   */
  default Optional<String> label() {
    return Optional.empty();
  }

  /** Returns the culprit and the evidence, as lines that are separated by {@code \n}. */
  default String text() {
    return Stream.concat(Stream.of(culprit()), evidence().stream())
        .collect(Collectors.joining("\n"));
  }

  /**
   * Returns what to do about it, if the evidence says more than its kind. The wording may change.
   */
  default Optional<String> remedy() {
    return Optional.empty();
  }

  /** Returns what the requests spent their time on. */
  Kind kind();

  /**
   * Returns the method that is blamed, such as {@code com.acme.Billing.reserve}, or else a
   * library's package. If requests waited for a lock or a pool, it is the method that held it.
   */
  Optional<String> method();

  /** Returns the line in that method. */
  OptionalLong line();

  /** Returns what was waited for, such as a pool's name, a lock's class or {@code PostgreSQL}. */
  Optional<String> resource();

  /**
   * Returns the application's outermost method in most of the requests that were held up, such as
   * {@code com.acme.Orders.buy}. If virtual threads were pinned, it is the application's outermost
   * method in those threads.
   */
  Optional<String> handler();

  /** Returns the metric that shows it. */
  TargetMetric metric();

  /**
   * Returns how many of the delayed requests it accounts for, as a share from 0 to 1. For a pause
   * or throttling it is a share of the time, and for a full heap or another capacity, a share of
   * that.
   */
  double share();

  /** What requests spent their time on. Later versions may add kinds. */
  @Experimental
  enum Kind {
    /** The target's own computation. */
    CPU,
    /** Waiting for processors that other processes used. */
    CPU_CONTENTION,
    /** A container's CPU limit. */
    CPU_THROTTLING,
    /** Pauses or stalls for garbage collection. */
    GARBAGE_COLLECTION,
    /** A heap that stays full after garbage collection. */
    HEAP,
    /** Waiting for a monitor or a lock. */
    LOCK,
    /** Threads that wait for each other's locks. */
    DEADLOCK,
    /** Waiting for a connection from a pool. */
    CONNECTION_POOL,
    /** Waiting for a pool or a semaphore that no thread was seen to use. */
    CONNECTION_LEAK,
    /** Waiting for one of a limited number of threads. */
    THREAD_POOL,
    /** Waiting for an event loop that another request blocks. */
    EVENT_LOOP,
    /** Virtual threads that wait for a carrier thread, as when the carriers are pinned. */
    CARRIER_THREAD,
    /** Waiting for a future or another thread. */
    FUTURE,
    /** Waiting for a semaphore, or for a pool of other objects. */
    SEMAPHORE,
    /** Waiting in a queue, or for room in one. */
    QUEUE,
    /** Waiting for the response to an outgoing HTTP request. */
    HTTP_CALL,
    /** Waiting for a database, another server or the client. */
    NETWORK_IO,
    /** Reading or writing files. */
    FILE_IO,
    /** Writing a log, or waiting to do so. */
    LOGGING,
    /** Sleeping. */
    SLEEP,
    /** An SQL statement that the database was running. */
    STATEMENT,
    /** An SQL statement that waited for a lock in the database. */
    DATABASE_LOCK,
    /**
     * A database that refused connections, or did not answer. The share is that of the slow or
     * failing seconds.
     */
    DATABASE_OUTAGE,
    /** Anything else that a probe measures. */
    OTHER
  }
}
