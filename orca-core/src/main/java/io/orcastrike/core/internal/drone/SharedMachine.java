package io.orcastrike.core.internal.drone;

import io.orcastrike.api.Target;
import io.orcastrike.spi.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Watches whether a drone and the service share a machine whose processors are fully busy.
 *
 * <p>Used by one thread at a time.
 */
final class SharedMachine {
  private static final double FULLY_BUSY = 0.9;

  /** The measured seconds in which cold JVMs may fill a machine that copes with the load. */
  private static final int COLD_SECONDS = 10;

  /** A peak counts if it is long enough to move the p95, and more than a hiccup. */
  private static final double MIN_PEAK_SHARE = 0.05;

  private static final int MIN_PEAK_SECONDS = 5;

  private final Supplier<OptionalDouble> cpu;
  private final Executor lookups;
  private final DoubleSummaryStatistics busy = new DoubleSummaryStatistics();
  private final DoubleSummaryStatistics peak = new DoubleSummaryStatistics();
  private final Set<String> lookedUp = new HashSet<>();
  private volatile boolean isShared;

  /**
   * Begins watching.
   *
   * @param cpu returns the machine's busy share since its last call
   * @param lookups runs the lookups of host names, which may block
   */
  SharedMachine(Supplier<OptionalDouble> cpu, Executor lookups) {
    this.cpu = cpu;
    this.lookups = lookups;
  }

  /** Watches this machine. Its load in the seconds of any clock but the system's is unknown. */
  static SharedMachine of(Clock clock) {
    return new SharedMachine(
        clock.equals(Clock.system())
            ? new MachineCpu(Path.of("/proc/stat"))::sample
            : OptionalDouble::empty,
        lookup -> Thread.ofVirtual().name("orca-lookup").start(lookup));
  }

  /**
   * Samples the second that has just ended.
   *
   * @param isMeasured whether it was part of the measured load
   * @param called returns the few services that the clients have called so far
   */
  void sample(boolean isMeasured, Supplier<List<Target>> called) {
    OptionalDouble share = cpu.get();
    if (isMeasured) {
      share.ifPresent(busy);
    }
    if (share.orElse(0) >= FULLY_BUSY) { // most runs need no lookup
      if (isMeasured && busy.getCount() > COLD_SECONDS) {
        share.ifPresent(peak);
      }
      called.get().stream()
          .map(Target::host)
          .filter(lookedUp::add)
          .forEach(host -> lookups.execute(() -> lookUp(host)));
    }
  }

  private void lookUp(String host) {
    try {
      for (InetAddress address : InetAddress.getAllByName(host)) {
        if (address.isLoopbackAddress()
            || address.isAnyLocalAddress()
            || NetworkInterface.getByInetAddress(address) != null) {
          isShared = true;
        }
      }
    } catch (IOException e) {
      // Only a proxy knows this name, so the service is not known to be here.
    }
  }

  /** Returns the mean busy share, if a shared machine was fully busy overall or in a peak. */
  OptionalDouble busyShare() {
    boolean hasPeak =
        peak.getCount() >= Math.max(MIN_PEAK_SECONDS, MIN_PEAK_SHARE * busy.getCount());
    return isShared && (hasPeak || busy.getAverage() >= FULLY_BUSY)
        ? OptionalDouble.of((hasPeak ? peak : busy).getAverage())
        : OptionalDouble.empty();
  }
}
