package io.orcastrike.cli.option;

import io.orcastrike.api.Threshold;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.report.CapacityFinder;
import io.orcastrike.report.InvalidSearchException;
import io.orcastrike.report.internal.capacity.CapacitySearch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for the capacity search. */
public final class SearchOptions {

  @Option(
      names = "--threshold",
      paramLabel = "RULE",
      converter = ThresholdConverter.class,
      description =
          "A threshold to meet, e.g. \"p95 < 800 ms\" or \"errorRate < 1%%\" for all requests,"
              + " \"p95(scenario buy, step pay) < 800 ms\", \"p95(each request) < 1 s\" or"
              + " \"p95(iterations) < 2 s\"; for a ledger, lost, duplicated or unexpected, e.g."
              + " \"lost(orders) <= 0\"; may be repeated; the plan's thresholds by default.")
  private List<Threshold> thresholds = new ArrayList<>();

  @Option(
      names = "--from",
      paramLabel = "LOAD",
      description =
          "Starting load, in arrivals per second or users; the plan's highest by default.")
  private @Nullable Double from;

  @Option(
      names = "--to",
      paramLabel = "LOAD",
      description = "Highest load to try, in arrivals per second or users.")
  private double to = CapacitySearch.DEFAULT_MAX;

  @Option(
      names = "--precision",
      paramLabel = "SHARE",
      converter = PercentConverter.class,
      description = "Maximum gap between the result's bounds; 5%% by default.")
  private double precision = 0.05;

  @Option(
      names = "--hold",
      paramLabel = "TIME",
      description = "Time to measure each load; 30s by default.")
  Duration hold = Duration.ofSeconds(30);

  @Option(
      names = "--settle",
      paramLabel = "TIME",
      description =
          "Ramp-up time for each load, which is not evaluated, and also the pause between"
              + " trials; 5s by default.")
  Duration settle = Duration.ofSeconds(5);

  @Option(
      names = "--trials",
      paramLabel = "N",
      description = "Maximum number of trials; 20 by default.")
  private int trials = CapacitySearch.DEFAULT_TRIALS;

  @Option(
      names = "--repeats",
      paramLabel = "N",
      description = "Trials at each bound of the result; 3 by default.")
  private int repeats = 3;

  /** Hands these options to a search. */
  public void applyTo(CapacityFinder.Builder search) {
    search.thresholds(thresholds).to(to).precision(precision);
    search.hold(hold).settle(settle).maxTrials(trials).repeats(repeats);
    Optional.ofNullable(from).ifPresent(search::from);
  }

  /** Returns these options as flags. */
  public String flags() {
    return Flags.of(this, new SearchOptions());
  }

  /** Returns the flags without those that an answer adds when it proposes another search. */
  public String fixedFlags() {
    return Flags.of(this, new SearchOptions(), "--to", "--hold", "--trials");
  }

  /** Returns the error for invalid settings, with the options to try. */
  public static CliException explain(InvalidSearchException thrown) {
    String what = String.valueOf(thrown.getMessage());
    return switch (thrown.subject()) {
      case PLAN ->
          CliException.of(
              what,
              "the plan",
              "orca find varies an arrival rate or a number of users, from the start of a run",
              "a plan with arrivalRate(...) or users(...), and without startAfter(...)");
      case THRESHOLDS -> LoadOptions.invalidOption(what, "--threshold \"p95 < 800 ms\"");
      case SAMPLES -> LoadOptions.invalidOption(what, "a longer --hold");
      case DURATIONS -> LoadOptions.invalidOption(what, "--settle 5s --hold 30s");
      case RANGE -> LoadOptions.invalidOption(what, "orca find --help");
    };
  }
}
