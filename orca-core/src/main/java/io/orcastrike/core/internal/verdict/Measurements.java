package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.load.Partition;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.Departures;
import io.orcastrike.core.internal.metrics.DroneAggregator;
import io.orcastrike.core.internal.metrics.IndexedStats;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.PauseSums;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.probe.TargetHistory;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Stats;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What is known of a run, at its end or while it is in progress.
 *
 * @param figures those that the report shows
 * @param whole the sum of all drones, warm-up included
 * @param drones what each drone has sent
 * @param names the drones' names, in the same order
 * @param target what the probes have measured
 * @param costs what an iteration has cost the target
 * @param cutShort the {@linkplain IdleWorkloads idle workloads} whose end the run did not wait for
 * @param seeksLeaks whether a drone had a client that looks for leaks; known once the run has ended
 */
public record Measurements(
    LoadPeriods periods,
    IndexedStats figures,
    MetricsAggregator whole,
    List<DroneAggregator> drones,
    List<String> names,
    TargetHistory target,
    List<CostResult> costs,
    List<String> cutShort,
    boolean seeksLeaks) {
  /**
   * A window or a default needs this many bad cases to fail, so that one unlucky request cannot
   * fail it.
   */
  static final long MIN_CASES = 3;

  /** Returns the plan with the starts that are known by now. */
  public RunPlan plan() {
    return periods.plan();
  }

  /** Returns the periods that the run would have had if no workload had been cut short. */
  LoadPeriods uncut() {
    return new LoadPeriods(
        plan(),
        name ->
            cutShort.contains(name)
                ? Double.POSITIVE_INFINITY
                : periods.stopped().applyAsDouble(name));
  }

  /** Returns the figures that the report shows. */
  public Stats measured() {
    return figures.run();
  }

  /** Returns the figures that a metric looks at. */
  Stats select(Selector of) {
    return figures.select(of);
  }

  /** Returns the iterations of a workload after its warm-up. */
  public IterationTotals totals(Schedule workload) {
    return whole.totals(workload.name()::equals, false);
  }

  /** Returns the pauses of each drone, by workload. */
  List<Map<String, PauseSums>> pauses() {
    return drones.stream().map(drone -> drone.last().pauses()).toList();
  }

  /** Returns the users of a workload who left for good; empty if none did. */
  Optional<Fault.UsersLeft> usersLeft(Schedule workload) {
    String name = workload.name();
    return drones.stream()
        .flatMap(drone -> Stream.ofNullable(drone.last().departures().get(name)))
        .reduce(Departures::plus)
        .map(all -> new Fault.UsersLeft(name, all.users(), workload.users(), all.reason()));
  }

  /** Tells whether all the users that some drone has of a workload left for good. */
  boolean hasDesertedDrone(Schedule workload) {
    for (int i = 0; i < drones.size(); i++) {
      Departures left = drones.get(i).last().departures().get(workload.name());
      if (left != null && left.users() >= workload.share(new Partition(i, drones.size())).users()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the share of its users' time that a workload lost because pauses ended late. */
  double lateShare(Schedule workload, Duration maxLag) {
    return Math.min(1, lateShare(workload, pauses(), maxLag, () -> uncut().userSeconds(workload)));
  }

  /**
   * Returns how many iterations the measured load should have started. For paced users, that is one
   * iteration for each user and pacing interval.
   */
  public double planned(Schedule workload) {
    double due = (double) totals(workload).planned();
    if (workload.pacing() == 0) {
      return due;
    }
    double paced = periods.userSeconds(workload) * 1e9 / workload.pacing();
    if (!workload.hasLastNumber()) {
      return paced;
    }
    // This load ends when its fixed iterations or its rows run out. So allow one iteration less for
    // each user, and allow for a ramp-up, in which only half of the users run on average.
    long rampUp = workload.profile() instanceof Iterations fixed ? fixed.rampUp().toNanos() : 0;
    return Math.max(due, paced - workload.users() * (1 + rampUp / 2.0 / workload.pacing()));
  }

  /**
   * Returns the share of their time that a workload's users lost because pauses ended late.
   * Arrivals lose nothing, since the next one starts on time.
   *
   * @param pauses of each drone, by workload
   */
  static double lateShare(
      Schedule workload,
      List<Map<String, PauseSums>> pauses,
      Duration maxLag,
      DoubleSupplier userSeconds) {
    String name = workload.name();
    double late =
        pauses.stream()
            .mapToDouble(drone -> drone.getOrDefault(name, PauseSums.NONE).lateSeconds(maxLag))
            .sum();
    return late == 0 || workload.hasArrivals() ? 0 : late / userSeconds.getAsDouble();
  }

  /**
   * Returns how many bad cases a default needs: three, or fewer if it ended with fewer iterations.
   */
  long minCases(Metric metric) {
    String subject = metric.subject().orElse("");
    Predicate<SeriesKey> covered =
        switch (metric.kind()) {
          case DROPPED, FAILED_TIME -> key -> key.workload().equals(subject);
          case CHECK_RATE -> key -> whole.check(key.scenario(), subject).isPresent();
          default -> key -> Inspection.selector(metric).covers(key.scenario());
        };
    long iterations = whole.count("", key -> key.isIteration() && covered.test(key));
    List<String> workloads =
        Selection.names(Selection.workloads(plan(), Inspection.selector(metric)));
    IterationTotals all = whole.totals(workloads::contains, true);
    return iterations == 0 || all.ended() < all.started()
        ? MIN_CASES
        : Math.min(MIN_CASES, iterations);
  }

  /**
   * Returns a check's counts without its failures on requests that failed too. There cannot be more
   * of those than failed requests: a test may have caught the exception of a requirement.
   */
  CheckResult withoutFailedRequests(String name) {
    CheckResult check = whole.check(name);
    long failed =
        check.failed() - Math.min(check.failedWithRequest().orElseThrow(), measured().failed());
    return new CheckResult("", name, check.passed(), failed, 0);
  }

  /** Returns a place in the test. A name that is empty stands for all. */
  Fault.Place place(String scenario, String step) {
    List<Stats> scenarios = measured().children();
    boolean isShared =
        !step.isEmpty()
            && scenarios.size() > 1
            && scenarios.stream().filter(each -> each.step(step).count() > 0).count() > 1;
    return new Fault.Place(scenario, step, isShared);
  }

  /** Tells whether a workload made requests or ended iterations in its warm-up. */
  boolean hadWarmUp(String workload) {
    Schedule schedule = plan().schedule(workload);
    if (!plan().disruptions().isEmpty() && schedule.warmUpEnd() == schedule.start()) {
      return false; // what an excused period has is recorded as a warm-up too
    }
    return whole.count(
            key ->
                key.warmUp()
                    && (key.isRequest() || key.isIteration())
                    && key.workload().equals(workload))
        > 0;
  }

  /** Tells whether the load of any workload rises or falls after its warm-up. */
  boolean hasRamps() {
    return plan().schedules().stream()
        .filter(each -> periods.seconds(each) > 0)
        .anyMatch(
            each ->
                Math.abs(periods.meanTarget(each) - each.targetAt(LoadPeriods.start(each))) > 1e-6);
  }
}
