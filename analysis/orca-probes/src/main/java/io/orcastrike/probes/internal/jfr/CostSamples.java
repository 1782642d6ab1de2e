package io.orcastrike.probes.internal.jfr;

import io.orcastrike.api.Cost;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.threads.RecordedStacks;
import io.orcastrike.spi.Probe.Recorder;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedStackTrace;
import jdk.jfr.consumer.RecordedThread;

/**
 * Attributes Flight Recorder's samples of allocation and execution to the application's methods.
 *
 * <p>Used by one thread at a time.
 */
final class CostSamples {
  /** Flight Recorder keeps 64 frames by default, which often end inside an ORM. */
  static final int STACK_DEPTH = 512;

  private static final int MAX_THREADS = 100_000;
  private static final int MIN_CUT = 20;
  private static final double TOLERATED_CUT = 0.05;

  private final Recorder recorder;
  private final RecordedStacks stacks;
  private final Set<Long> allocating = new HashSet<>();
  private long samples;
  private long cut;

  CostSamples(Recorder recorder, RecordedStacks stacks) {
    this.recorder = recorder;
    this.stacks = stacks;
  }

  /**
   * A sample stands for what its thread has allocated since its last one. So the first one of a
   * platform thread is dropped: it would stand for the thread's whole life (JDK-8307488).
   */
  void allocation(RecordedEvent event, Instant time) {
    RecordedThread thread = event.getThread();
    if (allocating.size() > MAX_THREADS) {
      allocating.clear();
    }
    if (thread != null && (thread.isVirtual() || !allocating.add(thread.getJavaThreadId()))) {
      add(Cost.ALLOCATED_BYTES, event, thread, time, (double) event.getLong("weight"));
    }
  }

  void execution(RecordedEvent event, Instant time) {
    RecordedThread thread = event.getThread("sampledThread");
    if (thread != null) {
      add(Cost.PROCESSOR_MILLIS, event, thread, time, 1);
    }
  }

  private void add(
      Cost cost, RecordedEvent event, RecordedThread thread, Instant time, double weight) {
    RecordedStackTrace trace = event.getStackTrace();
    if (trace != null
        && weight > 0
        && !ThreadCosts.servesProbe(String.valueOf(thread.getJavaName()))) {
      Optional<Site> site = stacks.method(trace);
      samples++;
      cut += site.isEmpty() ? 1 : 0;
      recorder.sample(
          cost, time, site.map(Site::method).orElse(""), site.map(Site::label).orElse(""), weight);
    }
  }

  /** Warns if many samples could not be attributed. */
  void finish() {
    if (cut >= MIN_CUT && cut > TOLERATED_CUT * samples) {
      recorder.warn(
          ("Flight Recorder cut %s of its stacks before any method of the application, so a"
                  + " comparison may name none; start the target with"
                  + " -XX:FlightRecorderOptions:stackdepth=%s")
              .formatted(Formats.percent(1.0 * cut / samples), 2 * STACK_DEPTH));
    }
  }
}
