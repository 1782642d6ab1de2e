package io.orcastrike.api.client;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Scenario;
import java.time.Duration;

/**
 * Exercises a client's code against a stand-in for the target, so that the first seconds of the
 * load do not measure class loading and compilation. It must not touch the target, or start another
 * warm-up.
 *
 * @see ClientContext#warmUp
 */
@Experimental
@FunctionalInterface
public interface WarmUp {
  /** Starts the stand-in, runs iterations against it, and stops it. */
  void run(Runner runner) throws Exception;

  /** Runs warm-up iterations. */
  @Experimental
  @FunctionalInterface
  interface Runner {
    /**
     * Runs a body like real iterations, a few at a time and back to back, without recording them.
     *
     * @param length how long to run them; zero runs a single one, which loads the classes, or none
     *     if the drone's warm-up is turned off. The lengths of all calls should add up to at most
     *     {@link ClientContext#warmUpLength()}
     */
    void run(Scenario body, Duration length) throws InterruptedException;
  }
}
