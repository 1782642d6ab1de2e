package io.orcastrike.core.internal.drone;

import io.orcastrike.api.Target;
import io.orcastrike.core.internal.metrics.DelayHistory;
import io.orcastrike.core.internal.metrics.MetricsSnapshot.DroneStats;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.system.Listeners;
import io.orcastrike.result.internal.wording.NextSteps;
import io.orcastrike.result.internal.wording.Origins;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Tells whether a drone was frozen because other code held the carriers of its virtual threads,
 * rather than for lack of processors.
 *
 * <p>Safe for use by many threads.
 */
final class CarrierWatch {
  /** Processors that are less busy have time for a thread that is ready. */
  private static final double NOT_BUSY = 0.75;

  private final int carriers;
  private long frozen;
  private long longestMicros;
  private long standstillMicros;

  /** The sum of the processors' load at each frozen wake-up; NaN if one is unknown. */
  private double busy;

  private volatile boolean hostsService;

  CarrierWatch() {
    this(
        Integer.getInteger(
            "jdk.virtualThreadScheduler.parallelism", Runtime.getRuntime().availableProcessors()));
  }

  CarrierWatch(int carriers) {
    this.carriers = carriers;
  }

  /**
   * Adds a snapshot's seconds.
   *
   * @param machine how busy all processors were. The process may be allowed only some of them
   */
  synchronized void add(DroneStats stats, OptionalDouble machine) {
    long late = stats.wakeUpLag().countFrom(DelayHistory.Delay.FROZEN_MICROS);
    if (late > 0) {
      frozen += late;
      busy += late * Math.max(machine.orElse(Double.NaN), stats.health().cpuShare());
      longestMicros = Math.max(longestMicros, stats.wakeUpLag().max().orElseThrow());
      standstillMicros = stats.standstillMicros();
    }
  }

  /** Looks for the test's services in this process. Call before the cleanup stops them. */
  void findServices(List<String> targets) {
    hostsService =
        mayBeHeld()
            && carriers < NextSteps.MANY_CARRIERS
            && targets.stream().flatMap(Origins::address).anyMatch(CarrierWatch::isOwn);
  }

  private static boolean isOwn(Target target) {
    try {
      return NextSteps.LOOPBACK.contains(target.host())
          && Listeners.on(target.port()).contains(ProcessHandle.current().pid());
    } catch (IOException | UncheckedIOException _) {
      return false; // the system does not tell
    }
  }

  /** If the whole process stood still, as in a garbage collection, more carriers do not help. */
  private synchronized boolean mayBeHeld() {
    return 2 * standstillMicros < longestMicros;
  }

  /** Returns the signs that the carriers were held, if there are any. */
  synchronized Optional<Message.HeldThreads> held() {
    double share = busy / (double) frozen;
    return hostsService || (mayBeHeld() && share < NOT_BUSY)
        ? Optional.of(
            new Message.HeldThreads(
                hostsService,
                Double.isNaN(share) ? OptionalDouble.empty() : OptionalDouble.of(share),
                carriers))
        : Optional.empty();
  }
}
