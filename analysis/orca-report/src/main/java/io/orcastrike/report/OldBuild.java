package io.orcastrike.report;

import io.orcastrike.api.Experimental;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The build that a run is paired with. Orca runs the test against both builds at the same time, so
 * that the machine's noise hits both, and fails the run if the new build is worse.
 *
 * <pre>{@code
 * Orca.test(ShopTest::new)
 *     .parameter("url", "http://localhost:8081")
 *     .results(ResultFiles.in(out).against(OldBuild.at(Map.of("url", "http://localhost:8080"))))
 *     .start();
 * }</pre>
 *
 * <p>The old build takes the place of a {@link Baseline} in the run's {@link Conclusion}. Sinks and
 * the request log get only the new build's run. Immutable.
 */
@Experimental
public final class OldBuild {
  private final Map<String, String> parameters;
  private final CompareSettings settings;
  private final boolean accepts;

  private OldBuild(Map<String, String> parameters, CompareSettings settings, boolean accepts) {
    if (parameters.isEmpty()) {
      throw new IllegalArgumentException("a pair needs a parameter that selects the old build");
    }
    this.parameters = Map.copyOf(parameters);
    this.settings = settings;
    this.accepts = accepts;
  }

  /**
   * Returns the build that the test calls if these parameters replace those of the run.
   *
   * @throws IllegalArgumentException if there are none
   */
  public static OldBuild at(Map<String, String> parameters) {
    return at(parameters, CompareSettings.DEFAULT);
  }

  /** Like {@link #at(Map)}, with a different minimum size for significant changes. */
  public static OldBuild at(Map<String, String> parameters, CompareSettings settings) {
    return new OldBuild(parameters, settings, false);
  }

  /** Returns a copy that accepts a run which passed, even if it is worse or not comparable. */
  public OldBuild accepting() {
    return new OldBuild(parameters, settings, true);
  }

  Map<String, String> parameters() {
    return parameters;
  }

  Conclusion compare(RunReport old, RunReport report, Deliveries deliveries) {
    boolean isAccepted = accepts && report.verdict() == Verdict.PASSED;
    Optional<Comparison> comparison =
        Optional.of(report)
            .filter(it -> it.verdict().judgesService())
            .map(it -> RunComparer.pair(old, it, parameters.keySet(), settings))
            .map(it -> isAccepted ? RunComparer.accepted(it) : it);
    return Conclusion.of(report, deliveries)
        .withBaseline(
            new BaselineResult(
                comparison.map(Comparison::outcome),
                isAccepted,
                Optional.of(old),
                comparison,
                List.of(),
                BaselineResult.Storage.PAIRED,
                List.of()));
  }
}
