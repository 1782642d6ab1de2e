package io.orcastrike.core.internal.probe;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.profile.DumpHistory;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Profile;
import io.orcastrike.result.TargetSeries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the probes say about a run.
 *
 * @param findings at most three, the most important first
 * @param warnings of leaks, and of a slow run with too few dumps or in which nothing stands out
 */
public record Diagnosis(List<Finding> findings, List<Profile> profiles, List<Notice> warnings) {
  private static final int MAX_FINDINGS = 3;

  /**
   * Diagnoses a run. This is a pure function.
   *
   * @param load the slots after warm-up, in order
   * @param series with points as long as the slots; they may include warm-up
   * @param dumps of each JVM; one that was not sampled may still show where threads were pinned
   * @param failed the parts of the load in which a threshold on time or throughput failed
   */
  public static Diagnosis of(
      List<LoadSlot> load,
      List<TargetSeries> series,
      List<DumpHistory> dumps,
      List<DatabaseHistory> databases,
      Set<Selector> failed) {
    if (series.isEmpty() || load.isEmpty()) {
      return new Diagnosis(List.of(), List.of(), List.of());
    }
    SlowSeconds contrasted = SlowSeconds.of(load, failed);
    Findings rules = new Findings(contrasted, series, dumps);
    List<Suspect> suspects = rules.find();
    if (suspects.isEmpty() && contrasted.neverFast()) {
      rules = new Findings(contrasted.withoutFast(), series, dumps);
      suspects = rules.find();
    }
    Stream<Finding> deadlocks =
        dumps.stream()
            .flatMap(history -> RequestTime.deadlock(history).stream())
            .map(stuck -> stuck.finding(""));
    suspects = DatabaseFindings.addTo(suspects, contrasted, databases);
    Stream<Finding> others =
        (suspects.isEmpty() ? rules.starvation().stream() : suspects.stream())
            .map(suspect -> suspect.finding(contrasted.when() + ", "));
    List<Finding> findings = Stream.concat(deadlocks, others).limit(MAX_FINDINGS).toList();
    List<DumpHistory> sampled = dumps.stream().filter(DumpHistory::sawLoad).toList();
    List<String> warnings = new ArrayList<>(Leaks.of(load, series));
    if (!contrasted.slow().isEmpty()) {
      List<String> silent = rules.silentSources();
      List<String> tooFew =
          sampled.stream()
              .filter(history -> !silent.contains(history.source()))
              .flatMap(history -> tooFewDumps(history, contrasted, findings).stream())
              .toList();
      warnings.addAll(tooFew);
      if (findings.isEmpty() && tooFew.isEmpty()) {
        warnings.add(rules.nothingStandsOut());
      }
    }
    return new Diagnosis(
        findings,
        sampled.stream().map(history -> profile(history, contrasted, load)).toList(),
        warnings.stream().map(text -> Notice.of(Notice.Kind.DIAGNOSIS, text)).toList());
  }

  /** It takes more dumps to rule out the application's methods than to name one. */
  private static Optional<String> tooFewDumps(
      DumpHistory history, SlowSeconds seconds, List<Finding> findings) {
    boolean namesMethod = findings.stream().anyMatch(finding -> finding.method().isPresent());
    int dumps = history.of(RequestTime.slowSeconds(history, seconds)).size();
    if (dumps >= (namesMethod ? RequestTime.MIN_SAMPLES : Trails.DUMPS_TO_RANK)) {
      return Optional.empty();
    }
    return Optional.of(
        ("%s: the slow seconds have %s, too few to be sure of the cause; run longer, and on a"
                + " machine with idle processors, where Orca can take dumps more often")
            .formatted(history.source(), Formats.plural(dumps, "thread dump")));
  }

  private static Profile profile(DumpHistory history, SlowSeconds seconds, List<LoadSlot> load) {
    int from = load.getFirst().fromSecond();
    int to = load.getLast().toSecond();
    return history.profile(
        RequestTime.slowSeconds(history, seconds),
        seconds.slow().isEmpty() ? second -> second >= from && second < to : seconds.isFast(),
        to);
  }
}
