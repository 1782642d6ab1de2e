package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/**
 * Something that a probe measures of the system under test. Source and name identify it.
 *
 * <p>Immutable.
 *
 * @param source where it is read, such as {@code shop:8080}; never with credentials
 * @param name what thresholds call it, with any labels in braces, such as {@code
 *     hikaricp_connections_pending{pool="main"}}
 * @param kind what its values mean
 * @param description for a {@linkplain Kind#isDelay delay}, what completes the sentence that its
 *     kind describes; otherwise a short title, such as {@code heap used}
 * @param cause the kind of a finding that rests on it
 * @param resource the name of the pool or other resource that it measures; may be empty
 */
@Experimental
public record TargetMetric(
    String source,
    String name,
    Kind kind,
    String description,
    Finding.Kind cause,
    String resource) {

  /** Creates a metric with the cause {@code OTHER} and no resource. */
  public TargetMetric(String source, String name, Kind kind, String description) {
    this(source, name, kind, description, Finding.Kind.OTHER, "");
  }

  /** What the values of a metric mean. */
  @Experimental
  public enum Kind {
    /**
     * The average number of blocked threads. The description follows "38 threads were", as in
     * {@code waiting for a connection from HikariPool-1 (size 2)}.
     */
    WAITING,
    /**
     * The average number of calls that wait, with or without a thread. The description follows "38
     * calls were", as in {@code waiting for an HTTP response from billing}.
     */
    PENDING,
    /**
     * The average number of threads on a processor. The description follows "2 threads were", as in
     * {@code running Argon2.hash}.
     */
    RUNNING,
    /**
     * The share of the time, 0 to 1, in which all threads stood still. The description follows "the
     * target was", as in {@code paused for garbage collection}.
     */
    PAUSED,
    /** A share of a capacity, 0 to 1. */
    SHARE,
    /**
     * The share of the heap, 0 to 1, that is in use after a collection that included the old
     * generation.
     */
    RETAINED_SHARE,
    /** A size in bytes that levels off under a steady load, unless the target leaks. */
    RETAINED_BYTES,
    /** A number of things that levels off in the same way, such as open files. */
    RETAINED_COUNT,
    /** A size in bytes. */
    BYTES,
    /** A rate per second. */
    RATE,
    /** Any other number. */
    NUMBER;

    /** Tells whether it measures time that requests may have spent. */
    public boolean isDelay() {
      return this == WAITING || this == PENDING || this == RUNNING || this == PAUSED;
    }
  }

  /** Returns a copy with the given cause. */
  public TargetMetric withCause(Finding.Kind other) {
    return new TargetMetric(source, name, kind, description, other, resource);
  }

  /** Returns a copy with the given resource. */
  public TargetMetric withResource(String other) {
    return new TargetMetric(source, name, kind, description, cause, other);
  }

  /** Tells whether it has this name, either in full or without its labels. */
  public boolean isNamed(String wanted) {
    return name.equals(wanted) || name.startsWith(wanted + "{");
  }
}
