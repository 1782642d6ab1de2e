package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.CandidateFinding.concat;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.MIN_SAMPLES;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Profile;
import io.orcastrike.result.RequestLocation;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.internal.FindingData;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * What the probes say about a run.
 *
 * @param findings deadlocks, {@link Outages}, other causes and the {@link Conditions}, the most
 *     important first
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

  /** The service does not recover from these, so they matter more than an outage. */
  private static final Set<Finding.Kind> LASTING =
      Set.of(Finding.Kind.DEADLOCK, Finding.Kind.CONNECTION_LEAK);

  static Diagnosis of(
      SlowSeconds seconds,
      List<TargetSeries> series,
      List<DumpHistory> dumps,
      List<DatabaseHistory> databases) {
    Queues queues = new Queues(series, Evidence.of(series, seconds), seconds);
    List<Profile> profiles =
        dumps.stream()
            .filter(DumpHistory::sawLoad)
            .map(one -> profile(one, seconds, queues))
            .toList();
    Outages outages = new Outages(series, seconds, databases.size() > 1);
    Diagnosis rest = of(outages.rest(), series, dumps, databases, profiles);
    List<Finding> found = new ArrayList<>(rest.findings);
    for (CandidateFinding outage : outages.findings()) {
      // An answer shows two findings.
      boolean leads =
          found.isEmpty() || (outage.isDominant() && !LASTING.contains(found.getFirst().kind()));
      found.add(leads ? 0 : 1, finding(outage));
    }
    List<Fault> warnings = new ArrayList<>(rest.warnings);
    outages.warnings().forEach(text -> warnings.add(new Fault.Message(Fault.Topic.PROBE, text)));
    return new Diagnosis(found, rest.locations, profiles, warnings, rest.disturbances);
  }

  private static Diagnosis of(
      SlowSeconds seconds,
      List<TargetSeries> series,
      List<DumpHistory> dumps,
      List<DatabaseHistory> databases,
      List<Profile> profiles) {
    List<Evidence> evidence = Evidence.of(series, seconds);
    Queues queues = new Queues(series, evidence, seconds);
    List<Finding> found =
        new ArrayList<>(
            dumps.stream()
                .flatMap(one -> RequestLines.deadlock(one).stream())
                .limit(MAX_DEADLOCKS)
                .map(Diagnosis::finding)
                .toList());
    List<Fault> warnings = new ArrayList<>();
    Leaks.of(seconds.load(), series)
        .forEach(text -> warnings.add(new Fault.Message(Fault.Topic.DIAGNOSIS, text)));
    if (seconds.slow().isEmpty()) {
      return new Diagnosis(found, List.of(), profiles, warnings, List.of());
    }

    String when = Sentences.when(seconds);
    SlownessCauses causes = new SlownessCauses(seconds, evidence, queues, dumps, databases);
    Optional<CandidateFinding> conditions = Conditions.of(series, evidence, seconds);
    List<CandidateFinding> ranked =
        causes.list().stream()
            .filter(cause -> conditions.filter(it -> Conditions.explains(it, cause)).isEmpty())
            .toList();
    int first = found.size();
    for (CandidateFinding cause : ranked) {
      CandidateFinding noted = Conditions.withShortage(cause, series, evidence, seconds);
      List<String> clauses =
          causes.isMinor(cause)
              ? Sentences.withShare(noted, causes.slowDumps(), causes.hasFullPool())
              : Sentences.of(noted);
      found.add(
          finding(noted, concat(clauses, List.of(when)), Advice.of(noted, !databases.isEmpty())));
    }
    if (found.isEmpty() && conditions.filter(Conditions::isMildThrottling).isPresent()) {
      found.add(finding(conditions.get(), causes.whyUnknown(), when));
    } else if (conditions.isPresent()) {
      boolean comesFirst =
          ranked.stream().limit(1).anyMatch(causes::lacksProcessors)
              || (Conditions.isSevere(conditions.get())
                  && ranked.stream().allMatch(causes::isMinor));
      found.add(comesFirst ? first : found.size(), finding(conditions.get(), when));
    }
    Set<String> silent = silent(series, evidence);
    List<String> unknown = tooFewDumps(dumps, seconds, silent);
    if (!silent.isEmpty()) {
      unknown.add("no data came from " + String.join(" or ", silent) + " " + when);
    } else if (unknown.isEmpty()
        && first == 0
        && ranked.stream().allMatch(causes::isWeak)
        && conditions.filter(it -> it.blame().kind() != Finding.Kind.CPU_CONTENTION).isEmpty()) {
      unknown.add(causes.whyUnknown());
    }
    unknown.stream().map(Fault.CauseUnknown::new).forEach(warnings::add);
    return new Diagnosis(
        found, causes.locations(), profiles, warnings, Conditions.disturbances(evidence, profiles));
  }

  /**
   * Words a candidate.
   *
   * @param remarks clauses about the run, which end the evidence
   */
  static Finding finding(CandidateFinding candidate, String... remarks) {
    return finding(
        candidate, concat(Sentences.of(candidate), List.of(remarks)), Advice.of(candidate, true));
  }

  private static Finding finding(
      CandidateFinding candidate, List<String> sentences, Optional<String> remedy) {
    List<String> clauses = sentences.stream().map(Diagnosis::oneLine).toList();
    CandidateFinding.Blame blame = candidate.blame();
    int line = blame.site().map(Site::line).orElse(0);
    return FindingData.builder(
            clauses.getFirst(), candidate.metric(), Math.min(1, candidate.share()))
        .evidence(clauses.subList(1, clauses.size()))
        .label(Sentences.label(candidate).map(Diagnosis::oneLine))
        .remedy(remedy)
        .kind(blame.kind())
        .method(blame.site().map(Site::method))
        .line(line > 0 ? OptionalLong.of(line) : OptionalLong.empty())
        .resource(Optional.of(blame.resource()).filter(name -> !name.isEmpty()))
        .handler(Optional.of(blame.handler()).filter(name -> !name.isEmpty()))
        .build();
  }

  /** Removes line breaks, so that a name from the target cannot forge a line. */
  private static String oneLine(String text) {
    return text.replaceAll("\\R", " ");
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
      if (wasSampled && dumps < MIN_SAMPLES && !silent.contains(one.source())) {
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
