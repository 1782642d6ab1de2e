package io.orcastrike.cli.doctor;

import java.util.List;

/** Checks one prerequisite of a swarm. */
@FunctionalInterface
public interface Check {

  /**
   * Runs the check. Problems are returned as outcomes, not thrown. Called once, on any thread;
   * blocks for seconds at most.
   */
  List<CheckOutcome> run() throws InterruptedException;
}
