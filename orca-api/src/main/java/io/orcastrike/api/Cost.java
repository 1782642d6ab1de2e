package io.orcastrike.api;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * A well-known cost of an iteration to the system under test, which a probe measures without
 * configuration. It covers the whole process or database, so other traffic and background work
 * count too.
 *
 * @see Metric#perIteration(Cost)
 */
@Experimental
public enum Cost {
  /** The statements that a database ran, without utility statements. Needs the PostgreSQL probe. */
  DATABASE_STATEMENTS("databaseStatements"),
  /** The blocks that those statements read, cached or not. Needs the PostgreSQL probe. */
  DATABASE_BLOCKS("databaseBlocks"),
  /** The bytes that the target's threads allocated on the heap. Needs the JVM probe. */
  ALLOCATED_BYTES("allocatedBytes"),
  /**
   * The processor time of the target's Java threads in milliseconds, without the compiler and the
   * garbage collector. Needs the JVM probe.
   */
  PROCESSOR_MILLIS("processorMillis"),
  /** The statements that Hibernate prepared. Needs the Prometheus probe. */
  SQL_STATEMENTS("sqlStatements"),
  /** The calls of Spring Data repositories. Needs the Prometheus probe. */
  REPOSITORY_CALLS("repositoryCalls"),
  /** The connections that were borrowed from HikariCP. Needs the Prometheus probe. */
  BORROWED_CONNECTIONS("borrowedConnections"),
  /** The outgoing HTTP calls that Micrometer counted. Needs the Prometheus probe. */
  HTTP_CALLS("httpCalls");

  private final String id;

  Cost(String id) {
    this.id = id;
  }

  /** Returns its name in thresholds and results, such as {@code sqlStatements}. */
  public String id() {
    return id;
  }

  /** Returns the cost with this id; empty for any other name, such as a counter's. */
  public static Optional<Cost> withId(String id) {
    return Stream.of(values()).filter(cost -> cost.id.equals(id)).findFirst();
  }
}
