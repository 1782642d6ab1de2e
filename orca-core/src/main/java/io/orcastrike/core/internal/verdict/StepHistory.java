package io.orcastrike.core.internal.verdict;

import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.SeriesKey;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The times of a step's successful calls, ordered by their start. The start is inferred from the
 * second in which a call ended, so it is accurate to half a second.
 *
 * <p>Used by one thread at a time.
 */
final class StepHistory {
  /** A target that slowed down by this factor has fallen behind. */
  static final double BEHIND = 2;

  static final int GROUPS = 10;
  static final int MIN_GROUP_SIZE = 10;
  private static final int MAX_SLOTS = 256;

  private NavigableMap<Integer, Calls> slots = new TreeMap<>();
  private int secondsPerSlot = 1;

  /**
   * How much a step slowed down.
   *
   * @param factor as measured
   * @param atLeast the factor without the delays that the drones may have caused
   * @param micros p10 of the slow calls
   * @param from the second in which the slow calls began
   * @param to the second by which all of them had begun
   * @param started calls per second that began in that time
   * @param served calls per second that ended in that time
   */
  @RecordBuilder
  record Slowdown(
      SeriesKey step,
      double factor,
      double atLeast,
      long micros,
      int from,
      int to,
      double started,
      double served) {
    static Slowdown of(SeriesKey step, long normal, long slow, long withoutLag, Calls during) {
      return SlowdownBuilder.builder()
          .step(step)
          .factor(Math.max(1, (double) slow / normal))
          .atLeast(Math.max(1, (double) withoutLag / normal))
          .micros(slow)
          .from(during.from)
          .to(during.to)
          .started((double) during.started() / during.seconds)
          .served((double) during.ended / during.seconds)
          .build();
    }
  }

  /**
   * What the plan allows a step.
   *
   * @param floorMicros shorter times count as this long
   * @param seconds for how long a step of users may be slow
   */
  record Allowance(long floorMicros, long seconds) {
    static final Allowance NONE = new Allowance(0, 0);

    Allowance max(Allowance other) {
      return new Allowance(
          Math.max(floorMicros, other.floorMicros), Math.max(seconds, other.seconds));
    }
  }

  /**
   * Adds the calls that ended in a second, and by how much the drones may have delayed them.
   *
   * @param lastStart calls that began after this second are left out
   */
  void add(Second second, Distribution micros, long lagMicros, long lastStart) {
    int now = second.number();
    while (now / secondsPerSlot >= MAX_SLOTS) {
      coarsen();
    }
    List<Distribution.Bucket> buckets =
        micros.max().orElse(0) <= TimeCounts.FLOOR_MICROS
            ? List.of(new Distribution.Bucket(0, micros.count()))
            : micros.buckets();
    for (Distribution.Bucket bucket : buckets) {
      if (second.start(bucket.upTo()) > lastStart) {
        continue;
      }
      Calls slot = slot(second.start(bucket.upTo()));
      slot.times.add(bucket.upTo(), bucket.count());
      slot.withoutLag.add(bucket.upTo() - lagMicros, bucket.count());
    }
    slot(now).ended += micros.count();
  }

  /**
   * Returns the slowdown with an arrival rate, as {@link Metric#slowdown()} defines it; empty with
   * too few calls.
   *
   * @param warmUp shows how fast the step was before, since a queue may have built up by then
   * @param floorMicros shorter times count as this long
   */
  Optional<Slowdown> slowdown(SeriesKey step, StepHistory warmUp, long floorMicros) {
    List<Calls> groups = groups();
    if (groups.size() < 2) {
      return Optional.empty();
    }
    long fastest =
        Stream.concat(groups.stream(), warmUp.groups().stream())
            .mapToLong(group -> group.times.percentile(90))
            .min()
            .orElseThrow();
    long normal = Math.max(floorMicros, fastest);
    long slow = slowest(groups, group -> group.times.percentile(10));
    long withoutLag = slowest(groups, group -> group.withoutLag.percentile(10));
    double limit = Math.min((double) slow, BEHIND * normal);
    List<Calls> behind =
        groups.stream().filter(group -> group.times.percentile(10) >= limit).toList();
    int first = behind.getFirst().from / secondsPerSlot;
    int last = (behind.getLast().to - 1) / secondsPerSlot;
    // The load may have ended within the last slot.
    Calls during = Calls.sum(slots.subMap(first, true, last, first == last).values());
    during.seconds = during.to - during.from;
    return Optional.of(Slowdown.of(step, normal, slow, withoutLag, during));
  }

