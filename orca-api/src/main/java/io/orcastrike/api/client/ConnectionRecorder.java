package io.orcastrike.api.client;

import io.orcastrike.api.Experimental;

/**
 * Records what happens on one socket or stream. {@link ClientIteration#opened} returns it.
 *
 * <p>It outlives the iteration that opened the connection. Whether something belongs to the warm-up
 * depends on when it happens.
 *
 * <p>Safe for use by many threads, including event loops. Only Orca implements this interface, and
 * methods may be added to it.
 */
@Experimental
public interface ConnectionRecorder {
  /** Adds to the counter {@code <protocol> messages sent}. */
  void sent();

  /** Adds to the counter {@code <protocol> messages received}. */
  void received();

  /** Adds to {@code <protocol> messages dropped}, for a message that left a full buffer unread. */
  void dropped();

  /** Adds to {@code <protocol> reconnects}, for a connection that replaces an earlier one. */
  void reconnected();

  /**
   * Records a {@linkplain ClientRequest#phase phase} in the scenario that opened the connection,
   * even if the iteration has ended. The instants are by {@link System#nanoTime()}.
   *
   * @throws IllegalArgumentException if the end is before the beginning
   */
  void recordPhase(String request, String phase, long beginNanos, long endNanos);

  /**
   * Counts a normal end that the test did not ask for. Only a connection's first end counts.
   *
   * @param reason a few words by which ends are grouped, such as {@code close code 1000}
   */
  void ended(String reason);

  /** Counts the loss of the connection; otherwise as {@link #ended}. */
  void lost(String reason);

  /**
   * Reports an end that the test asked for. It is not counted, but a connection that ends within
   * the warm-up is left out of those that were opened.
   */
  void closed();
}
