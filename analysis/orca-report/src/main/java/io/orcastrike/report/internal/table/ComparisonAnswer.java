package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.report.internal.table.Answer.Part;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The sentences of a comparison, which every output shows in the order of these methods. */
public record ComparisonAnswer(RunReport before, RunReport after, Comparison comparison) {
  private static final int MAX_NAMED = 4;

  /** Returns the style of the headline. It is good only if nothing is wrong or unknown. */
  public StatusStyle style() {
    if (comparison.accepted()) {
      return StatusStyle.GOOD;
    }
    if (comparison.outcome() == Outcome.WORSE) {
      return StatusStyle.BAD;
    }
    boolean isJudged =
        comparison.outcome() != Outcome.NOT_COMPARABLE && comparison.unjudged().isEmpty();
    return isJudged || after.verdict() != Verdict.PASSED
        ? StatusStyle.of(after.verdict())
        : StatusStyle.DOUBTFUL;
  }

  /** Returns the outcome, as in {@code BETTER than the earlier run: FAILED → PASSED}. */
  public String headline(String arrow) {
    return (comparison.accepted() ? "accepted, though " : "") + finding(arrow);
  }

  private String finding(String arrow) {
    String outcome =
        switch (comparison.outcome()) {
          case BETTER -> "BETTER than ";
          case WORSE -> "WORSE than ";
          case NOISE -> "NO CLEAR CHANGE from ";
          case NOT_COMPARABLE -> "NOT COMPARABLE with ";
        };
    int runs = comparison.runsBefore();
    String headline = outcome + (runs > 1 ? runs + " earlier runs" : "the earlier run");
    if (before.verdict() != after.verdict()) {
      return "%s: %s %s %s".formatted(headline, verdict(before), arrow, verdict(after));
    }
    return after.verdict() == Verdict.PASSED ? headline : headline + ": still " + verdict(after);
  }

  /** Returns the parts that have something to say: the load, what changed, and what to do next. */
  public List<Part> parts() {
    List<String> load = new ArrayList<>(first(after.info().load()));
    if (!before.info().load().equals(after.info().load())) {
      first(before.info().load()).forEach(earlier -> load.add("before: " + earlier));
    }
    String unjudged = String.join(", ", first(comparison.unjudged()));
    return Stream.of(
            new Part("Test", List.of(after.info().plan())),
            new Part("Target", after.info().targets()),
            new Part("Load", load),
            new Part("Why", comparison.reasons()),
            new Part("Warning", unjudged.isEmpty() ? List.of() : unsure(unjudged)),
            new Part("Next", comparison.accepted() ? List.of() : next()))
        .filter(part -> !part.texts().isEmpty())
        .toList();
  }

  /** Says what could not be judged, with the time that rose most if it more than doubled. */
  private List<String> unsure(String unjudged) {
    Stream<String> rise =
        comparison.changes().stream()
            .filter(each -> each.kind() == Comparison.Change.Kind.LATENCY)
            .filter(each -> each.outcome() == Outcome.NOISE && each.after() > 2 * each.before())
            .max(Comparator.comparingDouble(each -> each.after() - each.before()))
            .stream()
            .map(
                each ->
                    "%s may be slower: %s rose from %s ms to %s ms"
                        .formatted(
                            Subjects.name(each.key()),
                            each.figure(),
                            Formats.threeDigits(each.before()),
                            Formats.threeDigits(each.after())));
    return Stream.concat(rise, Stream.of("could not judge " + unjudged)).toList();
  }

  private List<String> next() {
    if (comparison.outcome() == Outcome.NOT_COMPARABLE) {
      return List.of("Compare complete, valid runs of the same test and load.");
    }
    boolean isSlower =
        comparison.changes().stream()
            .anyMatch(
                change ->
                    change.outcome() == Outcome.WORSE
                        && change.kind() == Comparison.Change.Kind.LATENCY);
    Optional<String> probes = new Advice(after).useProbes();
    if (isSlower && probes.isPresent()) {
      return List.of(probes.get());
    }
    return after.verdict() == Verdict.PASSED
        ? List.of()
        : List.of("See the later run's own result for why it did not pass.");
  }

  /** Returns the small print: which runs were compared, and what may have been missed. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(comparison.notes());
    if (!comparison.changes().isEmpty()) {
      notes.add("p95 is the time within which 95% finished; p50 and p99 likewise.");
    }
    notes.add(
        "Before: %s. After: %s."
            .formatted(side(before, comparison.runsBefore()), side(after, comparison.runsAfter())));
    return notes;
  }

  private static String side(RunReport run, int runs) {
    return (runs > 1 ? runs + " runs, such as " : "run ") + run.info().runId();
  }

  private static String verdict(RunReport run) {
    return new Answer(run).verdict();
  }

  private static List<String> first(List<String> texts) {
    return texts.size() <= MAX_NAMED + 1
        ? texts
        : Stream.concat(texts.stream().limit(MAX_NAMED), Stream.of("and more")).toList();
  }
}
