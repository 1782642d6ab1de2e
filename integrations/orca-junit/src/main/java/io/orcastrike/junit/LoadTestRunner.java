package io.orcastrike.junit;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.LoadTest;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.internal.text.ForeignText;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Launch;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.TestNotFoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Runs load tests inside a JUnit test, and always waits for them to end. Unlike {@link OrcaRunner},
 * it leaves the verdict to the caller, reads no settings and writes no files.
 *
 * <pre>{@code
 * RunReport report = LoadTestRunner.run(Orca.test(ShopTest::new).drones(3).parameter("rate", "20"));
 * assertThat(report).passed().scenario("checkout").step("pay").p99().isLessThan(ofMillis(50));
 * }</pre>
 */
@Experimental
public final class LoadTestRunner {
  private LoadTestRunner() {}

  /** Runs a test on one drone, with its defaults; otherwise as {@link #run(Orca.Builder)}. */
  public static RunReport run(Supplier<? extends LoadTest> test) throws InterruptedException {
    return run(Orca.test(test));
  }

  /**
   * Runs a test, and prints a warning for each sink that failed. If the JVM shuts down meanwhile,
   * the run first ends as {@link Verdict#TERMINATED}.
   *
   * @return the report, even if the load never started
   * @throws AssertionError if there is no such test, a baseline rejects the run, or its deliveries
   *     {@linkplain Deliveries#failed failed} in a way that its verdict does not show
   * @throws InterruptedException if the calling thread is interrupted, as JUnit's time-outs do; the
   *     run is aborted and over by then, so that its load does not overlap the next test
   */
  public static RunReport run(Orca.Builder asked) throws InterruptedException {
    Run run = runToEnd(underJUnit(asked));
    RunOutcome outcome = run.outcome();
    RunReport report = outcome.report();
    if (outcome.exitCode() != report.verdict().exitCode()) { // the report alone would hide it
      List<String> lines = new ArrayList<>(List.of(outcome.toString()));
      lines.addAll(outcome.answer().reasons());
      lines.addAll(outcome.answer().warnings());
      throw new AssertionError(ForeignText.inert(String.join("\n", lines)));
    }
    run.deliveries().warnings().forEach(OrcaRunner::warn);
    return report;
  }

  static String answer(Conclusion run) {
    return TextSummary.of(run).brief().stripTrailing();
  }

  /** Returns a copy whose answer is written for JUnit, unless it names another tool. */
  static Orca.Builder underJUnit(Orca.Builder asked) {
    boolean isNamed = asked.launch().tool() != Launch.Tool.LIBRARY;
    return isNamed ? asked.copy() : asked.copy().launch(Launch.by(Launch.Tool.JUNIT));
  }

  static Run runToEnd(Orca.Builder asked) throws InterruptedException {
    try (ShutdownGuard guard = new ShutdownGuard()) {
      Run run = start(asked);
      guard.endWith(run::terminate, run::abort);
      await(run);
      return run;
    }
  }

  private static void await(Run run) throws InterruptedException {
    try {
      run.await();
    } catch (InterruptedException e) {
      run.abort("the JUnit test was interrupted");
      run.await();
      throw e;
    }
  }

  private static Run start(Orca.Builder asked) {
    try {
      return asked.start();
    } catch (TestNotFoundException e) {
      throw new AssertionError(e.getMessage(), e);
    }
  }
}
