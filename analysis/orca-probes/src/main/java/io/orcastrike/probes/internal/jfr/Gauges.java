package io.orcastrike.probes.internal.jfr;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.spi.Probe.Recorder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.management.MBeanServerConnection;

/**
 * The series that JMX gives directly.
 *
 * <p>Used by one thread.
 */
final class Gauges {
  private final String source;
  private final Recorder recorder;
  private final OperatingSystemMXBean system;
  private final List<UnixOperatingSystemMXBean> unix;
  private final ThreadMXBean threads;

  /** Of a heap's pools, only the one for long-lived objects supports a threshold. */
  private final List<MemoryPoolMXBean> oldGeneration;

  private final int processors;
  private Instant last = Instant.now();
  private long processNanos;
  private long liveBytes;

  Gauges(String source, Recorder recorder, MBeanServerConnection server) throws IOException {
    this.source = source;
    this.recorder = recorder;
    system = ManagementFactory.getPlatformMXBean(server, OperatingSystemMXBean.class);
    unix =
        system.getName().startsWith("Windows")
            ? List.of()
            : List.of(ManagementFactory.getPlatformMXBean(server, UnixOperatingSystemMXBean.class));
    threads = ManagementFactory.getPlatformMXBean(server, ThreadMXBean.class);
    oldGeneration =
        ManagementFactory.getPlatformMXBeans(server, MemoryPoolMXBean.class).stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
            .toList();
    processors = system.getAvailableProcessors();
    processNanos = system.getProcessCpuTime();
  }

  int processors() {
    return processors;
  }

  /** Records the period since the last call. */
  void poll() {
    // Flight Recorder's own figure is a share of the machine, whatever the container's limit.
    long total = system.getProcessCpuTime();
    Instant from = last;
    last = Instant.now();
    double load =
        1.0 * (total - processNanos) / Duration.between(from, last).toNanos() / processors;
    processNanos = total;
    var cpu = new TargetMetric(source, "jfr_process_cpu", Kind.SHARE, "CPU of the process");
    recorder.set(cpu.withCause(Finding.Kind.CPU), from, last, Math.min(1, load));
    var used = new TargetMetric(source, "jfr_processors_used", Kind.NUMBER, "processors in use");
    recorder.set(used.withCause(Finding.Kind.CPU), from, last, load * processors);
    if (!oldGeneration.isEmpty()) {
      pollHeap(oldGeneration.getLast().getCollectionUsage());
    }
    set("jfr_threads", Kind.RETAINED_COUNT, "platform threads", from, threads.getThreadCount());
    for (UnixOperatingSystemMXBean files : unix) {
      set(
          "jfr_open_files",
          Kind.RETAINED_COUNT,
          "open files",
          from,
          (double) files.getOpenFileDescriptorCount());
    }
  }

  /** The usage changes only with a collection that includes the old generation. */
  private void pollHeap(MemoryUsage usage) {
    if (usage != null && usage.getUsed() != liveBytes) {
      liveBytes = usage.getUsed();
      set("jfr_live_heap", Kind.RETAINED_BYTES, "live heap", last, (double) liveBytes);
      if (usage.getMax() > 0) {
        recorder.set(heapShare(source), last, last, 1.0 * liveBytes / usage.getMax());
      }
    }
  }

  /** Records that the JVM has run out of heap. */
  static void outOfMemory(String source, Recorder recorder) {
    Instant now = Instant.now();
    recorder.set(heapShare(source), now, now, 1);
  }

  private static TargetMetric heapShare(String source) {
    return new TargetMetric(
        source, "jfr_live_heap_share", Kind.RETAINED_SHARE, "live heap, of its limit");
  }

  private void set(String name, Kind kind, String description, Instant from, double value) {
    recorder.set(new TargetMetric(source, name, kind, description), from, last, value);
  }
}
