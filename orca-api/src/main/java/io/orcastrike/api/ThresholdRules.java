package io.orcastrike.api;

import static io.orcastrike.api.internal.Formats.exact;

import io.orcastrike.api.Inspection.PlannedDisruption;
import io.orcastrike.api.internal.Formats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Validates a threshold against its plan. */
record ThresholdRules(Threshold threshold, Plan plan, Mistakes mistakes) {
  void check() {
    checkMetric();
    checkLimit();
    if (threshold.isByCount() && threshold.metric().kind() != Threshold.Kind.LATENCY) {
      mistakes.add("byCount applies only to limits on response times");
    } else if (!threshold.metric().kind().has(Threshold.Trait.WINDOWS)) {
      checkWholeRun();
    }
    double bound = threshold.bound();
    mistakes.rule(Double.isFinite(bound), "limit must be finite, was " + bound);
    threshold.over().ifPresent(window -> mistakes.checkSeconds("window", window, 1));
    checkPeriod();
    threshold.during().ifPresent(this::checkDuring);
  }

  private void checkDuring(String disruption) {
    checkDisruption(disruption);
    mistakes.rule(
        threshold.from().isZero() && threshold.until().isEmpty(),
        "during cannot be combined with from or until");
  }

  private void checkDisruption(String name) {
    List<String> known = plan.parts().disruptions().stream().map(PlannedDisruption::name).toList();
    mistakes.rule(
        known.contains(name), "unknown disruption \"%s\"; the plan has %s".formatted(name, known));
  }

  /** A period may end after the load, since requests do. */
  private void checkPeriod() {
    Duration from = threshold.from();
    mistakes.checkSeconds("from", from, 0);
    threshold
        .until()
        .ifPresent(until -> mistakes.checkSeconds("until", until, from.toSeconds() + 1));
    Duration run = plan.duration();
    mistakes.rule(
        from.compareTo(run) < 0 || !run.isPositive(),
        "from must be before the end of the load (%s), was %s"
            .formatted(Formats.duration(run), Formats.duration(from)));
  }

  /** Checks what the metric refers to. */
  private void checkMetric() {
    Metric metric = threshold.metric();
    metric.statistic().ifPresent(this::checkStatistic);
    Inspection.selector(metric).scenario().ifPresent(this::checkScenario);
    metric.subject().ifPresent(this::checkSubject);
    Inspection.exempted(metric).forEach(name -> mistakes.checkName("step", name));
  }

  private void checkLimit() {
    switch (threshold.metric().kind()) {
      case LATENCY -> checkNotNegative("a duration");
      case THROUGHPUT -> checkNotNegative("a rate");
      case DROPPED,
          INTERRUPTED,
          FAILED_TIME,
          STALLED_TIME,
          ERROR_RATE,
          LOST_CONNECTIONS,
          REDIRECTED,
          CHECK_RATE,
          SHARE ->
          checkShare();
      case COUNT, LEDGER -> checkNotNegative("a count");
      case COST -> checkNotNegative("a cost");
      case RECOVERY -> mistakes.checkSeconds("limit", Inspection.limit(threshold), 1);
      case SLOWDOWN -> checkBound(threshold.bound() > 1, "slowdown limit must be > 1");
      case COUNTER, DISTRIBUTION, TARGET, FINAL_CHECK -> {}
    }
  }

  private void checkSubject(String name) {
    switch (threshold.metric().kind()) {
      case LATENCY, THROUGHPUT, COUNT, ERROR_RATE, REDIRECTED -> mistakes.checkName("step", name);
      case CHECK_RATE -> mistakes.checkName("check", name);
      case DISTRIBUTION -> mistakes.checkName("distribution", name);
      case COUNTER, COST -> mistakes.checkName("counter", name);
      case LEDGER ->
          mistakes.rule(
              plan.ledgers().contains(name),
              "unknown ledger \"%s\"; the plan verifies %s".formatted(name, plan.ledgers()));
      case RECOVERY -> checkDisruption(name);
      case DROPPED -> checkWorkload(name);
      case FAILED_TIME -> checkUsers(name, "failedTime", "errorRate");
      case STALLED_TIME -> checkUsers(name, "stalledTime", "a percentile");
      case SHARE, TARGET -> mistakes.checkName("metric", name);
      case SLOWDOWN, INTERRUPTED, LOST_CONNECTIONS, FINAL_CHECK -> {} // they take no name
    }
  }

