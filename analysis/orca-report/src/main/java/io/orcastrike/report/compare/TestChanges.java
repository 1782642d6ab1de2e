package io.orcastrike.report.compare;

import io.orcastrike.api.Selector;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.FaultWording;
import io.orcastrike.result.internal.wording.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the requests and scenarios that a test has gained or lost.
 *
 * <p>The target can also make a request come or go: an error causes a retry, and an empty list
 * leaves nothing to open. That must not excuse the target, so a change counts only if the test
 * itself may differ, and nothing suggests that the target broke or was repaired.
 *
 * @param scenarios those that both runs have
 */
record TestChanges(
    RunReport before,
    RunReport after,
    Set<String> ignoredParameters,
    List<SharedScenario> scenarios,
    List<Change> changes) {

  /**
   * Returns a clause for each change.
   *
   * @param gained what only the later run reached
   * @param lost what only the earlier run reached
   */
  List<String> among(List<Selector> gained, List<Selector> lost) {
    boolean differs =
        !before.info().lock().equals(after.info().lock())
            || !settings(before).equals(settings(after));
    // The files of a test on the class path are unknown. A target rarely adds a request unnoticed.
    boolean mayDiffer = differs || after.info().lock().isEmpty();
    if (!mayDiffer || targetAnswersDifferently()) {
      return List.of();
    }
    return clauses(gained, lost).subList(0, gained.size() + (differs ? lost.size() : 0));
  }

  /** Returns a sentence on what came or went, but cannot be attributed to the test. */
  Optional<String> ofOthers(List<Selector> gained, List<Selector> lost) {
    List<String> others = new ArrayList<>(clauses(gained, lost));
    others.removeAll(among(gained, lost));
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of("In the later run, %s.".formatted(String.join("; ", Texts.few(others))));
  }

  private static List<String> clauses(List<Selector> gained, List<Selector> lost) {
    List<Selector> all = Stream.concat(gained.stream(), lost.stream()).toList();
    return all.stream()
        .map(part -> name(part, all) + (gained.contains(part) ? " is new" : " is gone"))
        .toList();
  }

  /** Returns the parameters without URLs, which choose the target and not the requests. */
  private List<Map.Entry<String, String>> settings(RunReport run) {
    return SetupDifferences.parameters(run, ignoredParameters).entrySet().stream()
        .filter(parameter -> !parameter.getValue().contains("://"))
        .toList();
  }

  private boolean targetAnswersDifferently() {
    return changes.stream()
            .filter(each -> each.kind() == Change.Kind.ERRORS || each.kind() == Change.Kind.CHECK)
            .anyMatch(each -> each.outcome() != Outcome.NOISE)
        || scenarios.stream()
            .flatMap(scenario -> scenario.resizedAnswers().stream())
            .anyMatch(size -> size.is() < size.was());
  }

  private static String name(Selector part, List<Selector> among) {
    return part.step().isPresent()
        ? "the request " + Subjects.words(part, among)
        : "the scenario " + FaultWording.quote(part.scenario().orElseThrow());
  }
}
