package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Formats;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Estimates how much of a measured time may be the drones' own delay. A late drone can only make a
 * time longer.
 *
 * <p>Two things delay a request: its arrival began late, and its thread woke late. The second is
 * taken from a thread that every drone wakes 100 times a second, by a timer and then through a
 * pipe.
 *
 * <p>Immutable.
 *
 * @param lagMicros microseconds that iterations started late because of the drone
 * @param wakeUpsMicros microseconds that a thread woke late
 */
@Experimental
public record GeneratorDelay(Distribution lagMicros, Distribution wakeUpsMicros) {
  /** A 99th percentile of the delays up to this is normal on an idle machine. */
  private static final Duration NORMAL = Duration.ofMillis(5);

  private static final long MAX_SILENT_MICROS = 10_000;

  /** No delay is known, or the drone was never late. */
  public static final GeneratorDelay NONE =
      new GeneratorDelay(Distribution.EMPTY, Distribution.EMPTY);

  /** Returns the delay of all drones of a run together. */
  public static GeneratorDelay of(List<DroneResult> drones) {
    DistributionBuilder lag = new DistributionBuilder();
    DistributionBuilder wakeUps = new DistributionBuilder();
    for (DroneResult drone : drones) {
      lag.add(drone.lagMicros());
      wakeUps.add(drone.probeMicros());
    }
    return new GeneratorDelay(lag.build(), wakeUps.build());
  }

  /** Tells whether the 99th percentiles of both delays are within the limit. */
  public boolean isWithin(Duration max) {
    return Math.max(lagMicros.percentile(99).orElse(0), wakeUpsMicros.percentile(99).orElse(0))
        <= max.toNanos() / 1_000;
  }

  /** Returns how many microseconds of a percentile of requests may be the drones' delay. */
  public long micros(double percent) {
    return lagMicros.percentile(percent).orElse(0) + wakeUpsMicros.percentile(percent).orElse(0);
  }

  /**
   * Returns a warning about the first scenario of a run where the estimated delay exceeds both 10
   * ms and a tenth of the 95th percentile of its requests.
   *
   * @param maxLag delays up to this limit cause no warning
   */
  public Optional<String> warning(Stats run, Duration maxLag) {
    if (isWithin(maxLag) || isWithin(NORMAL)) {
      return Optional.empty();
    }
    for (Stats scenario : run.children()) {
      long p95 = scenario.timesMicros().percentile(95).orElse(0);
      long own = Math.min(p95 - scenario.timesMicros().min().orElse(0), micros(95));
      if (own > MAX_SILENT_MICROS && own > p95 / 10) {
        return Optional.of(
            ("the machine that generated the load was busy, so the p95 of \"%s\" (%s ms) may be up"
                    + " to %s ms too high; for exact times, give Orca more free CPU")
                .formatted(scenario.name(), Formats.millis(p95), Formats.millis(own)));
      }
    }
    return Optional.empty();
  }
}
