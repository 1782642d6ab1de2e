package io.orcastrike.report.compare;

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

  /** Returns a comparison in which the p95 of a scenario has halved. */
  public static Comparison faster(String scenario) {
    return new ComparisonData(
        Comparison.Outcome.BETTER,
        List.of("p95 of \"browse\" fell from 20.0 ms to 10.0 ms"),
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
        1,
        1,
        List.of(new Comparison.Difference("parameter rate", "10", "20")),
        false);
  }
}
