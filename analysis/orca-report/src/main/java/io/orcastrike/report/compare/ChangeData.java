package io.orcastrike.report.compare;

import io.orcastrike.result.SeriesKey;

/** The implementation of {@link Comparison.Change}. */
record ChangeData(
    SeriesKey key,
    Kind kind,
    String figure,
    double before,
    double after,
    double smallest,
    Comparison.Outcome outcome)
    implements Comparison.Change {}
