package io.orcastrike.api;

import java.util.List;
import java.util.Map;

/**
 * The drone that a test is being prepared on.
 *
 * <p>Safe for use by many threads. Only Orca implements this interface, and methods may be added to
 * it.
 */
public interface DroneContext {

  /** Returns the drone's display name, which need not be unique. */
  String name();

  /**
   * Returns the id of this drone within the run: 16 random hexadecimal digits. Use it where each
   * drone needs something of its own, such as a consumer group or a reply queue.
   */
  String droneId();

  /** Returns the id of the run, which is the same on every drone: letters, digits and hyphens. */
  String runId();

  /** Returns the run's parameters. */
  Parameters parameters();

  /** Returns the values that {@link LoadTest#setUp} returned on the leader. */
  Map<String, String> values();

  /**
   * Returns all rows of a feeder as an unmodifiable list, for iterations that {@linkplain
   * Iteration#pick pick} several. No scenario needs to declare the feeder, unless it is {@link
   * Feeder#fromSetUp}. Each call reads its file, so keep the list in a field.
   *
   * @throws IllegalArgumentException if the file is missing, malformed or empty, or if the feeder
   *     has {@code once}, {@code untilUsedUp} or {@code perUser}, which a list cannot honor
   */
  <T> List<T> rows(Feeder<T> feeder);

  /**
   * Throws unless this drone may send load to a target. Call it before you connect with a
   * third-party client; Orca's own clients call it themselves. A drone that was started without
   * {@code --target} permits all targets.
   *
   * @throws NotPermittedException naming the target and what is permitted
   */
  void requirePermitted(Target target);

  /**
   * Registers a resource with the drone, which closes it at the end of the run. Orca's own clients
   * register themselves in {@code open(drone)}.
   *
   * <pre>{@code
   * pool = drone.closeAtEnd(new HikariDataSource(config));
   * drone.closeAtEnd(executor::shutdownNow);
   * }</pre>
   *
   * <p>Resources are closed after the users' {@linkplain Iteration#userState state} and after
   * {@link LoadTest#cleanup()}, even if {@code prepare} failed. Each is closed once, newest first.
   * A {@code close} that throws, or is interrupted after 10 s, causes a warning, and the others are
   * still closed. The drone waits 30 s for all of them.
   *
   * @return the resource
   * @throws IllegalStateException if the drone has begun to close its resources, or already has
   *     10,000; the resource is then closed at once
   */
  <T extends AutoCloseable> T closeAtEnd(T resource);

  /**
   * Adds to a custom counter from outside an iteration, such as from a listener's thread. Calls
   * count from the end of the plan's shortest warm-up until the drone has {@linkplain #closeAtEnd
   * closed its resources}, and are ignored at other times.
   *
   * @throws IllegalArgumentException if the name is blank
   * @see Iteration#count
   */
  void count(String counter, long amount);

  /**
   * Records a value in a custom distribution from outside an iteration, in the same period as
   * {@link #count}.
   *
   * @throws IllegalArgumentException if the name is blank or the value is out of range
   * @see Iteration#record(String, double)
   */
  void record(String distribution, double value);

  /**
   * Reports a free-form result, which appears under this drone's name in the run's result. The last
   * value for a name wins. Calls after the drone has closed its resources are ignored.
   *
   * @throws IllegalArgumentException if this drone's results would exceed 32 KB
   */
  void result(String name, String value);

  /**
   * Returns another view of this drone, such as the one for protocol clients. A test does not need
   * it.
   *
   * @throws ClassCastException if there is no view of that type
   */
  @Experimental
  <T> T unwrap(Class<T> type);
}
