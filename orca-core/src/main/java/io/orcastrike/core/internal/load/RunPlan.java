package io.orcastrike.core.internal.load;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Inspection.PlannedDisruption;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Workload;
import io.orcastrike.api.internal.LeakNames;
import io.orcastrike.core.internal.load.Schedule.Timing;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.period.ExcusedPeriods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A plan with a run's overrides applied.
 *
 * <p>Safe for use by many threads.
 */
public final class RunPlan {
  private static final double WARM_UP_RATE = 20;
  private static final Duration MIN_LEAD = Duration.ofMillis(400);

  /** More than a leader takes to start a workload after another, even if a drone was lost. */
  private static final Duration MAX_NOTICE = Duration.ofMinutes(1);

  private final PlanPart part;
  private final Plan plan;
  private final List<Schedule> schedules;
  private final Map<String, Schedule> byName = new HashMap<>();
  private final boolean waits;
  private final List<PlannedDisruption> disruptions;
  private final ExcusedPeriods excused;

  /** With those that apply during a disruption, which {@link #plan} lacks. */
  private final List<Threshold> thresholds;

  private RunPlan(
      PlanPart part,
      Plan plan,
      List<Threshold> thresholds,
      List<Schedule> schedules,
      List<PlannedDisruption> disruptions,
      ExcusedPeriods excused) {
    this.part = part;
    this.plan = plan;
    this.thresholds = thresholds;
    this.schedules = List.copyOf(schedules);
    this.waits = schedules.stream().anyMatch(Schedule::waits);
    schedules.forEach(each -> byName.put(each.name(), each));
    this.disruptions = disruptions;
    this.excused = excused;
  }

  private static ExcusedPeriods excused(Plan plan, List<PlannedDisruption> disruptions) {
    return new ExcusedPeriods(disruptions.stream().map(it -> span(plan, it)).toList());
  }

  private static ExcusedPeriods.Span span(Plan plan, PlannedDisruption disruption) {
    Duration until =
        disruption.start().plus(Inspection.limit(Inspection.recovery(plan, disruption)));
    return new ExcusedPeriods.Span((int) disruption.start().toSeconds(), (int) until.toSeconds());
  }

  /**
   * Applies overrides to a plan, assuming that {@code setUp} will make enough rows.
   *
   * @param tests where feeders find their files
   * @throws IllegalArgumentException if there is no plan, a feeder's file is missing or wrong, or
   *     the overrides do not fit the plan
   * @throws io.orcastrike.api.InvalidPlanException if its thresholds do not
   */
  public static RunPlan of(@Nullable Plan plan, PlanOverrides overrides, ClassLoader tests) {
    PlanPart part = new PlanPart(plan, overrides.settings().get(Setting.ONLY));
    Inspection.check(overrides.of(part));
    return of(part, overrides, tests, SetUpRows.assumed(part.whole()));
  }

  /**
   * Applies overrides that a leader has accepted, to a plan whose rows from {@code setUp} are
   * known. The rules for plans are not applied again, since the leader may be of an earlier
   * release.
   */
  public static RunPlan of(
      @Nullable Plan plan, PlanOverrides overrides, ClassLoader tests, SetUpRows made) {
    return of(new PlanPart(plan, overrides.settings().get(Setting.ONLY)), overrides, tests, made);
  }

  private static RunPlan of(
      PlanPart part, PlanOverrides overrides, ClassLoader tests, SetUpRows made) {
    Optional<String> refusal = overrides.settings().refusal();
    if (refusal.isPresent()) {
      throw new IllegalArgumentException(refusal.get());
    }
    Plan overridden = overrides.of(part);
    List<Schedule> schedules = new ArrayList<>();
    long users = 0;
    Map<Feeder<?>, Long> taken = new HashMap<>();
    for (Workload workload : Inspection.workloads(overridden)) {
      schedules.add(
          Schedule.of(workload, overrides, users, feeder -> made.rows(feeder, tests), taken));
      users += schedules.getLast().users();
    }
    List<Threshold> all = overridden.thresholds();
    List<Threshold> usual = all.stream().filter(each -> each.during().isEmpty()).toList();
    List<PlannedDisruption> disruptions = Inspection.disruptions(overridden);
    return new RunPlan(
            part,
            usual.equals(all) ? overridden : part.with(Inspection.workloads(overridden), usual),
            all,
            schedules,
            disruptions,
            excused(overridden, disruptions))
        .with(Map.of());
  }

