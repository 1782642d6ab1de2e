package io.orcastrike.core.internal.export;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.SeriesStats;
import java.util.Map;

/**
 * Receives metrics on behalf of a monitoring system. Names lack the prefix {@code orca.}, and units
 * are written as in OpenTelemetry.
 */
public interface MetricWriter {
  /** Sets a total that never decreases. */
  void count(String name, String unit, Map<String, String> attributes, long count);

  /** Sets a total that may decrease. */
  void sum(String name, Map<String, String> attributes, long sum);

  /** Sets a current value, which is NaN if it is unknown. */
  void gauge(String name, Map<String, String> attributes, double value);

  /** Sets the times of a series. The name and attributes are those of its count. */
  void times(String name, Map<String, String> attributes, SeriesStats series);

  /** Sets a distribution whose unit is unknown. */
  void distribution(String name, Map<String, String> attributes, Distribution values);
}
