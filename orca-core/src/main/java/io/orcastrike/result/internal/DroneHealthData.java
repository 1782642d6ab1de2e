package io.orcastrike.result.internal;

import io.orcastrike.result.DroneHealth;

/** The implementation of {@link DroneHealth}. */
public record DroneHealthData(double cpuShare, double gcShare, long heapMegabytes)
    implements DroneHealth {
  /** Nothing known. */
  public static final DroneHealth UNKNOWN = new DroneHealthData(0, 0, 0);

  @Override
  public DroneHealth worst(DroneHealth other) {
    return new DroneHealthData(
        Math.max(cpuShare, other.cpuShare()),
        Math.max(gcShare, other.gcShare()),
        Math.max(heapMegabytes, other.heapMegabytes()));
  }
}
