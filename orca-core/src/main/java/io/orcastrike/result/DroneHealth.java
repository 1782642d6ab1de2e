package io.orcastrike.result;

/**
 * A drone's resource usage over a period.
 *
 * <p>Immutable.
 *
 * @param cpuShare CPU time of the process divided by its quota, 0 to 1
 * @param gcShare time in garbage collection over elapsed time, 0 to 1
 * @param heapMegabytes heap in use at the end
 */
public record DroneHealth(double cpuShare, double gcShare, long heapMegabytes) {
  /** Nothing known. */
  public static final DroneHealth UNKNOWN = new DroneHealth(0, 0, 0);

  /** Returns the higher value of each figure. */
  public DroneHealth worst(DroneHealth other) {
    return new DroneHealth(
        Math.max(cpuShare, other.cpuShare),
        Math.max(gcShare, other.gcShare),
        Math.max(heapMegabytes, other.heapMegabytes));
  }
}
