package io.orcastrike.core.internal.drone;

import com.sun.management.OperatingSystemMXBean;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.spi.Clock;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.OptionalDouble;

/**
 * Samples the CPU, GC and heap usage of this process. Shares are computed over at least a second,
 * so that a short, busy run does not look like an overloaded drone. CPU time is relative to the
 * available processors, or to the container's limit if that is lower.
 *
 * <p>Used by one thread at a time.
 */
public final class HealthSampler {
  private static final long MIN_NANOS = 1_000_000_000L;

  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final int processors = Runtime.getRuntime().availableProcessors();
  private final OptionalDouble limit;
  private long sampledAt;
  private long sampledAtBySystem = Clock.system().nanos();
  private long cpuNanos;
  private long gcMillis;

  /** Begins measuring. */
  public HealthSampler(long nowNanos) {
    this(nowNanos, CpuLimit.read());
  }

  HealthSampler(long nowNanos, OptionalDouble cpuLimit) {
    limit = cpuLimit.stream().filter(each -> each <= processors).findAny();
    sampledAt = nowNanos;
    cpuNanos = cpu();
    gcMillis = gc();
  }

  /** Returns the figures since the sample before. */
  public DroneHealth sample(long nowNanos) {
    long bySystem = Clock.system().nanos();
    long elapsed = Math.max(MIN_NANOS, nowNanos - sampledAt);
    long cpu = cpu();
    long gc = gc();
    // The JVM times collections by the system's clock, even if the run's clock stood still.
    long leftOut = Math.max(0, bySystem - sampledAtBySystem - (nowNanos - sampledAt));
    double quota = elapsed * limit.orElse(processors);
    Runtime runtime = Runtime.getRuntime();
    DroneHealth health =
        new DroneHealthData(
            Math.min(1, Math.max(0, (cpu - cpuNanos) / quota)),
            Math.min(1, Math.max(0, ((gc - gcMillis) * 1e6 - leftOut) / elapsed)),
            (runtime.totalMemory() - runtime.freeMemory()) >> 20,
            limit);
    sampledAt = nowNanos;
    sampledAtBySystem = bySystem;
    cpuNanos = cpu;
    gcMillis = gc;
    return health;
  }

  private long cpu() {
    return system == null ? 0 : system.getProcessCpuTime();
  }

  private static long gc() {
    long sum = 0;
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      sum += Math.max(0, collector.getCollectionTime());
    }
    return sum;
  }
}
