package io.orcastrike.core;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.leader.RunRecovery;
import io.orcastrike.core.internal.leader.TestLifecycle;
import io.orcastrike.core.internal.loader.BundleLock;
import io.orcastrike.core.internal.protocol.RunSettings;
import io.orcastrike.core.internal.settings.TestEnvironment;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.ResultStore;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Recovers the report of a run whose leader died, from the data that the leader received. The
 * journal holds the run's plan, so none of the test's code runs. Only for a journal from an earlier
 * version of Orca is the test loaded, and its {@code plan} method called.
 *
 * <p>Used by one thread at a time.
 *
 * @see Orca#recover(Path)
 */
@Experimental
public final class Recovery {
  private final TestLoader loader;
  private final Path folder;
  private final List<ResultSink> sinks = new ArrayList<>();
  private Function<String, Optional<String>> secrets = _ -> Optional.empty();
  private Optional<ResultStore> results = Optional.empty();
  private Optional<Deliveries> deliveries = Optional.empty();

  Recovery(TestLoader loader, Path folder) {
    this.loader = loader;
    this.folder = folder;
  }

  /**
   * Adds a function that looks up secrets, in case the test's {@code plan} method is called. The
   * first source that has a secret wins.
   */
  public Recovery secrets(Function<String, Optional<String>> source) {
    secrets = TestEnvironment.firstOf(secrets, source);
    return this;
  }

  /** Sets where the recovered result is saved, which is usually the folder of the run. */
  public Recovery results(ResultStore store) {
    results = Optional.of(store);
    return this;
  }

  /** Hands the recovered results to a sink, which is closed afterwards. */
  public Recovery sink(ResultSink sink) {
    sinks.add(sink);
    return this;
  }

  /**
   * Reads the run's journal, waits for the sinks, and returns a report with the verdict {@link
   * Verdict#NOT_COMPLETED}. Once the store has saved {@code result.json} in the run's folder, the
   * journal is removed.
   *
   * @throws IOException if the journal cannot be read, the leader is still running, or the folder
   *     already has this run's {@code result.json}
   * @throws TestNotFoundException if the journal lacks the plan, and the test is not found or has
   *     lost a workload or scenario
   * @throws RuntimeException what {@link Orca.Builder#start} throws for a plan that is wrong
   */
  public RunReport report() throws IOException, TestNotFoundException, InterruptedException {
    try (RunRecovery recovery = RunRecovery.of(folder)) {
      RunReport report = replay(recovery);
      deliveries = Optional.of(recovery.deliver(report, sinks, results));
      return report;
    }
  }

  /**
   * Returns what happened to the sinks.
   *
   * @throws IllegalStateException if {@link #report} has not returned
   */
  public Deliveries deliveries() {
    return deliveries.orElseThrow(
        () -> new IllegalStateException("the run has not been recovered"));
  }

  private RunReport replay(RunRecovery recovery)
      throws IOException, TestNotFoundException, InterruptedException {
    RunSettings settings = recovery.settings();
    Optional<Plan> recorded = recovery.plan();
    TestLoader source =
        recorded.isPresent() ? new ClassPathLoader(() -> _ -> recorded.get()) : loader;
    TestLifecycle test;
    Optional<String> warning = Optional.empty();
    try (TestBundle found = source.find(settings.test())) {
      if (recorded.isEmpty() && !found.lock().equals(settings.lock())) {
        warning =
            Optional.of(
                "the test has changed since the run (%s), so the planned load and the thresholds are those that it has now"
                    .formatted(BundleLock.differences(found, settings.lock())));
      }
      test =
          recorded.isPresent()
              ? TestLifecycle.loadRecorded(found, settings)
              : TestLifecycle.load(found, settings, secrets);
    }
    try {
      return recovery.report(test, warning, Clock.system());
    } catch (IllegalArgumentException e) {
      if (recorded.isPresent()) {
        throw e;
      }
      throw TestNotFoundException.of(
          "the test's plan does not fit the recorded run: " + e.getMessage(),
          settings.test(),
          "the plan has changed since the run",
          "restore the test as it was",
          e);
    } finally {
      test.discard();
    }
  }
}