  /**
   * Returns the same plan with the starts that the leader has announced during the run.
   *
   * @param finished by workload, from when others may follow it, in nanoseconds from T0
   */
  public RunPlan with(Map<String, Long> finished) {
    return new RunPlan(
        part,
        plan,
        thresholds,
        schedules.stream().map(each -> each.with(timing(each, finished))).toList(),
        disruptions,
        excused);
  }

  /** Returns the plan for a leader that runs only its first disruptions. Drones do not notice. */
  public RunPlan withDisruptions(int first) {
    if (first >= disruptions.size()) {
      return this;
    }
    List<PlannedDisruption> kept = disruptions.subList(0, first);
    return new RunPlan(part, plan, thresholds, schedules, kept, excused(plan, kept));
  }

  /**
   * Returns the plan as the thresholds that apply during a disruption see it: the roles are
   * reversed, and all time outside their period is excused.
   */
  public RunPlan during(ExcusedPeriods.Span period) {
    ExcusedPeriods rest = ExcusedPeriods.around(period);
    return new RunPlan(part, plan, thresholds, schedules, disruptions, rest);
  }

  /** Returns the disruptions that the run does not skip, the earliest first. */
  public List<PlannedDisruption> disruptions() {
    return disruptions;
  }

  /** Returns the excused periods of the {@link #disruptions}. */
  public ExcusedPeriods excused() {
    return excused;
  }

  private Timing timing(Schedule schedule, Map<String, Long> finished) {
    Workload workload = schedule.workload();
    long from = 0;
    boolean waits = false;
    if (workload.after().isPresent()) {
      Schedule before = schedule(workload.after().get());
      long began = timing(before, finished).start();
      Long announced = finished.get(workload.after().get());
      waits = announced == null;
      // One that is too late for the run finishes without having started, so its followers are too.
      from =
          announced == null
              ? began + before.workload().profile().duration().toNanos()
              : Math.max(began, announced);
    }
    return new Timing(
        from + workload.delay().toNanos(),
        waits,
        finished.getOrDefault(workload.name(), Schedule.UNBOUNDED));
  }

  /** Returns the schedule of a workload of the plan. */
  public Schedule schedule(String workload) {
    return Objects.requireNonNull(byName.get(workload), workload);
  }

  /** Returns the workloads that wait for one to finish. */
  public List<Schedule> followers(Schedule of) {
    Optional<String> name = Optional.of(of.name());
    return schedules.stream().filter(each -> each.workload().after().equals(name)).toList();
  }

  /** Tells whether any workload still waits for another. */
  public boolean waits() {
    return waits;
  }

  /** Tells whether any workload has an arrival rate. */
  public boolean hasArrivals() {
    return schedules.stream().anyMatch(Schedule::hasArrivals);
  }

  /**
   * Returns the plan with its overridden load and thresholds. It lacks those that apply {@linkplain
   * Threshold#during during} a disruption, so that no rule takes one for a limit on the whole run.
   */
  public Plan plan() {
    return plan;
  }

  /** Returns all thresholds, with those that apply during a disruption. */
  public List<Threshold> thresholds() {
    return thresholds;
  }

  /**
   * Rejects a threshold whose whole period is excused, and so can have no data.
   *
   * @throws IllegalArgumentException if there is one
   */
  public void requireJudgedPeriods() {
    for (Threshold each : thresholds) {
      long from = each.from().toSeconds();
      long until = each.until().map(Duration::toSeconds).orElse(Long.MAX_VALUE);
      boolean isNeverExcused =
          each.metric().subject().filter(LeakNames.METRICS::contains).isPresent();
      if (excused.firstOutside(from) >= until && !isNeverExcused) {
        String name = disruptions.get(excused.indexOf(from, until)).name();
        throw new IllegalArgumentException(
            ("threshold %s: its period lies within the excused period of \"%s\"; to judge that"
                    + " period, replace from and until with during(\"%2$s\")")
                .formatted(each, name));
      }
    }
  }

  /** Returns the part of the test's plan that was selected. */
  public PlanPart part() {
    return part;
  }

  /** Returns the schedules, in the order of the plan's workloads. */
  public List<Schedule> schedules() {
    return schedules;
  }

