package io.orcastrike.report.compare;

import java.util.List;

/** The implementation of {@link Comparison.CostChange}. */
record CostChangeData(
    String name,
    double before,
    double after,
    double allowed,
    Comparison.Outcome outcome,
    List<String> methods,
    double explained,
    List<Comparison.StatementChange> statements)
    implements Comparison.CostChange {}
