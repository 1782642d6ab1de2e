package io.orcastrike.report.compare;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/** The implementation of {@link Comparison}. */
@RecordBuilder
record ComparisonData(
    Outcome outcome,
    List<String> doubts,
    boolean slowerOnBusierMachine,
    List<Change> changes,
    List<Change> possibleChanges,
    List<StatementChange> heavierStatements,
    List<CostChange> costs,
    List<String> unjudged,
    List<String> warnings,
    List<String> notes,
    List<String> testChanges,
    int runsBefore,
    int runsAfter,
    List<Difference> setUp,
    boolean accepted,
    List<String> against,
    List<TypicalTime> typicalTimes)
    implements Comparison {
  ComparisonData {
    doubts = List.copyOf(doubts);
    changes = List.copyOf(changes);
    possibleChanges = List.copyOf(possibleChanges);
    heavierStatements = List.copyOf(heavierStatements);
    costs = List.copyOf(costs);
    unjudged = List.copyOf(unjudged);
    warnings = List.copyOf(warnings);
    notes = List.copyOf(notes);
    testChanges = List.copyOf(testChanges);
    setUp = List.copyOf(setUp);
    against = List.copyOf(against);
    typicalTimes = List.copyOf(typicalTimes);
  }
}
