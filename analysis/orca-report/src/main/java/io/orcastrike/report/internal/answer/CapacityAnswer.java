package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.report.internal.capacity.CapacitySearchResult;
import io.orcastrike.report.internal.capacity.DecidingRuns;
import io.orcastrike.report.internal.capacity.DecidingRuns.TrialRun;
import io.orcastrike.report.internal.capacity.SearchOutcome;
import io.orcastrike.report.internal.format.LoadScale;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Fault;
import io.orcastrike.result.internal.wording.Breaches;
import io.orcastrike.result.internal.wording.CauseWording;
import io.orcastrike.result.internal.wording.Symptoms;
import io.orcastrike.result.internal.wording.Texts;
import io.orcastrike.result.internal.wording.Trust;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the {@link StyledAnswer} of a capacity search, which compares its result with the plan.
 */
public final class CapacityAnswer {
  private final CapacitySearchResult search;
  private final DecidingRuns runs;
  private final Capacity capacity;
  private final LoadScale scale;

  /** The highest load that always passed, or 0. */
  private final double low;

  /** The lowest load at which the service always failed, or infinity. */
  private final double high;

  private CapacityAnswer(CapacitySearchResult search, DecidingRuns runs) {
    this.search = search;
    this.runs = runs;
    capacity = search.capacity();
    scale = new LoadScale(search.planned());
    low = capacity.low().orElse(0);
    high =
        (runs.blameTest() ? OptionalDouble.empty() : capacity.high())
            .orElse(Double.POSITIVE_INFINITY);
  }

  public static StyledAnswer of(CapacitySearchResult search, DecidingRuns runs) {
    return new CapacityAnswer(search, runs).answer();
  }

  /** Says which run ended the search. */
  public static String endedBy(EarlyEnd end) {
    return "Run %s ended the search: %s%s"
        .formatted(
            end.run().info().runId(),
            Formats.words(end.verdict()),
            end.reason().map(text -> ", " + text).orElse(""));
  }

  private StyledAnswer answer() {
    List<Line> cause =
        runs.lowestFailure()
            .map(
                run ->
                    new CauseWording(Symptoms.ofTrial(run.report())).linesAt(run.trial().offered()))
            .orElse(List.of());
    return new StyledAnswer(
        style(),
        isComplete() ? "CAPACITY" : Formats.words(search.outcome()),
        false, // a search has a figure, and no verdict for a warning to qualify
        low > 0 ? comparedWithPlan() : withoutCapacity(),
        Optional.empty(),
        tested(),
        List.of(new TrialFigures(capacity, runs).figures()),
        why(),
        cause,
        warnings(cause),
        Trust.level(isReliable(), isUsable()),
        trust(),
        new SearchSteps(search, runs).next(),
        /* baseline= */ Optional.empty());
  }

  private boolean isComplete() {
    return search.outcome() == SearchOutcome.FOUND
        || search.outcome() == SearchOutcome.NEVER_FAILED;
  }

  private StatusStyle style() {
    if (high <= scale.amount() || search.outcome() == SearchOutcome.NEVER_PASSED) {
      return StatusStyle.BAD;
    }
    return isComplete() && low >= scale.amount() ? StatusStyle.GOOD : StatusStyle.DOUBTFUL;
  }

  private String comparedWithPlan() {
    boolean isNarrow = search.outcome() == SearchOutcome.FOUND;
    // Rounded down, so that it promises no more than was measured.
    double times = Math.floor(100 * low / scale.amount() + 1e-9) / 100;
    String relation;
    if (high <= scale.amount()) {
      relation = isNarrow ? "fewer than" : "but not";
    } else if (low < scale.amount()) {
      relation = "but was not shown to serve";
    } else if (times > 1) {
      relation = Formats.number(times) + " times";
    } else {
      relation = low > scale.amount() ? "a little more than" : "which is just";
    }
    return "%s can serve %s %s, %s the %s in the plan"
        .formatted(
            search.plan(),
            isNarrow ? "about" : "at least",
            scale.of(low),
            relation,
            scale.isUsers() ? Formats.count(search.planned().users()) : search.planned());
  }

  private String withoutCapacity() {
    if (!isUsable()) {
      return "no result for %s: %s"
          .formatted(
              search.plan(),
              runs.highestPass().isPresent()
                  ? "no load passed reliably"
                  : "no load could be judged");
    }
    return "%s cannot serve %s, the lowest load that was judged; the plan has %s"
        .formatted(search.plan(), scale.of(high), search.planned());
  }

