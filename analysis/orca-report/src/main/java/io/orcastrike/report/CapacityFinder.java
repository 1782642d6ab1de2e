package io.orcastrike.report;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.CapacityResult;
import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.report.internal.capacity.CapacitySearch;
import io.orcastrike.report.internal.capacity.CapacitySearchResult;
import io.orcastrike.report.internal.capacity.CapacitySearchResultBuilder;
import io.orcastrike.report.internal.capacity.DecidingRuns;
import io.orcastrike.report.internal.capacity.FinishedSearch;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the highest load at which a test meets its thresholds: an arrival rate or, in a plan
 * without one, a number of users. Each trial is a run at a steady load.
 *
 * <pre>{@code
 * CapacityResult result = CapacityFinder.of(() -> Orca.test(ShopTest::new)).build().find();
 * OptionalDouble highest = result.capacity().low();
 * }</pre>
 *
 * <p>A finder searches once. Any thread may stop it.
 */
@Experimental
public final class CapacityFinder {
  private final String test;

  private final CapacityFiles files;
  private final TrialRunner trials;
  private final AtomicBoolean used = new AtomicBoolean();

  private CapacityFinder(Builder asked, String test, SearchSettings settings) {
    this.test = test;
    this.files = new CapacityFiles(asked.folder, asked.parent);
    this.trials = new TrialRunner(settings, asked.runs, files);
  }

  /**
   * Returns a builder for a search.
   *
   * @param runs returns a new builder on each call, with the test, its parameters and its drones.
   *     It is called for each trial, and once before to read the plan; that builder is never
   *     started, so add sinks that must be closed in {@link Listener#starting}.
   */
  public static Builder of(Supplier<Orca.Builder> runs) {
    return new Builder(runs);
  }

  /** Observes the trials, on the thread that called {@link #find(Listener)}. */
  @Experimental
  public interface Listener {
    /**
     * Receives a sentence that says how long a load is measured, and one on the length of a trial
     * if a run shows long journeys. That run is no trial, and its load is tried again.
     */
    default void planned(String trialTime) {}

    /** Receives a trial's run before it starts, for example to add sinks. */
    default void starting(Orca.Builder run) {}

    /** Receives a trial's run once it has started. */
    default void started(Run run) {}

    /** Receives a trial's result. Trials are numbered from 1. */
    default void finished(int number, Capacity.Trial trial) {}
  }

  /**
   * Returns what the trials may miss, and what the answer leaves out. That can change when the
   * search has learned the length of a journey.
   */
  public List<String> warnings() {
    return trials.settings().warnings(true);
  }

  /** Like {@link #find(Listener)}, without a listener. */
  public CapacityResult find() throws TestNotFoundException, InterruptedException {
    return find(new Listener() {});
  }

  /**
   * Runs trials until the search is complete or stopped. Throws what {@link Orca.Builder#start()}
   * throws if a trial cannot start.
   *
   * @throws InterruptedException if the calling thread is interrupted; the current run has ended
   * @throws IllegalStateException if this finder has searched before
   */
  public CapacityResult find(Listener listener) throws TestNotFoundException, InterruptedException {
    if (used.getAndSet(true)) {
      throw new IllegalStateException("the search has already been started");
    }
    try (ResultFolder _ = files.claim()) {
      return search(listener);
    }
  }

  private CapacityResult search(Listener listener)
      throws TestNotFoundException, InterruptedException {
    trials.run(listener);
    SearchSettings settings = trials.settings();
    CapacitySearch search = settings.search();
    DecidingRuns runs = trials.deciding();
    List<String> warnings = new ArrayList<>(settings.warnings(runs.highestPass().isPresent()));
    warnings.addAll(files.warnings());
    List<String> thresholds = settings.thresholds().stream().map(Threshold::toString).toList();
    CapacitySearchResult result =
        CapacitySearchResultBuilder.builder()
            .plan(settings.plan().name())
            .test(test)
            .planned(settings.evaluator().planned())
            .search(search)
            .settle(settings.settle())
            .hold(settings.hold())
            .outcome(runs.outcome(search.ending(trials.trials())))
            .capacity(search.conclude(thresholds, trials.trials()))
            .warnings(List.copyOf(warnings))
            .build();
    files.write(result, runs);
    return new FinishedSearch(result, verdict(result), runs, files.written(), files.warnings());
  }

