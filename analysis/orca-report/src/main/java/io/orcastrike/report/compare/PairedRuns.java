package io.orcastrike.report.compare;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.TypicalTime.Rating;
import io.orcastrike.report.compare.TypicalTime.Ratio;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.wording.Texts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a pair has beyond two runs in a row: typical times, and its own reasons for doubt. */
record PairedRuns(RunReport old, RunReport current) {
  /** The rate of false alarms for two equal builds, over all requests together. */
  private static final double FALSE_ALARMS = 0.01;

  /**
   * The loads of a pair start within a millisecond, unless one missed the agreed time. The shortest
   * block lasts a second.
   */
  private static final Duration MAX_APART = Duration.ofSeconds(1);

  /** An interval that has both 1 and this ratio rules out nothing of interest. */
  private static final double MAX_OPEN = 2;

  /** Returns the reasons that rule out any comparison. */
  List<String> mismatches() {
    if (!old.verdict().judgesService()) {
      String why = old.reasons().isEmpty() ? "" : ": " + old.reasons().getFirst();
      return List.of("the old build's run was " + Formats.words(old.verdict()) + why);
    }
    List<String> ofOld = old.info().targets();
    List<String> ofNew = current.info().targets();
    List<String> all = Stream.concat(ofNew.stream(), ofOld.stream()).distinct().toList();
    // A client in a static field reports its calls to only one of the runs.
    if (!all.isEmpty() && (ofOld.containsAll(all) || ofNew.containsAll(all))) {
      return List.of(
          "both runs may have measured the same build: between them, they called only "
              + String.join(", ", Texts.few(all)));
    }
    return List.of();
  }

  /** Says why times and throughput prove nothing, if they do not. */
  Optional<String> disturbance() {
    if (UsualLag.wasFrozen(old) || UsualLag.wasFrozen(current)) {
      return Optional.of("Orca was frozen too often, which need not delay both builds alike");
    }
    Duration apart = Duration.between(old.info().startedAt(), current.info().startedAt()).abs();
    return Optional.of("the two loads started %s apart".formatted(Formats.time(apart)))
        .filter(_ -> apart.compareTo(MAX_APART) > 0);
  }

  /** Says how the old build failed, if errors leave only a part of its run to compare with. */
  Optional<String> warning(List<Change> changes) {
    boolean hadMoreErrors =
        changes.stream()
            .anyMatch(it -> it.kind() == Change.Kind.ERRORS && it.outcome() == Outcome.BETTER);
    return old.reasons().stream()
        .findFirst()
        .filter(_ -> hadMoreErrors)
        .map("the old build failed: "::concat);
  }

  /** Says why no typical time was judged, if none was. */
  static Optional<String> nothingJudged(List<TypicalTime> times) {
    if (times.stream().anyMatch(TypicalTime::isJudged)) {
      return Optional.empty();
    }
    return Optional.of(
        !times.isEmpty() && times.stream().allMatch(it -> it.rating() == Rating.NOT_IN_OLD_BUILD)
            ? "the old build answered no request successfully"
            : "no request has enough values from both builds");
  }

  /**
   * Selects the changes that come from a request that the old build lacks: those of the request,
   * and those of its whole scenario and its groups.
   */
  Predicate<Change> ofMissingRequests() {
    RunSamples was = new RunSamples(old);
    Set<String> scenarios =
        RunSamples.scenarios(old).stream()
            .filter(name -> was.steps(name).stream().anyMatch(was::hasOnlyFailed))
            .collect(Collectors.toSet());
    return change ->
        change.kind() != Change.Kind.CHECK
            && change.key().scenario().filter(scenarios::contains).isPresent()
            && (change.key().step().isEmpty()
                || was.measured(change.key()).kind() == Stats.Kind.GROUP
                || was.hasOnlyFailed(change.key()));
  }

  /** Names the requests that were not judged, each with the reason. */
  static Stream<String> unjudged(List<TypicalTime> times) {
    List<Selector> keys = times.stream().map(TypicalTime::key).toList();
    return times.stream()
        .filter(it -> !it.isJudged())
        .map(
            it ->
                Subjects.words(it.key(), keys)
                    + (it.rating() == Rating.TOO_FEW_VALUES
                        ? " (too few or erratic values)"
                        : " (no success in the old build)"));
  }

  /** Rates each request that the new build's run has measured. */
  List<TypicalTime> typicalTimes(CompareSettings settings) {
    RunSamples was = new RunSamples(old);
    RunSamples is = new RunSamples(current);
    List<Selector> keys =
        RunSamples.scenarios(current).stream().flatMap(name -> requests(is, name)).toList();
    CompareSettings limits = settings.ofTypicalTimes();
    return keys.stream().map(key -> rate(key, was, is, keys.size(), limits)).toList();
  }

  private static Stream<Selector> requests(RunSamples run, String scenario) {
    List<Selector> requests =
        run.steps(scenario).stream()
            .filter(key -> run.measured(key).kind() == Stats.Kind.REQUEST)
            .filter(key -> run.measured(key).count() > 0)
            .toList();
    return requests.isEmpty() ? Stream.of(Subjects.requests(scenario)) : requests.stream();
  }

  private static TypicalTime rate(
      Selector key, RunSamples was, RunSamples is, int requests, CompareSettings limits) {
    double millis = was.millis(key, 50);
    if (Double.isNaN(millis)) {
      Rating rating =
          was.total(key, Stats::succeeded) == 0 ? Rating.NOT_IN_OLD_BUILD : Rating.TOO_FEW_VALUES;
      return new TypicalTime(key, OptionalDouble.empty(), Optional.empty(), rating);
    }
    Optional<Ratio> ratio =
        PairedRatio.of(
            was.measured(key).points(), is.measured(key).points(), FALSE_ALARMS / requests);
    double min = Math.max(limits.minChange(), limits.minDifferenceMicros() / 1e3 / millis);
    return new TypicalTime(
        key,
        OptionalDouble.of(millis),
        ratio,
        ratio.map(it -> rating(it, min)).orElse(Rating.TOO_FEW_VALUES));
  }

  /**
   * @param min the smallest change that matters, as a share of the old time
   */
  private static Rating rating(Ratio ratio, double min) {
    if (ratio.low() <= 1 && ratio.high() >= 1) {
      return ratio.high() > MAX_OPEN ? Rating.TOO_FEW_VALUES : Rating.NO_CLEAR_CHANGE;
    }
    if (Math.abs(ratio.typical() - 1) < min) {
      return Rating.NO_CLEAR_CHANGE;
    }
    return ratio.low() > 1 ? Rating.SLOWER : Rating.FASTER;
  }
}
