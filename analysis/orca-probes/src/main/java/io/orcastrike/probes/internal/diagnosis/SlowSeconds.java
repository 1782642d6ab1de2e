package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Cutoffs.HALF;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.NOTABLE;
import static java.util.Comparator.comparingDouble;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.spi.LoadSlot;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The slow seconds of a run, and the fast ones to compare them with. Times are in seconds.
 *
 * @param load all slots after the warm-up
 * @param slow empty in a healthy run
 * @param fast empty if the run was slow throughout
 * @param failed the parts in which a threshold on time or throughput failed, with their limits on
 *     time; their latency decides which seconds are slow
 * @param threadless the names of the requests that are known to have no request thread
 */
record SlowSeconds(
    List<LoadSlot> load,
    List<Second> slow,
    List<Second> fast,
    Map<Selector, Double> failed,
    Set<String> threadless) {
  /** A p95 below this is never slow. */
  private static final double FLOOR = 0.05;

  /** In a run without a failed threshold on time or throughput, a p95 below this is never slow. */
  private static final double FLOOR_IF_PASSED = 0.5;

  /** Such a run also needs this many slow seconds. */
  private static final int SECONDS_IF_PASSED = 3;

  /** How many times slower than the run's best tenth a slow second is. */
  private static final double CONTRAST = 3;

  /**
   * If even the best tenth is this slow, the whole run counts as slow, unless its peaks hold {@link
   * #MUCH} of the waiting.
   */
  private static final double ALWAYS_SLOW = 0.25;

  /** The share of the waiting from which peaks or a cold start are the main problem. */
  private static final double MUCH = 1 / 3.0;

  /** The share of the waiting, or of the requests, that may be neglected. */
  private static final double LITTLE = 0.1;

  /** A slow start that is over by this second is a cold start. */
  private static final int COLD_SECONDS = 10;

  /** Pauses that take less of the time are the normal work of a collector. */
  private static final double MIN_PAUSES = 0.1;

  /** A trend needs this many seconds in each half. */
  private static final int MIN_FOR_TREND = 4;

  private static final int ONSET_SECONDS = 10;
  private static final int MAX_NAMED = 3;

  /**
   * One slot of the load.
   *
   * @param latency the p95 of the requests that were under way
   * @param ofLimit the highest ratio of such a p95 to the limit that its part broke; 0 without one
   * @param waiting the average number of requests that waited for the target, by Little's law
   * @param slowTime for how much of the slot requests were about that slow
   */
  record Second(LoadSlot slot, double latency, double ofLimit, double waiting, double slowTime) {}

  SlowSeconds(
      List<LoadSlot> load, List<Second> slow, List<Second> fast, Map<Selector, Double> failed) {
    this(load, slow, fast, failed, Set.of());
  }

  /** Returns a copy in which no request thread serves the requests with some names. */
  SlowSeconds withThreadless(Set<String> names) {
    return new SlowSeconds(load, slow, fast, failed, names);
  }

  boolean isThreadless(Selector part) {
    return part.step().filter(threadless::contains).isPresent();
  }

  /**
   * Chooses the slow seconds: those after a cold start whose p95 exceeds a limit that failed.
   * Seconds below half of every such limit are fast. If no second exceeds one, they are compared
   * with each other.
   */
  static SlowSeconds of(List<LoadSlot> load, Map<Selector, Double> failed) {
    List<Second> all = underWay(load.stream().map(slot -> measure(slot, failed)).toList());
    if (all.isEmpty()) {
      return new SlowSeconds(load, List.of(), List.of(), failed);
    }
    Predicate<Second> isSlow = second -> second.ofLimit > 1;
    double peak = CONTRAST * bestTenth(all);
    List<Second> warm =
        withoutColdStart(
            withoutColdStart(all, isSlow), isSlow.and(second -> second.latency >= peak));
    List<Second> slow = warm.stream().filter(isSlow).toList();
    return slow.isEmpty()
        ? byContrast(all, load, failed)
        : new SlowSeconds(
            load, slow, fastSeconds(warm, slow, second -> second.ofLimit < 0.5, load), failed);
  }

  /**
   * Chooses the peaks: the seconds that are several times slower than the run's best tenth. If the
   * run was slow throughout, nearly all seconds after a cold start are slow, and none is fast.
   *
   * <p>The constants are tuned, not derived. {@code SlowSecondsTest} has the kinds of runs that
   * they must tell apart, and {@code IncidentsTest} checks the resulting findings on recorded runs
   * with known faults.
   */
  private static SlowSeconds byContrast(
      List<Second> all, List<LoadSlot> load, Map<Selector, Double> failed) {
    double floor = failed.isEmpty() ? Math.max(FLOOR_IF_PASSED, 2 * byDesign(load)) : FLOOR;
    double best = bestTenth(all);
    double limit = Math.max(floor, CONTRAST * best);
    List<Second> warm = withoutColdStart(all, second -> second.latency >= limit);
    List<Second> peaks = peaks(warm, limit, failed.isEmpty() ? SECONDS_IF_PASSED : 1);
    if (best >= floor && wasSlowThroughout(all, warm, peaks)) {
      return new SlowSeconds(load, atLeast(warm, best), List.of(), failed);
    }
    return new SlowSeconds(
        load,
        worst(peaks),
        fastSeconds(warm, peaks, second -> second.latency < limit / 2, load),
        failed);
  }

  private static double bestTenth(List<Second> all) {
    return all.stream().mapToDouble(Second::latency).sorted().toArray()[all.size() / 10];
  }

  private static List<Second> peaks(List<Second> warm, double limit, int minSeconds) {
    List<Second> peaks = atLeast(warm, limit);
    return sum(peaks, second -> second.slot.seconds()) >= minSeconds ? peaks : List.of();
  }

  /**
   * Tells whether the run's usual latency is the problem. A moderate one may be the normal work of
   * a healthy service, so it is blamed only if neither a peak nor a cold start explains the
   * failure.
   */
  private static boolean wasSlowThroughout(
      List<Second> all, List<Second> warm, List<Second> peaks) {
    if (bestTenth(all) >= ALWAYS_SLOW) {
      return shareOfWaiting(peaks, warm) < MUCH;
    }
    double ofColdStart = 1 - shareOfWaiting(warm, all);
    return peaks.isEmpty() && ofColdStart < MUCH;
  }

  /** Returns the usual latency of the slowest part with a threshold of its own; 0 without any. */
  private static double byDesign(List<LoadSlot> load) {
    return load.stream()
        .flatMap(slot -> slot.parts().entrySet().stream())
        .filter(part -> part.getKey().scope() != Selector.Scope.EACH_REQUEST)
        .filter(part -> part.getValue().latency() > 0)
        .collect(groupingBy(Map.Entry::getKey))
        .values()
        .stream()
        .mapToDouble(slots -> median(slots, part -> part.getValue().latency()))
        .max()
        .orElse(0);
  }

  private static double shareOfWaiting(List<Second> part, List<Second> all) {
    return sum(part, Second::waiting) / sum(all, Second::waiting);
  }

  /** Returns the clause with which a finding describes the slow seconds. */
  String when() {
    if (2 * sum(slow, s -> s.slot.failed()) > sum(slow, s -> s.slot.requests())) {
      return "in the slowest seconds, when most requests failed";
    }
    double p95 = slow.stream().mapToDouble(Second::latency).min().orElseThrow();
    BigDecimal round = new BigDecimal(p95 * 0.999, new MathContext(1, RoundingMode.DOWN));
    String parts =
        anyOf(
            failed.keySet().stream()
                .filter(part -> !failed.containsKey(Selector.ALL) && waiting(part) < waiting())
                .map(part -> part.step().or(part::scenario).orElseThrow())
                .toList());
    return "while p95%s was above %s"
        .formatted(
            parts.isEmpty() ? "" : " in " + parts,
            Formats.duration(Duration.ofNanos(round.movePointRight(9).longValue())));
  }

  /** Lists the first few of some names. */
  static String anyOf(List<String> names) {
    return names.stream().limit(MAX_NAMED).collect(joining(" or "))
        + (names.size() > MAX_NAMED ? " or others" : "");
  }

  /** Returns how many requests of a part were in flight in the slow seconds. */
  double waiting(Selector part) {
    return waiting(slow, part);
  }

  private static double waiting(List<Second> seconds, Selector part) {
    return mean(seconds, second -> second.slot.part(part).waited() / second.slot.seconds());
  }

  /** Returns the scenarios and steps whose own thresholds failed, or else all requests. */
  List<Selector> failedParts() {
    List<Selector> parts =
        failed.keySet().stream().filter(part -> !part.equals(Selector.ALL)).toList();
    return parts.isEmpty() ? List.of(Selector.ALL) : parts;
  }

  /** Returns how many of the requests that broke their limit were in flight in the slow seconds. */
  double waitingInFailed() {
    return waitingInFailed(slow);
  }

  private double waitingInFailed(List<Second> seconds) {
    double sum = failedParts().stream().mapToDouble(part -> waiting(seconds, part)).sum();
    return Math.min(sum, mean(seconds, Second::waiting));
  }

  /** Returns how many of the requests that broke no limit were in flight in the slow seconds. */
  double waitingInOthers() {
    return waiting() - waitingInFailed();
  }

  /**
   * Tells whether most of the failing requests in flight were waiting for a message, given the
   * names of such waits.
   */
  boolean waitedForMessages(Set<String> names) {
    // A limit without a step covers all names.
    boolean coversAll = failedParts().stream().anyMatch(part -> part.step().isEmpty());
    Stream<Selector> parts =
        coversAll
            ? names.stream()
                .map(
                    name ->
                        new Selector(
                            Optional.empty(), Selector.Scope.EACH_REQUEST, Optional.of(name)))
            : failedParts().stream().filter(part -> names.contains(part.step().orElseThrow()));
    // A wait includes its trigger, which is among the other names.
    double inOthers =
        requestNames().stream()
            .filter(part -> !names.contains(part.step().orElseThrow()))
            .mapToDouble(this::waiting)
            .sum();
    double forMessages = Math.min(parts.mapToDouble(this::waiting).sum(), waiting() - inOthers);
    return forMessages > HALF * waitingInFailed();
  }

  /**
   * Returns the request names that broke a limit, with that limit. For a limit on all requests,
   * those are the names that exceeded it in an average slow second.
   */
  Map<Selector, Double> failedRequests() {
    List<Selector> names = requestNames();
    Map<Selector, Double> limits = new LinkedHashMap<>(failed);
    limits.keySet().removeIf(part -> names.stream().noneMatch(it -> it.step().equals(part.step())));
    double ofAll = failed.getOrDefault(Selector.ALL, Double.POSITIVE_INFINITY);
    names.stream()
        .filter(name -> failed.keySet().stream().noneMatch(it -> it.step().equals(name.step())))
        .filter(name -> mean(slow, second -> second.slot.part(name).latency()) > ofAll)
        .sorted(Comparator.comparing(name -> name.step().orElseThrow()))
        .forEach(name -> limits.put(name, ofAll));
    return limits;
  }

  /** Returns one part for each request name that the slow seconds have. */
  List<Selector> requestNames() {
    return slowParts().stream()
        .filter(part -> part.scope() == Selector.Scope.EACH_REQUEST && part.scenario().isEmpty())
        .toList();
  }

  /** Returns the parts that the slow seconds have. */
  List<Selector> slowParts() {
    return slow.stream()
        .flatMap(second -> second.slot.parts().keySet().stream())
        .distinct()
        .toList();
  }

  /** Returns how many requests were in flight in the slow seconds. */
  double waiting() {
    return mean(slow, Second::waiting);
  }

  /**
   * Returns by how much {@link #waitingInFailed()} exceeds the same figure of the fast seconds. A
   * fixed number of users may leave both alike, so it is at least half of the former. It is never
   * 0.
   */
  double delayed() {
    double waiting = waitingInFailed();
    return Math.max(waiting - waitingInFailed(fast), Math.max(waiting / 2, 0.01));
  }

  /**
   * Returns for how many delayed requests of an average slow second one thread in some dumps
   * stands. That is 1 if the dumps are spread evenly. But the busier a JVM is, the fewer dumps it
   * yields, so most of them may be from moments with few requests in flight.
   *
   * @param dumped the second of each dump
   */
  double requestsPerThread(IntStream dumped) {
    ConcurrentRequests inFlight = new ConcurrentRequests(load, failedParts());
    ToDoubleFunction<Second> requests = second -> inFlight.at(second.slot.fromSecond());
    double notDelayed = Math.min(mean(fast, requests), mean(slow, requests) / 2);
    double usually = mean(slow, requests) - notDelayed;
    double atDumps = dumped.mapToDouble(inFlight::at).average().orElse(0) - notDelayed;
    // Dumps that missed nearly all of the delay say nothing about it.
    return atDumps > NOTABLE * usually ? usually / atDumps : 1;
  }

  /**
   * Returns how much of the slow time some pauses explain.
   *
   * @param share of the slow seconds that the pauses took
   */
  double explainedByPauses(double share) {
    if (share < MIN_PAUSES) {
      return 0;
    }
    IntPredicate isSlow = isSlow();
    double slowTime = sum(slow, second -> second.slowTime - beforeOnset(second, isSlow));
    return share * sum(slow, second -> second.slot.seconds()) / slowTime;
  }

  /**
   * A slow period fills only a part of its first and last second, so the first is left out. If that
   * is its only second, the period was as long as its responses.
   */
  private static double beforeOnset(Second second, IntPredicate isSlow) {
    if (isSlow.test(second.slot.fromSecond() - 1)) {
      return 0;
    }
    return isSlow.test(second.slot.toSecond()) ? 1 : Math.max(0, 1 - second.latency);
  }

  /** Returns how many times more requests ended in a slow second than in a fast one; at least 1. */
  double throughputRatio() {
    ToDoubleFunction<Second> ended = second -> 1.0 * second.slot.requests() / second.slot.seconds();
    return Math.max(1, mean(slow, ended) / Math.max(1, mean(fast, ended)));
  }

  IntPredicate isSlow() {
    return contains(slow);
  }

  /** Selects all but the fast seconds, from shortly before the first slow one to the last. */
  IntPredicate isNearlySlow() {
    int from = slow.getFirst().slot.fromSecond() - ONSET_SECONDS;
    int to = slow.getLast().slot.toSecond();
    return isFast().negate().and(second -> second >= from && second < to);
  }

  IntPredicate isFast() {
    return contains(fast);
  }

  private static IntPredicate contains(List<Second> seconds) {
    BitSet numbers = new BitSet();
    seconds.forEach(second -> numbers.set(second.slot.fromSecond(), second.slot.toSecond()));
    return second -> second >= 0 && numbers.get(second); // a reading may precede the load
  }

  /** Tells whether the slow seconds broke no limit, and made few requests fail. */
  boolean wereTolerated() {
    return failed.isEmpty() && !hasFailures();
  }

  /** Tells whether a twentieth of the requests or more failed in the slow seconds. */
  boolean hasFailures() {
    return sum(slow, second -> second.slot.failed()) * 20
        >= sum(slow, second -> second.slot.requests());
  }

  /** Returns the median of a number in the second half of some seconds, over that in the first. */
  static double trend(List<Second> seconds, ToDoubleFunction<Second> value) {
    int half = seconds.size() / 2;
    return half < MIN_FOR_TREND
        ? 1
        : median(seconds.subList(half, seconds.size()), value)
            / Math.max(1, median(seconds.subList(0, half), value));
  }

  static double mean(List<Second> seconds, ToDoubleFunction<Second> value) {
    return seconds.stream().mapToDouble(value).average().orElse(0);
  }

  /** Returns the highest value that at least half of the items reach. */
  static <T> double median(List<T> items, ToDoubleFunction<T> value) {
    return items.stream().mapToDouble(value).sorted().toArray()[items.size() / 2];
  }

  private static double sum(List<Second> seconds, ToDoubleFunction<Second> value) {
    return seconds.stream().mapToDouble(value).sum();
  }

  /**
   * Leaves out idle slots. A latency is recorded when the request ends, but was caused earlier, so
   * it also counts for the slots that the request spanned.
   */
  private static List<Second> underWay(List<Second> measured) {
    List<Second> seconds = new ArrayList<>();
    double began = Double.MAX_VALUE;
    double spanning = 0;
    double spanningOfLimit = 0;
    for (Second own : measured.reversed()) {
      LoadSlot slot = own.slot;
      boolean spanned = began < slot.toSecond() - 0.25; // more than its very end
      double latency = Math.max(own.latency, spanned ? spanning : 0);
      double ofLimit = Math.max(own.ofLimit, spanned ? spanningOfLimit : 0);
      double ownTime = CONTRAST * own.latency < latency ? 0 : own.slowTime;
      double slowTime = Math.clamp(Math.max(ownTime, slot.toSecond() - began), 1, slot.seconds());
      double ownBegan = (slot.fromSecond() + slot.toSecond()) / 2.0 - own.latency;
      if (ownBegan < began) {
        began = ownBegan;
        spanning = own.latency;
        spanningOfLimit = own.ofLimit;
      }
      if (latency > 0) {
        seconds.add(new Second(slot, latency, ofLimit, own.waiting, slowTime));
      }
    }
    return seconds.reversed();
  }

  private static Second measure(LoadSlot slot, Map<Selector, Double> failed) {
    LoadSlot.Part slowest =
        failed.keySet().stream()
            .map(slot::part)
            .max(comparingDouble(LoadSlot.Part::latency))
            .orElse(slot.part(Selector.ALL));
    double slowTime = Math.max(slowest.slowSeconds(), slowest.latency());
    double ofLimit =
        failed.entrySet().stream()
            .mapToDouble(each -> slot.part(each.getKey()).latency() / each.getValue())
            .max()
            .orElse(0);
    return new Second(slot, slowest.latency(), ofLimit, slot.waited() / slot.seconds(), slowTime);
  }

  private static List<Second> withoutColdStart(List<Second> all, Predicate<Second> isSlow) {
    List<Second> warm = all.stream().dropWhile(isSlow).toList();
    boolean recovered = warm.size() > all.size() / 2;
    return recovered && warm.getFirst().slot.fromSecond() <= COLD_SECONDS ? warm : all;
  }

  /** Returns the slowest seconds that hold 90% of the waiting. Milder ones blur the evidence. */
  private static List<Second> worst(List<Second> slow) {
    double mild = sum(slow, Second::waiting) * LITTLE;
    for (Second second : slow.stream().sorted(comparingDouble(Second::latency)).toList()) {
      mild -= second.waiting;
      if (mild < 0) {
        return atLeast(slow, second.latency);
      }
    }
    return slow;
  }

  /**
   * Returns the seconds that are well below the limit, or none if the target fell behind in them.
   * The first seconds of an overload are the fastest, but the target is already saturated, so they
   * are no fair comparison.
   */
  private static List<Second> fastSeconds(
      List<Second> warm, List<Second> slow, Predicate<Second> isWellBelow, List<LoadSlot> load) {
    List<Second> fast = warm.stream().filter(isWellBelow).toList();
    IntPredicate isFast = contains(fast);
    double began = load.stream().mapToDouble(slot -> beganIn(isFast, slot)).sum();
    boolean keptUp = sum(fast, second -> second.slot.requests()) >= (1 - LITTLE) * began;
    // The second before a slow one can look fast because its slowest requests have not ended.
    IntPredicate isSlow = contains(slow);
    return keptUp
        ? fast.stream().filter(second -> !isSlow.test(second.slot.toSecond())).toList()
        : List.of();
  }

  /** Estimates from their mean time how many of a slot's requests began in the selected seconds. */
  private static double beganIn(IntPredicate selected, LoadSlot slot) {
    double from = slot.fromSecond() - slot.waited() / Math.max(1, slot.requests());
    double to = from + slot.seconds();
    double overlap = 0;
    for (int second = (int) Math.floor(from); second < to; second++) {
      if (selected.test(Math.max(0, second))) {
        overlap += Math.min(to, second + 1) - Math.max(from, second);
      }
    }
    return slot.requests() * overlap / slot.seconds();
  }

  private static List<Second> atLeast(List<Second> seconds, double latency) {
    return seconds.stream().filter(second -> second.latency >= latency).toList();
  }
}
