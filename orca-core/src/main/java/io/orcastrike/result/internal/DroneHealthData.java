package io.orcastrike.result.internal;

import io.orcastrike.result.DroneHealth;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/** The implementation of {@link DroneHealth}. */
public record DroneHealthData(
    double cpuShare, double gcShare, long heapMegabytes, OptionalDouble cpuLimit)
    implements DroneHealth {
  /** Stands for no measurement in messages. No drone has an empty heap. */
  public static final DroneHealth UNKNOWN = new DroneHealthData(0, 0, 0);

  /** Creates the health of a drone without a CPU limit. */
  public DroneHealthData(double cpuShare, double gcShare, long heapMegabytes) {
    this(cpuShare, gcShare, heapMegabytes, OptionalDouble.empty());
  }

  /** Returns what a message says as a result has it. */
  public static Optional<DroneHealth> ifKnown(DroneHealth health) {
    return health.equals(UNKNOWN) ? Optional.empty() : Optional.of(health);
  }

  @Override
  public DroneHealth worst(DroneHealth other) {
    return new DroneHealthData(
        Math.max(cpuShare, other.cpuShare()),
        Math.max(gcShare, other.gcShare()),
        Math.max(heapMegabytes, other.heapMegabytes()),
        DoubleStream.concat(cpuLimit.stream(), other.cpuLimit().stream()).min());
  }
}
