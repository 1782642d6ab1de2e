package io.orcastrike.result.internal;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.DroneInterval;
import java.util.Optional;

/** The implementation of {@link DroneInterval.DroneStats}. */
public record DroneStatsData(
    Distribution lagMicros, Distribution wakeUpLagMicros, Optional<DroneHealth> health, long users)
    implements DroneInterval.DroneStats {}
