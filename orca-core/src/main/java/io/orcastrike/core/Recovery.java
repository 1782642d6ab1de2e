package io.orcastrike.core;

import io.orcastrike.api.Experimental;
import io.orcastrike.core.internal.bundle.BundleLock;
import io.orcastrike.core.internal.bundle.TestEnvironment;
import io.orcastrike.core.internal.leader.RunRecovery;
import io.orcastrike.core.internal.leader.TestLifecycle;
import io.orcastrike.core.internal.protocol.RunSettings;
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
 * Recovers the report of a run whose leader died, from the data that the leader received. No load
 * is generated, and neither ledger readers nor final checks are called.
 *
 * <p>Used by one thread at a time.
 *
 * @see Orca#recover
 */
@Experimental
public final class Recovery {
  private final TestLoader loader;
  private final Path folder;
  private final List<ResultSink> sinks = new ArrayList<>();
  private Function<String, Optional<String>> secrets = name -> Optional.empty();
  private Optional<ResultStore> results = Optional.empty();
  private Optional<Deliveries> deliveries = Optional.empty();

  Recovery(TestLoader loader, Path folder) {
    this.loader = loader;
    this.folder = folder;
  }

  /**
   * Adds a function that looks up the secrets that the test's plan reads. The first source that has
   * a secret wins.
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
   * @throws TestNotFoundException if the run's test is not found, or its files have changed
   * @throws RuntimeException what {@link Orca.Builder#start} throws for a plan that is wrong
   */
  public RunReport report() throws IOException, TestNotFoundException, InterruptedException {
    try (RunRecovery recovery = RunRecovery.of(folder)) {
      TestLifecycle test = load(recovery.settings());
      try {
        RunReport report = recovery.report(test, Clock.system());
        deliveries = Optional.of(recovery.deliver(report, sinks, results));
        return report;
      } finally {
        test.discard();
      }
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

  private TestLifecycle load(RunSettings settings) throws TestNotFoundException {
    try (TestBundle found = loader.find(settings.test())) {
      BundleLock.check(found, settings.lock(), "those of the recorded run");
      return TestLifecycle.load(found, settings, secrets);
    }
  }
}
