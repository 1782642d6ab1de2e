package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Durations;
import java.time.Duration;
import java.util.List;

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
 * @param wakeUpLagMicros microseconds that a thread woke late
 */
@Experimental
public record GeneratorDelay(Distribution lagMicros, Distribution wakeUpLagMicros) {

  /** No delay is known, or the drone was never late. */
  public static final GeneratorDelay NONE =
      new GeneratorDelay(Distribution.EMPTY, Distribution.EMPTY);

  /** Returns the delay of all drones of a run together. */
  public static GeneratorDelay of(List<DroneResult> drones) {
    DistributionBuilder lag = new DistributionBuilder();
    DistributionBuilder wakeUps = new DistributionBuilder();
    for (DroneResult drone : drones) {
      lag.add(drone.lagMicros());
      wakeUps.add(drone.wakeUpLagMicros());
    }
    return new GeneratorDelay(lag.build(), wakeUps.build());
  }

  /** Tells whether the 99th percentiles of both delays are within the limit. */
  public boolean isWithin(Duration max) {
    return Math.max(lagMicros.percentile(99).orElse(0), wakeUpLagMicros.percentile(99).orElse(0))
        <= max.toNanos() / 1_000;
  }

  /** Returns how much of a percentile of requests may be the drones' delay. */
  public Duration percentile(double percent) {
    return Durations.ofMicros(
        lagMicros.percentile(percent).orElse(0) + wakeUpLagMicros.percentile(percent).orElse(0));
  }
}
