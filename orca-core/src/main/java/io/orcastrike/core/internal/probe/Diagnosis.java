package io.orcastrike.core.internal.probe;

import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.profile.DumpHistory;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Profile;
import io.orcastrike.result.TargetSeries;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the probes say about a run.
 *
 * @param findings at most three, the most important first
 * @param warnings of leaks, and of a slow run in which nothing stands out
 */
public record Diagnosis(List<Finding> findings, List<Profile> profiles, List<Notice> warnings) {
  private static final int MAX_FINDINGS = 3;

  /**
   * Diagnoses a run. This is a pure function.
   *
   * @param load the slots after warm-up, in order
   * @param series with points as long as the slots; they may include warm-up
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
    Stream<Finding> others =
        DatabaseFindings.addTo(suspects, contrasted, databases).stream()
            .map(suspect -> suspect.finding(contrasted.when() + ", "));
    List<Finding> findings = Stream.concat(deadlocks, others).limit(MAX_FINDINGS).toList();
    List<String> warnings = new ArrayList<>(Leaks.of(load, series));
    if (findings.isEmpty() && !contrasted.slow().isEmpty()) {
      warnings.add(rules.nothingStandsOut());
    }
    return new Diagnosis(
        findings,
        dumps.stream().map(history -> profile(history, contrasted, load)).toList(),
        warnings.stream().map(text -> Notice.of(Notice.Kind.DIAGNOSIS, text)).toList());
  }

  private static Profile profile(DumpHistory history, SlowSeconds seconds, List<LoadSlot> load) {
    int from = load.getFirst().fromSecond();
    int to = load.getLast().toSecond();
    return history.profile(
        RequestTime.slowSeconds(history, seconds),
        seconds.slow().isEmpty() ? second -> second >= from && second < to : seconds.isFast());
  }
}
