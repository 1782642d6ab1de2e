package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.internal.load.EncodedThreshold;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.SteadyLoad;
import io.orcastrike.result.internal.SettingValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@link PlanOverrides} as messages and journals hold them. Reading a message does not decode them:
 * a drone does that while it prepares, so that it can refuse a run that it does not understand.
 *
 * <p>Immutable.
 *
 * @param maxDurationMillis when every load ends at the latest; 0: when the plan says
 * @param steadyRate arrivals per second, or users, kept instead of the plan's curves; 0: as planned
 * @param settleMillis the time to reach that rate
 * @param journeyMillis the time to hold it before it is measured
 * @param holdMillis the time to measure it
 * @param thresholds replacements for the plan's thresholds; empty to keep them
 * @param isSmoke whether checks count in the warm-up too
 */
public record EncodedOverrides(
    long seed,
    Map<String, List<String>> settings,
    long maxDurationMillis,
    double steadyRate,
    long settleMillis,
    long journeyMillis,
    long holdMillis,
    List<EncodedThreshold> thresholds,
    boolean isSmoke) {
  /** Copies the collections. */
  public EncodedOverrides {
    thresholds = List.copyOf(thresholds);
    settings = new SettingValues(settings).given();
  }

  /** Encodes a run's overrides. */
  public static EncodedOverrides of(PlanOverrides overrides) {
    Optional<SteadyLoad> steady = overrides.steady();
    return new EncodedOverrides(
        overrides.seed(),
        overrides.settings().given(),
        overrides.maxDuration().map(Duration::toMillis).orElse(0L),
        steady.map(SteadyLoad::amount).orElse(0.0),
        steady.map(load -> load.settle().toMillis()).orElse(0L),
        steady.map(load -> load.journey().toMillis()).orElse(0L),
        steady.map(load -> load.hold().toMillis()).orElse(0L),
        overrides.thresholds().stream().map(EncodedThreshold::of).toList(),
        overrides.isSmoke());
  }

  /**
   * Returns the overrides.
   *
   * @throws IllegalArgumentException if the values are invalid
   */
  public PlanOverrides decode() {
    return new PlanOverrides(
        seed,
        new SettingValues(settings),
        maxDurationMillis == 0
            ? Optional.empty()
            : Optional.of(Duration.ofMillis(maxDurationMillis)),
        steadyRate == 0
            ? Optional.empty()
            : Optional.of(
                new SteadyLoad(
                    steadyRate,
                    Duration.ofMillis(settleMillis),
                    Duration.ofMillis(journeyMillis),
                    Duration.ofMillis(holdMillis))),
        thresholds.stream().map(EncodedThreshold::decode).toList(),
        isSmoke);
  }
}
