package io.orcastrike.report.compare;

/** The implementation of {@link Comparison.StatementChange}. */
record StatementChangeData(String text, Kind kind, double before, double after)
    implements Comparison.StatementChange {}
