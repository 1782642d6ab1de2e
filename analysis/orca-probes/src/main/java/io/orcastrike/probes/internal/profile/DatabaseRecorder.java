package io.orcastrike.probes.internal.profile;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Takes what a probe reads in a database. Times are by the leader's wall clock, and statements are
 * texts without literals.
 *
 * <p>Safe for use by many threads.
 */
public interface DatabaseRecorder {
  /** The resource of a thread that waits for a database of the kind that is recorded here. */
  String POSTGRESQL = "PostgreSQL";

  /** Records what each statement used between two readings, and counts the sums as costs. */
  void executed(Instant from, Instant to, Map<String, Usage> statements);

  /** Records how many sessions were doing what. */
  void observed(Instant time, Map<Session, Integer> sessions);

  /** Records that the database, which had been reached before, refused a connection. */
  void refused(Instant time);

  /** Records that the database, which had been reached before, did not answer during a period. */
  void unanswered(Instant from, Instant to);

  /** Records the rows of each table. The last call counts. */
  void sized(Map<String, Long> tables);

  /** What the calls of a statement used. */
  record Usage(long calls, long rows, long blocks, double millis) {
    public static final Usage NONE = new Usage(0, 0, 0, 0);

    public Usage plus(Usage other) {
      return new Usage(
          calls + other.calls, rows + other.rows, blocks + other.blocks, millis + other.millis);
    }

    public Usage minus(Usage other) {
      return plus(new Usage(-other.calls, -other.rows, -other.blocks, -other.millis));
    }
  }

  /**
   * A connection to the database.
   *
   * @param statement its current or last one; empty if unknown
   * @param blocker the session that holds up this one, directly or through others
   */
  record Session(State state, String statement, @Nullable Session blocker) {}

  /** What a session is doing. */
  enum State {
    RUNNING,
    /** It waits for a lock. */
    BLOCKED,
    IDLE_IN_TRANSACTION,
    IDLE,
    /** It is the server's own, such as autovacuum. */
    MAINTAINING
  }
}
