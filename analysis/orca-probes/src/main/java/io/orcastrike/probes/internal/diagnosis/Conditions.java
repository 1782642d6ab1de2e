package io.orcastrike.probes.internal.diagnosis;

import static java.util.Comparator.comparingDouble;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding.Kind;
import io.orcastrike.result.Profile;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Describes, in one finding, conditions that slow down all of a target's code: garbage collection
 * and a lack of processors. They may be the cause of a slow run or its effect, and measurements
 * cannot tell which. So they are listed after the other findings, and never ranked among them.
 */
final class Conditions {
  private static final Set<Kind> KINDS =
      Set.of(Kind.GARBAGE_COLLECTION, Kind.CPU_THROTTLING, Kind.CPU_CONTENTION);

  /** The least share of the time in pauses that is worth a mention. */
  private static final double PAUSES = 0.05;

  /**
   * The least value that is worth a mention for the other conditions, such as the share of the CPU
   * that other processes use.
   */
  private static final double HALF = 0.5;

  private Conditions() {}

  static boolean includes(TargetMetric metric) {
    return KINDS.contains(metric.cause());
  }

  /**
   * Returns the finding for the slow seconds, if there is one. The highest figure comes first, but
   * other processes come last, since they are no fault of the target.
   */
  static Optional<Suspect> of(List<TargetSeries> series, SlowSeconds seconds) {
    Stream<Suspect> measured =
        series.stream()
            .filter(one -> includes(one.metric()))
            .flatMap(one -> Evidence.of(one, seconds).stream())
            .filter(one -> one.slow() >= (isPause(one.metric()) ? PAUSES : HALF))
            .map(one -> new Suspect(one.metric(), text(one), one.slow(), Math.min(1, one.slow())));
    Set<Kind> mentioned = EnumSet.noneOf(Kind.class);
    List<Suspect> all =
        Stream.concat(measured, series.stream().flatMap(one -> fullHeap(one, seconds)))
            .sorted(
                Comparator.comparing((Suspect one) -> one.blame().kind() == Kind.CPU_CONTENTION)
                    .thenComparingDouble(one -> -one.share()))
            .filter(one -> mentioned.add(one.blame().kind()))
            .toList();
    List<String> lines = all.stream().flatMap(one -> one.lines().stream()).toList();
    return all.stream().findFirst().map(first -> first.with(lines, first.blame()));
  }

  /** Returns what slowed the target down from outside: other processes, and Orca's own dumps. */
  static List<Fault> disturbances(
      List<TargetSeries> series, List<Profile> profiles, SlowSeconds seconds) {
    Optional<Fault> others =
        series.stream()
            .filter(one -> one.metric().cause() == Kind.CPU_CONTENTION)
            .flatMap(one -> Evidence.of(one, seconds).stream())
            .filter(one -> one.slow() >= HALF)
            .max(comparingDouble(Evidence::slow))
            .map(one -> new Fault.TargetMachineBusy(one.metric().source(), one.slow()));
    Optional<Fault> dumps =
        profiles.stream()
            .filter(one -> one.pausedShare() >= PAUSES)
            .max(comparingDouble(Profile::pausedShare))
            .map(one -> new Fault.TargetPausedByDumps(one.source(), one.pausedShare()));
    return Stream.concat(others.stream(), dumps.stream()).toList();
  }

  private static boolean isPause(TargetMetric metric) {
    return metric.kind() == TargetMetric.Kind.PAUSED;
  }

  private static String text(Evidence evidence) {
    return evidence.metric().cause() == Kind.CPU_CONTENTION
        ? "the target had to share its machine's CPU with other processes"
        : evidence.text();
  }

  /**
   * Reports a heap that was full at its last reading up to the end of the slow seconds. That
   * reading may be older than they are, since a JVM that is out of memory stops answering.
   */
  private static Stream<Suspect> fullHeap(TargetSeries heap, SlowSeconds seconds) {
    int end = seconds.slow().getLast().slot().toSecond();
    return heap.points().reversed().stream()
        .filter(point -> heap.metric().kind() == TargetMetric.Kind.RETAINED_SHARE)
        .filter(point -> point.fromSecond() < end)
        .limit(1)
        .map(last -> Math.min(1, last.max()))
        .filter(used -> used >= Findings.FULL)
        .map(used -> fullHeap(heap.metric(), used));
  }

  private static Suspect fullHeap(TargetMetric metric, double used) {
    String text = "the heap was still " + Formats.percent(used) + " full after garbage collection";
    return new Suspect(metric, List.of(text), used, used, new Suspect.Blame(Kind.HEAP, ""));
  }
}
