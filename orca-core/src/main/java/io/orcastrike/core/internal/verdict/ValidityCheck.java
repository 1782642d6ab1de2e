package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Users;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.DelayHistory;
import io.orcastrike.core.internal.metrics.DroneAggregator;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks that the load was generated as planned. If not, the run cannot pass.
 *
 * @param maxLag delays of the drones up to this do not make the run invalid, but a fault has the
 *     figures of all delays
 */
record ValidityCheck(Measurements run, Duration maxLag) {
  /**
   * The share of the load that may be missing. Two iterations are tolerated in any case, unless a
   * shortage has left no others.
   */
  private static final double MAX_LOST = 0.01;

  private static final long FEW = 2;

  /** The share of their time that users may lose to lag, and that a drone may be frozen. */
  private static final double MAX_DELAYED = 0.1;

  /** Beyond this share of frozen time, healthy services fail even in the best case. */
  private static final double MAX_FROZEN = 0.9;

  /** Smaller delays occur on any machine. */
  private static final long NOTABLE_LAG_MICROS = 25_000;

  /** A busy machine delays a thread again and again, but seldom for so long. */
  private static final Duration SUSPENDED = Duration.ofSeconds(2);

  /** The minimum sample: one second of wake-ups. */
  private static final long MIN_WAKE_UPS = 100;

  /** Returns why the run is invalid; empty if it is valid. */
  List<Fault> faults() {
    List<Fault> faults = new ArrayList<>(lag().isEmpty() ? List.of() : allLag());
    boolean othersResolve = run.drones().stream().anyMatch(ValidityCheck::resolvesNames);
    for (int i = 0; i < run.drones().size(); i++) {
      addOfDrone(faults, run.drones().get(i), run.names().get(i), othersResolve);
    }
    return faults;
  }

  /** Returns the lag that would make the run invalid if none were ignored. */
  private List<Fault> allLag() {
    return new ValidityCheck(run, Duration.ZERO).lag();
  }

  /** Tells whether any lag, even one that the run ignores, is a notable part of the times. */
  boolean wasLate() {
    long lag =
        run.drones().stream()
            .flatMap(drone -> Stream.of(drone.lag(), drone.wakeUpLag()))
            .mapToLong(each -> each.percentile(99).orElse(0))
            .max()
            .orElse(0);
    boolean isNotable =
        run.measured().children().stream()
            .flatMapToLong(scenario -> scenario.timesMicros().percentile(95).stream())
            .anyMatch(p95 -> lag > Math.max(NOTABLE_LAG_MICROS, p95 / 10));
    return isNotable || !allLag().isEmpty();
  }

  private List<Fault> lag() {
    List<Fault> faults = new ArrayList<>(late().stream().toList());
    if (wakeUps().count() >= MIN_WAKE_UPS) {
      run.plan().schedules().forEach(workload -> addDelayed(faults, workload));
    }
    Optional<Fault.DroneFrozen> frozen = frozen();
    if (frozen.filter(it -> it.share() > MAX_FROZEN).isPresent()) {
      faults.add(new Fault.DronesTooBusy());
    }
    return faults.isEmpty() && frozen.isEmpty()
        ? faults
        : suspension().map(List::of).orElse(faults);
  }

  /** Reports drone lag that reduced the users' load without causing drops. */
  private void addDelayed(List<Fault> faults, Schedule workload) {
    boolean isClosed = workload.profile() instanceof Users;
    double share = Math.max(isClosed ? delayedShare(workload) : 0, run.lateShare(workload, maxLag));
    if (share > MAX_DELAYED) {
      faults.add(new Fault.UsersDelayed(workload.name(), share));
    }
  }

  /** Returns a fault for each workload that lost arrivals to Orca's default limit. */
  List<Fault> dropsAtDefaultLimit() {
    return run.plan().schedules().stream()
        .filter(each -> each.hasDefaultLimit() && run.totals(each).dropped().limit() > 0)
        .map(new ThresholdFaults(run)::ofDrops)
        .toList();
  }

  /** Returns the drones' lag if it explains why a workload's users fell short by a share. */
  Optional<Fault> explainShortfall(Schedule workload, double shortfall) {
    double all = new ValidityCheck(run, Duration.ZERO).lostShare(workload);
    return lostShare(workload) >= shortfall
        ? Optional.of(new Fault.UsersDelayed(workload.name(), all))
        : Optional.empty();
  }

  private double lostShare(Schedule workload) {
    return Math.max(delayedShare(workload), run.lateShare(workload, maxLag));
  }

  /** Finds the drone that came closest to its CPU limit, if any has one. */
  Optional<Fault> cpuLimit() {
    List<DroneHealth> health = run.drones().stream().map(DroneAggregator::worst).toList();
    return health.stream()
        .filter(each -> each.cpuLimit().isPresent())
        .max(Comparator.comparingDouble(DroneHealth::cpuShare))
        .map(
            busiest ->
                new Fault.CpuLimited(
                    run.names().get(health.indexOf(busiest)),
                    busiest.cpuShare(),
                    busiest.cpuLimit().orElseThrow()));
  }

