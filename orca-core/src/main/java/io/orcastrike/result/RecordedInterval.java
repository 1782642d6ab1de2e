package io.orcastrike.result;

/**
 * The measurements of one drone or of the swarm for an interval, as stored permanently in the run's
 * folder. Intervals last ten seconds, except around a drone's last second, a loss or the end of the
 * run.
 */
public sealed interface RecordedInterval permits DroneInterval, SwarmInterval {

  /** Returns the interval's first second of the run. */
  int fromSecond();

  /** Returns the interval's end second, exclusive. */
  int toSecond();
}
