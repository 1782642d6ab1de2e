package io.orcastrike.core.internal.verdict.model;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * A disturbance that delays the modelled generator. Times are in seconds.
 *
 * @param freezes pairs of times between which nothing runs
 * @param lateStarts the longest delay of an arrival
 * @param lateWakeUps the longest delay of a thread that was waiting
 * @param from when the delays begin
 * @param to when they end
 * @param onlyFirst whether the other drones are undisturbed
 * @param tick timers fire only at multiples of this; 0 if they are exact
 */
record Disturbance(
    NavigableMap<Double, Double> freezes,
    double lateStarts,
    double lateWakeUps,
    double from,
    double to,
    boolean onlyFirst,
    double tick) {
  /** An idle machine. */
  static final Disturbance NONE = new Disturbance(new TreeMap<>(), 0, 0, 0, 0, false, 0);

  /** An idle machine with the default timer of Windows. */
  private static final Disturbance COARSE_TIMER =
      new Disturbance(new TreeMap<>(), 0, 0, 0, 0, false, 0.015625);

  static Disturbance draw(RandomGenerator random, Design design) {
    if (random.nextInt(8) == 0) {
      return COARSE_TIMER;
    }
    double end = design.end() + 30;
    double from = random.nextBoolean() ? 0 : random.nextDouble(end);
    double to = random.nextBoolean() ? end : random.nextDouble(from, end);
    NavigableMap<Double, Double> freezes = new TreeMap<>();
    int kind = random.nextInt(4);
    if (kind < 2) {
      double length = Design.logUniform(random, 0.05, kind == 0 ? 30 : 2);
      double gap = kind == 0 ? end : Design.logUniform(random, 0.005, 10);
      for (double time = from; time <= to; time += length + gap) {
        freezes.put(time, time + length);
      }
    }
    double delay = Design.logUniform(random, 0.005, 2);
    if (kind == 2) {
      // Late starts are not recorded during the warm-up, so nothing would explain the drops after
      // it.
      from =
          Math.max(
              from, design.loads().stream().mapToDouble(Design.Load::warmUpEnd).max().orElse(0));
    }
    return new Disturbance(
        freezes, kind == 2 ? delay : 0, kind == 3 ? delay : 0, from, to, random.nextInt(3) == 0, 0);
  }

  /** Returns when a thread of a drone runs that is ready at a time. */
  double wakeUp(int drone, double time, RandomGenerator random) {
    return delayed(drone, time, lateWakeUps, random);
  }

  /** Returns when an arrival starts that is due at a time. */
  double start(int drone, double time, RandomGenerator random) {
    return delayed(drone, nextTick(time), Math.max(lateStarts, lateWakeUps), random);
  }

  /** Returns when a thread of a drone runs that sleeps until a time. */
  double sleep(int drone, double time, RandomGenerator random) {
    return wakeUp(drone, nextTick(time), random);
  }

  private double nextTick(double time) {
    return tick == 0 ? time : Math.ceil(time / tick) * tick;
  }

  /** Returns when the drone is next not frozen. */
  double thawed(int drone, double time) {
    Map.Entry<Double, Double> freeze = onlyFirst && drone > 0 ? null : freezes.floorEntry(time);
    return freeze == null ? time : Math.max(time, freeze.getValue());
  }

  private double delayed(int drone, double time, double longest, RandomGenerator random) {
    // Even an idle machine is a few milliseconds late now and then.
    double noise = random.nextDouble(random.nextInt(500) == 0 ? 0.004 : 0.0002);
    boolean isLate = time >= from && time < to && !(onlyFirst && drone > 0);
    return thawed(drone, time + noise + random.nextDouble() * (isLate ? longest : 0));
  }

  @Override
  public String toString() {
    return this == NONE
        ? "idle"
        : "%s freezes from %s, late starts %s, late wake-ups %s, %s to %s, only first: %s"
            .formatted(
                freezes.size(), freezes.firstEntry(), lateStarts, lateWakeUps, from, to, onlyFirst);
  }
}