  /** Finds the drone that was frozen longest, if that was too long. */
  Optional<Fault.DroneFrozen> frozen() {
    long limit = Math.max(DelayHistory.Delay.FROZEN_MICROS, maxLag.toNanos() / 1_000);
    // Otherwise a cold start would be most of a run whose users all left at once.
    double skipped =
        (run.uncut().end() - run.periods().end()) * 1e6 / DelayHistory.Delay.PROBE_MICROS;
    List<Fault.DroneFrozen> frozen = new ArrayList<>();
    for (int i = 0; i < run.drones().size(); i++) {
      Distribution wakeUpLag = run.drones().get(i).wakeUpLag();
      long late = wakeUpLag.countFrom(limit);
      if (late > MAX_DELAYED * (wakeUpLag.count() + skipped) && wakeUpLag.count() >= MIN_WAKE_UPS) {
        frozen.add(new Fault.DroneFrozen(run.names().get(i), (double) late / wakeUpLag.count()));
      }
    }
    return frozen.stream().max(Comparator.comparingDouble(Fault.DroneFrozen::share));
  }

  /** Returns the longest standstill of a drone that was suspended. */
  private Optional<Fault> suspension() {
    return run.drones().stream()
        .filter(ValidityCheck::wasSuspended)
        .map(each -> Durations.ofMicros(each.last().standstillMicros()))
        .max(Duration::compareTo)
        .map(Fault.DroneSuspended::new);
  }

  /** Tells whether one standstill of a drone's whole process is most of its frozen time. */
  private static boolean wasSuspended(DroneAggregator drone) {
    Distribution wakeUpLag = drone.wakeUpLag();
    long longest = drone.last().standstillMicros();
    long frozen = wakeUpLag.countFrom(DelayHistory.Delay.FROZEN_MICROS);
    return longest >= SUSPENDED.toNanos() / 1_000
        && 2 * longest >= frozen * DelayHistory.Delay.PROBE_MICROS
        && wakeUpLag.count() - frozen >= MIN_WAKE_UPS;
  }

  private Distribution wakeUps() {
    DistributionBuilder wakeUps = new DistributionBuilder();
    run.drones().forEach(drone -> wakeUps.add(drone.wakeUpLag()));
    return wakeUps.build();
  }

  private Optional<Fault> late() {
    long planned = run.whole().totals(_ -> true, false).planned();
    List<Long> byDrone = run.drones().stream().map(this::lost).toList();
    long lost = byDrone.stream().reduce(0L, Long::sum);
    if (!isTooMuch(lost, planned)) {
      return Optional.empty();
    }
    long most = Collections.max(byDrone);
    return Optional.of(
        new Fault.DronesLate(lost, planned, run.names().get(byDrone.indexOf(most)), most));
  }

  private static boolean isTooMuch(long lost, long planned) {
    return lost > Math.max(FEW, MAX_LOST * planned);
  }

  private void addOfDrone(
      List<Fault> faults, DroneAggregator drone, String name, boolean othersResolve) {
    long planned = drone.sums().totals(_ -> true, true).planned();
    for (Shortage shortage : Shortage.values()) {
      long times = drone.last().shortages().getOrDefault(shortage, 0L);
      boolean hasHitAll = times >= Math.max(1, planned);
      if ((hasHitAll || isTooMuch(times, planned))
          && (shortage != Shortage.NAME || othersResolve)) {
        faults.add(new Fault.DroneShortage(name, shortage.resource(), times));
      }
    }
  }

  /**
   * Tells whether a drone could resolve every host name. If no drone can, the test or the target is
   * at fault.
   */
  private static boolean resolvesNames(DroneAggregator drone) {
    return drone.last().shortages().getOrDefault(Shortage.NAME, 0L) == 0
        && drone.sums().totals(_ -> true, true).succeeded() > 0;
  }

  private long lost(DroneAggregator drone) {
    return GeneratorLag.lost(drone.sums().totals(_ -> true, false), maxLag);
  }

  /**
   * Estimates the share of the users' time that the drones' lag took. The estimate is capped both
   * by the share of late wake-ups and by the delay per step.
   */
  private double delayedShare(Schedule workload) {
    String name = workload.name();
    Predicate<SeriesKey> measured = key -> !key.warmUp() && key.workload().equals(name);
    long waits =
        Math.max(
            run.whole().count(measured.and(SeriesKey::isIteration)),
            run.whole().count(measured.and(SeriesKey::isRequestOrGroup)));
    double micros = run.uncut().userSeconds(workload) * 1e6;
    Distribution wakeUps = wakeUps();
    if (micros == 0 || wakeUps.percentile(99).orElse(0) <= maxLag.toNanos() / 1_000) {
      return 0;
    }
    double late = 1 - wakeUps.shareAtOrBelow(DelayHistory.Delay.PROMPT_MICROS).orElse(1);
    return Math.min(late, waits * wakeUps.mean().orElse(0) / micros);
  }
}
