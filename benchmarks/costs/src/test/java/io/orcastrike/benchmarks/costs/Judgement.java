package io.orcastrike.benchmarks.costs;

import io.orcastrike.benchmarks.costs.app.Change;
import io.orcastrike.report.compare.Comparison;

/** How a comparison relates to the change that was planted. */
enum Judgement {
  /** A regression is worse, and the first method named is one in which it was planted. */
  RIGHT_METHOD,
  /** A regression is worse, but another method is named first. */
  WRONG_METHOD,
  /** A regression is worse, and no method is named. */
  NO_METHOD,
  /** A regression is not called worse. */
  MISSED,
  /** A harmless build is not called worse. */
  QUIET,
  /** A harmless build is called worse. */
  FALSE_ALARM;

  static Judgement of(Change change, Comparison comparison) {
    if (comparison.outcome() != Comparison.Outcome.WORSE) {
      return change.isRegression() ? MISSED : QUIET;
    }
    if (!change.isRegression()) {
      return FALSE_ALARM;
    }
    return comparison.costs().stream()
        .flatMap(cost -> cost.methods().stream())
        .findFirst()
        .map(first -> change.methods().contains(first) ? RIGHT_METHOD : WRONG_METHOD)
        .orElse(NO_METHOD);
  }
}
