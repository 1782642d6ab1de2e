package io.orcastrike.core.internal.probe;

import static io.orcastrike.core.internal.probe.Evidence.isHttpCalls;
import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingDouble;
import static java.util.stream.Collectors.joining;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.probe.SlowSeconds.Second;
import io.orcastrike.core.internal.profile.DumpHistory;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.result.TargetSeries;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Names what coincided with some slow seconds. A pure function, whose rules know the kinds of
 * metrics but no particular metric.
 */
final class Findings {
  /** The least share of the waiting time that is worth naming by itself. */
  static final double NOTABLE = 0.25;

  /** This many more blocked threads are notable however many requests queue in front of them. */
  static final double MANY_THREADS = 5;

  /** The least share of the time in pauses that is worth naming. */
  private static final double NOTABLE_PAUSES = 0.1;

  /**
   * Pauses also hold up the requests that queue behind them. With this weight they outrank any wait
   * once they take a quarter of the time.
   */
  private static final double PAUSE_WEIGHT = 3;

  /** A capacity counts as used up from this share on. */
  private static final double FULL = 0.85;

  /** The part of the CPU, or of its growth, that must be due to other processes. */
  private static final double MOSTLY = 0.6;

  private static final int MAX_CAPACITIES = 4;

  private final SlowSeconds seconds;
  private final List<TargetSeries> series;
  private final RequestTime requests;
  private final List<Evidence> evidence;
  private final List<String> silent;

  Findings(SlowSeconds seconds, List<TargetSeries> series, List<DumpHistory> dumps) {
    this.seconds = seconds;
    this.series = series;
    this.requests = new RequestTime(dumps, seconds, mostConnectionsInUse(series, seconds));
    List<Evidence> all =
        series.stream().flatMap(one -> Evidence.of(one, seconds).stream()).toList();
    this.evidence = all.stream().filter(one -> !requests.covers(one.metric())).toList();
    this.silent =
        series.stream()
            .map(one -> one.metric().source())
            .distinct()
            .filter(source -> all.stream().noneMatch(one -> one.metric().source().equals(source)))
            .toList();
  }

  /** Threads wait only while a pool is at its peak, which may be in few of the slow seconds. */
  private static double mostConnectionsInUse(List<TargetSeries> series, SlowSeconds seconds) {
    IntPredicate isSlow = seconds.isSlow();
    return series.stream()
        .filter(one -> one.metric().kind() == Kind.NUMBER)
        .filter(one -> one.metric().cause() == Finding.Kind.CONNECTION_POOL)
        .flatMap(one -> one.points().stream())
        .filter(point -> isSlow.test(point.fromSecond()))
        .mapToDouble(TargetSeries.Point::max)
        .max()
        .orElse(0);
  }

  /** Returns the suspects, the most important first; none if nothing stands out. */
  List<Suspect> find() {
    if (seconds.slow().isEmpty()) {
      return List.of();
    }
    List<Suspect> pauses = distinct(pauses());
    List<Suspect> all = new ArrayList<>(pauses);
    // Threads that wait or run during a pause are held up by the pause.
    double awake = 1 - pauses.stream().mapToDouble(Suspect::level).max().orElse(0);
    if (awake > 0.5) {
      threads().forEach(suspect -> all.add(suspect.times(awake)));
    }
    List<Suspect> ranked = distinct(all);
    List<Suspect> calls = ranked.isEmpty() ? distinct(httpCalls()) : List.of();
    Optional<Evidence> contention = contention();
    contention.ifPresent(others -> addContention(others, ranked));
    if (ranked.isEmpty() && contention.isEmpty()) {
      fullCapacity().ifPresent(ranked::add);
    }
    ranked.addAll(calls);
    // A full heap that causes no pauses may be harmless.
    fullHeap().ifPresent(heap -> ranked.add(pauses.isEmpty() ? ranked.size() : 0, heap));
    return ranked;
  }

  /**
   * Returns other processes if they kept threads from running, however few of the requests those
   * were. That is for a run without other findings: a JVM that lacks processors also accepts
   * requests late, which no dump shows.
   */
  Optional<Suspect> starvation() {
    double running = requests.running().count();
    return contention()
        .filter(others -> running > 1 && gotNoMore(others, running))
        .map(Findings::otherProcesses);
  }

