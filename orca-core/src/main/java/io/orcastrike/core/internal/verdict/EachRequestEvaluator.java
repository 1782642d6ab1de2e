package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Evaluates a threshold for the requests of each name, which are not known before the run. The
 * worst name counts.
 *
 * <p>Used by one thread at a time.
 */
final class EachRequestEvaluator implements ThresholdEvaluator {
  private static final int MAX_NAMED = 5;

  private final Threshold threshold;
  private final Predicate<SeriesKey> selected;
  private final Function<String, MetricReader> readers;
  private final Map<String, ThresholdTracker> trackers = new TreeMap<>();

  /**
   * Creates an evaluator.
   *
   * @param selected matches the series whose names are judged
   * @param readers returns the reader for a name
   */
  EachRequestEvaluator(
      Threshold threshold, Predicate<SeriesKey> selected, Function<String, MetricReader> readers) {
    this.threshold = threshold;
    this.selected = selected;
    this.readers = readers;
  }

  @Override
  public void add(RunPlan plan, GeneratorLag lag) {
    for (SeriesCount series : lag.second().counts().counts()) {
      if (selected.test(series.key())) {
        trackers.computeIfAbsent(series.key().step(), name -> tracker(name, lag.second()));
      }
    }
    trackers.values().forEach(each -> each.add(plan, lag));
  }

  private ThresholdTracker tracker(String name, Second first) {
    ThresholdTracker tracker = new ThresholdTracker(threshold, Origin.PLAN, readers.apply(name));
    tracker.skip(first.number());
    return tracker;
  }

  @Override
  public Optional<Threshold> abortDemanded() {
    return trackers.values().stream().flatMap(each -> each.abortDemanded().stream()).findFirst();
  }

  @Override
  public List<ThresholdResult> results(Measurements run, long missing, Verified verified) {
    List<Map.Entry<String, ThresholdResult>> all =
        trackers.entrySet().stream()
            .map(
                each ->
                    Map.entry(
                        each.getKey(), each.getValue().results(run, missing, verified).getFirst()))
            .sorted(Map.Entry.comparingByValue(WorstResult.ORDER))
            .toList();
    if (all.isEmpty()) {
      return List.of(
          ThresholdResultData.builder(threshold, Origin.PLAN, State.NO_DATA)
              .explanation("no request was measured")
              .build());
    }
    ThresholdResult worst = all.getFirst().getValue();
    String explanation =
        "worst: \"%s\"".formatted(all.getFirst().getKey())
            + others(all, State.FAILED, "; also failed: ")
            + others(all, State.NO_DATA, "; no data: ")
            + (worst.explanation().isEmpty() ? "" : "; " + worst.explanation());
    return List.of(ThresholdResultData.toBuilder(worst).explanation(explanation).build());
  }

  /** Lists the names after the worst that have a state. */
  private static String others(
      List<Map.Entry<String, ThresholdResult>> all, State state, String prefix) {
    List<String> names =
        all.stream()
            .skip(1)
            .filter(each -> each.getValue().state() == state)
            .map(each -> '"' + each.getKey() + '"')
            .toList();
    return names.isEmpty()
        ? ""
        : names.stream()
            .limit(MAX_NAMED)
            .collect(Collectors.joining(", ", prefix, names.size() > MAX_NAMED ? " and more" : ""));
  }
}
