package io.orcastrike.core.internal.verdict;

import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.result.Distribution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The times of a step's successful calls, ordered by their start. The start is inferred from the
 * second in which a call ended, so it is accurate to half a second.
 *
 * <p>Used by one thread at a time.
 */
final class StepHistory {
  private static final int TENTHS = 10;
  private static final int MIN_CALLS = 5;
  private static final int MAX_SLOTS = 256;

  /**
   * A slowdown begins where it reaches this factor or half of its rise, whatever the limit of a
   * threshold is.
   */
  private static final double ONSET_FACTOR = 2;

  private NavigableMap<Integer, Calls> slots = new TreeMap<>();
  private int secondsPerSlot = 1;
  private long maxMicros;

  /**
   * How much a step slowed down.
   *
   * @param factor as measured
   * @param atLeast the factor without the lag that the run does not ignore
   * @param bestCase the factor without any lag
   * @param before the mean time of the calls that it is compared with
   * @param after the mean time of the slow calls
   * @param from the second in which the slow calls began
   * @param middle the second in the middle of the period whose calls were compared
   */
  record Slowdown(
      double factor,
      double atLeast,
      double bestCase,
      Duration before,
      Duration after,
      int from,
      int middle) {
    static final Comparator<Slowdown> ORDER =
        Comparator.comparingDouble(Slowdown::atLeast).thenComparingDouble(Slowdown::factor);
  }

  /**
   * The calls that began in a period.
   *
   * @param withoutLag their times without the lag that the run does not ignore
   * @param bestCase their times without any lag
   */
  private record Calls(int from, TimeCounts times, TimeCounts withoutLag, TimeCounts bestCase) {
    Calls(int from) {
      this(from, new TimeCounts(), new TimeCounts(), new TimeCounts());
    }

    void add(Calls other) {
      times.add(other.times);
      withoutLag.add(other.withoutLag);
      bestCase.add(other.bestCase);
    }

    void compact() {
      List.of(times, withoutLag, bestCase).forEach(TimeCounts::compact);
    }
  }

  /**
   * Adds the calls that ended in a second.
   *
   * @param lagMicros by how much the lag that the run does not ignore may have delayed them
   * @param allLagMicros the same for all lag
   */
  void add(Second second, List<Distribution.Bucket> micros, long lagMicros, long allLagMicros) {
    while (second.number() / secondsPerSlot >= MAX_SLOTS) {
      NavigableMap<Integer, Calls> finer = slots;
      slots = new TreeMap<>();
      secondsPerSlot *= 2;
      finer.values().forEach(calls -> slot(calls.from).add(calls));
      slots.values().forEach(Calls::compact);
    }
    for (Distribution.Bucket bucket : micros) {
      maxMicros = Math.max(maxMicros, bucket.upTo());
      Calls slot = slot(second.start(bucket.upTo()));
      slot.times.add(bucket.upTo(), bucket.count());
      slot.withoutLag.add(bucket.upTo() - lagMicros, bucket.count());
      slot.bestCase.add(bucket.upTo() - allLagMicros, bucket.count());
      slot.compact();
    }
  }

  /** Tells whether no call took longer than the floor, so that any slowdown has the factor 1. */
  boolean isFast() {
    return maxMicros <= TimeCounts.FLOOR_MICROS;
  }

  private Calls slot(int second) {
    return slots.computeIfAbsent(second / secondsPerSlot * secondsPerSlot, Calls::new);
  }

