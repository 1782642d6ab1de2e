package io.orcastrike.probes.internal.jfr;

import static io.orcastrike.api.internal.Durations.seconds;

import io.orcastrike.probes.internal.threads.RecordedStacks;
import io.orcastrike.probes.internal.threads.Sampler;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.spi.Probe.Recorder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import jdk.jfr.consumer.EventStream;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedStackTrace;
import org.jspecify.annotations.Nullable;

/**
 * The list of event types, and what becomes of each. The stream also carries the events of other
 * recordings in the target, such as its environment variables; those are never read.
 *
 * <p>Durations are added up, and recorded for each round of the periodic events. So a round without
 * one counts as 0, and there is no data where the recording did not run.
 *
 * <p>Safe for use by many threads.
 */
final class Events {
  private static final Map<String, String> EACH_SECOND = Map.of("period", "1 s");
  private static final Map<String, String> ALL = Map.of("threshold", "0 ms");
  private static final Map<String, String> BRIEF =
      Map.of("threshold", "1 ms", "stackTrace", "true");

  /** Periodic events also come at each start of a chunk. */
  private static final Duration MIN_ROUND = Duration.ofMillis(600);

  private final String source;
  private final Recorder recorder;
  private final Sampler sampler;

  private final RecordedStacks stacks;
  private final CostSamples costs;

  // Seconds that are not recorded yet.
  private double gcPause;
  private double gcStall;
  private double throttled;
  private double pinned;

  private int processors = 1;
  private Limit limit = Limit.UNKNOWN;
  private @Nullable Duration clockOffset;
  private @Nullable Instant round;
  private @Nullable Throttling throttling;
  private Duration untilSafepoint = Duration.ZERO;
  private Duration dumpPause = Duration.ZERO;
  private boolean ended;

  /** A container may use a quota of processor time in each slice. Both are in seconds. */
  record Limit(double quota, double slice) {
    /** Linux's default slice. Without a quota, the throttled time is rather too high. */
    static final Limit UNKNOWN = new Limit(0, 0.1);
  }

  /** A container's totals. */
  record Throttling(long slices, long nanos) {
    /**
     * Returns how long the container stood still. The throttled time is a sum over processors,
     * which together ran for the quota in each throttled slice, and stood still for the rest of it.
     */
    double secondsSince(Throttling then, Limit limit) {
      long count = slices - then.slices;
      double sum = (nanos - then.nanos) / 1e9;
      if (count <= 0 || sum <= 0) {
        return 0;
      }
      return Math.min(sum, count * limit.slice() * sum / (sum + count * limit.quota()));
    }
  }

  Events(String source, Recorder recorder, Sampler sampler, List<String> packages) {
    this.source = source;
    this.recorder = recorder;
    this.sampler = sampler;
    stacks = new RecordedStacks(packages);
    costs = new CostSamples(recorder, stacks);
  }

  private record Type(String name, Map<String, String> settings, Consumer<RecordedEvent> action) {}

  private List<Type> types() {
    return List.of(
        new Type("GCPhasePause", ALL, event -> gcPause += seconds(event.getDuration())),
        new Type("ZAllocationStall", BRIEF, event -> gcStall += seconds(event.getDuration())),
        new Type("GCHeapSummary", Map.of(), this::heap),
        new Type("CPULoad", EACH_SECOND, this::endRound),
        new Type("ContainerConfiguration", EACH_SECOND, this::limit),
        new Type("ContainerCPUThrottling", EACH_SECOND, this::throttling),
        new Type("VirtualThreadPinned", BRIEF, this::pinned),
        new Type("SafepointBegin", ALL, event -> untilSafepoint = event.getDuration()),
        new Type("ExecuteVMOperation", ALL, this::operation));
  }

  private List<Type> sampleTypes() {
    return List.of(
        new Type(
            "ObjectAllocationSample",
            Map.of("throttle", "150/s", "stackTrace", "true"),
            event -> costs.allocation(event, time(event))),
        new Type(
            "ExecutionSample",
            Map.of("period", "20 ms"),
            event -> costs.execution(event, time(event))));
  }

  /**
   * Listens to a stream, and returns the settings for its recording.
   *
   * @param samplesCosts whether to sample allocation and execution too
   */
  Map<String, String> subscribe(EventStream stream, boolean samplesCosts) {
    List<Type> types = new ArrayList<>(types());
    if (samplesCosts) {
      types.addAll(sampleTypes());
    }
    Map<String, String> settings = new HashMap<>();
    for (Type type : types) {
      String name = "jdk." + type.name();
      settings.put(name + "#enabled", "true");
      type.settings().forEach((key, value) -> settings.put(name + "#" + key, value));
      stream.onEvent(name, event -> handle(type, event));
    }
    stream.onError(this::unreadable);
    return settings;
  }

  /**
   * Begins to record.
   *
   * @param offset how far the target's clock is ahead
   */
  synchronized void begin(Duration offset, int availableProcessors) {
    clockOffset = offset;
    processors = availableProcessors;
  }

