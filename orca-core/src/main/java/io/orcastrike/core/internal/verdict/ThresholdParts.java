package io.orcastrike.core.internal.verdict;

import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toMap;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.ThresholdResult;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The scenarios and steps that have a threshold on latency of their own. Findings concentrate on
 * the parts whose threshold failed.
 *
 * <p>Immutable.
 */
public final class ThresholdParts {
  /**
   * Each part costs memory for every second. Any further threshold is treated as one on the whole
   * run.
   */
  private static final int MAX_PARTS = 20;

  private final Set<Selector> parts = new HashSet<>();

  /** Takes a plan's thresholds. */
  public ThresholdParts(List<Threshold> thresholds) {
    for (Threshold threshold : thresholds) {
      if (threshold.metric() instanceof Metric.Latency latency && parts.size() < MAX_PARTS) {
        Selector part =
            new Selector(
                Inspection.selector(latency).scenario(), Inspection.selector(latency).step());
        if (!part.equals(Selector.ALL)) {
          parts.add(part);
        }
      }
    }
  }

  /** Returns the times of each part's requests that ended in a second, in microseconds. */
  public Map<Selector, Distribution> times(Second second) {
    return parts.stream().collect(toMap(part -> part, part -> second.counts().times(series(part))));
  }

  private static Predicate<SeriesKey> series(Selector part) {
    return key ->
        Selection.matches(part, key)
            && key.kind() != SeriesKey.Kind.UNTIMED
            && !(key.isNamed() && key.step().equals(key.parent()));
  }

  /**
   * Returns the parts in which a threshold on time or throughput failed. {@link Selector#ALL}
   * stands for any other such threshold.
   */
  public Set<Selector> failed(List<ThresholdResult> results) {
    return results.stream()
        .filter(
            each ->
                each.state() == ThresholdResult.State.FAILED
                    && Inspection.measuresSpeed(each.kind()))
        .map(this::part)
        .collect(toCollection(LinkedHashSet::new));
  }

  private Selector part(ThresholdResult result) {
    Selector part =
        new Selector(result.scenario(), result.step().filter(any -> result.requests().isEmpty()));
    return result.kind() == Threshold.Kind.LATENCY && parts.contains(part) ? part : Selector.ALL;
  }
}
