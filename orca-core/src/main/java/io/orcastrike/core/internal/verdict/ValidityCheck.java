package io.orcastrike.core.internal.verdict;

import static io.orcastrike.result.internal.FaultData.fault;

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
import io.orcastrike.result.Fault.Kind;
import io.orcastrike.result.GeneratorDelay;
import io.orcastrike.result.Stats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks that the load was generated as planned. If not, the run is invalid whatever its threshold
 * results.
 *
 * @param maxLag delays of the drones up to this are ignored
 */
record ValidityCheck(Measurements run, Duration maxLag) {
  /** The share of the load that may be missing. Two iterations are always tolerated. */
  private static final double MAX_LOST = 0.01;

  private static final long FEW = 2;

  /**
   * A run is invalid if a drone was frozen for more than this share of it, or if users lost more
   * than this share of their time to lag.
   */
  private static final double MAX_DELAYED = 0.1;

  /** A drone whose threads wake up later than this is frozen, not just busy. */
  private static final Duration FROZEN = Duration.ofMillis(100);

  /** The minimum sample: one second of wake-ups. */
  private static final long MIN_WAKE_UPS = 100;

  /** A 99th percentile of the drones' delays up to this is normal on an idle machine. */
  private static final Duration NORMAL_DELAY = Duration.ofMillis(5);

  private static final long MAX_SILENT_MICROS = 10_000;

  /** Returns why the run is invalid; empty if it is valid. */
  List<Fault> faults() {
    List<Fault> faults = new ArrayList<>(late().stream().toList());
    boolean othersResolve = unresolved(run.drones()) > 0;
    for (int i = 0; i < run.drones().size(); i++) {
      addOfDrone(faults, run.drones().get(i), run.names().get(i), othersResolve);
    }
    Optional<Fault> frozen = frozen();
    frozen.ifPresent(faults::add);
    if (frozen.isEmpty() && wakeUps().count() >= MIN_WAKE_UPS) {
      run.plan().schedules().forEach(workload -> addDelayed(faults, workload));
    }
    return faults;
  }

  /** Returns a fault for each workload that lost arrivals to Orca's default limit. */
  List<Fault> dropsAtDefaultLimit() {
    return run.plan().schedules().stream()
        .filter(each -> each.hasDefaultLimit() && run.totals(each).dropped().limit() > 0)
        .map(new Causes(run)::ofDrops)
        .toList();
  }

  /** Finds the first scenario in whose p95 the drones' delay may be over 10 ms and a tenth. */
  Optional<Fault> inflatedTimes(GeneratorDelay delay) {
    if (delay.isWithin(maxLag) || delay.isWithin(NORMAL_DELAY)) {
      return Optional.empty();
    }
    for (Stats scenario : run.measured().children()) {
      long p95 = scenario.timesMicros().percentile(95).orElse(0);
      long own =
          Math.min(
              p95 - scenario.timesMicros().min().orElse(0), Durations.micros(delay.percentile(95)));
      if (own > MAX_SILENT_MICROS && own > p95 / 10) {
        return Optional.of(
            fault(Kind.TIMES_INFLATED)
                .scenario(scenario.name())
                .time(Durations.ofMicros(own))
                .build());
      }
    }
    return Optional.empty();
  }

  /** Returns the drones' lag if it explains why a workload's users fell short by a share. */
  Optional<Fault> explainShortfall(Schedule workload, double shortfall) {
    double share = Math.max(delayedShare(workload), run.lateShare(workload, maxLag));
    return share >= shortfall ? Optional.of(delayed(workload, share)) : Optional.empty();
  }

  /** Finds the drone that came closest to its CPU limit, if any has one. */
  Optional<Fault> cpuLimit() {
    List<DroneHealth> health = run.drones().stream().map(DroneAggregator::worst).toList();
    return health.stream()
        .filter(each -> each.cpuLimit().isPresent())
        .max(Comparator.comparingDouble(DroneHealth::cpuShare))
        .map(
            busiest ->
                fault(Kind.CPU_LIMITED)
                    .subject(run.names().get(health.indexOf(busiest)))
                    .share(busiest.cpuShare())
                    .build());
  }

