package io.orcastrike.probes.internal.diagnosis;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Profile;
import io.orcastrike.result.RequestLocation;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.spi.LoadSlot;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * What the probes say about a run.
 *
 * @param findings deadlocks, and then the causes and the {@link Conditions}, the most important
 *     first
 * @param locations of the delayed requests; none if the run was not slow
 * @param warnings about leaks, and about a slow run that has too few dumps or no cause
 * @param disturbances what made a slow run slower, through no fault of the target
 */
record Diagnosis(
    List<Finding> findings,
    List<RequestLocation> locations,
    List<Profile> profiles,
    List<Fault> warnings,
    List<Fault> disturbances) {
  private static final int MAX_DEADLOCKS = 3;

  /**
   * Diagnoses a run. This is a pure function.
   *
   * @param load the slots after warm-up, in order
   * @param series with points as long as the slots; they may include warm-up
   * @param jvms the history of each JVM; one without dumps may still show where threads were pinned
   * @param failed the parts of the load in which a threshold on time or throughput failed, with
   *     their limits
   * @param waits the names of the waits for a message. Only they can be held up by a listener
   */
  static Diagnosis of(
      List<LoadSlot> load,
      List<TargetSeries> series,
      List<DumpHistory> jvms,
      List<DatabaseHistory> databases,
      Map<Selector, Double> failed,
      Set<String> waits) {
    if (series.isEmpty() || load.isEmpty()) {
      return new Diagnosis(List.of(), List.of(), List.of(), List.of(), List.of());
    }
    SlowSeconds seconds = SlowSeconds.of(load, failed);
    List<DumpHistory> dumps =
        seconds.waitedForMessages(waits)
            ? jvms
            : jvms.stream().map(DumpHistory::withoutListeners).toList();
    Diagnosis together = of(seconds, series, dumps, databases);
    return new SeparateCauses(series, jvms, databases, waits)
        .of(seconds, together)
        .orElse(together);
  }

  /** Accounts for all requests that broke a limit together. */
  static Diagnosis of(
      SlowSeconds seconds,
      List<TargetSeries> series,
      List<DumpHistory> dumps,
      List<DatabaseHistory> databases) {
    List<Evidence> evidence = Evidence.of(series, seconds);
    Queues queues = new Queues(series, evidence, seconds);
    List<Profile> profiles =
        dumps.stream()
            .filter(DumpHistory::sawLoad)
            .map(one -> profile(one, seconds, queues))
            .toList();
    List<Finding> found =
        new ArrayList<>(
            dumps.stream()
                .flatMap(one -> RequestLines.deadlock(one).stream())
                .limit(MAX_DEADLOCKS)
                .map(CandidateFinding::finding)
                .toList());
    List<Fault> warnings = new ArrayList<>();
    Leaks.of(seconds.load(), series)
        .forEach(text -> warnings.add(new Fault.Message(Fault.Topic.DIAGNOSIS, text)));
    if (seconds.slow().isEmpty()) {
      return new Diagnosis(found, List.of(), profiles, warnings, List.of());
    }

    SlownessCauses causes = new SlownessCauses(seconds, evidence, queues, dumps, databases);
    Optional<CandidateFinding> conditions = Conditions.of(series, evidence, seconds);
    List<CandidateFinding> ranked =
        causes.list().stream()
            .filter(cause -> conditions.filter(it -> Conditions.explains(it, cause)).isEmpty())
            .toList();
    int first = found.size();
    for (CandidateFinding cause : ranked) {
      CandidateFinding noted = Conditions.withShortage(cause, series, evidence, seconds);
      found.add(
          causes.isMinor(cause)
              ? noted.findingWithShare(seconds.when())
              : noted.finding(seconds.when()));
    }
    if (found.isEmpty() && conditions.filter(Conditions::isMildThrottling).isPresent()) {
      found.add(conditions.get().finding(causes.whyUnknown(), seconds.when()));
    } else if (conditions.isPresent()) {
      boolean comesFirst =
          ranked.stream().limit(1).anyMatch(causes::lacksProcessors)
              || (Conditions.isSevere(conditions.get())
                  && ranked.stream().allMatch(causes::isMinor));
      found.add(comesFirst ? first : found.size(), conditions.get().finding(seconds.when()));
    }
    Set<String> silent = silent(series, evidence);
    List<String> unknown = tooFewDumps(dumps, seconds, silent);
    if (!silent.isEmpty()) {
      unknown.add("no data came from " + String.join(" or ", silent) + " " + seconds.when());
    } else if (unknown.isEmpty()
        && found.stream().allMatch(one -> one.kind() == Finding.Kind.CPU_CONTENTION)) {
      unknown.add(causes.whyUnknown());
    }
    unknown.stream().map(Fault.CauseUnknown::new).forEach(warnings::add);
    return new Diagnosis(
        found, causes.locations(), profiles, warnings, Conditions.disturbances(evidence, profiles));
  }

  /** Returns the sources that sent nothing in the slow seconds. */
  private static Set<String> silent(List<TargetSeries> series, List<Evidence> evidence) {
    Set<String> silent = new LinkedHashSet<>();
    series.forEach(one -> silent.add(one.metric().source()));
    evidence.forEach(one -> silent.remove(one.metric().source()));
    return silent;
  }

  /** One long pause before the load can leave a sampled JVM without any further dump. */
  private static List<String> tooFewDumps(
      List<DumpHistory> histories, SlowSeconds seconds, Set<String> silent) {
    List<String> warnings = new ArrayList<>();
    for (DumpHistory one : histories) {
      boolean wasSampled = one.sawLoad() || !one.beforeLoad().isEmpty();
      int dumps = one.of(RequestLines.slowSeconds(one, seconds)).size();
      if (wasSampled && dumps < Accounting.MIN_SAMPLES && !silent.contains(one.source())) {
        warnings.add(
            ("the slow seconds have %s of %s, too few to be sure. The longer a dump pauses the JVM,"
                    + " the later Orca takes the next, so run longer, and on a machine with idle"
                    + " processors")
                .formatted(Formats.plural(dumps, "thread dump"), one.source()));
      }
    }
    return warnings;
  }

  private static Profile profile(DumpHistory history, SlowSeconds seconds, Queues queues) {
    int from = seconds.load().getFirst().fromSecond();
    int to = seconds.load().getLast().toSecond();
    IntPredicate slow = RequestLines.slowSeconds(history, seconds);
    IntPredicate fast =
        seconds.slow().isEmpty() ? second -> second >= from && second < to : seconds.isFast();
    return history.profile(
        slow,
        fast,
        to,
        Places.of(history.of(slow), history.of(fast), history.beforeLoad(), queues));
  }
}
