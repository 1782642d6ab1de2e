package io.orcastrike.report.compare;

import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The times that the thresholds of a run name. The author cares about them, so they are compared
 * besides the figures that every run has.
 */
record LimitedTimes(RunReport run) {
  /** Returns the phases of a scenario that have a threshold. Other phases are too noisy. */
  List<Selector> phases(String scenario) {
    Stats within = run.measured().scenario(scenario);
    return inScenario(scenario)
        .flatMap(each -> each.step().stream())
        .distinct()
        .filter(name -> within.step(name).kind() == Stats.Kind.PHASE)
        .map(name -> Subjects.step(scenario, name))
        .toList();
  }

  /** Returns the usual percentiles of a part of a scenario, and those that have a threshold. */
  List<Double> percentiles(Selector key, List<Double> usual) {
    Stream<Double> limited =
        inScenario(key.scenario().orElseThrow())
            .filter(each -> each.step().equals(key.step()))
            .flatMap(each -> ((ThresholdResultData) each).successTimes().stream())
            .flatMap(times -> times.percentile().stream().boxed())
            .filter(percent -> percent < 100); // a maximum is a single value, and proves nothing
    return Stream.concat(usual.stream(), limited).distinct().sorted().toList();
  }

  /** Returns the lowest upper limit of each custom distribution that has one, by name. */
  Map<String, Double> distributions() {
    return run.thresholds().stream()
        .filter(each -> each.kind() == Threshold.Kind.DISTRIBUTION && each.during().isEmpty())
        .filter(each -> !each.comparison().isMinimum())
        .collect(
            Collectors.toMap(
                each -> each.subject().orElseThrow(),
                ThresholdResult::bound,
                Math::min,
                TreeMap::new));
  }

  private Stream<ThresholdResult> inScenario(String scenario) {
    return run.thresholds().stream()
        .filter(each -> each.kind() == Threshold.Kind.LATENCY && each.during().isEmpty())
        .filter(each -> each.scenario().map(scenario::equals).orElse(true))
        .flatMap(ThresholdResults::byRequest);
  }
}
