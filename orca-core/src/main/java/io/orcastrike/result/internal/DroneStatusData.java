package io.orcastrike.result.internal;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.Progress;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** The implementation of {@link Progress.DroneStatus}. */
public record DroneStatusData(
    String name,
    boolean working,
    boolean late,
    long inFlight,
    Optional<DroneHealth> health,
    OptionalLong lagP99Micros)
    implements Progress.DroneStatus {
  @Override
  public Optional<Duration> lagP99() {
    return Durations.ofMicros(lagP99Micros);
  }
}
