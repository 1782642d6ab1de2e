package io.orcastrike.report.compare;

import io.orcastrike.report.internal.answer.ComparedFigure;
import io.orcastrike.report.internal.answer.ComparedFigures;
import io.orcastrike.report.internal.format.Subjects;
import java.util.List;
import java.util.Map;

/** Builds comparisons for the tests of other packages. */
public final class Comparisons {
  /** The record that implements each interface. */
  public static final Map<Class<?>, Class<?>> RECORDS =
      Map.of(
          Comparison.class,
          ComparisonData.class,
          Comparison.Change.class,
          ChangeData.class,
          Comparison.CostChange.class,
          CostChangeData.class,
          Comparison.StatementChange.class,
          StatementChangeData.class);

  private Comparisons() {}

  static Comparison of(List<Comparison.Change> changes) {
    return ComparisonDataBuilder.builder((ComparisonData) faster("")).changes(changes).build();
  }

  /** Returns a clause for each figure that clearly changed. */
  static List<String> changed(Comparison comparison) {
    return new ComparedFigures(comparison).changed().stream().map(ComparedFigure::clause).toList();
  }

  /** Returns a clause for each figure that went one way, but not far enough to count. */
  static List<String> possibly(Comparison.Outcome way, Comparison comparison) {
    return new ComparedFigures(comparison)
        .possibly(way).stream().map(ComparedFigure::clause).toList();
  }

  /** Returns a comparison in which the p95 of a scenario has halved. */
  public static Comparison faster(String scenario) {
    return new ComparisonData(
        Comparison.Outcome.BETTER,
        List.of(),
        false,
        List.of(
            new ChangeData(
                Subjects.requests(scenario),
                Comparison.Change.Kind.LATENCY,
                "p95",
                20,
                10,
                24,
                Comparison.Outcome.BETTER)),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        1,
        1,
        List.of(new Comparison.Difference("parameter rate", "10", "20")),
        false,
        List.of(),
        List.of());
  }
}
