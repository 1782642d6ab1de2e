package io.orcastrike.core.config;

/** What a run is doing. A run goes through these states in order, and may skip some. */
public enum RunState {
  /** The leader checks the sinks, and waits until it has reserved enough drones. */
  WAITING_FOR_DRONES,
  /** The leader calls {@code setUp} and starts the probes. Then the drones prepare the test. */
  SETTING_UP,
  /** The drones generate load, or will begin within seconds. */
  RUNNING,
  /** No more iterations start. The leader collects the results and calls {@code tearDown}. */
  FINISHING,
  /** The run has ended, and all sinks are closed. */
  ENDED
}
