package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Averages.sum;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.HALF;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.NOTABLE;
import static java.util.Comparator.comparingDouble;

import io.orcastrike.probes.internal.diagnosis.SlowSeconds.Second;
import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding.Kind;
import io.orcastrike.result.Profile;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Describes, in one finding, conditions that slow down all of a target's code: garbage collection
 * and a lack of processors. They may be the cause of a slow run or its effect, and measurements
 * cannot tell which. So they are stated as measured, and usually after the other findings.
 */
final class Conditions {
  /** A capacity counts as used up from this share on. */
  static final double FULL = 0.85;

  private static final Set<Kind> KINDS =
      Set.of(Kind.GARBAGE_COLLECTION, Kind.CPU_THROTTLING, Kind.CPU_CONTENTION);

  /** The least share of the time in throttling, or in thread dumps, that is worth a mention. */
  private static final double PAUSES = 0.05;

  /** Pauses that take less of the time are the normal work of a collector. */
  private static final double MIN_PAUSES = 0.1;

  private Conditions() {}

  static boolean includes(TargetMetric metric) {
    return KINDS.contains(metric.cause());
  }

  /**
   * Returns the finding for the slow seconds, if there is one. The highest figure comes first, but
   * other processes come last, since they are no fault of the target.
   */
  static Optional<CandidateFinding> of(
      List<TargetSeries> series, List<Evidence> evidence, SlowSeconds seconds) {
    Stream<CandidateFinding> measured =
        evidence.stream()
            .filter(one -> includes(one.metric()) && matters(one, seconds))
            .map(one -> candidate(one, evidence));
    Set<Kind> mentioned = EnumSet.noneOf(Kind.class);
    List<CandidateFinding> all =
        Stream.concat(measured, fullHeap(series, seconds).stream())
            .sorted(
                Comparator.comparing(
                        (CandidateFinding one) -> one.blame().kind() == Kind.CPU_CONTENTION)
                    .thenComparingDouble(one -> -one.share()))
            .filter(one -> mentioned.add(one.blame().kind()))
            .toList();
    return all.stream().reduce((first, next) -> first.noting(next.chain().getLast()));
  }

  /**
   * Notes a lack of memory behind a full pool or queue, or a lack of processors unless the chain
   * ends at threads that need none.
   */
  static CandidateFinding withShortage(
      CandidateFinding cause,
      List<TargetSeries> series,
      List<Evidence> evidence,
      SlowSeconds seconds) {
    if (!cause.isPoolOrQueue()) {
      return cause;
    }
    boolean mayCompute =
        cause
            .lastThreads()
            .map(it -> it.activity() == Activity.RUNNING || it.activity() == Activity.QUEUE)
            .orElse(true);
    Stream<Link> lacking =
        evidence.stream()
            .filter(
                one ->
                    switch (one.metric().cause()) {
                      case GARBAGE_COLLECTION -> matters(one, seconds);
                      case CPU_THROTTLING -> mayCompute && one.slow() >= NOTABLE;
                      case CPU ->
                          mayCompute
                              && one.metric().kind() == TargetMetric.Kind.SHARE
                              && one.slow() >= FULL;
                      default -> false;
                    })
            .filter(one -> one.metric().source().equals(cause.metric().source()))
            .sorted(Comparator.comparing(one -> one.metric().cause() == Kind.CPU))
            .map(one -> new Link.Measured(one.metric(), one.slow()));
    return fullHeap(heapsBehind(cause, series), seconds)
        .map(heap -> heap.chain().getLast())
        .or(lacking::findFirst)
        .map(cause::noting)
        .orElse(cause);
  }

  /**
   * Returns the heaps of a cause's sources, or the only heap, which another probe may have read.
   */
  private static List<TargetSeries> heapsBehind(CandidateFinding cause, List<TargetSeries> series) {
    List<TargetSeries> heaps = series.stream().filter(Conditions::isHeap).toList();
    List<String> own =
        cause.sources().isEmpty() ? List.of(cause.metric().source()) : cause.sources();
    return heaps.size() == 1
        ? heaps
        : heaps.stream().filter(heap -> own.contains(heap.metric().source())).toList();
  }

  /** What slows down all code also spreads threads over a handler, which is then not to blame. */
  static boolean explains(CandidateFinding condition, CandidateFinding cause) {
    return cause.chain().getLast() instanceof Link.InParts it
        && it.breakdown().spansMethods()
        && it.threads().activity() == Activity.RUNNING
        && isSevere(condition);
  }

  /** Tells whether the target's own lack of memory or processors could explain the slowness. */
  static boolean isSevere(CandidateFinding condition) {
    return condition.blame().kind() != Kind.CPU_CONTENTION && !isMildThrottling(condition);
  }