  /**
   * Returns the slowdown of each period that has an earlier one.
   *
   * <p>The step's calls are split into ten periods. A period's slowdown is its p10 divided by the
   * lowest p90 of any earlier period, so nearly all calls must be slower than nearly all were
   * before. The next period, if there is one, must be as slow, so that a short hiccup does not
   * count. {@code JudgeTest} measures how often this rule is wrong.
   *
   * @param warmUp its periods count as earlier ones, since a queue may have built up by its end
   */
  List<Slowdown> slowdowns(StepHistory warmUp) {
    Comparator<TimeCounts> bySlowTime = Comparator.comparingLong(times -> times.percentile(90));
    Optional<TimeCounts> normal = warmUp.tenths().stream().map(Calls::times).min(bySlowTime);
    List<Calls> tenths = tenths();
    List<Slowdown> found = new ArrayList<>();
    for (int i = 0; i < tenths.size(); i++) {
      Calls tenth = tenths.get(i);
      Calls next = tenths.get(Math.min(i + 1, tenths.size() - 1));
      if (normal.isPresent()) {
        long slow = Math.min(tenth.times.percentile(10), next.times.percentile(10));
        long certain = Math.min(tenth.withoutLag.percentile(10), next.withoutLag.percentile(10));
        long best = Math.min(tenth.bestCase.percentile(10), next.bestCase.percentile(10));
        double before = (double) normal.get().percentile(90);
        double onset = Math.min(ONSET_FACTOR * before, (before + slow) / 2);
        int until = i + 1 < tenths.size() ? next.from : slots.lastKey();
        int from = firstSlow(tenths.get(Math.max(0, i - 1)).from, onset);
        found.add(
            new Slowdown(
                Math.max(1, slow / before),
                Math.max(1, certain / before),
                Math.max(1, best / before),
                normal.get().mean(),
                tenth.times.mean(),
                from,
                (tenth.from + until) / 2));
      }
      normal = Stream.concat(normal.stream(), Stream.of(tenth.times)).min(bySlowTime);
    }
    return found;
  }

  /** Returns the largest of some periods' slowdowns. */
  static Optional<Slowdown> worst(List<Slowdown> periods) {
    return periods.stream().max(Slowdown.ORDER).map(worst -> datedBack(worst, periods));
  }

  /** Dates the worst period back to the first one in which the slowdown had begun. */
  private static Slowdown datedBack(Slowdown worst, List<Slowdown> periods) {
    double onset = Math.min(ONSET_FACTOR, (1 + worst.factor()) / 2);
    Stream<Slowdown> slow = periods.stream().filter(each -> each.factor() >= onset);
    int from = slow.mapToInt(Slowdown::from).min().orElseThrow();
    return new Slowdown(
        worst.factor(),
        worst.atLeast(),
        worst.bestCase(),
        worst.before(),
        worst.after(),
        from,
        worst.middle());
  }

  /**
   * Returns the first second, from the given one on, in which nine in ten calls took at least the
   * given time. As with periods, the next one must be slow too, so that a hiccup does not count.
   */
  private int firstSlow(int from, double micros) {
    List<Calls> later = List.copyOf(slots.tailMap(from).values());
    IntPredicate isSlow =
        i -> later.get(Math.min(i, later.size() - 1)).times.percentile(10) >= micros;
    return IntStream.range(0, later.size())
        .filter(i -> isSlow.test(i) && isSlow.test(i + 1))
        .map(i -> later.get(i).from)
        .findFirst()
        .orElse(from);
  }

  /** Splits the time into tenths. One with too few calls is joined with the next. */
  private List<Calls> tenths() {
    List<Calls> tenths = new ArrayList<>();
    for (Calls slot : slots.values()) {
      if (tenths.isEmpty()
          || (tenth(slot) > tenth(slots.lowerEntry(slot.from).getValue())
              && tenths.getLast().times.count() >= MIN_CALLS)) {
        tenths.add(new Calls(slot.from));
      }
      tenths.getLast().add(slot);
    }
    if (!tenths.isEmpty() && tenths.getLast().times.count() < MIN_CALLS) {
      Calls rest = tenths.removeLast();
      if (!tenths.isEmpty()) {
        tenths.getLast().add(rest);
      }
    }
    return tenths;
  }

  private long tenth(Calls slot) {
    long first = slots.firstKey();
    return TENTHS * (slot.from - first) / (slots.lastKey() + secondsPerSlot - first);
  }
}
