package io.orcastrike.core.internal.verdict;

import static java.util.stream.Collectors.joining;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.client.Traffic;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.result.SeriesKey;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The names that a test has recorded. They explain a threshold on a name that it has not.
 *
 * <p>Used by one thread at a time.
 */
public final class RecordedNames {
  private static final int MAX_SHOWN = 20;
  private static final String NO_UNIT = "; for the scenario's time, give the limit in ms or s";

  private final Map<String, Set<String>> stepsByScenario = new HashMap<>();
  private final Set<String> phases = new HashSet<>();
  private final Set<String> checks = new HashSet<>();
  private final Set<String> counters = new HashSet<>();
  private final Set<String> distributions = new HashSet<>();

  /** Returns the names of a run. */
  static RecordedNames of(MetricsAggregator run) {
    RecordedNames names = new RecordedNames();
    run.counts().stream()
        .map(SeriesCount::key)
        .filter(key -> key.isRequestOrGroup() || key.kind() == SeriesKey.Kind.PHASE)
        .forEach(key -> names.addStep(key.scenario(), key.step(), !key.isRequestOrGroup()));
    run.checks().forEach(check -> names.checks.add(check.name()));
    names.counters.addAll(run.counters().keySet());
    names.distributions.addAll(run.distributionNames());
    return names;
  }

  /** Adds the names of a single iteration. */
  public void add(String scenario, List<IterationEvent> events) {
    for (IterationEvent event : events) {
      switch (event) {
        case IterationEvent.Step step -> addStep(scenario, step.name(), step.phase());
        case IterationEvent.Check check -> checks.add(check.name());
        case IterationEvent.Count count -> counters.add(count.name());
        case IterationEvent.Value value -> distributions.add(value.name());
        default -> {}
      }
    }
  }

  private void addStep(String scenario, String step, boolean isPhase) {
    stepsByScenario.computeIfAbsent(scenario, first -> new HashSet<>()).add(step);
    if (isPhase) {
      phases.add(step);
    }
  }

  /** Returns a warning if a scenario has recorded no step. */
  public Optional<String> withoutSteps(String scenario) {
    return stepsByScenario.containsKey(scenario)
        ? Optional.empty()
        : Optional.of(
            "scenario \"%s\" recorded no step; send a request, or wrap the work in step(...)"
                .formatted(scenario));
  }

  /** Says so if the name that a metric refers to was not recorded, and lists those that were. */
  public Optional<String> missing(Metric metric) {
    return switch (metric) {
      case Metric.Latency latency -> missing(latency.of());
      case Metric.ErrorRate rate -> missing(rate.of());
      case Metric.Throughput throughput -> missing(throughput.of());
      case Metric.CheckRate rate -> missing("check", rate.check(), checks);
      case Metric.Distribution values ->
          missing("distribution", values.name(), distributions)
              .map(text -> stepsByScenario.containsKey(values.name()) ? text + NO_UNIT : text);
      case Metric.Counter counter when mayBeTypo(counter.name()) ->
          missing("counter", counter.name(), counters);
      default -> Optional.empty();
    };
  }

  /**
   * A counter of errors is best never counted, so only another name suggests a typo. Those of
   * traffic do not: every run with HTTP has them, and no single iteration.
   */
  private boolean mayBeTypo(String counter) {
    return !Traffic.includes(counter) && !counters.stream().allMatch(Traffic::includes);
  }

  private Optional<String> missing(Selector of) {
    List<String> steps =
        stepsByScenario.entrySet().stream()
            .filter(each -> of.covers(each.getKey()))
            .flatMap(each -> each.getValue().stream())
            .toList();
    return of.step().flatMap(step -> missing("step", step, steps));
  }

  private Optional<String> missing(String kind, String name, Collection<String> recorded) {
    if (recorded.contains(name)) {
      return Optional.empty();
    }
    // Phases come last, since they would crowd out the steps.
    List<String> others =
        recorded.stream()
            .distinct()
            .sorted(
                Comparator.comparing((String other) -> phases.contains(other))
                    .thenComparing(Comparator.naturalOrder()))
            .toList();
    String listed =
        others.stream().limit(MAX_SHOWN).map(other -> '"' + other + '"').collect(joining(", "));
    return Optional.of(
        "%s \"%s\" was not recorded (%ss: %s%s)"
            .formatted(
                kind,
                name,
                kind,
                others.isEmpty() ? "none" : listed,
                others.size() > MAX_SHOWN ? " and more" : ""));
  }
}
