package io.orcastrike.core.internal.export;

import io.orcastrike.result.CustomValues;
import io.orcastrike.result.Distribution;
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

  /** Sets some times. The attributes are those of their count. */
  void times(String name, Map<String, String> attributes, Distribution micros);

  /** Sets a distribution whose unit is unknown. */
  void distribution(String name, Map<String, String> attributes, CustomValues values);
}
