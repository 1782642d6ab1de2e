package io.orcastrike.probes.internal.jfr;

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
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import jdk.jfr.consumer.EventStream;
import jdk.jfr.consumer.RecordedClass;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedStackTrace;
import jdk.jfr.consumer.RecordedThread;
import org.jspecify.annotations.Nullable;

/**
 * The list of event types, and what becomes of each. The stream also carries the events of other
 * recordings in the target, such as its environment variables; those are never read.
 *
 * <p>Safe for use by many threads.
 */
final class Events {
  private static final Map<String, String> EACH_SECOND = Map.of("period", "1 s");
  private static final Map<String, String> SAMPLED = Map.of("period", "20 ms");

  /** Java 25 can throttle I/O events, which would understate the time. */
  private static final Map<String, String> SLOW =
      Map.of("threshold", "2 ms", "stackTrace", "true", "throttle", "off");

  /** For events that idle threads do not cause. */
  private static final Map<String, String> BRIEF =
      Map.of("threshold", "1 ms", "stackTrace", "true");

  private static final Pattern JVM_THREAD =
      Pattern.compile("(RMI|JMX|JFR)[ :]|C[12] Compiler|JVMCI|Attach Listener|orca-jvm-probe");
  private static final Pattern LOAD_GENERATOR =
      Pattern.compile("io\\.orcastrike\\.(core|http|junit)\\.");

  /** Native methods that compute. Most others wait. */
  private static final Pattern NATIVE_WORK =
      Pattern.compile("java\\.util\\.zip\\.|sun\\.java2d\\.|com\\.sun\\.imageio\\.");

  private static final Stack UNKNOWN = new Stack(List.of(), false);

  private final String source;
  private final boolean inThisProcess;
  private final Recorder recorder;
  private final SiteSeries series;
  private final Processors processors;
  private final TargetMetric gcPause;
  private final TargetMetric allocationStall;
  private final TargetMetric heap;

  // The events of a chunk share their stack traces.
  private final Map<RecordedStackTrace, Stack> stacks = new WeakHashMap<>();
  private final Map<RecordedStackTrace, Optional<Waits>> waits = new WeakHashMap<>();

  private @Nullable Duration clockOffset;
  private Instant oldest = Instant.MAX;
  private Instant newest = Instant.EPOCH;
  private Instant completeUntil = Instant.EPOCH;
  private boolean sawVirtualThread;
  private boolean ended;

  Events(String source, boolean inThisProcess, Recorder recorder) {
    this.source = source;
    this.inThisProcess = inThisProcess;
    this.recorder = recorder;
    series = new SiteSeries(source, recorder);
    processors = new Processors(source, recorder, series);
    gcPause =
        new TargetMetric(source, "jfr_gc_pause", Kind.PAUSED, "paused for garbage collection");
    allocationStall =
        new TargetMetric(
            source, "jfr_gc_stall", Kind.WAITING, "waiting for garbage collection to free memory");
    heap = new TargetMetric(source, "jfr_heap_after_gc", Kind.BYTES, "heap used after GC");
  }

  private record Type(String name, Map<String, String> settings, Consumer<RecordedEvent> action) {}

  private List<Type> types() {
    return List.of(
        new Type("GCPhasePause", Map.of("threshold", "0 ms"), event -> add(gcPause, event)),
        new Type("ZAllocationStall", BRIEF, event -> add(allocationStall, event)),
        new Type("GCHeapSummary", Map.of(), this::heap),
        new Type("CPULoad", EACH_SECOND, this::machineLoad),
        new Type("ThreadCPULoad", EACH_SECOND, this::threadLoad),
        new Type("ContainerCPUThrottling", EACH_SECOND, this::throttling),
        new Type("ExecutionSample", SAMPLED, event -> sample(event, false)),
        new Type("NativeMethodSample", SAMPLED, event -> sample(event, true)),
        waiting("JavaMonitorEnter", BRIEF, (at, event) -> Optional.of(at.monitor(lock(event)))),
        waiting("ThreadSleep", BRIEF, (at, event) -> Optional.of(at.sleep())),
        waiting("ThreadPark", SLOW, (at, event) -> at.parked()),
        waiting("JavaMonitorWait", SLOW, (at, event) -> at.parked()),
        waiting("SocketRead", SLOW, (at, event) -> Optional.of(at.socket(address(event), true))),
        waiting("SocketWrite", SLOW, (at, event) -> Optional.of(at.socket(address(event), false))),
        waiting("FileRead", SLOW, Events::file),
        waiting("FileWrite", SLOW, Events::file),
        waiting("FileForce", SLOW, Events::file));
  }

  /** Listens to a stream, and returns the settings for its recording. */
  Map<String, String> subscribe(EventStream stream) {
    Map<String, String> settings = new HashMap<>();
    for (Type type : types()) {
      String name = "jdk." + type.name();
      settings.put(name + "#enabled", "true");
      type.settings().forEach((key, value) -> settings.put(name + "#" + key, value));
      stream.onEvent(name, event -> handle(type, event));
    }
    stream.onFlush(this::flush);
    stream.onError(this::unreadable);
    return settings;
  }

  /** Sets how far the target's clock is ahead. Events are ignored until then. */
  synchronized void clockOffset(Duration offset) {
    clockOffset = offset;
  }

  synchronized void processors(int available) {
    processors.available(available);
  }

  synchronized void processTime(Duration total, Instant time) {
    if (!ended) {
      processors.processTime(total, time);
    }
  }

