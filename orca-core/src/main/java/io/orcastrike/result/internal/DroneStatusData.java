package io.orcastrike.result.internal;

import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.Progress;

/** The implementation of {@link Progress.DroneStatus}. */
public record DroneStatusData(
    String name,
    boolean working,
    boolean late,
    long inFlight,
    DroneHealth health,
    long lagP99Micros)
    implements Progress.DroneStatus {}
