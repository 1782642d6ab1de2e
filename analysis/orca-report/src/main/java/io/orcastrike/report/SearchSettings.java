package io.orcastrike.report;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Users;
import io.orcastrike.api.Workload;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.SteadyLoad;
import io.orcastrike.report.InvalidSearchException.Subject;
import io.orcastrike.report.capacity.LoadUnit;
import io.orcastrike.report.internal.capacity.CapacitySearch;
import io.orcastrike.report.internal.capacity.Journey;
import io.orcastrike.report.internal.capacity.TrialEvaluator;
import io.orcastrike.report.internal.capacity.TrialLength;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The settings of a capacity search, completed from the plan and checked against it. */
record SearchSettings(
    Plan plan,
    List<Threshold> thresholds,
    CapacitySearch search,
    Duration settle,
    Duration hold,
    Journey journey) {
  /** How far below the first rate the search may go. */
  private static final double MAX_DOWN = 64;

  static SearchSettings of(CapacityFinder.Builder asked, Plan plan) {
    List<Threshold> thresholds = thresholds(asked.thresholds, plan);
    CapacitySearch search = search(asked, thresholds, plan);
    try {
      SteadyLoad first = new SteadyLoad(search.from(), asked.settle, asked.hold);
      return new SearchSettings(
          plan, thresholds, search, first.settle(), first.hold(), Journey.BRIEF);
    } catch (IllegalArgumentException e) {
      throw new InvalidSearchException(Subject.DURATIONS, String.valueOf(e.getMessage()));
    }
  }

  private static List<Threshold> thresholds(List<Threshold> given, Plan plan) {
    // Trials skip the disruptions.
    List<Threshold> kept =
        (given.isEmpty() ? plan.thresholds() : given)
            .stream()
                .filter(each -> each.metric().kind() != Threshold.Kind.RECOVERY)
                .filter(each -> each.during().isEmpty())
                .toList();
    if (kept.isEmpty()) {
      throw new InvalidSearchException(
          Subject.THRESHOLDS,
          "no threshold to search for: "
              + (given.isEmpty() && plan.thresholds().isEmpty()
                  ? "the plan defines none"
                  : "a search skips disruptions, and with them their thresholds"));
    }
    for (Threshold threshold : kept) {
      if (threshold.from().isPositive() || threshold.until().isPresent()) {
        throw new InvalidSearchException(
            Subject.THRESHOLDS,
            ("\"%s\" applies to a part of the plan's load, which a trial replaces; give the"
                    + " search thresholds without from or until")
                .formatted(threshold));
      }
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
    return threshold.metric().kind() == Threshold.Kind.DISTRIBUTION
        ? Inspection.workloads(plan).stream()
            .flatMap(workload -> workload.scenarios().stream())
            .map(scenario -> scenario.name())
            .filter(threshold.metric().subject().orElseThrow()::equals)
            .findFirst()
        : Optional.empty();
  }

  private static CapacitySearch search(
      CapacityFinder.Builder asked, List<Threshold> thresholds, Plan plan) {
    Duration hold = asked.hold;
    double planned;
    try {
      planned = SteadyLoad.highest(plan);
    } catch (IllegalArgumentException e) {
      throw new InvalidSearchException(Subject.PLAN, String.valueOf(e.getMessage()));
    }
    double preferred = new TrialLength(hold, thresholds, Journey.BRIEF).minRate(plan);
    double begin = asked.from.orElse(Math.min(asked.to, Math.max(planned, preferred)));
    // Only a run shows how many requests an iteration makes.
    Journey longest = new Journey(Duration.ZERO, Double.POSITIVE_INFINITY);
    double enough = new TrialLength(hold, thresholds, longest).minRate(plan);
    if (begin < enough) {
      throw new InvalidSearchException(
          Subject.SAMPLES,
          "%s/s yields too few samples for the percentiles in %s; at least %s/s is required"
              .formatted(
                  Formats.number(begin),
                  Formats.argument(hold),
                  Formats.number(Math.ceil(enough))));
    }
    try {
      return new CapacitySearch(
          TrialEvaluator.unit(plan),
          begin,
          lowest(begin, preferred, plan),
          asked.to,
          asked.precision,
          asked.repeats,
          asked.maxTrials);
    } catch (IllegalArgumentException e) {
      throw new InvalidSearchException(Subject.RANGE, String.valueOf(e.getMessage()));
    }
  }

  private static double lowest(double from, double enough, Plan plan) {
    return TrialEvaluator.unit(plan) == LoadUnit.USERS
        ? SteadyLoad.varied(plan).size()
        : Math.min(from, Math.max(enough, from / MAX_DOWN));
  }

  /** Returns the settings for iterations that a run has shown to be like this. */
  SearchSettings with(Journey seen) {
    Journey known =
        seen.length().isPositive() || seen.requests() > journey.requests() ? seen : journey;
    double enough = new TrialLength(hold, thresholds, known).minRate(plan);
    CapacitySearch changed =
        new CapacitySearch(
            search.unit(),
            search.from(),
            lowest(search.from(), enough, plan),
            search.max(),
            search.precision(),
            search.repeats(),
            search.maxTrials());
    return new SearchSettings(plan, thresholds, changed, settle, hold, known);
  }

  TrialEvaluator evaluator() {
    return new TrialEvaluator(plan, journey);
  }

  /**
   * Says how long a load is measured or, once journeys are known to be long, a whole trial takes.
   */
  String trialTime() {

    if (journey.length().isZero()) {
      return "Each load is measured for %s.".formatted(Formats.duration(hold));
    }
    return "An iteration lasts %s. With that time for the load to build up, a trial takes %s."
        .formatted(
            Formats.duration(journey.length()),
            Formats.duration(settle.plus(journey.length()).plus(hold)));
  }

  /**
   * Returns what the answer leaves out, and what the trials may miss.
   *
   * @param mayPass false if no trial passed, so that none can have passed wrongly
   */
  List<String> warnings(boolean mayPass) {
    List<String> warnings = new ArrayList<>();
    if (search.unit() == LoadUnit.ARRIVALS_PER_SECOND) {
      if (mayPass) {
        overshoot().ifPresent(warnings::add);
      }
      for (Workload workload : Inspection.workloads(plan)) {
        if (workload.profile() instanceof Users users) {
          warnings.add(
              "only the arrival rate is searched: every trial also has the %s of workload \"%s\""
                  .formatted(Formats.plural(users.maxUsers(), "user"), workload.name()));
        }
      }
    } else if (mayPass
        && thresholds.stream().noneMatch(each -> each.metric() instanceof Metric.Latency)) {
      warnings.add(
          "no latency threshold: users wait for a slow target, so the search goes on until requests"
              + " fail; add a threshold such as p95 < 800 ms");
    }
    if (journey.isCutOff()) {
      warnings.add(
          "users were cut off before their iteration ended, so trials may miss its later steps;"
              + " unless they loop forever, set grace(...) to the length of an iteration");
    }
    return List.copyOf(warnings);
  }

  private Optional<String> overshoot() {
    double overshoot = new TrialLength(hold, thresholds, journey).overshoot();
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
