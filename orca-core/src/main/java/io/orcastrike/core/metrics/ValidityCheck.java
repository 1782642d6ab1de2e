package io.orcastrike.core.metrics;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Users;
import io.orcastrike.api.Workload;
import io.orcastrike.core.recorder.MetricsRecorder;
import io.orcastrike.report.Distribution;
import io.orcastrike.report.GeneratorDelay;
import io.orcastrike.report.SeriesKey;
import io.orcastrike.report.SeriesStats;
import io.orcastrike.report.Totals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Checks that the load was generated as planned. If not, the run is invalid whatever its threshold
 * results.
 *
 * @param plan the run's plan
 * @param maxLag the p99 lag up to which a drone counts as on time
 */
record ValidityCheck(Plan plan, Duration maxLag) {
  /** The share of the load that may be missing. Two iterations are always tolerated. */
  private static final double MAX_LOST = 0.01;

  private static final long FEW = 2;

  /** The share of its users' time that a drone's lag may take. */
  private static final double MAX_DELAYED = 0.1;

  /** Later arrivals are dropped, so allowing more lag than this also allows those drops. */
  private static final Duration CATCH_UP = Duration.ofSeconds(1);

  /** A wake-up delay up to this is normal on any machine. */
  private static final long PROMPT_MICROS = 1_000;

  /** The minimum sample: one second of wake-ups. */
  private static final long MIN_WAKE_UPS = 100;

  private static final String REMEDY =
      "; give the drones more processor time, add drones, or plan less load";

  private static final double BUSY_CPU = 0.9;
  private static final double BUSY_GC = 0.1;

  /**
   * Returns why the run is invalid; empty if it is valid.
   *
   * @param names of the drones
   * @param drones what each has sent, in the same order
   */
  List<String> reasons(MetricsAggregator whole, List<String> names, List<DroneAggregator> drones) {
    List<String> reasons = new ArrayList<>();
    if (!excusesDrops(maxLag)) {
      addLost(reasons, whole, names, drones);
    }
    addShortages(reasons, names, drones);
    for (int i = 0; i < drones.size(); i++) {
      long excess = drones.get(i).last().excess();
      if (excess > 0) {
        reasons.add(
            String.format(
                Locale.ROOT,
                "%s began %,d iterations before they were due: it learned too late of a change of"
                    + " the load",
                names.get(i),
                excess));
      }
    }
    GeneratorDelay delay = whole.generatorDelay();
    if (delay.wakeUps().count() >= MIN_WAKE_UPS && !delay.isWithin(maxLag)) {
      for (Workload workload : plan.workloads()) {
        if (isClosed(workload.profile())) {
          addDelayed(reasons, workload.name(), whole, delay.wakeUps());
        }
      }
    }
    return reasons;
  }

  /** Tells whether drops caused by drone lag are ignored. */
  static boolean excusesDrops(Duration maxLag) {
    return maxLag.compareTo(CATCH_UP) > 0;
  }

  private static void addLost(
      List<String> reasons,
      MetricsAggregator whole,
      List<String> names,
      List<DroneAggregator> drones) {
    long planned = whole.totals(workload -> true, false).planned();
    long lost = 0;
    long max = -1;
    int worst = 0;
    for (int i = 0; i < drones.size(); i++) {
      long its = lost(drones.get(i));
      lost += its;
      if (its > max) {
        max = its;
        worst = i;
      }
    }
    if (isTooMuch(lost, planned)) {
      reasons.add(
          String.format(
                  Locale.ROOT,
                  "the load was not made: the drones could not keep up and dropped %,d of %,d"
                      + " iterations, %s most",
                  lost,
                  planned,
                  names.get(worst))
              + String.format(
                  Locale.ROOT,
                  " (processor up to %.0f %%, gc up to %.0f %%)",
                  drones.get(worst).worst().cpuShare() * 100,
                  drones.get(worst).worst().gcShare() * 100)
              + REMEDY);
    }
  }

  private static boolean isTooMuch(long lost, long planned) {
    return lost > Math.max(FEW, MAX_LOST * planned);
  }

  private static void addShortages(
      List<String> reasons, List<String> names, List<DroneAggregator> drones) {
    for (int i = 0; i < drones.size(); i++) {
      DroneAggregator drone = drones.get(i);
      String name = names.get(i);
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

  private static long lost(DroneAggregator drone) {
    Totals.Dropped dropped = drone.sums().totals(workload -> true, false).dropped();
    return dropped.generator() + dropped.late();
  }

  /** Tells whether this is a closed workload, where the target's speed determines the load. */
  private static boolean isClosed(LoadProfile profile) {
    return profile instanceof Users users && users.pacing().isZero();
  }

  /**
   * Reports drone lag that reduced the users' load without causing drops. The estimate is capped
   * both by the share of late wake-ups and by the delay per step.
   */
  private static void addDelayed(
      List<String> reasons, String workload, MetricsAggregator whole, Distribution wakeUps) {
    long iterations = 0;
    long steps = 0;
    double micros = 0;
    for (SeriesStats series :
        whole.series(key -> !key.warmUp() && key.workload().equals(workload) && !key.isPart())) {
      if (series.key().isIteration()) {
        iterations += series.count();
        micros += series.service().mean() * series.count() + series.pausedMicros();
      } else if (!series.key().step().equals(SeriesKey.WAITING)) {
        steps += series.count();
      }
    }
    double late = 1 - wakeUps.shareAtOrBelow(PROMPT_MICROS);
    double share = Math.min(late, Math.max(iterations, steps) * wakeUps.mean() / micros);
    if (iterations > 0 && share > MAX_DELAYED) {
      reasons.add(
          String.format(
                  Locale.ROOT,
                  "the drones were late for up to %.0f %% of the users' time, so that load \"%s\""
                      + " was less than planned",
                  share * 100,
                  workload)
              + REMEDY);
    }
  }

  /** Returns the warnings about a drone, whether or not the run is valid. */
  static List<String> warnings(DroneAggregator sum) {
    List<String> warnings = new ArrayList<>();
    if (sum.worst().cpuShare() > BUSY_CPU) {
      warnings.add(
          String.format(
              Locale.ROOT, "used up to %.0f %% of its processors", sum.worst().cpuShare() * 100));
    }
    if (sum.worst().gcShare() > BUSY_GC) {
      warnings.add(
          String.format(
              Locale.ROOT,
              "spent up to %.0f %% of a second in garbage collection",
              sum.worst().gcShare() * 100));
    }
    if (sum.namesOverflowed()) {
      warnings.add(
          "met more than %s step names: the rest is under \"%s\", and names first seen late are partial"
              .formatted(MetricsRecorder.MAX_NAMES, SeriesKey.OTHER));
    }
    return warnings;
  }
}
