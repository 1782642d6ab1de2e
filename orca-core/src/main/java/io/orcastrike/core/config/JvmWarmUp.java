package io.orcastrike.core.config;

import io.orcastrike.api.Experimental;

/**
 * How a drone prepares its JVM before the load, so that the first seconds measure the target and
 * not the JIT compiler. It never calls the target. For a plan that starts with only a few
 * iterations per second, it only loads the classes of the HTTP client.
 */
@Experimental
public enum JvmWarmUp {
  /** No warm-up. The load starts sooner, but its first response times may be too high. */
  NONE,

  /**
   * Runs the engine and the test's clients for up to 6 s. For this, {@code orca-http} briefly
   * listens on a loopback port.
   */
  CODE,

  /**
   * Like {@link #CODE}, and then calls {@link System#gc} once if the heap is small. This pauses the
   * whole JVM, so use it only in a process that does nothing but generate load.
   */
  CODE_AND_HEAP
}
