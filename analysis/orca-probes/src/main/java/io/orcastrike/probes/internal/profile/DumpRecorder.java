package io.orcastrike.probes.internal.profile;

import java.time.Duration;
import java.time.Instant;
import javax.management.MBeanServerConnection;

/**
 * Takes the thread dumps of one JVM. Times are by the leader's wall clock, and nothing before the
 * load is reported.
 *
 * <p>Safe for use by many threads.
 */
public interface DumpRecorder {
  /** Records a dump. */
  void dumped(Instant time, ThreadDump dump);

  /** Records for how long a dump paused the JVM. */
  void paused(Instant time, Duration pause);

  /** Records where a virtual thread kept its carrier while it waited, and for how long. */
  void pinned(Instant time, Site site, Duration duration);

  /** Returns the connection over which to take dumps. Tests wrap it to record what a JVM sends. */
  default MBeanServerConnection connect(MBeanServerConnection server, int processors) {
    return server;
  }
}