  /** Returns the time from the start of the first call to the end of the last. */
  int seconds() {
    return slots.isEmpty()
        ? 0
        : slots.lastEntry().getValue().to - slots.firstEntry().getValue().from;
  }

  /** Returns the slots that lie within some plateaus, in order, those without calls too. */
  List<Calls> during(List<Plateau> plateaus) {
    if (slots.isEmpty()) {
      return List.of();
    }
    List<Calls> during = new ArrayList<>();
    for (Plateau plateau : plateaus) {
      int first = Math.max(slots.firstKey(), (int) Math.ceil(plateau.from() / secondsPerSlot));
      int end = Math.min(slots.lastKey() + 1, (int) (plateau.to() / secondsPerSlot));
      for (int index = first; index < end; index++) {
        Calls slot = new Calls();
        slot.add(slots.getOrDefault(index, new Calls()));
        slot.include(index * secondsPerSlot);
        slot.include((index + 1) * secondsPerSlot - 1);
        during.add(slot);
      }
    }
    return List.copyOf(during);
  }

  /** Returns the second from which most calls were slow; a slowdown only knows the tenth. */
  int onset(Slowdown slowdown) {
    double limit = slowdown.micros() * Math.min(1, BEHIND / slowdown.factor());
    int onset = slowdown.from();
    for (Calls slot : slots.headMap(onset / secondsPerSlot, false).descendingMap().values()) {
      if (slot.started() > 0 && slot.times.percentile(50) < limit) {
        break;
      }
      onset = slot.started() > 0 ? slot.from : onset;
    }
    return onset;
  }

  /** Returns the longest time that the last group reaches, or two groups in a row. */
  private static long slowest(List<Calls> groups, ToLongFunction<Calls> time) {
    long slowest = time.applyAsLong(groups.getLast());
    for (int i = 1; i < groups.size(); i++) {
      slowest =
          Math.max(
              slowest,
              Math.min(time.applyAsLong(groups.get(i - 1)), time.applyAsLong(groups.get(i))));
    }
    return slowest;
  }

  /** Splits the time into tenths. One with too few calls is joined with the next. */
  private List<Calls> groups() {
    List<Calls> groups = new ArrayList<>();
    List<Calls> used = slots.values().stream().filter(slot -> slot.started() > 0).toList();
    Calls open = new Calls();
    for (int i = 0; i < used.size(); i++) {
      open.add(used.get(i));
      boolean endsTenth =
          i + 1 == used.size() || tenth(used.get(i), used) < tenth(used.get(i + 1), used);
      if (endsTenth && open.started() >= MIN_GROUP_SIZE) {
        groups.add(open);
        open = new Calls();
      }
    }
    if (!groups.isEmpty()) {
      groups.getLast().add(open);
    }
    return groups;
  }

  private static long tenth(Calls slot, List<Calls> all) {
    long first = all.getFirst().from;
    return GROUPS * (slot.from - first) / (all.getLast().to - first);
  }

  private Calls slot(int second) {
    Calls slot = slots.computeIfAbsent(second / secondsPerSlot, unused -> new Calls());
    slot.include(second);
    return slot;
  }

  private void coarsen() {
    NavigableMap<Integer, Calls> merged = new TreeMap<>();
    slots.forEach(
        (index, slot) -> merged.computeIfAbsent(index / 2, unused -> new Calls()).add(slot));
    slots = merged;
    secondsPerSlot *= 2;
  }
}
