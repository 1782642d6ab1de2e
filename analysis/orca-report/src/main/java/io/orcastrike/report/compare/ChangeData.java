package io.orcastrike.report.compare;

import io.orcastrike.api.Selector;

/** The implementation of {@link Comparison.Change}. */
record ChangeData(
    Selector key,
    Kind kind,
    String figure,
    double before,
    double after,
    double allowed,
    Comparison.Outcome outcome)
    implements Comparison.Change {
  ChangeData rated(Comparison.Outcome other) {
    return new ChangeData(key, kind, figure, before, after, allowed, other);
  }

  ChangeData allowing(double other) {
    return new ChangeData(key, kind, figure, before, after, other, outcome);
  }
}
