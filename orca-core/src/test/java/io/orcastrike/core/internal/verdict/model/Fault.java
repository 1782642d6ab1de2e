package io.orcastrike.core.internal.verdict.model;

import java.util.Set;

/**
 * What goes wrong with the modelled target. Times are in seconds.
 *
 * @param steps the steps that it strikes
 * @param culprit what a reason must name; empty if the whole target is broken
 * @param period if it flaps: it strikes in the first 60% of each period; otherwise 0
 * @param amount the length of a timeout or slow call, the share that fails or is served, or the
 *     answers per second
 */
record Fault(
    Type type,
    Set<String> steps,
    String culprit,
    double from,
    double to,
    double period,
    double amount) {
  static final Fault NONE = new Fault(Type.OUTAGE, Set.of(), "", 0, 0, 0, 0);

  enum Type {
    /** Calls fail at once. */
    OUTAGE,
    /** A share of the calls fail. */
    ERRORS,
    /** Calls fail after a long time. */
    TIMEOUTS,
    /** Calls are never answered. */
    HANG,
    /** Calls are answered when the fault is over. */
    STALL,
    /** Calls take longer. */
    SLOW,
    /** Jobs are accepted and never finished. */
    LOST_JOBS,
    /** Answers have the wrong content. */
    WRONG_ANSWERS,
    /** Calls queue for a server that is too slow. */
    OVERLOAD,
    /** Calls queue for a server with a fixed number of answers per second. */
    SATURATION
  }

  boolean strikes(Design.Step step, double time) {
    return steps.contains(step.name())
        && time >= from
        && time < to
        && (period == 0 || (time - from) % period < 0.6 * period);
  }

  /** Returns when the target next works. */
  double endAfter(double time) {
    return period == 0 ? to : Math.min(to, time - (time - from) % period + 0.6 * period);
  }

  /** Returns for how long it strikes within a period of the run. */
  double seconds(double start, double end) {
    double sum = 0;
    for (double begin = from; begin < Math.min(to, end); begin += period == 0 ? to : period) {
      sum += Math.max(0, Math.min(end, endAfter(begin + 1e-9)) - Math.max(start, begin));
    }
    return sum;
  }

  Fault during(double otherFrom, double otherTo) {
    return new Fault(type, steps, culprit, otherFrom, otherTo, period, amount);
  }
}
