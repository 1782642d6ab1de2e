package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.client.Traffic;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.result.Remark;
import io.orcastrike.result.Stats;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The names that a test has recorded. If a threshold refers to an unknown name, its explanation
 * lists them.
 *
 * <p>Used by one thread at a time.
 */
public final class RecordedNames {
  private static final int MAX_SHOWN = 20;

  private final Map<String, Set<String>> stepsByScenario = new HashMap<>();
  private final Set<String> phases = new HashSet<>();
  private final Set<String> checks = new HashSet<>();
  private final Set<String> counters = new HashSet<>();
  private final Set<String> shares = new HashSet<>();
  private final Set<String> distributions = new HashSet<>();

  /** Returns the names of a run. */
  static RecordedNames of(MetricsAggregator run) {
    RecordedNames names = new RecordedNames();
    run.counts().stream()
        .map(SeriesCount::key)
        .filter(key -> !key.step().isEmpty())
        .forEach(key -> names.addStep(key.scenario(), key.step(), !key.isRequestOrGroup()));
    run.checks().forEach(check -> names.checks.add(check.name()));
    names.counters.addAll(run.counters().keySet());
    run.distributions().forEach((name, values) -> names.addValues(name, values.isShare()));
    return names;
  }

  /** Adds the names of a single iteration. */
  public void add(String scenario, List<IterationEvent> events) {
    for (IterationEvent event : events) {
      switch (event) {
        case IterationEvent.Step step -> addStep(scenario, step.name(), step.phase());
        case IterationEvent.Check check -> checks.add(check.name());
        case IterationEvent.Count count -> counters.add(count.name());
        case IterationEvent.Value value -> addValues(value.name(), value.isShare());
        default -> {}
      }
    }
  }

  private void addValues(String name, boolean isShare) {
    distributions.add(name);
    if (isShare) {
      shares.add(name);
    }
  }

  private void addStep(String scenario, String step, boolean isPhase) {
    stepsByScenario.computeIfAbsent(scenario, _ -> new HashSet<>()).add(step);
    if (isPhase) {
      phases.add(step);
    }
  }

  /** Tells whether a scenario has recorded a step. */
  public boolean hasSteps(String scenario) {
    return stepsByScenario.containsKey(scenario);
  }

  /** Returns a remark if the name that a metric refers to was not recorded. */
  public Optional<Remark> unknown(Metric metric) {
    return metric
        .subject()
        .flatMap(
            name ->
                switch (metric.kind()) {
                  case LATENCY, ERROR_RATE, THROUGHPUT, COUNT, REDIRECTED ->
                      unknown(name, steps(Inspection.selector(metric)));
                  case CHECK_RATE -> unknown(name, checks);
                  case SHARE -> unknown(name, shares);
                  case DISTRIBUTION -> unknown(name, distributions);
                  case COUNTER ->
                      mayBeTypo(name) || isMisspelled(metric)
                          ? unknown(name, counters)
                          : Optional.empty();
                  case DROPPED, FAILED_TIME, STALLED_TIME, LEDGER, RECOVERY ->
                      Optional.empty(); // named in the plan
                  case TARGET, COST -> Optional.empty(); // recorded by probes
                  case SLOWDOWN, INTERRUPTED, LOST_CONNECTIONS, FINAL_CHECK -> Optional.empty();
                });
  }

  /**
   * Tells whether nothing has the name of a count or a counter, although a name that differs only
   * in case or spaces was recorded.
   */
  boolean isMisspelled(Metric metric) {
    Collection<String> recorded =
        metric.kind() == Threshold.Kind.COUNTER ? counters : steps(Inspection.selector(metric));
    return metric
        .subject()
        .filter(name -> !recorded.contains(name))
        .filter(name -> recorded.stream().anyMatch(other -> areAlike(name, other)))
        .isPresent();
  }

  private static boolean areAlike(String one, String other) {
    return one.replaceAll("\\h", "").equalsIgnoreCase(other.replaceAll("\\h", ""));
  }

  /**
   * Returns a warning for each name that a threshold exempts, but no step has. There is none if the
   * step could be in an omitted scenario, or among the merged names.
   */
  public List<Fault> unknownExemptions(RunPlan plan) {
    return plan.thresholds().stream()
        .map(Threshold::metric)
        .filter(metric -> !plan.part().mayLack(metric))
        .flatMap(
            metric -> {
              List<String> steps = steps(Inspection.selector(metric));
              return Inspection.exempted(metric).stream()
                  .filter(name -> !steps.contains(name) && !steps.contains(Stats.OTHER));
            })
        .distinct()
        .<Fault>map(Fault.UnknownExemption::new)
        .toList();
  }

  /**
   * Tells whether a counter that was never recorded may be misspelled. A healthy run may never
   * increment a counter of errors, so that is suspected only if the test recorded other counters.
   * Orca's own traffic counters are ignored, since the test does not record them.
   */
  private boolean mayBeTypo(String counter) {
    return !Traffic.includes(counter) && !counters.stream().allMatch(Traffic::includes);
  }

  private List<String> steps(Selector of) {
    return stepsByScenario.entrySet().stream()
        .filter(each -> of.covers(each.getKey()))
        .flatMap(each -> each.getValue().stream())
        .toList();
  }

  private Optional<Remark> unknown(String name, Collection<String> recorded) {
    if (recorded.contains(name)) {
      return Optional.empty();
    }
    // Phases come last, since they would crowd out the steps.
    List<String> others =
        recorded.stream()
            .distinct()
            .sorted(
                Comparator.comparing((String other) -> !areAlike(name, other))
                    .thenComparing(other -> phases.contains(other))
                    .thenComparing(Comparator.naturalOrder()))
            .toList();
    List<String> shown = others.stream().limit(MAX_SHOWN).toList();
    return Optional.of(new Remark.UnknownName(shown, others.size() - shown.size(), hasSteps(name)));
  }
}
