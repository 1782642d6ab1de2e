package io.orcastrike.core.internal.profile;

import java.time.Duration;
import java.time.Instant;

/**
 * Takes thread dumps. The recorder that a run gives to its probes is one. Times are by the leader's
 * wall clock, and those before the load are dropped.
 *
 * <p>Safe for use by many threads.
 */
public interface DumpRecorder {
  /** Records a dump of a JVM. */
  void dumped(String source, Instant time, ThreadDump dump);

  /** Records for how long a dump paused a JVM. */
  void paused(String source, Instant time, Duration pause);
}
