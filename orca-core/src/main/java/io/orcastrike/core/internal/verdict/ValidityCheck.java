package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Users;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.DelayHistory;
import io.orcastrike.core.internal.metrics.DroneAggregator;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneHealth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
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

  /** How every message says that the drones were late. */
  static final String TOO_BUSY = "the machine that generated the load was too busy";

  static final String REMEDY = "give Orca more free CPU or more machines, or reduce the load";

  /** Returns why the run is invalid; empty if it is valid. */
  List<String> reasons() {
    List<DroneAggregator> drones = run.drones();
    List<String> reasons = new ArrayList<>();
    addLost(reasons);
    addShortages(reasons);
    for (int i = 0; i < drones.size(); i++) {
      long excess = drones.get(i).last().excess();
      if (excess > 0) {
        reasons.add(
            String.format(
                Locale.ROOT,
                "%s started %,d iterations early because it received a load change too late",
                run.names().get(i),
                excess));
      }
    }
    if (!addFrozen(reasons) && wakeUps().count() >= MIN_WAKE_UPS) {
      run.plan().schedules().forEach(workload -> addDelayed(reasons, workload));
    }
    return reasons;
  }

  /** Returns a reason for each workload that lost arrivals to Orca's default limit. */
  List<String> dropsAtDefaultLimit() {
    return run.plan().schedules().stream()
        .filter(each -> each.hasDefaultLimit() && run.totals(each).dropped().limit() > 0)
        .map(
            each ->
                String.format(
                    Locale.ROOT,
                    "%,d of %,d arrivals of workload \"%s\" were dropped at Orca's default limit of"
                        + " %,d in flight on a drone (%,d with those that pause); set"
                        + " maxInFlight(...), or add drones",
                    run.totals(each).dropped().limit(),
                    run.totals(each).planned(),
                    each.workload().name(),
                    Schedule.DEFAULT_LIMIT,
                    Schedule.DEFAULT_LIMIT_WITH_PAUSES))
        .toList();
  }

  /**
   * Tells whether the drones' lag can explain why a workload's users fell short of their iterations
   * by this share.
   */
  boolean explainsShortfall(Schedule workload, double share) {
    return Math.max(delayedShare(workload), run.lateShare(workload, maxLag)) >= share;
  }

  /** Names the CPU limit of the drone that came closest to its own, if any has one. */
  Optional<String> cpuLimit() {
    List<DroneHealth> health = run.drones().stream().map(DroneAggregator::worst).toList();
    return health.stream()
        .filter(each -> each.cpuLimit().isPresent())
        .max(Comparator.comparingDouble(DroneHealth::cpuShare))
        .map(
            busiest ->
                "%s used up to %s of its container's CPU limit of %s"
                    .formatted(
                        health.size() == 1 ? "Orca" : run.names().get(health.indexOf(busiest)),
                        Formats.percent(busiest.cpuShare()),
                        Formats.exact(busiest.cpuLimit().orElseThrow())));
  }

  /** Reports the drone that was frozen longest, and tells whether that was too long. */
  private boolean addFrozen(List<String> reasons) {
    long limit = Math.max(FROZEN.toNanos(), maxLag.toNanos()) / 1_000;
    int worst = 0;
    long frozen = 0;
    long all = 0;
    for (int i = 0; i < run.drones().size(); i++) {
      Distribution probe = run.drones().get(i).probe();
      long late = probe.countFrom(limit);
      if (late > frozen && late > MAX_DELAYED * probe.count() && probe.count() >= MIN_WAKE_UPS) {
        worst = i;
        frozen = late;
        all = probe.count();
      }
    }
    if (frozen > 0) {
      reasons.add(
          tooBusy(
              "%s stood still for %s of %s s"
                  .formatted(
                      run.drones().size() == 1 ? "Orca" : run.names().get(worst),
                      Formats.number(frozen * (DelayHistory.Delay.PROBE_MICROS / 1e6)),
                      Formats.number(all * (DelayHistory.Delay.PROBE_MICROS / 1e6)))));
    }
    return frozen > 0;
  }

  private static String tooBusy(String effect) {
    return "%s: %s; %s".formatted(TOO_BUSY, effect, REMEDY);
  }

  private Distribution wakeUps() {
    DistributionBuilder wakeUps = new DistributionBuilder();
    run.drones().forEach(drone -> wakeUps.add(drone.probe()));
    return wakeUps.build();
  }

  private void addLost(List<String> reasons) {
    List<DroneAggregator> drones = run.drones();
    long planned = run.whole().totals(workload -> true, false).planned();
    List<Long> byDrone = drones.stream().map(this::lost).toList();
    long lost = byDrone.stream().reduce(0L, Long::sum);
    if (isTooMuch(lost, planned)) {
      String worst = run.names().get(byDrone.indexOf(Collections.max(byDrone)));
      reasons.add(
          tooBusy(
              "%s of %s iterations never started%s"
                  .formatted(
                      Formats.count(lost),
                      Formats.count(planned),
                      drones.size() == 1 ? "" : ", most of them on " + worst)));
    }
  }

  private static boolean isTooMuch(long lost, long planned) {
    return lost > Math.max(FEW, MAX_LOST * planned);
  }

  private void addShortages(List<String> reasons) {
    List<DroneAggregator> drones = run.drones();
    for (int i = 0; i < drones.size(); i++) {
      DroneAggregator drone = drones.get(i);
      String name = run.names().get(i);
      long planned = drone.sums().totals(workload -> true, true).planned();
      drone
          .last()
          .shortages()
          .forEach(
              (shortage, times) -> {
                if (isTooMuch(times, planned)
                    && (shortage != Shortage.NAME || unresolved(drones) > 0)) {
                  reasons.add(shortage.describe(name, times));
                }
              });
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
  private void addDelayed(List<String> reasons, Schedule workload) {
    boolean isClosed = workload.profile() instanceof Users;
    double share = Math.max(isClosed ? delayedShare(workload) : 0, run.lateShare(workload, maxLag));
    if (share > MAX_DELAYED) {
      reasons.add(
          tooBusy(
              "the users of workload \"%s\" lost up to %s of their time waiting for it"
                  .formatted(workload.workload().name(), Formats.percent(share))));
    }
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