  /** Says what was measured, for a run without findings. */
  String nothingStandsOut() {
    if (!silent.isEmpty()) {
      return "%s, no data came from %s, so the cause is unknown"
          .formatted(seconds.when(), String.join(" or ", silent));
    }
    Set<String> described = new HashSet<>();
    Stream<String> capacities =
        ofKind(Kind.SHARE).stream()
            .sorted(comparingDouble(use -> -use.slow()))
            .filter(use -> described.add(use.metric().description()))
            .limit(MAX_CAPACITIES)
            .map(Evidence::text);
    String conclusion =
        contention().isPresent()
            ? "no cause was found in the target, but its machine was busy with other processes"
            : "nothing stood out in the target";
    return Stream.of(
            Stream.of(seconds.when() + ", " + conclusion), requests.coverage().stream(), capacities)
        .flatMap(part -> part)
        .collect(joining("; "));
  }

  /** Returns the sources that have no data in the slow seconds. */
  List<String> silentSources() {
    return silent;
  }

  /** Pauses that take much of the time, or that are new and about as long as the latency. */
  private List<Suspect> pauses() {
    double latency = SlowSeconds.mean(seconds.slow(), Second::latency);
    List<Suspect> suspects = new ArrayList<>();
    for (Evidence pause : ofKind(Kind.PAUSED)) {
      double share = pause.excess() >= NOTABLE_PAUSES ? PAUSE_WEIGHT * pause.excess() : 0;
      if (!seconds.fast().isEmpty() && pause.rose(NOTABLE_PAUSES / 2)) {
        share = Math.max(share, pause.excess() / latency);
      }
      if (share >= NOTABLE) {
        suspects.add(requests.withPinningCode(pause.suspect(share)));
      }
    }
    return suspects;
  }

  /** What the dumps show, and what series of threads add to that. */
  private List<Suspect> threads() {
    List<Evidence> waits = new ArrayList<>(ofKind(Kind.WAITING));
    ofKind(Kind.PENDING).stream().filter(one -> !isHttpCalls(one.metric())).forEach(waits::add);
    List<Suspect> sampled = requests.suspects(waits);
    Stream<Suspect> reported =
        Stream.concat(waits.stream(), ofKind(Kind.RUNNING).stream())
            .filter(this::holdsUpRequests)
            .map(wait -> wait.suspect(wait.excess() / seconds.moreWaiting()))
            .filter(wait -> sampled.stream().noneMatch(wait::repeats));
    return Stream.concat(sampled.stream().filter(one -> !isStarved(one)), reported).toList();
  }

  /**
   * A dump shows a thread that waits for a processor as running, wherever it happens to be. That
   * says nothing about its method if a full machine gave the JVM less than half a processor.
   */
  private boolean isStarved(Suspect threads) {
    TargetMetric metric = threads.metric();
    return threads.blame().kind() == Finding.Kind.CPU
        && isMachineFull(metric)
        && cpu(metric, Kind.NUMBER)
            .filter(used -> 2 * used.slow() < Math.min(1, threads.level()))
            .isPresent();
  }

  private boolean isMachineFull(TargetMetric beside) {
    return cpu(beside, Kind.SHARE).filter(all -> all.slow() >= FULL).isPresent();
  }

  /**
   * Far more threads than requests must be waiting for something else, unless they are new: then
   * they may be requests that the client has given up.
   */
  private boolean holdsUpRequests(Evidence threads) {
    return threads.rose(MANY_THREADS)
        || (threads.excess() >= NOTABLE * seconds.moreWaiting()
            && threads.excess() <= 1.5 * seconds.waiting());
  }

  /**
   * Returns the CPU of other processes, if it is mostly they who used up a machine's. Prefers a
   * source that also tells how many processors the target got.
   */
  private Optional<Evidence> contention() {
    return ofKind(Kind.SHARE).stream()
        .filter(others -> others.metric().cause() == Finding.Kind.CPU_CONTENTION)
        .filter(others -> isMachineFull(others.metric()))
        .filter(others -> others.slow() >= MOSTLY || grew(others))
        .max(
            comparing((Evidence others) -> cpu(others.metric(), Kind.NUMBER).isPresent())
                .thenComparingDouble(Evidence::slow));
  }

