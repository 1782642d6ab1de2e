package io.orcastrike.core.internal.drone;

import com.sun.management.OperatingSystemMXBean;
import io.orcastrike.spi.Clock;
import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits a limited time for the JIT compiler to go idle after a warm-up, so that it does not compete
 * with the load. It watches the CPU time of the otherwise idle process, because the JVM counts a
 * compilation only when it is done, which can take a second.
 */
public final class CompilerIdleWait {
  private static final long POLL_NANOS = 50_000_000;
  private static final long MAX_NANOS = 2_000_000_000;

  /** The compiler counts as idle below this CPU time per {@link #POLL_NANOS}. */
  private static final long AT_REST_NANOS = 10_000_000;

  private CompilerIdleWait() {}

  /** Waits for the compiler, unless the process's CPU time is unavailable. */
  public static void await(Clock clock) throws InterruptedException {
    @Nullable OperatingSystemMXBean system =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    if (system != null && system.getProcessCpuTime() >= 0) {
      await(clock, system::getProcessCpuTime);
    }
  }

  /** Waits using the given source of CPU time, in nanoseconds. */
  static void await(Clock clock, LongSupplier taken) throws InterruptedException {
    long now = clock.nanos();
    long end = now + MAX_NANOS;
    long before;
    long after = taken.getAsLong();
    do {
      before = after;
      clock.sleepUntil(now + POLL_NANOS);
      now = clock.nanos();
      after = taken.getAsLong();
    } while (after - before >= AT_REST_NANOS && now < end);
  }
}
