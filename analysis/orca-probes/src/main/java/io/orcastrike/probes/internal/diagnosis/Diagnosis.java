package io.orcastrike.probes.internal.diagnosis;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Profile;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.spi.LoadSlot;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * What the probes say about a run.
 *
 * @param findings at most three, the most important first, and then the {@link Conditions}
 * @param warnings about leaks, and about a slow run that has too few dumps or no finding
 * @param disturbances what made a slow run slower, through no fault of the target
 */
public record Diagnosis(
    List<Finding> findings,
    List<Profile> profiles,
    List<Fault> warnings,
    List<Fault> disturbances) {
  private static final int MAX_FINDINGS = 3;

  /**
   * Diagnoses a run. This is a pure function.
   *
   * @param load the slots after warm-up, in order
   * @param series with points as long as the slots; they may include warm-up
   * @param dumps the history of each JVM; one without dumps may still show where threads were
   *     pinned
   * @param failed the parts of the load in which a threshold on time or throughput failed
   */
  public static Diagnosis of(
      List<LoadSlot> load,
      List<TargetSeries> series,
      List<DumpHistory> dumps,
      List<DatabaseHistory> databases,
      Set<Selector> failed) {
    if (series.isEmpty() || load.isEmpty()) {
      return new Diagnosis(List.of(), List.of(), List.of(), List.of());
    }
    SlowSeconds seconds = SlowSeconds.of(load, failed);
    List<Finding> findings = findings(seconds, series, dumps, databases);
    List<Profile> profiles =
        dumps.stream().filter(DumpHistory::sawLoad).map(one -> profile(one, seconds)).toList();
    List<Fault> warnings = new ArrayList<>();
    Leaks.of(load, series)
        .forEach(text -> warnings.add(new Fault.Message(Notice.Kind.DIAGNOSIS, text)));
    if (!seconds.slow().isEmpty()) {
      Set<String> silent = silent(seconds, series);
      List<String> unknown = tooFewDumps(dumps, seconds, silent);
      if (!silent.isEmpty()) {
        unknown.add("no data came from " + String.join(" or ", silent) + " " + seconds.when());
      } else if (findings.isEmpty() && unknown.isEmpty()) {
        unknown.add("nothing stood out in the service " + seconds.when());
      }
      unknown.stream().map(Fault.CauseUnknown::new).forEach(warnings::add);
    }
    return new Diagnosis(
        findings,
        profiles,
        warnings,
        seconds.slow().isEmpty() ? List.of() : Conditions.disturbances(series, profiles, seconds));
  }

  private static List<Finding> findings(
      SlowSeconds seconds,
      List<TargetSeries> series,
      List<DumpHistory> dumps,
      List<DatabaseHistory> databases) {
    Stream<Suspect> deadlocks = dumps.stream().flatMap(one -> RequestTime.deadlock(one).stream());
    if (seconds.slow().isEmpty()) {
      return deadlocks.limit(MAX_FINDINGS).map(Suspect::finding).toList();
    }
    List<Suspect> suspects = new Findings(seconds, series, dumps).find();
    if (suspects.isEmpty() && seconds.neverFast()) {
      suspects = new Findings(seconds.withoutFast(), series, dumps).find();
    }
    String when = seconds.when();
    Stream<Suspect> causes =
        DatabaseFindings.addTo(suspects, seconds, databases).stream().map(one -> one.and(when));
    List<Suspect> all =
        new ArrayList<>(Stream.concat(deadlocks, causes).limit(MAX_FINDINGS).toList());
    Conditions.of(series, seconds).map(one -> one.and(when)).ifPresent(all::add);
    return all.stream().map(Suspect::finding).toList();
  }

  /** Returns the sources that sent nothing in the slow seconds. */
  private static Set<String> silent(SlowSeconds seconds, List<TargetSeries> series) {
    Set<String> silent = new LinkedHashSet<>();
    series.forEach(one -> silent.add(one.metric().source()));
    series.stream()
        .filter(one -> Evidence.of(one, seconds).isPresent())
        .forEach(one -> silent.remove(one.metric().source()));
    return silent;
  }

  /** One long pause before the load can leave a sampled JVM without any further dump. */
  private static List<String> tooFewDumps(
      List<DumpHistory> histories, SlowSeconds seconds, Set<String> silent) {
    List<String> warnings = new ArrayList<>();
    for (DumpHistory one : histories) {
      boolean wasSampled = one.sawLoad() || !one.beforeLoad().isEmpty();
      int dumps = one.of(RequestTime.slowSeconds(one, seconds)).size();
      if (wasSampled && dumps < RequestTime.MIN_SAMPLES && !silent.contains(one.source())) {
        warnings.add(
            ("the slow seconds have %s of %s, too few to be sure. The longer a dump pauses the JVM,"
                    + " the later Orca takes the next, so run longer, and on a machine with idle"
                    + " processors")
                .formatted(Formats.plural(dumps, "thread dump"), one.source()));
      }
    }
    return warnings;
  }

  private static Profile profile(DumpHistory history, SlowSeconds seconds) {
    int from = seconds.load().getFirst().fromSecond();
    int to = seconds.load().getLast().toSecond();
    IntPredicate slow = RequestTime.slowSeconds(history, seconds);
    IntPredicate fast =
        seconds.slow().isEmpty() ? second -> second >= from && second < to : seconds.isFast();
    return history.profile(slow, fast, to, Places.of(history.of(slow), history.of(fast)));
  }
}