  private void checkUsers(String workload, String metric, String substitute) {
    checkWorkload(workload);
    mistakes.rule(
        !hasArrivals(workload),
        "%s needs a workload with users; use %s for an arrival rate".formatted(metric, substitute));
  }

  private boolean hasArrivals(String name) {
    return plan.workloads().stream()
        .anyMatch(
            workload -> workload.name().equals(name) && workload.profile() instanceof ArrivalRate);
  }

  private void checkWorkload(String name) {
    List<String> known = plan.workloads().stream().map(Workload::name).toList();
    mistakes.rule(
        known.contains(name), "unknown workload \"%s\"; expected one of %s".formatted(name, known));
  }

  private void checkWholeRun() {
    mistakes.rule(
        threshold.isOfWholeRun(),
        "%s applies to the whole run; remove from, until, during, over and abort"
            .formatted(threshold.metric()));
  }

  private void checkStatistic(Statistic statistic) {
    if (statistic instanceof Statistic.Percentile(double percent)) {
      mistakes.rule(
          percent > 0 && percent <= 100,
          "percentile must be greater than 0 and at most 100, was " + exact(percent));
      if (percent >= 0.5 && percent < 1) {
        mistakes.add(
            "a percentile is given in percent, was %s; write %s for p%2$s"
                .formatted(exact(percent), exact(percent * 100)));
      }
    }
  }

  private void checkShare() {
    checkNotNegative("a ratio");
    double bound = threshold.bound();
    switch (threshold.comparison()) {
      case BELOW -> checkShare(bound < 1, "upper limit of a ratio must be < 1", "below", "atMost");
      case ABOVE -> checkShare(bound < 1, "lower limit of a ratio must be < 1", "above", "atLeast");
      case AT_MOST -> checkShare(bound <= 1, "limit of a ratio must be <= 1", "atMost", "atMost");
      case AT_LEAST ->
          checkShare(bound <= 1, "limit of a ratio must be <= 1", "atLeast", "atLeast");
    }
  }

  /**
   * Rejects a share that is too high, and offers what its author may have meant.
   *
   * @param method the method that made the threshold
   * @param inclusive its counterpart that passes at the bound
   */
  private void checkShare(boolean condition, String rule, String method, String inclusive) {
    double bound = threshold.bound();
    if (condition || !Double.isFinite(bound)) {
      return;
    }
    List<String> offers = new ArrayList<>();
    if (bound < 100) {
      offers.add("%s(%s) for %s%%".formatted(method, exact(bound / 100), exact(bound)));
    }
    if (bound == 1 || bound == 100) {
      offers.add(inclusive + "(1) for 100%");
    }
    String advice = offers.isEmpty() ? "" : "; write " + String.join(", or ", offers);
    mistakes.add(rule + ", was " + exact(bound) + advice);
  }

  /** Rejects a bound that a non-negative metric would always pass or always fail. */
  private void checkNotNegative(String what) {
    switch (threshold.comparison()) {
      case BELOW -> checkBound(threshold.bound() > 0, "upper limit of " + what + " must be > 0");
      case ABOVE -> checkBound(threshold.bound() >= 0, "lower limit of " + what + " must be >= 0");
      case AT_MOST, AT_LEAST ->
          checkBound(threshold.bound() >= 0, "limit of " + what + " must be >= 0");
    }
  }

  private void checkBound(boolean condition, String rule) {
    double bound = threshold.bound();
    mistakes.rule(condition || !Double.isFinite(bound), rule + ", was " + exact(bound));
  }

  private void checkScenario(String scenario) {
    Set<String> known =
        plan.workloads().stream()
            .flatMap(workload -> workload.scenarios().stream())
            .map(WeightedScenario::name)
            .collect(Collectors.toCollection(TreeSet::new));
    mistakes.rule(
        known.contains(scenario),
        "unknown scenario \"%s\"; expected one of %s".formatted(scenario, known));
  }
}
