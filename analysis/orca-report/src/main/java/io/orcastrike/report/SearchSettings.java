package io.orcastrike.report;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Workload;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.config.SteadyLoad;
import io.orcastrike.report.InvalidSearchException.Subject;
import io.orcastrike.report.capacity.CapacitySearch;
import io.orcastrike.report.internal.capacity.TrialLength;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The settings of a capacity search, completed from the plan and checked against it. */
record SearchSettings(
    Plan plan, List<Threshold> thresholds, CapacitySearch search, Duration settle, Duration hold) {
  /** How far below the first rate the search may go. */
  private static final double MAX_DOWN = 64;

  static SearchSettings of(CapacityFinder.Builder asked, Plan plan) {
    List<Threshold> thresholds = thresholds(asked.thresholds, plan);
    CapacitySearch search = search(asked, thresholds, plan);
    try {
      SteadyLoad first = new SteadyLoad(search.from(), asked.settle, asked.hold);
      return new SearchSettings(plan, thresholds, search, first.settle(), first.hold());
    } catch (IllegalArgumentException e) {
      throw new InvalidSearchException(Subject.DURATIONS, String.valueOf(e.getMessage()));
    }
  }

  private static List<Threshold> thresholds(List<Threshold> given, Plan plan) {
    List<Threshold> kept = given.isEmpty() ? plan.thresholds() : given;
    if (kept.isEmpty()) {
      throw new InvalidSearchException(
          Subject.THRESHOLDS, "no threshold to search for: the plan defines none");
    }
    for (Threshold threshold : kept) {
      Optional<String> scenario = takenForDistribution(threshold, plan);
      if (scenario.isPresent()) {
        throw new InvalidSearchException(
            Subject.THRESHOLDS,
            "a time limit for scenario \"%s\" must have a unit, was \"%s\""
                .formatted(scenario.get(), threshold));
      }
    }
    return kept;
  }

  private static Optional<String> takenForDistribution(Threshold threshold, Plan plan) {
    return threshold.metric() instanceof Metric.Distribution distribution
        ? plan.workloads().stream()
            .flatMap(workload -> workload.scenarios().stream())
            .map(scenario -> scenario.name())
            .filter(distribution.name()::equals)
            .findFirst()
        : Optional.empty();
  }

  private static CapacitySearch search(
      CapacityFinder.Builder asked, List<Threshold> thresholds, Plan plan) {
    double planned = SteadyLoad.highest(plan);
    if (planned == 0) {
      throw new InvalidSearchException(
          Subject.PLAN,
          ("plan \"%s\" has no workload with an arrival rate; a fixed number of users has no rate"
                  + " to search for")
              .formatted(plan.name()));
    }
    double enough = new TrialLength(asked.hold, thresholds).minRate(plan);
    double begin = asked.from.orElse(Math.min(asked.to, Math.max(planned, enough)));
    if (begin < enough) {
      throw new InvalidSearchException(
          Subject.SAMPLES,
          "%s/s yields too few samples for the percentiles in %s; at least %s/s is required"
              .formatted(
                  Formats.number(begin),
                  Formats.argument(asked.hold),
                  Formats.number(Math.ceil(enough))));
    }
    try {
      double min = Math.max(enough, begin / MAX_DOWN);
      return new CapacitySearch(
          begin, min, asked.to, asked.precision, asked.repeats, asked.maxTrials);
    } catch (IllegalArgumentException e) {
      throw new InvalidSearchException(Subject.RANGE, String.valueOf(e.getMessage()));
    }
  }

  /** Returns the names of the workloads whose rate is searched. */
  Set<String> arrivals() {
    return plan.workloads().stream()
        .filter(workload -> workload.profile() instanceof ArrivalRate)
        .map(Workload::name)
        .collect(Collectors.toSet());
  }

  /** Returns a warning if the trials may miss an overload. */
  Optional<String> warning() {
    double overshoot = new TrialLength(hold, thresholds).overshoot();
    if (overshoot <= search.precision()) {
      return Optional.empty();
    }
    return Optional.of(
        Double.isInfinite(overshoot)
            ? "no latency threshold: a slow target is detected only when it falls behind or"
                + " requests fail"
            : "in %s a rate %s above the target's capacity may still pass; hold each rate for %s to detect this"
                .formatted(
                    Formats.argument(hold),
                    Formats.percent(overshoot),
                    Formats.argument(
                        Duration.ofSeconds(
                            (long) Math.ceil(hold.toSeconds() * overshoot / search.precision())))));
  }
}