  /** Tells whether a finding is about throttling that explains too little of the slowness. */
  static boolean isMildThrottling(CandidateFinding finding) {
    return finding.blame().kind() == Kind.CPU_THROTTLING && finding.share() < NOTABLE;
  }

  private static boolean matters(Evidence one, SlowSeconds seconds) {
    return switch (one.metric().cause()) {
      case CPU_THROTTLING -> one.slow() >= PAUSES;
      case CPU_CONTENTION -> one.slow() >= HALF;
      default ->
          one.metric().kind() == TargetMetric.Kind.PAUSED
              ? explainedByPauses(one.slow(), seconds) >= HALF
              : one.slow() >= HALF * new SlowRequests(seconds).delayed();
    };
  }

  private static CandidateFinding candidate(Evidence one, List<Evidence> all) {
    return one.metric().cause() == Kind.CPU_CONTENTION
        ? new CandidateFinding(new Link.Measured(one.metric(), one.slow()), one.slow())
        : one.candidate(Math.min(1, one.slow()), all);
  }

  /** Returns the machine on which other processes took most of the CPU, if there is one. */
  static Optional<Fault> busyMachine(List<Evidence> evidence) {
    return evidence.stream()
        .filter(one -> one.metric().cause() == Kind.CPU_CONTENTION && one.slow() >= HALF)
        .max(comparingDouble(Evidence::slow))
        .map(one -> new Fault.TargetMachineBusy(one.metric().source(), one.slow()));
  }

  /** Returns what slowed the target down from outside: other processes, and Orca's own dumps. */
  static List<Fault> disturbances(List<Evidence> evidence, List<Profile> profiles) {
    Optional<Fault> dumps =
        profiles.stream()
            .filter(one -> one.pausedShare() >= PAUSES)
            .max(comparingDouble(Profile::pausedShare))
            .map(one -> new Fault.TargetPausedByDumps(one.source(), one.pausedShare()));
    return Stream.concat(busyMachine(evidence).stream(), dumps.stream()).toList();
  }

  private static boolean isHeap(TargetSeries series) {
    return series.metric().kind() == TargetMetric.Kind.RETAINED_SHARE;
  }

  /**
   * Reports a heap that was full at its last reading up to the end of the slow seconds. That
   * reading may be older than they are, since a JVM that is out of memory stops answering.
   */
  private static Optional<CandidateFinding> fullHeap(
      List<TargetSeries> series, SlowSeconds seconds) {
    int end = seconds.slow().getLast().slot().toSecond();
    List<TargetSeries> heaps = series.stream().filter(Conditions::isHeap).toList();
    Map<String, Double> bySource = new HashMap<>();
    heaps.forEach(heap -> bySource.merge(heap.metric().source(), fullness(heap, end), Math::max));
    return heaps.stream()
        .filter(heap -> fullness(heap, end) > 0)
        .max(Comparator.comparingDouble(heap -> fullness(heap, end)))
        .map(
            heap -> {
              double used = fullness(heap, end);
              Link full = new Link.Measured(heap.metric(), used);
              CandidateFinding.Blame blame = new CandidateFinding.Blame(Kind.HEAP, "");
              return new CandidateFinding(heap.metric(), List.of(full), used, blame).on(bySource);
            });
  }

  /** Returns the share of a heap that was used at its last reading; 0 unless it was full. */
  private static double fullness(TargetSeries heap, int beforeSecond) {
    return heap.points().reversed().stream()
        .filter(point -> point.fromSecond() < beforeSecond)
        .findFirst()
        .map(last -> Math.min(1, last.max()))
        .filter(used -> used >= FULL)
        .orElse(0.0);
  }

  /**
   * Returns how much of the slow time some pauses explain.
   *
   * @param share of the slow seconds that the pauses took
   */
  static double explainedByPauses(double share, SlowSeconds seconds) {
    if (share < MIN_PAUSES) {
      return 0;
    }
    IntPredicate isSlow = seconds.isSlow();
    double slowTime =
        sum(seconds.slow(), second -> second.slowTime() - beforeOnset(second, isSlow));
    return share * sum(seconds.slow(), second -> second.slot().seconds()) / slowTime;
  }

  /**
   * A slow period fills only a part of its first and last second, so the first is left out. If that
   * is its only second, the period was as long as its responses.
   */
  private static double beforeOnset(Second second, IntPredicate isSlow) {
    if (isSlow.test(second.slot().fromSecond() - 1)) {
      return 0;
    }
    return isSlow.test(second.slot().toSecond()) ? 1 : Math.max(0, 1 - second.latency());
  }
}
