package io.orcastrike.report.compare;

import io.orcastrike.api.Selector.Scope;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Outcome;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Ranks changes by how much they tell. */
final class ChangeOrder {
  /** How many changes of one sort are worth naming. */
  static final int MAX_NAMED = 3;

  private static final List<Change.Kind> KINDS =
      List.of(
          Change.Kind.ERRORS,
          Change.Kind.CHECK,
          Change.Kind.LATENCY,
          Change.Kind.DISTRIBUTION,
          Change.Kind.GROWTH,
          Change.Kind.THROUGHPUT);

  private ChangeOrder() {}

  /** Implements {@link Comparison#largestChanges}. */
  static List<Change> largest(List<Change> changes) {
    Map<List<?>, Change> found = new LinkedHashMap<>();
    Predicate<Change> isRepetition = repetitions(changes);
    for (Change change : changes) {
      if (change.outcome() != Outcome.NOISE) {
        boolean isPercentile =
            change.kind() == Change.Kind.LATENCY || change.kind() == Change.Kind.DISTRIBUTION;
        String figure = isPercentile ? "" : change.figure();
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
                .thenComparingInt(ChangeOrder::breadth)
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

  /** Returns the few largest changes, without repetitions. */
  static List<Change> named(List<Change> changes) {
    return largest(changes).stream()
        .limit(MAX_NAMED)
        .filter(repetitions(changes).negate())
        .toList();
  }
}
