package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.internal.capacity.CapacitySearch;
import io.orcastrike.report.internal.capacity.CapacitySearchResult;
import io.orcastrike.report.internal.capacity.DecidingRuns;
import io.orcastrike.report.internal.capacity.DecidingRuns.TrialRun;
import io.orcastrike.report.internal.format.LoadScale;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Launch;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.FaultWording;
import io.orcastrike.result.internal.wording.NextStepChooser;
import io.orcastrike.result.internal.wording.NextSteps;
import io.orcastrike.result.internal.wording.Symptoms;
import io.orcastrike.result.internal.wording.Trust;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Chooses the step after a capacity search, and words it for the tool that started the search. */
record SearchSteps(CapacitySearchResult result, DecidingRuns runs) {
  /** Returns the last trial at the load that Orca could not generate. */
  static Optional<Trial> outOfReach(Capacity capacity) {
    return capacity.trials().reversed().stream()
        .filter(trial -> trial.outcome() == Outcome.INVALID)
        .filter(trial -> capacity.outOfReach().equals(OptionalDouble.of(trial.load())))
        .findFirst();
  }

  List<Line> next() {
    if (runs.earlyEnd().isPresent()) {
      RunReport run = runs.earlyEnd().get().run();
      return switch (run.verdict()) {
        case PASSED, FAILED, INVALID, INCONCLUSIVE -> NextSteps.SOLVE_IT; // it was not the verdict
        default -> RunAnswer.of(run).next();
      };
    }
    double planned = new LoadScale(result.planned()).amount();
    // In whole percent, rounded down, so that it promises no more than was measured.
    double headroom =
        Math.floor(100 * (result.capacity().low().orElse(0) / planned - 1) + 1e-9) / 100;
    return switch (result.outcome()) {
      case UNFINISHED -> finish();
      case MIXED -> afterFreeingTheMachine(holdLonger());
      case LIMITED_BY_ORCA ->
          runs.blameTest() ? remedy(runs.lowestFailure().orElseThrow()) : strengthenOrca();
      case NEVER_FAILED -> headroom > 0 ? keep(headroom) : searchUpTo(2 * planned);
      case FOUND, NEVER_PASSED ->
          afterFreeingTheMachine(
              headroom > 0
                  ? keep(headroom)
                  : runs.lowestFailure().map(SearchSteps::remedy).orElse(NextSteps.SOLVE_IT));
    };
  }

  /** A busy machine comes first if it may be why the deciding trial failed, as Trust then says. */
  private List<Line> afterFreeingTheMachine(List<Line> step) {
    Stream<Line> first =
        runs.lowestFailure().stream()
            .flatMap(run -> new Trust(run.report()).doubts().stream())
            .flatMap(doubt -> doubt.faults().stream())
            .flatMap(fault -> againstBusyMachine(fault).stream())
            .limit(1)
            .map(Line::sentence);
    return Stream.concat(first, step.stream()).toList();
  }

  private static Optional<String> againstBusyMachine(Fault fault) {
    return switch (fault) {
      case Fault.MachineBusy _ ->
          Optional.of(
              "stop other programs on Orca's machine, or give Orca a machine of its own, and search"
                  + " again");
      case Fault.TargetMachineBusy _ ->
          Optional.of(
              "stop other programs on the service's machine, or give the service a machine of its"
                  + " own, and search again");
      default -> Optional.empty();
    };
  }

  private List<Line> keep(double headroom) {
    String how =
        switch (launch().tool()) {
          case COMMAND_LINE -> "add --baseline baseline to orca run";
          case LIBRARY -> "check each run against a Baseline";
          default -> "run the test with -Dorca.baseline=baseline";
        };
    return NextSteps.say(
        "the plan's load has %s of headroom. To notice when a change uses it up, %s"
            .formatted(Formats.percent(headroom), how));
  }

  private static List<Line> remedy(TrialRun failure) {
    return new NextStepChooser(Symptoms.ofTrial(failure.report()))
        .afterTrial()
        .orElse(NextSteps.say("profile the service at " + failure.trial().offered()));
  }

  private List<Line> strengthenOrca() {
    Optional<Fault.ThreadsHeld> held =
        outOfReach(result.capacity()).stream()
            .flatMap(trial -> trial.faults().stream())
            .flatMap(each -> each instanceof Fault.ThreadsHeld it ? Stream.of(it) : Stream.of())
            .findFirst();
    if (held.isPresent()) {
      return new NextSteps(runs.best().orElseThrow().report().info()).freeThreads(held.get());
    }
    // The usual advice is also to lower the load, which a search has done.
    return outOfReach(result.capacity()).stream()
        .flatMap(trial -> trial.faults().stream())
        .filter(each -> !Trust.wasLate(each))
        .flatMap(each -> FaultWording.ALONE.sentence(each).advice().stream())
        .findFirst()
        .map(NextSteps::say)
        .orElse(NextSteps.say("give Orca more free processors or more drones, and search again"));
  }

  private List<Line> finish() {
    int max = result.search().maxTrials();
    if (result.capacity().trials().size() < max) {
      return NextSteps.step("run the search to its end", NextSteps.command(launch().run(), ""));
    }
    if (max >= CapacitySearch.MAX_TRIALS) {
      return NextSteps.say("search again, and start nearer to the highest load that passed");
    }
    int more = Math.clamp(2L * max, CapacitySearch.DEFAULT_TRIALS, CapacitySearch.MAX_TRIALS);
    return again(
        "allow more trials", result.search().max(), result.hold(), more, "maxTrials(" + more + ")");
  }

  private List<Line> holdLonger() {
    Duration hold = Duration.ofSeconds(2 * Math.max(1, result.hold().toSeconds()));
    return again(
        "measure each load for longer",
        result.search().max(),
        hold,
        result.search().maxTrials(),
        "hold(ofSeconds(%s))".formatted(hold.toSeconds()));
  }

  private List<Line> searchUpTo(double load) {
    double max = Math.ceil(load);
    return again(
        "let the search try higher loads",
        max,
        result.hold(),
        result.search().maxTrials(),
        "to(%s)".formatted(Formats.exact(max)));
  }

  /** Returns a search with other settings, which the launch's search command leaves out. */
  private List<Line> again(String advice, double max, Duration hold, int trials, String call) {
    String options =
        (max == CapacitySearch.DEFAULT_MAX ? "" : " --to " + Formats.exact(max))
            + " --hold %s --trials %s".formatted(Formats.argument(hold), trials);
    Line otherwise =
        switch (launch().tool()) {
          case COMMAND_LINE -> NextSteps.ownCommand(options);
          case JUNIT -> Line.quote("orca.findCapacity(…, search -> search.%s)".formatted(call));
          default -> Line.quote("CapacityFinder.of(…)." + call);
        };
    return NextSteps.step(
        advice, NextSteps.command(launch().search(), options).or(() -> Optional.of(otherwise)));
  }

  private Launch launch() {
    return runs.best()
        .map(run -> run.report().info().launch())
        .orElse(Launch.by(Launch.Tool.LIBRARY));
  }
}
