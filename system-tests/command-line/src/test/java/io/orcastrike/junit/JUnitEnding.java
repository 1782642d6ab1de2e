package io.orcastrike.junit;

import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.result.Verdict;

/** How a JUnit test ends for a run that should pass, with what it prints or throws. */
public record JUnitEnding(boolean passed, String text) {
  public static JUnitEnding of(Conclusion run) {
    try {
      return new JUnitEnding(true, OrcaRunner.expect(Verdict.PASSED, run));
    } catch (AssertionError e) {
      return new JUnitEnding(false, String.valueOf(e.getMessage()));
    }
  }
}
