package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.IterationOutcome;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Watches whether steps become slower during a run.
 *
 * <p>Used by one thread at a time.
 */
final class Slowdowns {
  private final Map<Step, StepHistory> measured = new LinkedHashMap<>();
  private final Map<Step, StepHistory> warmUp = new HashMap<>();

  /** The requests or the groups of a name; the name is empty for iterations without steps. */
  record Step(String scenario, SeriesKey.Kind kind, String name) {}

  /**
   * How much a step slowed down.
   *
   * @param factor as measured
   * @param atLeast the factor without the delays that the drones may have caused
   * @param micros p10 of the slowest calls
   * @param from the second in which the slow calls began
   */
  record Slowdown(Step step, double factor, double atLeast, long micros, int from) {
    static final Comparator<Slowdown> ORDER =
        Comparator.comparingDouble(Slowdown::atLeast).thenComparingDouble(Slowdown::factor);
  }

  void add(GeneratorLag lag) {
    Second second = lag.second();
    for (SeriesCount series : second.counts().counts()) {
      SeriesKey key = series.key();
      if (key.isRequestOrGroup() && key.outcome() == IterationOutcome.SUCCEEDED) {
        Selector of = new Selector(Optional.of(key.scenario()), Optional.of(key.step()));
        boolean isSlow = series.maxMicros() > TimeCounts.FLOOR_MICROS;
        (key.warmUp() ? warmUp : measured)
            .computeIfAbsent(
                new Step(key.scenario(), key.kind(), key.step()), first -> new StepHistory())
            .add(
                second,
                isSlow
                    ? second.counts().timesOf(key).buckets()
                    : List.of(new Distribution.Bucket(0, series.count())),
                isSlow ? lag.delay(of, series.maxMicros()) : 0);
      }
    }
  }

  /** Returns the slowdown of the worst step of the selected scenarios, if any has enough calls. */
  Optional<Slowdown> worst(Selector of) {
    return measured.entrySet().stream()
        .filter(each -> of.covers(each.getKey().scenario()))
        .flatMap(
            each ->
                each
                    .getValue()
                    .slowdown(each.getKey(), warmUp.getOrDefault(each.getKey(), new StepHistory()))
                    .stream())
        .max(Slowdown.ORDER);
  }
}
