package io.orcastrike.probes.internal.profile;

import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import java.util.List;
import java.util.Map;

/**
 * The request threads of a JVM at one instant, and the threads that may be working for them.
 *
 * @param threads the number of request threads with each stack
 * @param fullPool the number of threads that can run requests, if all of them were busy; else 0
 * @param blocksEventLoop whether a request was on an event loop, which serves many connections
 * @param borrowers how many threads of any kind were seen to hold a database connection
 */
public record ThreadDump(
    Map<SampledThread, Integer> threads,
    int fullPool,
    boolean blocksEventLoop,
    int borrowers,
    List<Pool> pools) {

  /**
   * Threads with a common name.
   *
   * @param fullSize their number, if all of them were busy; else 0
   * @param workers those that ran a task other than a request
   */
  public record Pool(String name, int fullSize, Map<SampledThread, Integer> workers) {
    /** Returns the series with the number of workers in all pools. */
    public static TargetMetric metric(String source) {
      return new TargetMetric(
              source, "threads_working", TargetMetric.Kind.NUMBER, "busy threads outside requests")
          .withCause(Finding.Kind.THREAD_POOL);
    }
  }
}