  /** Finds the drone that was frozen longest, if that was too long. */
  private Optional<Fault> frozen() {
    long limit = Math.max(FROZEN.toNanos(), maxLag.toNanos()) / 1_000;
    List<Fault> frozen = new ArrayList<>();
    for (int i = 0; i < run.drones().size(); i++) {
      Distribution wakeUpLag = run.drones().get(i).wakeUpLag();
      long late = wakeUpLag.countFrom(limit);
      if (late > MAX_DELAYED * wakeUpLag.count() && wakeUpLag.count() >= MIN_WAKE_UPS) {
        Duration time = Durations.ofMicros(late * DelayHistory.Delay.PROBE_MICROS);
        frozen.add(
            fault(Kind.DRONE_FROZEN)
                .subject(run.names().get(i))
                .time(time)
                .share((double) late / wakeUpLag.count())
                .build());
      }
    }
    return frozen.stream().max(Comparator.comparing(each -> each.time().orElseThrow()));
  }

  private Distribution wakeUps() {
    DistributionBuilder wakeUps = new DistributionBuilder();
    run.drones().forEach(drone -> wakeUps.add(drone.wakeUpLag()));
    return wakeUps.build();
  }

  private Optional<Fault> late() {
    long planned = run.whole().totals(workload -> true, false).planned();
    List<Long> byDrone = run.drones().stream().map(this::lost).toList();
    long lost = byDrone.stream().reduce(0L, Long::sum);
    if (!isTooMuch(lost, planned)) {
      return Optional.empty();
    }
    long most = Collections.max(byDrone);
    return Optional.of(
        fault(Kind.DRONES_LATE, lost, planned)
            .subject(run.names().get(byDrone.indexOf(most)))
            .part(most)
            .build());
  }

  private static boolean isTooMuch(long lost, long planned) {
    return lost > Math.max(FEW, MAX_LOST * planned);
  }

  private void addOfDrone(
      List<Fault> faults, DroneAggregator drone, String name, boolean othersResolve) {
    long planned = drone.sums().totals(workload -> true, true).planned();
    for (Shortage shortage : Shortage.values()) {
      long times = drone.last().shortages().getOrDefault(shortage, 0L);
      if (isTooMuch(times, planned) && (shortage != Shortage.NAME || othersResolve)) {
        faults.add(
            fault(Kind.DRONE_SHORTAGE)
                .subject(name)
                .count(times)
                .names(List.of(shortage.name()))
                .build());
      }
    }
    if (drone.last().excess() > 0) {
      faults.add(fault(Kind.STARTED_EARLY).subject(name).count(drone.last().excess()).build());
    }
  }

  /**
   * Counts iterations that failed on a host name that another drone could resolve. If no drone can,
   * the test or the target is at fault.
   */
  static long unresolved(List<DroneAggregator> drones) {
    long unresolved = 0;
    boolean isKnown = false;
    for (DroneAggregator drone : drones) {
      long times = drone.last().shortages().getOrDefault(Shortage.NAME, 0L);
      unresolved += times;
      isKnown |= times == 0 && drone.sums().totals(workload -> true, true).succeeded() > 0;
    }
    return isKnown ? unresolved : 0;
  }

  private long lost(DroneAggregator drone) {
    return GeneratorLag.lost(drone.sums().totals(workload -> true, false), maxLag);
  }

  /** Reports drone lag that reduced the users' load without causing drops. */
  private void addDelayed(List<Fault> faults, Schedule workload) {
    boolean isClosed = workload.profile() instanceof Users;
    double share = Math.max(isClosed ? delayedShare(workload) : 0, run.lateShare(workload, maxLag));
    if (share > MAX_DELAYED) {
      faults.add(delayed(workload, share));
    }
  }

  private static Fault delayed(Schedule workload, double share) {
    return fault(Kind.USERS_DELAYED).workload(workload.workload().name()).share(share).build();
  }

  /**
   * Estimates the share of the users' time that the drones' lag took. The estimate is capped both
   * by the share of late wake-ups and by the delay per step.
   */
  private double delayedShare(Schedule workload) {
    String name = workload.workload().name();
    Predicate<SeriesKey> measured = key -> !key.warmUp() && key.workload().equals(name);
    long waits =
        Math.max(
            run.whole().count(measured.and(SeriesKey::isIteration)),
            run.whole().count(measured.and(SeriesKey::isRequestOrGroup)));
    double micros = run.periods().userSeconds(workload) * 1e6;
    Distribution wakeUps = wakeUps();
    if (micros == 0 || wakeUps.percentile(99).orElse(0) <= maxLag.toNanos() / 1_000) {
      return 0;
    }
    double late = 1 - wakeUps.shareAtOrBelow(DelayHistory.Delay.PROMPT_MICROS).orElse(1);
    return Math.min(late, waits * wakeUps.mean().orElse(0) / micros);
  }
}