  private Verdict verdict(CapacitySearchResult result) {
    Optional<Verdict> ended =
        trials.ended().or(() -> trials.deciding().earlyEnd().map(EarlyEnd::verdict));

    return ended.orElse(
        switch (result.outcome()) {
          case FOUND, NEVER_FAILED -> Verdict.PASSED;
          case NEVER_PASSED -> Verdict.FAILED;
          case MIXED -> result.capacity().low().isPresent() ? Verdict.PASSED : Verdict.INCONCLUSIVE;
          case LIMITED_BY_ORCA, UNFINISHED -> Verdict.INCONCLUSIVE;
        });
  }

  /**
   * Returns the folder of the current trial, for sinks that write files.
   *
   * @throws IllegalStateException if the search has no folder
   */
  public Path trialFolder(String runId) {
    return files.folder(runId);
  }

  /** Ends the search without waiting, and stops the current trial as {@link Run#stop} does. */
  public void stop(String reason) {
    trials.end(Verdict.INTERRUPTED, run -> run.stop(reason));
  }

  /** Like {@link #stop}, but ends the current trial as {@link Run#abort} does. */
  public void abort(String reason) {
    trials.end(Verdict.NOT_COMPLETED, run -> run.abort(reason));
  }

  /** Like {@link #stop}, but ends the current trial as {@link Run#terminate} does. */
  public void terminate(String reason) {
    trials.end(Verdict.TERMINATED, run -> run.terminate(reason));
  }

  /**
   * Configures a search. Loads are arrivals per second or users, of all workloads together.
   *
   * <p>Used by one thread at a time.
   */
  @Experimental
  public static final class Builder {
    final Supplier<Orca.Builder> runs;
    List<Threshold> thresholds = List.of();
    OptionalDouble from = OptionalDouble.empty();
    double to = CapacitySearch.DEFAULT_MAX;
    double precision = 0.05;
    Duration hold = Duration.ofSeconds(30);
    Duration settle = Duration.ofSeconds(5);
    int maxTrials = CapacitySearch.DEFAULT_TRIALS;
    int repeats = 3;
    @Nullable Path folder;
    @Nullable Path parent;

    private Builder(Supplier<Orca.Builder> runs) {
      this.runs = runs;
    }

    /** Sets the thresholds to meet; by default, or if empty, the plan's. */
    public Builder thresholds(List<Threshold> others) {
      thresholds = List.copyOf(others);
      return this;
    }

    /** Sets the first load; by default the plan's highest. */
    public Builder from(double load) {
      from = OptionalDouble.of(load);
      return this;
    }

    /** Sets the highest load to try. */
    public Builder to(double load) {
      to = load;
      return this;
    }

    /** Sets the maximum gap between the result's bounds, 0.01 to 1; 0.05 by default. */
    public Builder precision(double share) {
      precision = share;
      return this;
    }

    /** Sets how long each load is measured; 30 s by default. */
    public Builder hold(Duration time) {
      hold = time;
      return this;
    }

    /** Sets the ramp-up time of each trial, and the pause between trials; 5 s by default. */
    public Builder settle(Duration time) {
      settle = time;
      return this;
    }

    /** Sets the maximum number of trials; 20 by default. */
    public Builder maxTrials(int count) {
      maxTrials = count;
      return this;
    }

    /** Sets how many trials must confirm each bound of the result; 3 by default. */
    public Builder repeats(int count) {
      repeats = count;
      return this;
    }

    /**
     * Writes {@code capacity.json}, {@code report.html}, {@code summary.md} and a subfolder per
     * trial into a folder, which the search {@linkplain ResultFolder#claim claims}. By default no
     * files are written.
     */
    public Builder folder(Path path) {
      folder = path;
      return this;
    }

    /** Like {@link #folder}, with a new subfolder {@code find-<id of the first run>}. */
    public Builder folderUnder(Path path) {
      folder = null;
      parent = path;
      return this;
    }

    /**
     * Reads the test's plan and checks the settings against it.
     *
     * @throws TestNotFoundException if there is no such test
     * @throws InvalidSearchException if the settings are invalid or do not fit the plan
     */
    public CapacityFinder build() throws TestNotFoundException {
      Orca.Builder run = runs.get();
      return new CapacityFinder(this, run.address(), SearchSettings.of(this, run.plan()));
    }
  }
}
