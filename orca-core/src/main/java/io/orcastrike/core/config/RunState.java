package io.orcastrike.core.config;

/** What a run is doing. A run goes through these states in order, and may skip some. */
public enum RunState {
  /** The leader checks the sinks, calls the test's {@code setUp} and starts the probes. */
  SETTING_UP,
  /** The leader waits until enough drones are free and have prepared the test. */
  WAITING_FOR_DRONES,
  /** The drones generate load, or will begin within seconds. */
  RUNNING,
  /** No more iterations start. The leader collects the results and calls {@code tearDown}. */
  FINISHING,
  /** The run has ended, and all sinks are closed. */
  ENDED
}