  /**
   * Returns the names of the steps, checks and custom metrics that thresholds refer to, including
   * the default on leaks.
   */
  public Set<String> thresholdNames() {
    Set<String> planned = subjects(kind -> !isProbed(kind) && kind != Threshold.Kind.LEDGER);
    return Stream.concat(planned.stream(), LeakNames.METRICS.stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the names of the target's metrics and costs that thresholds check. */
  public Set<String> targetMetrics() {
    return subjects(RunPlan::isProbed);
  }

  private static boolean isProbed(Threshold.Kind kind) {
    return kind == Threshold.Kind.TARGET || kind == Threshold.Kind.COST;
  }

  private Set<String> subjects(Predicate<Threshold.Kind> selected) {
    return thresholds.stream()
        .map(Threshold::metric)
        .filter(metric -> selected.test(metric.kind()))
        .flatMap(metric -> metric.subject().stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the first whole second after the warm-up of the workloads that start first. */
  public int measuredFrom() {
    long first = schedules.stream().mapToLong(Schedule::start).min().orElse(0);
    long warmUp =
        schedules.stream()
            .filter(schedule -> schedule.start() == first)
            .mapToLong(Schedule::warmUpEnd)
            .max()
            .orElse(0);
    return Math.toIntExact(Math.ceilDiv(warmUp, 1_000_000_000L));
  }

  /** Returns how many rows a feeder has, or 0 if no workload that runs declares it. */
  public int rowCount(Feeder<?> feeder) {
    return schedules.stream().mapToInt(each -> each.feeders().size(feeder)).max().orElse(0);
  }

  /** Says which feeders have too few rows for their loads, as far as that is known beforehand. */
  public List<String> tooFewRows() {
    return schedules.stream().flatMap(schedule -> schedule.tooFewRows().stream()).toList();
  }

  /** Returns when the last load ends at the latest, excluding grace. */
  public Duration duration() {
    return latest(Schedule::end);
  }

  /** Returns when the last iteration is cut at the latest. */
  public Duration durationWithGrace() {
    return latest(schedule -> schedule.end() + schedule.grace().deadline());
  }

  /**
   * Returns a time by which the last iteration has been cut, however late each waiting workload can
   * still start: after its predecessor's grace period, and the leader's notice.
   */
  public Duration latestEnd() {
    return schedules.stream()
        .filter(Schedule::waits)
        .map(follower -> schedule(follower.workload().after().orElseThrow()))
        .map(before -> MAX_NOTICE.plusNanos(before.grace().deadline()))
        .reduce(durationWithGrace(), Duration::plus);
  }

  /**
   * Returns what is left of the grace period; zero while only the last requests are awaited.
   *
   * @param stoppedAt when the run was stopped, if it was
   */
  public Duration graceLeft(Duration elapsed, Optional<Duration> stoppedAt) {
    Duration end = latest(schedule -> schedule.end() + schedule.grace().period());
    if (stoppedAt.isPresent()) {
      Duration grace = latest(schedule -> schedule.grace().stopped(0).period());
      end = Collections.min(List.of(end, stoppedAt.get().plus(grace)));
    }
    return Collections.max(List.of(end.minus(elapsed), Duration.ZERO));
  }

  private Duration latest(ToLongFunction<Schedule> nanos) {
    return Duration.ofNanos(schedules.stream().mapToLong(nanos).max().orElse(0));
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

  /** Returns the highest total rate in the workloads' first seconds. Each user counts as one. */
  public double firstRate() {
    double highest = 0;
    for (int second = 0; second <= 5; second++) {
      double sum = 0;
      for (Schedule schedule : schedules) {
        sum += schedule.users() > 0 ? schedule.users() : schedule.ownTarget(second);
      }
      highest = Math.max(highest, sum);
    }
    return highest;
  }

  /**
   * Returns the highest rate of all arrivals together at any time, per second. Workloads in turn
   * may peak at any time, though not while those before them run.
   */
  public double highestRate() {
    List<RateCurve> timed = new ArrayList<>();
    double inTurn = 0;
    for (Schedule schedule : schedules) {
      if (schedule.workload().after().isPresent()) {
        continue;
      }
      if (followers(schedule).isEmpty()) {
        schedule.curve().forEach(curve -> timed.add(curve.delayed(schedule.start() / 1e9)));
      } else {
        inTurn += highestRate(schedule);
      }
    }
    return RateCurve.highest(timed) + inTurn;
  }

  private double highestRate(Schedule first) {
    return Math.max(
        RateCurve.highest(first.curve().toList()),
        followers(first).stream().mapToDouble(this::highestRate).sum());
  }

  /** Returns the sum of all workloads' peak users, even if the peaks do not coincide. */
  public int maxUsers() {
    return schedules.stream().mapToInt(Schedule::users).reduce(0, Math::addExact);
  }

  /**
   * Returns the plan as canonical lines: equal values mean an equal run. They include due times in
   * whole nanoseconds, to reveal differences in arithmetic before the load starts.
   */
  public List<PlanLine> canonical() {
    return PlanLines.of(plan, thresholds, schedules);
  }
}