  synchronized void unreadable(Throwable error) {
    if (!ended) {
      recorder.warn("cannot read some of the JVM's events: " + error.getClass().getName());
    }
  }

  /** Waits until all events up to a time are recorded, or none will follow; false on timeout. */
  synchronized boolean awaitNewerThan(Instant time, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!ended && completeUntil.isBefore(time)) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        return newest.isAfter(time);
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return true;
  }

  /** Records 0 for what thresholds name and no event has shown, and ignores all further events. */
  synchronized void end() {
    if (!ended && completeUntil.isAfter(oldest)) {
      List<TargetMetric> known = new ArrayList<>(series.metrics());
      known.addAll(List.of(gcPause, allocationStall, processors.throttled()));
      new Zeros(source, known, recorder).record(oldest, completeUntil);
    }
    ended = true;
    notifyAll();
  }

  private synchronized void handle(Type type, RecordedEvent event) {
    if (!ended && clockOffset != null) {
      Instant end = to(event);
      oldest = end.isBefore(oldest) ? end : oldest;
      newest = end.isAfter(newest) ? end : newest;
      type.action().accept(event);
    }
  }

  private synchronized void flush() {
    if (!ended) {
      completeUntil = processors.flush(newest);
      series.expire(newest);
      notifyAll();
    }
  }

  private Type waiting(
      String name,
      Map<String, String> settings,
      BiFunction<Waits, RecordedEvent, Optional<Site>> site) {
    return new Type(
        name,
        settings,
        event -> {
          RecordedThread thread = event.getThread();
          if (thread != null && event.getStackTrace() != null) {
            waits
                .computeIfAbsent(event.getStackTrace(), trace -> Waits.at(stack(event, thread)))
                .flatMap(at -> site.apply(at, event))
                .ifPresent(at -> series.add(at, thread.getId(), from(event), to(event), 1));
          }
        });
  }

  private void sample(RecordedEvent event, boolean inNative) {
    RecordedThread thread = event.getThread("sampledThread");
    if (thread != null && !isJvmThread(thread)) {
      Stack stack = stack(event, thread);
      if (!inNative || stack.frames().stream().limit(1).anyMatch(top -> top.is(NATIVE_WORK))) {
        processors.sample(stack, to(event));
      }
    }
  }

  private Stack stack(RecordedEvent event, RecordedThread thread) {
    RecordedStackTrace trace = event.getStackTrace();
    Stack stack = trace == null ? UNKNOWN : stacks.computeIfAbsent(trace, Stack::of);
    if (inThisProcess && stack.has(LOAD_GENERATOR)) {
      return UNKNOWN;
    }
    if (thread.isVirtual() && stack.handlesRequest()) {
      warnOfVirtualThreads();
    }
    return stack;
  }

  private void threadLoad(RecordedEvent event) {
    RecordedThread thread = event.getThread();
    if (thread == null || isJvmThread(thread)) {
      return;
    }
    processors.threadLoad(event.getDouble("user") + event.getDouble("system"), to(event));
    if (!inThisProcess
        && thread.getThreadGroup() != null
        && "CarrierThreads".equals(thread.getThreadGroup().getName())) {
      warnOfVirtualThreads();
    }
  }

  private void warnOfVirtualThreads() {
    if (!sawVirtualThread) {
      sawVirtualThread = true;
      recorder.warn(
          "the JVM uses virtual threads, whose waits for pools, futures and java.util.concurrent"
              + " locks Flight Recorder cannot see; add the target's metrics, or test it with"
              + " platform threads");
    }
  }

  private void machineLoad(RecordedEvent event) {
    processors.machineLoad(event.getDouble("machineTotal"), to(event));
  }

  private void throttling(RecordedEvent event) {
    processors.throttling(
        new Processors.Throttling(
            event.getLong("cpuElapsedSlices"),
            event.getLong("cpuThrottledSlices"),
            event.getLong("cpuThrottledTime")),
        to(event));
  }

  private void heap(RecordedEvent event) {
    if ("After GC".equals(event.getString("when"))) {
      recorder.set(heap, to(event), to(event).plusMillis(1), event.getDouble("heapUsed"));
    }
  }

  private void add(TargetMetric metric, RecordedEvent event) {
    recorder.add(metric, from(event), to(event), 1);
  }

  private Instant from(RecordedEvent event) {
    return event.getStartTime().minus(Objects.requireNonNull(clockOffset));
  }

  private Instant to(RecordedEvent event) {
    return event.getEndTime().minus(Objects.requireNonNull(clockOffset));
  }

  private static boolean isJvmThread(RecordedThread thread) {
    return JVM_THREAD.matcher(Objects.toString(thread.getJavaName(), "")).lookingAt();
  }

  private static String lock(RecordedEvent event) {
    RecordedClass type = event.getClass("monitorClass");
    return type == null ? "Object" : type.getName();
  }

  private static String address(RecordedEvent event) {
    String host = Objects.toString(event.getString("host"), "");
    host = host.isEmpty() ? Objects.toString(event.getString("address"), "") : host;
    boolean ipv6 = host.contains(":") && !host.startsWith("[");
    return (ipv6 ? "[" + host + "]" : host) + ":" + event.getInt("port");
  }

  private static Optional<Site> file(Waits at, RecordedEvent event) {
    return Optional.of(at.file(Objects.toString(event.getString("path"), "")));
  }
}
