package io.orcastrike.core.internal.probe;

import static java.util.Comparator.comparingDouble;

import io.orcastrike.core.internal.probe.SlowSeconds.Second;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.result.TargetSeries;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Names what coincided with a run's slow seconds. A pure function, whose rules know the kinds of
 * metrics but no particular metric.
 */
public final class Findings {
  private static final int MAX_FINDINGS = 3;

  /** The least share of the waiting time that is worth naming by itself. */
  private static final double NOTABLE = 0.25;

  /** This many more blocked threads are notable however many requests queue in front of them. */
  private static final double MANY_THREADS = 5;

  /** The least share of the time in pauses that is worth naming. */
  private static final double NOTABLE_PAUSES = 0.1;

  /**
   * Pauses also hold up the requests that queue behind them. With this weight they outrank any wait
   * once they take a quarter of the time.
   */
  private static final double PAUSE_WEIGHT = 3;

  /** A capacity counts as used up from this share on. */
  private static final double FULL = 0.85;

  private final SlowSeconds seconds;
  private final List<Evidence> evidence;

  private record Suspect(Evidence evidence, double share) {}

  private Findings(SlowSeconds seconds, List<TargetSeries> series) {
    this.seconds = seconds;
    this.evidence = series.stream().flatMap(one -> Evidence.of(one, seconds).stream()).toList();
  }

  /**
   * Returns at most three findings, the most important first; none if the run was not slow, or if
   * nothing stands out.
   *
   * @param load the slots after warm-up, in order
   * @param series with points as long as the slots; they may include warm-up
   * @param failed whether a threshold on time or throughput failed
   */
  public static List<Finding> of(List<LoadSlot> load, List<TargetSeries> series, boolean failed) {
    if (series.isEmpty()) {
      return List.of();
    }
    SlowSeconds seconds = SlowSeconds.of(load, failed);
    List<Finding> found = new Findings(seconds, series).find();
    return found.isEmpty() && seconds.neverFast()
        ? new Findings(new SlowSeconds(seconds.slow(), List.of()), series).find()
        : found;
  }

  private List<Finding> find() {
    List<Suspect> pauses = distinct(pauses());
    List<Suspect> waits = distinct(waits());
    double unexplained = Math.max(0, 1 - waits.stream().mapToDouble(Suspect::share).sum());
    // Threads that wait or run during a pause are held up by the pause.
    double awake = pauses.isEmpty() ? 1 : Math.max(0, 1 - pauses.getFirst().evidence.excess());
    List<Suspect> threads = new ArrayList<>(computations(unexplained, !pauses.isEmpty()));
    if (!waits.isEmpty() && awake > 0.5) {
      threads.addAll(waits);
      threads.addAll(holders());
    }
    List<Suspect> all = new ArrayList<>(pauses);
    threads.forEach(suspect -> all.add(new Suspect(suspect.evidence, suspect.share * awake)));
    return distinct(all.isEmpty() ? fullCapacity() : all).stream()
        .limit(MAX_FINDINGS)
        .map(suspect -> suspect.evidence.finding(seconds, suspect.share))
        .toList();
  }

  /** Pauses that take much of the time, or that are new and about as long as the latency. */
  private List<Suspect> pauses() {
    double latency = SlowSeconds.sum(seconds.slow(), Second::latency) / seconds.slow().size();
    List<Suspect> suspects = new ArrayList<>();
    for (Evidence pause : ofKind(Kind.PAUSED)) {
      double share = pause.excess() >= NOTABLE_PAUSES ? PAUSE_WEIGHT * pause.excess() : 0;
      if (!seconds.fast().isEmpty() && pause.rose(NOTABLE_PAUSES / 2)) {
        share = Math.max(share, pause.excess() / latency);
      }
      if (share >= NOTABLE) {
        suspects.add(new Suspect(pause, Math.min(1, share)));
      }
    }
    return suspects;
  }

  /**
   * Waits that account for many of the waiting iterations. The others may be queuing for a thread,
   * where no probe sees them.
   */
  private List<Suspect> waits() {
    return ofKind(Kind.WAITING).stream()
        .filter(Findings::couldBeRequests)
        .filter(wait -> wait.share() >= NOTABLE || wait.rose(MANY_THREADS))
        .map(wait -> new Suspect(wait, wait.share()))
        .toList();
  }

  /** Far more threads than iterations must be waiting for something else. */
  private static boolean couldBeRequests(Evidence wait) {
    return wait.excess() <= 1.5 * wait.inFlight();
  }

  /** The few threads that hold what the others queue for, while they wait for something else. */
  private List<Suspect> holders() {
    return ofKind(Kind.WAITING).stream()
        .filter(wait -> couldBeRequests(wait) && wait.rose(0.7))
        .map(wait -> new Suspect(wait, wait.share()))
        .toList();
  }

  /**
   * Code that takes a large part of the processor time. Threads that queue for a processor show in
   * no series, so if the processors are busy, it gets the waiting time that no wait explains.
   */
  private List<Suspect> computations(double unexplained, boolean paused) {
    List<Suspect> suspects = new ArrayList<>();
    for (Evidence code : ofKind(Kind.RUNNING)) {
      double part = code.slow() / beside(code, Kind.RUNNING).sum();
      boolean saturated = paused || beside(code, Kind.SHARE).anyMatch(use -> use >= FULL);
      boolean busy = saturated ? code.excess() >= 0.2 : !seconds.fast().isEmpty() && code.rose(0.7);
      if (busy && part >= NOTABLE) {
        suspects.add(new Suspect(code, Math.max(code.share(), unexplained * part)));
      } else if (code.share() >= NOTABLE && couldBeRequests(code)) {
        suspects.add(new Suspect(code, code.share()));
      }
    }
    return suspects;
  }

  /** Returns the values in the slow seconds of one kind of series from the same source. */
  private DoubleStream beside(Evidence code, Kind kind) {
    return ofKind(kind).stream()
        .filter(other -> other.metric().source().equals(code.metric().source()))
        .mapToDouble(Evidence::slow);
  }

  /** The last resort: the fullest capacity, if it was used up in the slow seconds only. */
  private List<Suspect> fullCapacity() {
    return ofKind(Kind.SHARE).stream()
        .filter(use -> use.slow() >= FULL && use.slow() - use.before() >= NOTABLE)
        .max(comparingDouble(Evidence::excess))
        .map(use -> List.of(new Suspect(use, Math.min(1, use.excess()))))
        .orElse(List.of());
  }

  /** Ranks the suspects, and drops those that repeat a stronger one. */
  private static List<Suspect> distinct(List<Suspect> suspects) {
    List<Suspect> kept = new ArrayList<>();
    for (Suspect next : suspects.stream().sorted(comparingDouble(s -> -s.share)).toList()) {
      if (kept.stream().noneMatch(earlier -> repeats(earlier.evidence, next.evidence))) {
        kept.add(next);
      }
    }
    return kept;
  }

  /** Two sources that report about as much of the same kind are taken to see the same thing. */
  private static boolean repeats(Evidence one, Evidence other) {
    return one.metric().description().equals(other.metric().description())
        || (one.metric().kind() == other.metric().kind()
            && !one.metric().source().equals(other.metric().source())
            && Math.min(one.slow(), other.slow()) >= 0.6 * Math.max(one.slow(), other.slow()));
  }

  private List<Evidence> ofKind(Kind kind) {
    return evidence.stream().filter(one -> one.metric().kind() == kind).toList();
  }
}
