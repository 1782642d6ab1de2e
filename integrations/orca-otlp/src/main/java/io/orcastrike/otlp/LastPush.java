package io.orcastrike.otlp;

import io.opentelemetry.api.common.Attributes;
import io.orcastrike.result.CustomValues;
import io.orcastrike.result.Distribution;
import java.time.Duration;
import java.util.Map;

/**
 * The totals of a run at one push, against which the next push finds what is new.
 *
 * @param elapsed the time of the push, from the start of the load
 */
record LastPush(
    Duration elapsed,
    Map<Series, Long> sums,
    Map<Series, Distribution> times,
    Map<Series, CustomValues> distributions) {
  static final LastPush START = new LastPush(Duration.ZERO, Map.of(), Map.of(), Map.of());

  record Series(String name, Attributes attributes) {}
}
