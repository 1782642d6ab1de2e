package io.orcastrike.core.internal.verdict;

import static java.util.stream.Collectors.toMap;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.probe.LoadSlotData;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.spi.Analysis;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Divides the load into parts: the scenarios and steps that have a threshold on latency of their
 * own, and the requests of each name. Findings concentrate on the parts whose threshold failed.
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

  /**
   * The scenarios that have a threshold on each request, so that their names are parts of their
   * own.
   */
  private final Set<String> scenarios = new HashSet<>();

  /** The expressions of the thresholds that exempt steps, and so never stand for all requests. */
  private final Set<String> exempting = new HashSet<>();

  /** Takes a plan's thresholds. */
  public ThresholdParts(List<Threshold> thresholds) {
    for (Threshold threshold : thresholds) {
      if (!Inspection.exempted(threshold.metric()).isEmpty()) {
        exempting.add(threshold.toString());
      }
      if (threshold.metric() instanceof Metric.Latency latency && parts.size() < MAX_PARTS) {
        Selector part =
            new Selector(
                Inspection.selector(latency).scenario(), Inspection.selector(latency).step());
        if (Inspection.selector(latency).scope() == Selector.Scope.EACH_REQUEST) {
          part.scenario().ifPresent(scenarios::add);
        }
        if (!part.equals(Selector.ALL)) {
          parts.add(part);
        }
      }
    }
  }

  /** Returns the times of each part's requests that ended in a second, in microseconds. */
  public Map<Selector, Distribution> times(Second second) {
    Set<Selector> all = new HashSet<>(parts);
    second
        .measured()
        .requests()
        .forEach(each -> all.add(Selection.request(Optional.empty(), each.name())));
    for (String scenario : scenarios) {
      second
          .measured()
          .scenario(scenario)
          .requests()
          .forEach(each -> all.add(Selection.request(Optional.of(scenario), each.name())));
    }
    return all.stream().collect(toMap(part -> part, part -> times(second.counts(), part)));
  }

  private static Distribution times(MetricsAggregator counts, Selector part) {
    return part.step()
        .map(step -> counts.times(step, series(part)))
        .orElseGet(() -> counts.times(series(part)));
  }

  private static Predicate<SeriesKey> series(Selector part) {
    return key ->
        Selection.matches(part, key)
            && key.kind() != SeriesKey.Kind.UNTIMED
            && !(key.isNamed() && key.step().equals(key.parent()));
  }

  /**
   * Returns the parts that failed with their limits, as {@link Analysis.Run#failed} defines them.
   */
  public Map<Selector, Double> failed(List<ThresholdResult> results) {
    Map<Selector, Double> limits = new LinkedHashMap<>();
    for (ThresholdResult result : failures(results)) {
      List<ThresholdResult> requests = failures(result.requests());
      if (result.kind() != Threshold.Kind.LATENCY) {
        limits.putIfAbsent(Selector.ALL, Double.POSITIVE_INFINITY);
      } else if (requests.size() > LoadSlotData.MAX_NAMES
          && !exempting.contains(result.expression())) {
        limits.merge(Selector.ALL, limit(result), Math::min);
      } else if (requests.isEmpty()) {
        limits.merge(ownPart(result).orElse(Selector.ALL), limit(result), Math::min);
      } else {
        for (ThresholdResult request : requests) {
          Selector part =
              ownPart(request)
                  .orElse(
                      Selection.request(
                          request.scenario().filter(scenarios::contains),
                          request.step().orElseThrow()));
          limits.merge(part, limit(request), Math::min);
        }
      }
    }
    return limits;
  }

  private static List<ThresholdResult> failures(List<ThresholdResult> results) {
    return results.stream()
        .filter(
            each ->
                each.state() == ThresholdResult.State.FAILED
                    || each.state() == ThresholdResult.State.UNDECIDED)
        .filter(each -> Inspection.measuresSpeed(each.kind()))
        .toList();
  }

  /** A threshold on whole iterations does not say how long a request may take. */
  private static double limit(ThresholdResult result) {
    return result.ofIterations()
        ? Double.POSITIVE_INFINITY
        : Durations.seconds(result.boundTime().orElseThrow());
  }

  private Optional<Selector> ownPart(ThresholdResult result) {
    return Optional.of(new Selector(result.scenario(), result.step())).filter(parts::contains);
  }
}
