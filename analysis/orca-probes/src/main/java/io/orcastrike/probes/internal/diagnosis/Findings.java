package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Evidence.isHttpCalls;
import static java.util.Comparator.comparingDouble;

import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.result.TargetSeries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Finds what was different in the target during the slow seconds. The run must have {@linkplain
 * SlowSeconds slow seconds}.
 *
 * <p>This is a pure function. Its rules depend on the kinds of metrics, never on a particular
 * metric.
 */
final class Findings {
  /** The least share of the waiting time that is worth naming by itself. */
  static final double NOTABLE = 0.25;

  /**
   * This many additional blocked threads are always worth naming, even if they are a small share of
   * the waiting requests.
   */
  static final double MANY_THREADS = 5;

  /** The least share of the time in pauses that is worth naming. */
  private static final double NOTABLE_PAUSES = 0.1;

  /** A capacity counts as used up from this share on. */
  static final double FULL = 0.85;

  private final SlowSeconds seconds;
  private final RequestTime requests;
  private final List<Evidence> evidence;

  Findings(SlowSeconds seconds, List<TargetSeries> series, List<DumpHistory> dumps) {
    this.seconds = seconds;
    this.requests = new RequestTime(dumps, seconds, mostConnectionsInUse(series, seconds));
    this.evidence =
        series.stream()
            .filter(one -> !requests.covers(one.metric()) && !Conditions.includes(one.metric()))
            .flatMap(one -> Evidence.of(one, seconds).stream())
            .toList();
  }

  /**
   * Returns the most database connections that were in use in any slow second. Threads wait only
   * while the pool is at its peak, which an average would hide.
   */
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
    List<Suspect> ranked = distinct(Stream.concat(pauses(), threads()).toList());
    if (ranked.isEmpty()) {
      fullCapacity().ifPresent(ranked::add);
      ranked.addAll(distinct(httpCalls()));
    }
    return ranked;
  }

  private Stream<Suspect> pauses() {
    return ofKind(Kind.PAUSED).stream()
        .filter(pause -> pause.excess() >= NOTABLE_PAUSES)
        .map(pause -> requests.withPinningCode(pause.suspect(pause.excess())));
  }

  /**
   * Returns the suspects from the thread dumps, and those from metrics of waiting or running
   * threads that the dumps do not already show.
   */
  private Stream<Suspect> threads() {
    List<Evidence> waits = new ArrayList<>(ofKind(Kind.WAITING));
    ofKind(Kind.PENDING).stream().filter(one -> !isHttpCalls(one.metric())).forEach(waits::add);
    List<Suspect> sampled = requests.suspects(waits);
    Stream<Suspect> reported =
        Stream.concat(waits.stream(), ofKind(Kind.RUNNING).stream())
            .filter(this::holdsUpRequests)
            .map(wait -> wait.suspect(wait.excess() / seconds.moreWaiting()))
            .filter(wait -> sampled.stream().noneMatch(wait::repeats));
    return Stream.concat(sampled.stream(), reported);
  }

  /**
   * Tells whether these threads can explain the waiting requests. Far more threads than requests
   * are usually waiting for something else. But if their number rose sharply, they may be serving
   * requests that the client has given up.
   */
  private boolean holdsUpRequests(Evidence threads) {
    return threads.rose(MANY_THREADS)
        || (threads.excess() >= NOTABLE * seconds.moreWaiting()
            && threads.excess() <= 1.5 * seconds.waiting());
  }

  /**
   * Returns the calls to other services that account for most of the added waiting. They are used
   * only if no pause or thread explains it, because such calls also look slow when the target
   * itself is held up and reads their responses late.
   */
  private List<Suspect> httpCalls() {
    // A higher load makes more calls even if none is slower, so scale the fast seconds up to it.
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
