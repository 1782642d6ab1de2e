package io.orcastrike.report.compare;

import static io.orcastrike.api.internal.Formats.number;
import static io.orcastrike.api.internal.Formats.threeDigits;

import io.orcastrike.api.Selector.Scope;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.ThresholdResult;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Describes the changes in plain words. */
final class ChangeSummary {
  private static final List<Change.Kind> KINDS =
      List.of(
          Change.Kind.ERRORS,
          Change.Kind.CHECK,
          Change.Kind.LATENCY,
          Change.Kind.GROWTH,
          Change.Kind.THROUGHPUT);

  private ChangeSummary() {}

  /** Implements {@link Comparison#largestChanges}. */
  static List<Change> largest(List<Change> changes) {
    Map<List<?>, Change> found = new LinkedHashMap<>();
    Predicate<Change> isRepetition = repetitions(changes);
    for (Change change : changes) {
      if (change.outcome() != Outcome.NOISE) {
        String figure = change.kind() == Change.Kind.LATENCY ? "" : change.figure();
        found.merge(
            List.of(change.key(), figure, change.outcome()),
            change,
            (first, next) -> next.figure().equals(ChangeDetector.HEADLINE) ? next : first);
      }
    }
    return found.values().stream()
        .sorted(
            Comparator.comparing((Change change) -> change.outcome() == Outcome.BETTER)
                .thenComparing(isRepetition::test)
                .thenComparingInt(change -> KINDS.indexOf(change.kind()))
                .thenComparingInt(ChangeSummary::breadth)
                .thenComparingDouble(change -> -Math.abs(change.after() - change.before())))
        .toList();
  }

  /** Selects the changes that a narrower part of their scenario already shows. */
  static Predicate<Change> repetitions(List<Change> changes) {
    Map<List<?>, Integer> narrowest = new HashMap<>();
    changes.forEach(change -> narrowest.merge(topic(change), breadth(change), Math::min));
    return change -> breadth(change) > narrowest.getOrDefault(topic(change), 0);
  }

  /** A step is part of a scenario's requests, which are part of its iterations. */
  private static int breadth(Change change) {
    if (change.key().step().isPresent()) {
      return 0;
    }
    return change.key().scope() == Scope.ITERATIONS ? 2 : 1;
  }

  private static List<?> topic(Change change) {
    return List.of(change.key().scenario(), change.kind(), change.outcome());
  }

  /** Returns the largest changes that get a sentence. */
  private static List<Change> described(List<Change> changes) {
    return largest(changes).stream()
        .limit(Comparison.DESCRIBED_CHANGES)
        .filter(repetitions(changes).negate())
        .toList();
  }

  /** Describes those of the largest changes that went one way. */
  static List<String> of(List<Change> changes, Outcome way) {
    return described(changes).stream()
        .filter(change -> change.outcome() == way)
        .map(ChangeSummary::sentence)
        .toList();
  }

  /** Describes figures that went one way within their limits, each rated by its direction. */
  static List<String> ofPossible(List<Change> changes, Outcome way) {
    return described(changes).stream()
        .filter(change -> change.outcome() == way)
        .map(ChangeSummary::possibility)
        .toList();
  }

  private static String possibility(Change change) {
    if (change.kind() != Change.Kind.LATENCY) {
      return "it may be that " + sentence(change);
    }
    boolean worse = change.outcome() == Outcome.WORSE;
    return "\"%s\" may be %s: %s from %s to %s%s"
        .formatted(
            Subjects.name(change.key()),
            worse ? "slower" : "faster",
            change.figure(),
            time(change.before()),
            time(change.after()),
            worse && change.limit() > 0 ? ", limit " + time(change.limit()) : "");
  }

  private static String sentence(Change change) {
    boolean worse = change.outcome() == Outcome.WORSE;
    String name = Subjects.name(change.key());
    double was = change.before();
    double is = change.after();
    return switch (change.kind()) {
      case ERRORS, CHECK ->
          "%s fails %s often: from %s%% to %s%%"
              .formatted(
                  change.kind() == Change.Kind.CHECK ? change.figure() + " of " + name : name,
                  worse ? "more" : "less",
                  number(100 * was),
                  number(100 * is));
      case THROUGHPUT ->
          "%s %s of %s succeed: from %s to %s per second"
              .formatted(
                  worse ? "fewer" : "more",
                  change.key().scope() == Scope.ITERATIONS ? "iterations" : "requests",
                  change.key().scenario().orElseThrow(),
                  threeDigits(was),
                  threeDigits(is));
      case LATENCY ->
          "%s of \"%s\" %s from %s to %s"
              .formatted(change.figure(), name, worse ? "rose" : "fell", time(was), time(is));
      case GROWTH ->
          "%s keeps getting slower: p50 is %s times as long in the last third of the run as in the first"
              .formatted(name, threeDigits(is));
    };
  }

  /** Describes a threshold that passed in the earlier run and now fails. */
  static String ofBroken(ThresholdResult was, ThresholdResult is) {
    return "a threshold now fails: %s, from %s to %s"
        .formatted(is.description(), was.observedText(), is.observedText());
  }

  private static String time(double millis) {
    return millis < 1_000 ? threeDigits(millis) + " ms" : threeDigits(millis / 1_000) + " s";
  }
}