  private boolean isUsable() {
    return low > 0 || (Double.isFinite(high) && runs.highestPass().isEmpty());
  }

  private List<String> tested() {
    List<String> lines = new ArrayList<>();
    runs.best()
        .ifPresent(
            run -> {
              lines.addAll(RunAnswer.subject(run.report()));
              lines.add(
                  "%s, measured for %s at a steady load"
                      .formatted(
                          Formats.plural(capacity.trials().size(), "trial"),
                          Formats.duration(search.hold())));
            });
    // A number of users says little without their pauses.
    capacity.trials().stream()
        .filter(trial -> scale.isUsers() && trial.load() == low)
        .flatMapToDouble(trial -> trial.achieved().stream())
        .average()
        .ifPresent(
            rate ->
                lines.add(
                    "%s made %s requests a second".formatted(scale.of(low), Formats.number(rate))));
    return lines;
  }

  /** Returns what the table does not say of the lowest failure, and what ended the search. */
  private List<String> why() {
    List<String> lines = new ArrayList<>();
    runs.lowestFailure()
        .ifPresent(
            run ->
                Stream.concat(
                        Stream.of(TrialFigures.otherReasons(run.trial())),
                        new Breaches(run.report()).explanations().stream())
                    .filter(text -> !text.isEmpty())
                    .forEach(text -> lines.add(at(run.trial(), text))));
    runs.earlyEnd().map(CapacityAnswer::endedBy).ifPresent(lines::add);
    return lines;
  }

  /** A warning that both deciding trials have is given once. */
  private List<String> warnings(List<Line> cause) {
    Set<String> seen = new HashSet<>();
    List<String> lines = new ArrayList<>(search.warnings());
    runs.lowestFailure().ifPresent(run -> seen.addAll(run.trial().reasons()));
    for (TrialRun run :
        Stream.concat(runs.best().stream(), runs.lowestFailure().stream()).toList()) {
      RunAnswer.warnings(run.report(), Deliveries.NONE).stream()
          .filter(text -> seen.add(text) && !cause.contains(Line.sentence(text)))
          .forEach(text -> lines.add(at(run.trial(), text)));
    }
    return lines;
  }

  private boolean isReliable() {
    return isUsable() && doubts().isEmpty();
  }

  private String trust() {
    return Trust.sentences(
        isReliable()
            ? List.of("repeated trials agreed, and Orca kept up with the load")
            : doubts());
  }

  private List<String> doubts() {
    List<String> doubts = new ArrayList<>();
    // A busy machine can make a trial fail, but not pass.
    for (TrialRun run : runs.lowestFailure().stream().toList()) {
      doubts.addAll(doubts(run, _ -> true));
      new Trust(run.report()).lateness().ifPresent(it -> doubts.add(at(run.trial(), it)));
    }
    if (!doubts.isEmpty() || runs.blameTest()) {
      doubts.add("the capacity may be higher");
    }
    runs.highestPass()
        .ifPresent(run -> doubts.addAll(doubts(run, it -> !(it instanceof Fault.Disturbance))));
    SearchSteps.outOfReach(capacity)
        .ifPresent(
            trial ->
                doubts.add(
                    "Orca could not measure %s: %s"
                        .formatted(trial.offered(), TrialFigures.otherReasons(trial))));
    runs.lowestFailure()
        .map(TrialRun::trial)
        .filter(
            trial -> runs.highestPass().stream().anyMatch(it -> it.trial().load() >= trial.load()))
        .ifPresent(
            trial -> doubts.add("from %s on, the trials disagreed".formatted(trial.offered())));
    if (search.outcome() == SearchOutcome.UNFINISHED) {
      doubts.add("the search ended before it was complete");
    } else if (count(low, Outcome.PASSED) == 1 || count(high, Outcome.FAILED) == 1) {
      doubts.add("no second trial confirmed the result");
    }
    return doubts;
  }

  private static List<String> doubts(TrialRun run, Predicate<Fault> matters) {
    Trust trust = new Trust(run.report());
    return Texts.few(
        trust.doubts().stream()
            .filter(each -> each.faults().stream().anyMatch(matters))
            .filter(each -> !run.trial().reasons().contains(each.text()))
            .map(each -> at(run.trial(), each.text()))
            .toList());
  }

  private long count(double load, Outcome outcome) {
    return capacity.trials().stream()
        .filter(trial -> trial.load() == load && trial.outcome() == outcome)
        .count();
  }

  private static String at(Trial trial, String clause) {
    return "At %s, %s".formatted(trial.offered(), clause);
  }
}
