package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds out whether the drones' lag is a notable part of the times, even if no threshold is
 * affected. It uses the same best case as a threshold does.
 *
 * <p>Used by one thread at a time.
 */
final class InflatedTimes {
  /**
   * Lag is notable if it may be more than this, and more than a tenth of a p95. The best case
   * allows for the longest delay of each second, which reaches some milliseconds on any machine.
   */
  private static final long MIN_MICROS = 25_000;

  private final Map<String, DistributionBuilder> bestCases = new HashMap<>();

  void add(GeneratorLag lag) {
    for (Stats scenario : lag.second().measured().children()) {
      Selector of = new Selector(Optional.of(scenario.name()), Optional.empty());
      bestCases
          .computeIfAbsent(scenario.name(), first -> new DistributionBuilder())
          .add(lag.shortened(of, scenario.timesMicros()));
    }
  }

  /**
   * Returns the first scenario whose p95 may contain a notable lag, unless a threshold on time
   * already has a best case.
   */
  Optional<Fault.Lag> fault(Measurements run, List<ThresholdResult> thresholds) {
    if (thresholds.stream().anyMatch(each -> each.bestCaseTime().isPresent())) {
      return Optional.empty();
    }
    return run.measured().children().stream()
        .filter(each -> bestCases.containsKey(each.name()))
        .flatMap(each -> fault(each).stream())
        .findFirst();
  }

  private Optional<Fault.Lag> fault(Stats scenario) {
    Distribution times = scenario.timesMicros();
    long p95 = times.percentile(95).orElse(0);
    long estimate =
        Objects.requireNonNull(bestCases.get(scenario.name())).build().percentile(95).orElse(p95);
    long best = Math.max(estimate, times.min().orElse(0));
    return p95 - best > Math.max(MIN_MICROS, p95 / 10)
        ? Optional.of(
            new Fault.TimesInflated(
                scenario.name(), Durations.ofMicros(p95), Durations.ofMicros(best)))
        : Optional.empty();
  }
}
