package io.orcastrike.api;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * The drone that a test is being prepared on.
 *
 * <p>Safe for use by many threads.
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
   * Returns how long a client may warm up before the load begins, without touching the target. It
   * is at most 6 s, and zero if the plan starts with only a few iterations per second.
   */
  Duration warmUp();

  /**
   * Runs a client's warm-up iterations against a stand-in for the target. The drone runs them like
   * real iterations, a few at a time, back to back, for the given time. They are not recorded.
   *
   * @param length no longer than {@link #warmUp()}, so that the drone joins in time
   */
  void warmUp(Scenario.Body body, Duration length) throws InterruptedException;

  /**
   * Throws unless this drone may send load to a target. A client calls it before it looks a name up
   * or connects; Orca's own do. A drone that was started without {@code --target} permits all.
   *
   * @throws NotPermittedException naming the target and what is permitted
   */
  void requirePermitted(Target target);

  /**
   * Makes the delay of a client's event loop count as generator lag. During the load, the drone
   * gives the loop an empty task every 10 ms, and measures how late it runs. A loop that rejects a
   * task is no longer watched.
   */
  default void watchEventLoop(Executor loop) {}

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

  /**
   * Reports something about a client that affects the figures, such as its TLS provider. The
   * summary shows it, and a comparison lists it if it differs between runs. It is kept as the
   * {@link #result} {@code setup.<name>}, in which a drone lists all distinct values.
   *
   * @throws IllegalArgumentException if this drone's results would exceed 32 KB
   */
  default void reportSetup(String name, String value) {
    result("setup." + name, value);
  }
}
