package io.orcastrike.api;

import io.orcastrike.api.client.ClientContext;
import java.util.Map;

/**
 * The drone that a test is being prepared on.
 *
 * <p>Safe for use by many threads. Only Orca implements this interface, and methods may be added to
 * it.
 */
public interface DroneContext {

  /** Returns the drone's display name, which need not be unique. */
  String drone();

  /**
   * Returns the id of this drone within the run: 16 random hexadecimal digits. Use it where each
   * drone needs something of its own, such as a consumer group or a reply queue.
   */
  String droneId();

  /** Returns the id of the run, which is the same on every drone: letters, digits and hyphens. */
  String runId();

  /** Returns the run's parameters. */
  Parameters parameters();

  /** Returns what {@link LoadTest#setUp} returned on the leader. */
  Map<String, String> values();

  /**
   * Throws unless this drone may send load to a target. Call it before you connect with a
   * third-party client; Orca's own clients call it themselves. A drone that was started without
   * {@code --target} permits all.
   *
   * @throws NotPermittedException naming the target and what is permitted
   */
  void requirePermitted(Target target);

  /**
   * Adds to a custom counter from outside an iteration, such as from a listener's thread. Calls
   * count from the end of the plan's shortest warm-up until {@link LoadTest#cleanup()} returns, and
   * are ignored at other times.
   *
   * @throws IllegalArgumentException if the name is blank
   * @see Iteration#count
   */
  void count(String counter, long amount);

  /**
   * Records a value in a custom distribution from outside an iteration, in the same period as
   * {@link #count}.
   *
   * @throws IllegalArgumentException if the name is blank or the value is negative
   * @see Iteration#record
   */
  void record(String distribution, long value);

  /**
   * Reports a free-form result, which appears under this drone's name in the run's result. The last
   * value for a name wins. Calls after {@link LoadTest#cleanup()} are ignored.
   *
   * @throws IllegalArgumentException if this drone's results would exceed 32 KB
   */
  void result(String name, String value);

  /** Returns the operations that only the author of a protocol client needs. */
  ClientContext forClient();
}