  synchronized void unreadable(Throwable error) {
    if (!ended) {
      recorder.warn("cannot read some of the JVM's events: " + error.getClass().getName());
    }
  }

  /** Waits until all events up to a time are recorded, or none will follow; false on timeout. */
  synchronized boolean awaitNewerThan(Instant time, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!ended && (round == null || round.isBefore(time))) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return true;
  }

  /** Ignores all further events. */
  synchronized void end() {
    if (!ended) {
      costs.finish();
    }
    ended = true;
    notifyAll();
  }

  private synchronized void handle(Type type, RecordedEvent event) {
    if (!ended && clockOffset != null) {
      type.action().accept(event);
    }
  }

  private void endRound(RecordedEvent event) {
    Instant from = round;
    Instant to = time(event);
    if (from != null && to.isBefore(from.plus(MIN_ROUND))) {
      return;
    }
    round = to;
    notifyAll();
    if (from == null) {
      return;
    }
    Round ended = new Round(from, to);
    double machine = event.getDouble("machineTotal");
    ended.set(
        new TargetMetric(source, "jfr_machine_cpu", Kind.SHARE, "CPU of the machine")
            .withCause(Finding.Kind.CPU),
        machine);
    ended.set(
        new TargetMetric(source, "jfr_other_cpu", Kind.SHARE, "CPU of other processes")
            .withCause(Finding.Kind.CPU_CONTENTION),
        Math.max(0, machine - event.getDouble("jvmUser") - event.getDouble("jvmSystem")));
    gcPause =
        ended.pause(
            "jfr_gc_pause",
            Finding.Kind.GARBAGE_COLLECTION,
            "paused for garbage collection",
            gcPause);
    if (throttling != null) { // only a JVM that sees its container measures it
      throttled =
          ended.pause(
              "jfr_cpu_throttled",
              Finding.Kind.CPU_THROTTLING,
              "throttled by its container's CPU limit",
              throttled);
    }
    // Virtual threads stand still only while every carrier is pinned, one for each processor.
    double carriers = Math.min(1, pinned / ended.length);
    ended.set(
        new TargetMetric(source, "jfr_pinned", Kind.PAUSED, "blocked by pinned virtual threads")
            .withCause(Finding.Kind.CARRIER_THREAD),
        Math.pow(carriers, processors));
    pinned -= carriers * ended.length;
    ended.set(
        new TargetMetric(
                source,
                "jfr_gc_stall",
                Kind.WAITING,
                "waiting for garbage collection to free memory")
            .withCause(Finding.Kind.GARBAGE_COLLECTION),
        gcStall / ended.length);
    gcStall = 0;
  }

  private final class Round {
    final Instant from;
    final Instant to;
    final double length;

    Round(Instant from, Instant to) {
      this.from = from;
      this.to = to;
      this.length = seconds(Duration.between(from, to));
    }

    void set(TargetMetric metric, double value) {
      recorder.set(metric, from, to, value);
    }

    /** Records as many of the seconds as fit, and returns the rest. */
    double pause(String name, Finding.Kind cause, String description, double seconds) {
      TargetMetric metric = new TargetMetric(source, name, Kind.PAUSED, description);
      set(metric.withCause(cause), Math.min(1, seconds / length));
      return Math.max(0, seconds - length);
    }
  }

  private void pinned(RecordedEvent event) {
    pinned += seconds(event.getDuration()) / processors;
    RecordedStackTrace trace = event.getStackTrace();
    if (trace != null) {
      sampler.pinned(time(event), stacks.site(trace), event.getDuration());
    }
  }

  /** A dump stops the JVM twice: to print the threads, and to look for deadlocks. */
  private void operation(RecordedEvent event) {
    String name = event.getString("operation");
    if ("PrintThreads".equals(name)) {
      dumpPause = untilSafepoint.plus(event.getDuration());
    } else if ("FindDeadlocks".equals(name) && !dumpPause.isZero()) {
      sampler.paused(time(event), dumpPause.plus(untilSafepoint).plus(event.getDuration()));
      dumpPause = Duration.ZERO;
    }
  }

  private void limit(RecordedEvent event) {
    if (event.getLong("cpuQuota") > 0) {
      limit = new Limit(event.getLong("cpuQuota") / 1e6, event.getLong("cpuSlicePeriod") / 1e6);
    }
  }

  private void throttling(RecordedEvent event) {
    Throttling now =
        new Throttling(event.getLong("cpuThrottledSlices"), event.getLong("cpuThrottledTime"));
    throttled += throttling == null ? 0 : now.secondsSince(throttling, limit);
    throttling = now;
  }

  private void heap(RecordedEvent event) {
    if ("After GC".equals(event.getString("when"))) {
      var used = new TargetMetric(source, "jfr_heap_after_gc", Kind.BYTES, "heap used after GC");
      new Round(time(event), time(event))
          .set(used.withCause(Finding.Kind.HEAP), event.getDouble("heapUsed"));
    }
  }

  private Instant time(RecordedEvent event) {
    return event.getEndTime().minus(Objects.requireNonNull(clockOffset));
  }
}
