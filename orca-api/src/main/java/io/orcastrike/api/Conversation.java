package io.orcastrike.api;

import io.orcastrike.api.internal.CheckReturnValue;
import java.io.IOException;

/**
 * A long-lived connection: a WebSocket, a STOMP session, an event stream or a gRPC stream. Messages
 * are buffered from the start, each with its arrival time.
 *
 * <p>It is closed with the iteration that opened it, unless the client's {@code keep} method keeps
 * it across iterations. An end that the test did not ask for is counted with its reason. If that
 * end is not a normal one, the connection is <em>lost</em>, which also fails the iteration.
 *
 * <p>Only Orca implements this interface, and methods may be added to it.
 *
 * @param <M> the type of the messages
 */
public interface Conversation<M> extends AutoCloseable {
  /** Starts a timed wait for a message, with the given step name. */
  @CheckReturnValue
  Wait<M> step(String name);

  /**
   * Holds the connection until the load ends for this user, or the server ends it normally. The
   * time is excluded like a {@linkplain Iteration#pause pause}. Messages that arrive meanwhile are
   * counted and timed, but not buffered.
   *
   * <p>The load ends for a user with its workload, when a ramp down removes the user, or when the
   * run is stopped. With fixed iterations, it ends when all workloads with users or an arrival rate
   * have ended, if the plan has any, and at the latest after the maximum duration (10 minutes by
   * default). In {@code orca check --once} it ends after one second.
   *
   * @throws IOException as soon as the connection is lost
   */
  void hold() throws IOException, InterruptedException;

  /** Tells whether the connection is open. Buffered messages can be awaited even if it is not. */
  boolean isOpen();

  /**
   * Ends the connection. From then on, it is not a failure if the server ends it first.
   *
   * @throws IOException if the connection was lost and no other method has reported the loss
   */
  @Override
  void close() throws IOException;
}
