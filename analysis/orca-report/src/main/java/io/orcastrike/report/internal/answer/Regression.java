package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.CostChange;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.Comparison.StatementChange;
import io.orcastrike.report.compare.TypicalTime.Rating;
import io.orcastrike.report.internal.format.CostFormat;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.period.Spans;
import io.orcastrike.result.internal.wording.CauseWording;
import io.orcastrike.result.internal.wording.FaultWording;
import io.orcastrike.result.internal.wording.NextSteps;
import io.orcastrike.result.internal.wording.Remedies;
import io.orcastrike.result.internal.wording.Symptoms;
import io.orcastrike.result.internal.wording.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says why a run is worse than before, and what to do about it. */
public record Regression(RunReport after, Comparison comparison) {
  private static final int MAX_QUOTE = 200;

  /**
   * Returns the methods and statements that grew, and then what the later run found. A change of
   * the test comes first if it may explain the outcome, and otherwise last.
   */
  List<Line> cause() {
    String ofTest = String.join("; ", Texts.few(comparison.testChanges()));
    List<Line> lines = new ArrayList<>();
    if (mayBeTheTest()) {
      lines.add(Line.sentence("the test has changed: " + ofTest));
    }
    grown(comparison).forEach(each -> lines.add(Line.sentence(each)));
    if (lines.isEmpty() || !Remedies.causes(after).isEmpty() || isWorse(Change.Kind.ERRORS)) {
      lines.addAll(found());
    }
    if (!ofTest.isEmpty() && !mayBeTheTest()) {
      lines.add(Line.sentence("the test has changed too: " + ofTest));
    }
    return lines;
  }

  /** A run within its limits names no cause by itself. */
  private List<Line> found() {
    CauseWording cause = new CauseWording(Symptoms.of(after));
    List<Line> lines = cause.lines();
    if (!lines.isEmpty()) {
      return lines;
    }
    Optional<ErrorGroup> error =
        after.errors().stream().max(Comparator.comparingLong(it -> Spans.total(it.spans())));
    if (isWorse(Change.Kind.ERRORS) && error.isPresent()) {
      String message = TextClipper.text(error.get().message(), MAX_QUOTE);
      return List.of(Line.text("The most frequent error was:"), Line.quote(message));
    }
    return isSlower() ? cause.ofSlowness() : List.of(Line.text("Not known."));
  }

  /** Names the statements and methods that account for the costs that are worse. */
  public static List<String> grown(Comparison comparison) {
    return Stream.concat(
            comparison.costs().stream()
                .filter(cost -> cost.outcome() == Outcome.WORSE)
                .flatMap(Regression::grown),
            comparison.heavierStatements().stream().map(Regression::clause))
        .distinct()
        .toList();
  }

  private static Stream<String> grown(CostChange cost) {
    if (cost.methods().isEmpty()) {
      return cost.statements().stream().map(Regression::clause);
    }
    return Stream.of(
        "the extra %s is %s in %s"
            .formatted(
                new CostFormat(cost.name()).title(),
                cost.explained() > 0.5 ? "mostly" : "partly",
                String.join(" and ", cost.methods())));
  }

  static String clause(StatementChange change) {
    String text = FaultWording.quote(TextClipper.statement(change.text(), MAX_QUOTE));
    String was = Formats.number(change.before());
    String is = Formats.number(change.after());
    return switch (change.kind()) {
      case NEW -> "%s is new (calls: %s)".formatted(text, is);
      case MORE_CALLS -> "%s runs more often (calls: %s to %s)".formatted(text, was, is);
      case MORE_BLOCKS -> "%s reads more (blocks per call: %s to %s)".formatted(text, was, is);
    };
  }

  /** Returns the step against a cause that was measured, if one was. */
  Optional<List<Line>> remedy() {
    if (mayBeTheTest() && !readsMorePerCall()) {
      return Optional.empty();
    }
    if (!grown(comparison).isEmpty()) {
      return Optional.of(NextSteps.say("look at what changed in the code that the cause names"));
    }
    return isSlower() ? Remedies.of(Remedies.causes(after)) : Optional.empty();
  }

  /**
   * Tells whether a request that the test has gained or lost may explain the outcome. It changes
   * costs, and the figures of groups and scenarios, but not those of a request that both runs have.
   */
  boolean mayBeTheTest() {
    return !comparison.testChanges().isEmpty()
        && comparison.changes().stream()
            .filter(each -> each.outcome() == Outcome.WORSE && each.key().step().isPresent())
            .allMatch(
                each -> StatsData.select(after.measured(), each.key()).kind() == Stats.Kind.GROUP);
  }

  /** Other requests do not explain why a statement that both runs have has become heavier. */
  private boolean readsMorePerCall() {
    return !comparison.heavierStatements().isEmpty()
        || comparison.costs().stream()
            .filter(cost -> cost.outcome() == Outcome.WORSE)
            .flatMap(cost -> cost.statements().stream())
            .anyMatch(each -> each.kind() == StatementChange.Kind.MORE_BLOCKS);
  }

  /** Returns the step that finds the cause. */
  List<Line> investigation() {
    if (mayBeTheTest()) {
      return NextSteps.say(
          "if the change of the test is intended, accept the later run as the one to compare with."
              + " To judge the service, run the same test against both builds");
    }
    NextSteps steps = new NextSteps(after.info());
    if (isSlower() && after.profiles().stream().anyMatch(each -> !each.stacks().isEmpty())) {
      return NextSteps.say("open the flame graph in the later run's report");
    }
    if (isSlower() && after.probes().isEmpty()) {
      return steps.probe();
    }
    return comparison.runsAfter() == 1
        ? steps.runAgain("repeat the later run, to see whether it stays worse")
        : NextSteps.say("look at what changed between the two builds");
  }

  private boolean isSlower() {
    return isWorse(Change.Kind.LATENCY)
        || comparison.typicalTimes().stream().anyMatch(it -> it.rating() == Rating.SLOWER);
  }

  private boolean isWorse(Change.Kind kind) {
    return comparison.changes().stream()
        .anyMatch(each -> each.outcome() == Outcome.WORSE && each.kind() == kind);
  }
}
