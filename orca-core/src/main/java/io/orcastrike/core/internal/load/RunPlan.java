package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Feeder;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A plan with a run's overrides applied.
 *
 * <p>Safe for use by many threads.
 */
public final class RunPlan {
  private static final double WARM_UP_RATE = 20;
  private static final Duration MIN_LEAD = Duration.ofMillis(400);

  private static final int SAMPLED_DUE_TIMES = 16;

  private final Plan plan;
  private final List<Schedule> schedules;

  private RunPlan(Plan plan, List<Schedule> schedules) {
    this.plan = plan;
    this.schedules = List.copyOf(schedules);
  }

  /**
   * Applies overrides to a plan.
   *
   * @param tests where feeders find their files
   * @throws IllegalArgumentException if there is no plan, a feeder's file is missing or wrong, or
   *     the overrides do not fit the plan
   * @throws io.orcastrike.api.InvalidPlanException if its thresholds do not
   */
  public static RunPlan of(@Nullable Plan plan, PlanOverrides overrides, ClassLoader tests) {
    if (plan == null) {
      throw new IllegalArgumentException("plan() returned null");
    }
    Plan overridden = overrides.of(plan);
    return new RunPlan(
        overridden,
        overridden.workloads().stream()
            .map(workload -> Schedule.of(workload, overrides, tests))
            .toList());
  }

  /** Returns the same plan in a run whose load is steered. */
  public RunPlan steered(List<LoadChange> changes) {
    return new RunPlan(
        plan, schedules.stream().map(schedule -> schedule.steered(changes)).toList());
  }

  /** Tells whether any workload has an arrival rate, which steering can change. */
  public boolean hasArrivals() {
    return schedules.stream().anyMatch(schedule -> schedule.profile() instanceof ArrivalRate);
  }

  /** Returns the plan with its overridden load and thresholds. */
  public Plan plan() {
    return plan;
  }

  /** Returns the schedules, in the order of the plan's workloads. */
  public List<Schedule> schedules() {
    return schedules;
  }

  /** Returns the names of the steps, checks and custom metrics that thresholds refer to. */
  public Set<String> thresholdNames() {
    return subjects(kind -> !isProbed(kind) && kind != Threshold.Kind.LEDGER);
  }

  /** Returns the names of the target's metrics and costs that thresholds check. */
  public Set<String> targetMetrics() {
    return subjects(RunPlan::isProbed);
  }

  private static boolean isProbed(Threshold.Kind kind) {
    return kind == Threshold.Kind.TARGET || kind == Threshold.Kind.COST;
  }

  private Set<String> subjects(Predicate<Threshold.Kind> selected) {
    return plan.thresholds().stream()
        .map(Threshold::metric)
        .filter(metric -> selected.test(metric.kind()))
        .flatMap(metric -> metric.subject().stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the first whole second in which no workload warms up. */
  public int measuredFrom() {
    long warmUp = latest(schedule -> schedule.profile().bounds().warmUp()).toNanos();
    return Math.toIntExact(Math.ceilDiv(warmUp, 1_000_000_000L));
  }

  /** Says which feeders have too few rows for their loads, as far as that is known beforehand. */
  public List<String> tooFewRows() {
    return schedules.stream().flatMap(schedule -> schedule.tooFewRows(false).stream()).toList();
  }

  /** Returns when the last load ends at the latest, excluding grace. */
  public Duration duration() {
    return latest(Schedule::duration);
  }

  /** Returns when the last iteration is cut at the latest. */
  public Duration durationWithGrace() {
    return latest(schedule -> schedule.duration().plusNanos(schedule.grace().deadline()));
  }

  /**
   * Returns what is left of the grace period; zero while only the last requests are awaited.
   *
   * @param stoppedAt when the run was stopped, if it was
   */
  public Duration graceLeft(Duration elapsed, Optional<Duration> stoppedAt) {
    Duration end = latest(schedule -> schedule.duration().plusNanos(schedule.grace().period()));
    if (stoppedAt.isPresent()) {
      Duration grace = latest(schedule -> Duration.ofNanos(schedule.grace().stopped(0).period()));
      end = Collections.min(List.of(end, stoppedAt.get().plus(grace)));
    }
    return Collections.max(List.of(end.minus(elapsed), Duration.ZERO));
  }

  private Duration latest(Function<Schedule, Duration> end) {
    return schedules.stream().map(end).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
  }

  /** Tells whether the initial rate is high enough to need an engine warm-up. */
  public boolean needsWarmUp() {
    return firstRate() >= WARM_UP_RATE;
  }

  /**
   * Returns the minimum lead time for the start; zero for low rates. A fresh process handles its
   * first messages slowly, and a drone that starts late catches up in a burst that slows the
   * target.
   */
  public Duration startLead() {
    return needsWarmUp() ? MIN_LEAD : Duration.ZERO;
  }

  /** Returns the highest total rate per second in the first seconds. Each user counts as one. */
  public double firstRate() {
    double highest = 0;
    for (int second = 0; second <= 5; second++) {
      double sum = 0;
      for (Schedule schedule : schedules) {
        sum += schedule.users() > 0 ? schedule.users() : schedule.target(second);
      }
      highest = Math.max(highest, sum);
    }
    return highest;
  }

  /** Returns the highest rate of all arrivals together at any time, per second, unsteered. */
  public double highestRate() {
    return RateCurve.highest(schedules.stream().flatMap(schedule -> schedule.curve()).toList());
  }

  /** Returns the sum of all workloads' peak users, even if the peaks do not coincide. */
  public int maxUsers() {
    return schedules.stream().mapToInt(Schedule::users).reduce(0, Math::addExact);
  }

  /**
   * Returns the plan as canonical lines: equal lines mean an equal run. They include due times in
   * whole nanoseconds, to reveal differences in arithmetic before the load starts.
   */
  public List<String> canonical() {
    List<String> lines = new ArrayList<>();
    lines.add("plan " + plan.name());
    plan.targets().forEach(target -> lines.add("target " + target));
    for (Schedule schedule : schedules) {
      Workload workload = schedule.workload();
      lines.add("load " + workload.name() + " " + ProfileText.of(schedule.profile()));
      for (Scenario scenario : workload.scenarios()) {
        lines.add("scenario " + scenario.name() + " weight " + scenario.weight());
        for (Feeder<?> feeder : scenario.feeders()) {
          String reach = feeder.isSameOnEveryDrone() ? " same on every drone " : " ";
          String order = feeder.order() + (feeder.isPerUser() ? " per user" : "");
          lines.add(feeder + " " + order + reach + schedule.feeders().digest(feeder));
        }
      }
      addDueTimes(lines, schedule);
    }
    for (Threshold threshold : plan.thresholds()) {
      lines.add("threshold " + threshold);
    }
    for (Plan.Verification each : plan.verifications()) {
      lines.add(
          "ledger " + each.ledger().name() + (each.ledger().usesUuids() ? " with UUIDs" : ""));
    }
    return lines;
  }

  private static void addDueTimes(List<String> lines, Schedule schedule) {
    OptionalLong planned = schedule.planned();
    lines.add("planned " + planned);
    if (planned.isPresent() && schedule.users() == 0) {
      long total = planned.getAsLong();
      for (int i = 0; i < SAMPLED_DUE_TIMES && i < total; i++) {
        long number = (long) ((total - 1) * (i / (SAMPLED_DUE_TIMES - 1.0)));
        lines.add("due " + number + " at " + schedule.arrivals().dueNanos(number));
      }
    }
  }
}
