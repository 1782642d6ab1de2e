package io.orcastrike.core.internal.verdict;

import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.load.SteeredTime;

/**
 * The time of the load, which stands still while the run is paused. The verdict measures all spans
 * in it, so that a pause changes nothing, and converts to the time of the run only what it reports.
 *
 * <p>Times are in seconds. Pauses begin and end on whole seconds of the run.
 */
record LoadClock(SteeredTime time) {
  private static final long SECOND = 1_000_000_000L;

  static LoadClock of(RunPlan plan) {
    return new LoadClock(plan.schedules().getFirst().time());
  }

  /** Returns the time of the load at which a workload's load ends at the latest. */
  static double end(Schedule workload) {
    return workload.time().profileAt(workload.end()) / 1e9;
  }

  boolean isPaused(int runSecond) {
    return time.isPaused(runSecond * SECOND);
  }

  /** Returns for how long the run was paused before a time of the run. */
  double pausedBefore(double runTime) {
    long nanos = (long) (runTime * SECOND);
    return (nanos - time.profileAt(nanos)) / 1e9;
  }

  /** Returns the time of the load at a time of the run. */
  double at(double runTime) {
    return runTime - pausedBefore(runTime);
  }

  /** Returns the time of the load at a whole second of the run. */
  int at(int runSecond) {
    return (int) (time.profileAt(runSecond * SECOND) / SECOND);
  }

  /**
   * Returns the second of the load to which the events of a second of the run belong. Iterations go
   * on in a pause, so what ends in its third second belongs to the third second after it.
   */
  int place(int runSecond) {
    long load = time.profileAt(runSecond * SECOND);
    long sincePause = isPaused(runSecond) ? runSecond * SECOND - time.reaches(load) : 0;
    return (int) ((load + sincePause) / SECOND);
  }

  /** Returns when the load first reached a time, or else when it paused for good. */
  double runTime(double loadTime) {
    long nanos = Math.min((long) (loadTime * SECOND), time.profileAt(SteeredTime.NEVER));
    return nanos < 0 ? loadTime : time.reaches(nanos) / 1e9;
  }

  /** Returns when the load first reached a whole second, or else when it paused for good. */
  long runSecond(long loadSecond) {
    return Math.round(runTime((double) loadSecond));
  }
}
