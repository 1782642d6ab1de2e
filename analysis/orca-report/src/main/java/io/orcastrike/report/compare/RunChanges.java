package io.orcastrike.report.compare;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Selector;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.CostComparer.Load;
import io.orcastrike.report.compare.TypicalTime.Rating;
import io.orcastrike.report.internal.redirect.RedirectChanges;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What changed between runs that can be compared, and whether that is worse. */
final class RunChanges {
  private final ComparedRuns runs;
  private final Set<String> ignoredParameters;
  private final CompareSettings settings;

  /** In what the later run asked less of the target than the earlier one, and in what more. */
  private final Shortfalls less;

  private final Shortfalls more;
  private final List<SharedScenario> scenarios;
  private final UsualLag lag;
  private final ChangeDetector.Detected detected;
  private final CostComparer costs;
  private final RedirectChanges redirects;

  /** Empty unless the runs had their load at the same time. */
  private final Optional<PairedRuns> pair;

  private final List<TypicalTime> typicalTimes;

  RunChanges(
      ComparedRuns runs, History history, Set<String> ignoredParameters, CompareSettings settings) {
    RunReport before = runs.before();
    RunReport after = runs.after();
    this.runs = runs;
    this.ignoredParameters = ignoredParameters;
    this.settings = settings;
    pair = runs.pair();
    typicalTimes = pair.map(it -> it.typicalTimes(settings)).orElse(List.of());
    less = new Shortfalls(before, after, ignoredParameters);
    more = new Shortfalls(after, before, ignoredParameters);
    scenarios = SharedScenario.all(before, after, less, more, ignoredParameters);
    lag = UsualLag.of(runs.earlier());
    detected =
        ChangeDetector.detect(scenarios, new LimitedTimes(after), figures(history))
            .without(pair.map(PairedRuns::ofMissingRequests).orElse(_ -> false));
    costs = new CostComparer(runs.earlier(), runs.later(), history, load(), settings.minChange());
    redirects = new RedirectChanges(before, after);
  }

  /** The builds of a pair meet the same lag. That of a much busier run would hide a regression. */
  private FigureComparer figures(History history) {
    return new FigureComparer(
        runs.earlier().stream().map(run -> new RunSamples(run, pair.isEmpty())).toList(),
        runs.later().stream()
            .map(run -> new RunSamples(run, pair.isEmpty() && !lag.wasMuchBusier(run)))
            .toList(),
        history,
        settings);
  }

  private Load load() {
    List<String> names = scenarios.stream().map(SharedScenario::name).toList();
    if (detected.fellBehind() || !runs.areSound()) {
      return Load.UNSOUND;
    }
    if (names.stream().anyMatch(less::hasLessLoad)
        || !runs.before().workloads().keySet().equals(runs.after().workloads().keySet())) {
      return Load.OTHER;
    }
    return names.stream().anyMatch(more::hasLessLoad) ? Load.HIGHER : Load.SAME;
  }

  /**
   * Completes a comparison.
   *
   * @param accepted the ids of the earlier runs that were accepted
   */
  Comparison addTo(ComparisonDataBuilder comparison, Set<String> accepted) {
    List<String> doubts = doubts();
    Outcome outcome = outcome(doubts);
    List<String> moved =
        outcome == Outcome.BETTER ? runs.movedRequests(accepted) : redirects.warnings();
    TestChanges test =
        new TestChanges(
            runs.before(), runs.after(), ignoredParameters, scenarios, detected.changes());
    List<String> testChanges =
        pair.isPresent() ? List.of() : test.among(more.unreached(), less.unreached());
    return comparison
        .outcome(outcome == Outcome.BETTER && !moved.isEmpty() ? Outcome.NOISE : outcome)
        .doubts(doubts)
        .slowerOnBusierMachine(isSlowerOnBusierMachine())
        .changes(detected.changes())
        .possibleChanges(detected.possible().stream().filter(it -> !isCertain(it)).toList())
        .heavierStatements(costs.heavierCalls())
        .costs(costs.changes())
        .unjudged(unjudged())
        .warnings(
            Stream.of(
                    pair.flatMap(it -> it.warning(detected.changes())).stream().toList(),
                    moved,
                    ComparisonWording.resizedAnswers(scenarios, keys()),
                    costs.warnings())
                .flatMap(List::stream)
                .toList())
        .notes(notes(test, testChanges))
        .testChanges(testChanges)
        .typicalTimes(typicalTimes)
        .build();
  }

