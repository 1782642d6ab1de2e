package io.orcastrike.probes.internal.jfr;

import java.io.ObjectInputFilter;

/**
 * Limits what the probes' threads deserialize. RMI has no filter for the answers on one connection,
 * so this one has to be set for the whole JVM, where it leaves other threads alone.
 *
 * <p>Safe for use by many threads.
 */
public final class JmxFilter implements ObjectInputFilter {
  /** What JMX needs: its stubs, open types, their collections, and exceptions. */
  static final String PATTERN =
      "maxdepth=20;maxarray=200000;maxrefs=200000;maxbytes=20000000;"
          + "java.lang.*;java.util.*;java.io.*;java.nio.file.*;java.rmi.*;java.rmi.server.Remote*;"
          + "javax.management.*;javax.management.openmbean.*;javax.management.remote.rmi.*;"
          + "javax.rmi.ssl.SslRMIClientSocketFactory;"
          + "java.security.GeneralSecurityException;javax.security.auth.login.*;!*";

  /** The threads that call a target. The one that downloads the events inherits the group. */
  static final ThreadGroup THREADS = new ThreadGroup("orca-jvm-probe");

  private static final ObjectInputFilter FILTER = ObjectInputFilter.Config.createFilter(PATTERN);

  @Override
  public Status checkInput(FilterInfo info) {
    boolean isProbe = THREADS.equals(Thread.currentThread().getThreadGroup());
    return isProbe ? FILTER.checkInput(info) : Status.UNDECIDED;
  }
}
