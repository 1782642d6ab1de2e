package io.orcastrike.core.internal.verdict;

import io.orcastrike.core.internal.verdict.StepHistory.Allowance;
import io.orcastrike.core.internal.verdict.StepHistory.Slowdown;
import io.orcastrike.result.SeriesKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds how much a step slowed down while it had equally many users.
 *
 * <p>A user who waits starts nothing else, so slow calls are few, and are weighed by the time that
 * they take. That lets a few stragglers of a healthy target outweigh all other calls, so a stretch
 * counts only if chance cannot explain how many of the slow calls it has. {@code JudgeTest}
 * measures both kinds of error.
 */
final class UserSlowdown {
  /**
   * The log-likelihood ratio from which slow calls are no chance. It is reached by chance about
   * once in a million, and a step has up to 46 stretches.
   */
  private static final double MIN_EVIDENCE = 12;

  /** A stretch that is hardly longer than its calls is a stall; see {@link StallDetector}. */
  private static final double MIN_CALLS_IN_A_ROW = 1.5;

  /** In a slow stretch, this percentage of the users' time may go to faster calls. */
  private static final int FASTER = 10;

  private final SeriesKey step;
  private final int users;
  private final List<Calls> tenths;
  private final List<Calls> warmUp;
  private final Calls all;

  /**
   * Consecutive tenths.
   *
   * @param micros the time that its calls reached
   * @param evidence against chance
   */
  private record Stretch(Calls calls, long micros, double evidence) {}

  private UserSlowdown(SeriesKey step, int users, List<Calls> slots, List<Calls> warmUp) {
    this.step = step;
    this.users = users;
    this.tenths = tenths(slots);
    this.warmUp = tenths(warmUp);
    this.all = Calls.sum(this.tenths);
    this.warmUp.forEach(all::add);
  }

  /** Returns a step's slowdown for each number of users with which it has enough calls. */
  static List<Slowdown> of(
      SeriesKey step,
      StepHistory measured,
      StepHistory warmUp,
      List<Plateau> plateaus,
      Allowance allowance) {
    double minSeconds =
        Math.max(
            Math.floor(measured.seconds() / (double) StepHistory.GROUPS),
            allowance.seconds() * 100.0 / (100 - FASTER));
    Map<Map<String, Integer>, List<Plateau>> byUsers =
        plateaus.stream()
            .filter(plateau -> plateau.users().containsKey(step.workload()))
            .collect(Collectors.groupingBy(Plateau::users));
    List<Slowdown> slowdowns = new ArrayList<>();
    byUsers.forEach(
        (users, equal) ->
            new UserSlowdown(
                    step,
                    users.getOrDefault(step.workload(), 0),
                    measured.during(equal),
                    warmUp.during(equal))
                .find(allowance.floorMicros(), minSeconds)
                .ifPresent(slowdowns::add));
    return slowdowns;
  }

  private Optional<Slowdown> find(long floorMicros, double minSeconds) {
    OptionalLong fastest = Stream.of(warmUp, tenths).flatMapToLong(this::medians).min();
    if (fastest.isEmpty() || tenths.size() < 2) {
      return Optional.empty();
    }
    long normal = Math.max(floorMicros, fastest.getAsLong());
    List<Stretch> slow = slowStretches(normal, minSeconds);
    long micros = slow.stream().mapToLong(Stretch::micros).max().orElse(normal);
    long withoutLag =
        slow.stream()
            .mapToLong(each -> percentile(each.calls.withoutLag, each.calls, FASTER))
            .max()
            .orElse(normal);
    Calls during =
        slow.stream()
            .filter(each -> each.micros >= Math.min((double) micros, StepHistory.BEHIND * normal))
            .max(Comparator.comparingDouble(Stretch::evidence))
            .map(Stretch::calls)
            .orElse(all);
    return Optional.of(Slowdown.of(step, normal, micros, withoutLag, during));
  }

  /** Returns the median of each tenth. One with too few calls is joined with the next. */
  private LongStream medians(List<Calls> periods) {
    LongStream.Builder medians = LongStream.builder();
    Calls open = new Calls();
    for (Calls period : periods) {
      open.add(period);
      if (open.started() >= StepHistory.MIN_GROUP_SIZE) {
        medians.add(percentile(open.times, open, 50));
        open = new Calls();
      }
    }
    return medians.build();
  }

  /** Returns the stretches of two or more tenths, or the last one, that were slower than normal. */
  private List<Stretch> slowStretches(long normal, double minSeconds) {
    List<Stretch> slow = new ArrayList<>();
    for (int from = 0; from < tenths.size(); from++) {
      for (int to = Math.min(from + 2, tenths.size()); to <= tenths.size(); to++) {
        Calls calls = Calls.sum(tenths.subList(from, to));
        long micros = percentile(calls.times, calls, FASTER);
        if (micros > normal
            && calls.seconds >= Math.max(minSeconds, MIN_CALLS_IN_A_ROW * micros / 1e6)) {
          slow.add(new Stretch(calls, micros, evidence(calls.times, micros)));
        }
      }
    }
    return slow.stream().filter(stretch -> stretch.evidence >= MIN_EVIDENCE).toList();
  }

  private long percentile(TimeCounts times, Calls period, int percent) {
    return times.percentileByTime(percent, 1e6 * users * period.seconds);
  }

  /**
   * Returns the evidence that a stretch has a greater share of slow calls than the other periods.
   * It is the log-likelihood ratio of the G-test (Sokal and Rohlf, Biometry, chapter 17).
   */
  private double evidence(TimeCounts stretch, long slowMicros) {
    double calls = (double) stretch.count();
    double slow = (double) stretch.countFrom(slowMicros);
    double allCalls = (double) all.started();
    double allSlow = (double) all.times.countFrom(slowMicros);
    if (slow < ThresholdTracker.MIN_BEYOND || slow / calls <= allSlow / allCalls) {
      return 0;
    }
    return logLikelihood(slow, calls)
        + logLikelihood(allSlow - slow, allCalls - calls)
        - logLikelihood(allSlow, allCalls);
  }

  private static double logLikelihood(double slow, double calls) {
    double share = slow / calls;
    return slow == 0 || slow == calls
        ? 0
        : slow * Math.log(share) + (calls - slow) * Math.log1p(-share);
  }

  private static List<Calls> tenths(List<Calls> slots) {
    int count = Math.min(StepHistory.GROUPS, slots.size());
    List<Calls> tenths = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      tenths.add(
          Calls.sum(slots.subList(i * slots.size() / count, (i + 1) * slots.size() / count)));
    }
    return tenths;
  }
}