  private Outcome outcome(List<String> doubts) {
    boolean isSlower =
        (isWorse(/* inSpeed= */ true) || isTypically(Rating.SLOWER))
            && !isSlowerOnBusierMachine()
            && doubtsOfPair().isEmpty();
    if (isSlower || costs.isWorse() || isWorse(/* inSpeed= */ false)) {
      return Outcome.WORSE;
    }
    if (!doubts.isEmpty()) {
      return Outcome.NOT_COMPARABLE;
    }
    Stream<Outcome> ratings =
        Stream.concat(
            detected.changes().stream().map(Change::outcome),
            costs.changes().stream().map(Comparison.CostChange::outcome));
    boolean isBetter = ratings.anyMatch(Outcome.BETTER::equals) || isTypically(Rating.FASTER);
    return isBetter ? Outcome.BETTER : Outcome.NOISE;
  }

  /** Tells whether a pair's typical times show that a possible change of a time is no chance. */
  private boolean isCertain(Change possible) {
    Rating way = possible.outcome() == Outcome.WORSE ? Rating.SLOWER : Rating.FASTER;
    boolean isRequest = typicalTimes.stream().anyMatch(it -> it.key().equals(possible.key()));
    return possible.kind() == Change.Kind.LATENCY
        && typicalTimes.stream()
            .filter(it -> it.rating() == way)
            .map(TypicalTime::key)
            .anyMatch(
                key ->
                    isRequest
                        ? key.equals(possible.key())
                        : key.scenario().equals(possible.key().scenario()));
  }

  private boolean isTypically(Rating rating) {
    return typicalTimes.stream().anyMatch(it -> it.rating() == rating);
  }

  /**
   * Tells whether a figure is worse, or a threshold now fails.
   *
   * @param inSpeed whether to look at times and throughput, or at everything else
   */
  private boolean isWorse(boolean inSpeed) {
    return detected.changes().stream()
            .anyMatch(it -> it.outcome() == Outcome.WORSE && measuresSpeed(it) == inSpeed)
        || runs.brokenThresholds().anyMatch(it -> Inspection.measuresSpeed(it.kind()) == inSpeed);
  }

  private static boolean measuresSpeed(Change change) {
    return switch (change.kind()) {
      case LATENCY, GROWTH, THROUGHPUT, DISTRIBUTION -> true;
      case ERRORS, CHECK -> false;
    };
  }

  /** Unless most later runs were much busier, their median is no worse than a run that was not. */
  private boolean isSlowerOnBusierMachine() {
    return pair.isEmpty()
        && isWorse(/* inSpeed= */ true)
        && 2 * busier().size() > runs.later().size();
  }

  private List<RunReport> busier() {
    return runs.later().stream().filter(lag::wasMuchBusier).toList();
  }

  private List<String> doubts() {
    List<String> doubts = new ArrayList<>();
    if (isSlowerOnBusierMachine()) {
      doubts.add(ComparisonWording.busier(RunComparer.median(busier()), lag));
    }
    doubts.addAll(runs.doubtsOfRuns());
    if (pair.isPresent()) {
      doubts.addAll(doubtsOfPair());
    } else if (detected.changes().isEmpty()) {
      doubts.add(ComparisonWording.NO_SHARED_SCENARIO);
    }
    doubts.addAll(runs.doubtsOfSides());
    doubts.addAll(redirects.doubts());
    doubts.addAll(less.reasons());
    doubts.addAll(costs.doubts());
    return doubts;
  }

  /** Says why the times and throughput of a pair prove nothing. */
  private List<String> doubtsOfPair() {
    return pair.stream()
        .flatMap(it -> Stream.of(it.disturbance(), PairedRuns.nothingJudged(typicalTimes)))
        .flatMap(Optional::stream)
        .toList();
  }

  private List<Selector> keys() {
    return detected.changes().stream().map(Change::key).distinct().toList();
  }

  private List<String> unjudged() {
    List<Selector> keys = keys();
    Stream<String> figures =
        detected.changes().stream()
            .filter(change -> ChangeDetector.isHeadline(change) && Double.isNaN(change.allowed()))
            .map(change -> ComparisonWording.figure(change, keys))
            .distinct();
    return Stream.of(PairedRuns.unjudged(typicalTimes), costs.unjudged().stream(), figures)
        .flatMap(names -> names)
        .toList();
  }

  private List<String> notes(TestChanges test, List<String> testChanges) {
    List<String> notes = new ArrayList<>();
    if (pair.isEmpty()) {
      SetupDifferences.ofTest(runs.before(), runs.after(), testChanges).ifPresent(notes::add);
      test.ofOthers(more.unreached(), less.unreached()).ifPresent(notes::add);
    }
    double minMillis = settings.minDifferenceMicros() / 1e3;
    if (detected.changes().stream()
        .filter(ChangeDetector::isHeadline)
        .anyMatch(change -> !(change.allowed() <= 2 * (change.before() + minMillis)))) {
      notes.add(ComparisonWording.WIDE_ALLOWANCE);
    }
    notes.addAll(ComparisonWording.omissions(scenarios));
    notes.addAll(costs.notes());
    return notes;
  }
}
