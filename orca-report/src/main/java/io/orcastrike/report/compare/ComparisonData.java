package io.orcastrike.report.compare;

import java.util.List;

/** The implementation of {@link Comparison}. */
record ComparisonData(
    Outcome outcome,
    List<String> reasons,
    String smallest,
    List<Change> changes,
    List<Difference> setUp)
    implements Comparison {
  ComparisonData {
    reasons = List.copyOf(reasons);
    changes = List.copyOf(changes);
    setUp = List.copyOf(setUp);
  }
}
