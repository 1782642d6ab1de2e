package io.orcastrike.api.client;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * What a drone offers to a protocol client.
 *
 * <p>Safe for use by many threads. Only Orca implements this interface, and methods may be added to
 * it.
 */
@Experimental
public interface ClientContext {
  /** Returns a client's view of a drone. */
  static ClientContext of(DroneContext drone) {
    return drone.unwrap(ClientContext.class);
  }

  /**
   * Returns for how long a client may run warm-up iterations before the load begins. It is at most
   * 6 s, and zero if the plan starts with only a few iterations per second.
   */
  Duration warmUpLength();

  /**
   * Runs a client's warm-up on another thread, and waits for it. After 20 s the drone interrupts
   * the warm-up, logs a warning and returns, so that it still joins the run.
   *
   * @throws IllegalStateException if the warm-up threw, with that exception as its cause
   * @throws InterruptedException if the calling thread is interrupted; the warm-up is, too
   */
  void warmUp(WarmUp warmUp) throws InterruptedException;

  /**
   * Makes the delay of a client's event loop count as generator lag. During the load, the drone
   * gives the loop an empty task every 10 ms, and measures how late it runs. It also waits for such
   * a task between batches of users whose pauses end. A loop that rejects a task is no longer
   * watched.
   */
  void watchEventLoop(Executor loop);

  /**
   * Reports something about a client that affects the figures, such as its TLS provider. The
   * summary shows it, and a comparison lists it if it differs between runs. The drone keeps all
   * distinct values of a name.
   *
   * @throws IllegalArgumentException if this drone's setup and {@linkplain DroneContext#result
   *     results} together would exceed 32 KB
   */
  void reportSetup(String name, String value);

  /**
   * Names a service that a client calls, which the result shows as a target. The drone keeps the
   * first ten distinct ones, and masks their secrets.
   *
   * @param origin such as {@code https://shop.example}, without credentials or a path
   */
  void reportTarget(String origin);

  /**
   * Adds a warning to the run's result, about trouble that a client has worked around. It does not
   * affect the verdict. The drone keeps the first ten distinct warnings, and masks their secrets.
   */
  void warn(String text);

  /**
   * Returns a text with the test's secrets masked. Orca masks all output, so a client needs this
   * only before it cuts or changes a text: a part of a secret would not be recognised.
   */
  String withoutSecrets(String text);
}