  private boolean grew(Evidence others) {
    return !seconds.fast().isEmpty()
        && others.excess() >= NOTABLE
        && others.excess() >= MOSTLY * cpu(others.metric(), Kind.SHARE).orElseThrow().excess();
  }

  /**
   * Other processes come first if the requests needed a processor. Unless they grew, they may
   * always be that busy, and count only if the threads got no more.
   */
  private void addContention(Evidence others, List<Suspect> ranked) {
    double running = requests.notablyRunning();
    if (gotNoMore(others, running) || grew(others)) {
      ranked.add(running > 0 ? 0 : ranked.size(), otherProcesses(others));
    }
  }

  /**
   * Tells whether so many running threads got at most half the time they wanted, and no more than
   * in the fast seconds.
   */
  private boolean gotNoMore(Evidence others, double running) {
    return cpu(others.metric(), Kind.NUMBER)
        .filter(used -> running > 2 * used.slow())
        .filter(used -> seconds.fast().isEmpty() || used.excess() < NOTABLE * used.fast())
        .isPresent();
  }

  private static Suspect otherProcesses(Evidence others) {
    String text =
        "other processes used "
            + Formats.percent(others.slow())
            + " of the CPU of the target's machine (including Orca, if it runs there)";
    return new Suspect(others.metric(), text, others.slow(), others.slow());
  }

  /** Returns the share or the number of processors in use, from the same source. */
  private Optional<Evidence> cpu(TargetMetric beside, Kind kind) {
    return ofKind(kind).stream()
        .filter(one -> one.metric().source().equals(beside.source()))
        .filter(one -> one.metric().cause() == Finding.Kind.CPU)
        .max(comparingDouble(Evidence::slow));
  }

  /**
   * Calls to other services that account for most of the added waiting. They come last, because a
   * target that is held up also reads its responses late.
   */
  private List<Suspect> httpCalls() {
    // More requests make more calls, none of which need be slower.
    double moreLoad = seconds.throughputRatio();
    List<Suspect> suspects = new ArrayList<>();
    for (Evidence calls : ofKind(Kind.PENDING)) {
      double share = (calls.slow() - moreLoad * calls.fast()) / seconds.moreWaiting();
      if (isHttpCalls(calls.metric()) && share >= 0.5 && holdsUpRequests(calls)) {
        suspects.add(calls.suspect(share));
      }
    }
    return suspects;
  }

  /** Takes the last value, since a JVM that is out of memory stops answering. */
  private Optional<Suspect> fullHeap() {
    int end = seconds.slow().getLast().slot().toSecond();
    return series.stream()
        .filter(heap -> heap.metric().kind() == Kind.RETAINED_SHARE)
        .flatMap(
            heap ->
                heap.points().reversed().stream()
                    .filter(point -> point.fromSecond() < end)
                    .limit(1)
                    .map(last -> heap(heap.metric(), Math.min(1, last.max()))))
        .filter(heap -> heap.level() >= FULL)
        .max(comparingDouble(Suspect::level));
  }

  private static Suspect heap(TargetMetric metric, double used) {
    String text = "the heap was still " + Formats.percent(used) + " full after garbage collection";
    return new Suspect(metric, text, used, used, new Suspect.Blame(Finding.Kind.HEAP, ""));
  }

  /** The last resort: the fullest capacity, if it was used up in the slow seconds only. */
  private Optional<Suspect> fullCapacity() {
    return ofKind(Kind.SHARE).stream()
        .filter(use -> use.slow() >= FULL && use.slow() - use.before() >= NOTABLE)
        .max(comparingDouble(Evidence::excess))
        .map(use -> use.suspect(use.excess()));
  }

  /** Ranks the suspects, and drops those that repeat a stronger one. */
  private static List<Suspect> distinct(List<Suspect> suspects) {
    List<Suspect> kept = new ArrayList<>();
    for (Suspect next : suspects.stream().sorted(comparingDouble(s -> -s.share())).toList()) {
      if (kept.stream().noneMatch(next::repeats)) {
        kept.add(next);
      }
    }
    return kept;
  }

  private List<Evidence> ofKind(Kind kind) {
    return evidence.stream().filter(one -> one.metric().kind() == kind).toList();
  }
}
