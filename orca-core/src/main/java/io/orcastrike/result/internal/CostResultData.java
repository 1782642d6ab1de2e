package io.orcastrike.result.internal;

import io.orcastrike.result.CostResult;
import java.util.List;
import java.util.OptionalDouble;

/** The implementation of {@link CostResult}. */
public record CostResultData(
    String name,
    OptionalDouble perIteration,
    OptionalDouble standardError,
    double coverage,
    List<Method> methods)
    implements CostResult {
  /** Copies the methods. */
  public CostResultData {
    methods = List.copyOf(methods);
  }

  /** Creates a cost that is known. */
  public CostResultData(
      String name,
      double perIteration,
      double standardError,
      double coverage,
      List<Method> methods) {
    this(
        name, OptionalDouble.of(perIteration), OptionalDouble.of(standardError), coverage, methods);
  }

  /** Tells whether a cost was measured over enough of the run to pass or to be compared. */
  public static boolean coversRun(CostResult cost) {
    return cost.perIteration().isPresent() && cost.coverage() >= 0.5;
  }
}
