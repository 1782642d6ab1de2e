package io.orcastrike.cli.option;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.cli.option.PercentConverter.ShareConverter;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.TerminalText;
import io.orcastrike.core.config.SteadyLoad;
import io.orcastrike.report.capacity.CapacitySearch;
import io.orcastrike.report.capacity.TrialLength;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for the capacity search. */
public final class SearchOptions {
  /** How far below the first rate the search may go. */
  private static final double MAX_DOWN = 64;

  private static final double MAX_PER_SECOND = 10_000_000;

  @Option(
      names = "--threshold",
      paramLabel = "RULE",
      converter = ThresholdConverter.class,
      description =
          "A threshold to meet, e.g. \"p95(checkout) < 800 ms\" or \"errorRate < 1%%\";"
              + " may be repeated; the plan's thresholds by default.")
  private List<Threshold> thresholds = new ArrayList<>();

  @Option(
      names = "--from",
      paramLabel = "RATE",
      description = "Starting rate in arrivals per second; the plan's highest by default.")
  private @Nullable Double from;

  @Option(
      names = "--to",
      paramLabel = "RATE",
      description = "Highest rate to try, in arrivals per second.")
  private double to = MAX_PER_SECOND;

  @Option(
      names = "--precision",
      paramLabel = "SHARE",
      converter = ShareConverter.class,
      description = "Maximum gap between the result's bounds; 5%% by default.")
  private double precision = 0.05;

  @Option(
      names = "--hold",
      paramLabel = "TIME",
      description = "Time to measure each rate; 30s by default.")
  Duration hold = Duration.ofSeconds(30);

  @Option(
      names = "--settle",
      paramLabel = "TIME",
      description =
          "Ramp-up time for each rate, which is not evaluated, and also the pause between"
              + " trials; 5s by default.")
  Duration settle = Duration.ofSeconds(5);

  @Option(
      names = "--trials",
      paramLabel = "N",
      description = "Maximum number of trials; 20 by default.")
  private int trials = 20;

  @Option(
      names = "--repeats",
      paramLabel = "N",
      description = "Trials at each bound of the result; 3 by default.")
  private int repeats = 3;

  /** Returns the thresholds to meet. */
  public List<Threshold> thresholds(Plan plan) throws CliException {
    List<Threshold> kept = thresholds.isEmpty() ? plan.thresholds() : thresholds;
    if (kept.isEmpty()) {
      throw usageError(
          "no threshold to search for: the plan defines none", "--threshold \"errorRate < 1%\"");
    }
    for (Threshold threshold : kept) {
      Optional<String> scenario = scenarioWithoutUnit(threshold, plan);
      if (scenario.isPresent()) {
        throw usageError(
            "a time limit for scenario \"%s\" must have a unit, was \"%s\""
                .formatted(scenario.get(), threshold),
            "--threshold \"%s ms\"".formatted(threshold));
      }
    }
    return kept;
  }

  private static Optional<String> scenarioWithoutUnit(Threshold threshold, Plan plan) {
    return threshold.metric() instanceof Metric.Distribution distribution
        ? plan.workloads().stream()
            .flatMap(workload -> workload.scenarios().stream())
            .map(scenario -> scenario.name())
            .filter(distribution.name()::equals)
            .findFirst()
        : Optional.empty();
  }

  /** Returns a plan's capacity search. */
  public CapacitySearch search(Plan plan) throws CliException {
    double planned = SteadyLoad.highest(plan);
    if (planned == 0) {
      throw usageError(
          ("plan \"%s\" has no workload with an arrival rate; a fixed number of users has no rate"
               + " to search for")
              .formatted(plan.name()),
          "a workload with arrivalRate(...)");
    }
    double enough = new TrialLength(hold, thresholds(plan)).minRate(plan);
    double begin = from == null ? Math.min(to, Math.max(planned, enough)) : from;
    if (begin < enough) {
      throw usageError(
          "%s/s yields too few samples for the percentiles in %s; at least %s/s is required"
              .formatted(
                  TerminalText.rate(begin),
                  DurationConverter.text(hold),
                  TerminalText.rate(Math.ceil(enough))),
          "a longer --hold");
    }
    try {
      double min = Math.max(enough, begin / MAX_DOWN);
      return new CapacitySearch(begin, min, to, precision, repeats, trials);
    } catch (IllegalArgumentException e) {
      throw usageError(String.valueOf(e.getMessage()), "orca find --help");
    }
  }

  /** Returns a trial's load at a rate. */
  public SteadyLoad load(double rate) throws CliException {
    try {
      return new SteadyLoad(rate, settle, hold);
    } catch (IllegalArgumentException e) {
      throw usageError(String.valueOf(e.getMessage()), "--settle 5s --hold 30s");
    }
  }

  /** Returns a warning if the trials may miss an overload. */
  public Optional<String> warning(Plan plan) throws CliException {
    double overshoot = new TrialLength(hold, thresholds(plan)).overshoot();
    if (overshoot <= precision) {
      return Optional.empty();
    }
    return Optional.of(
        Double.isInfinite(overshoot)
            ? "no latency threshold: an overloaded target is detected only when requests fail"
            : "in %s a rate %s above the target's capacity may still pass; use --hold %s to detect this"
                .formatted(
                    DurationConverter.text(hold),
                    TerminalText.percent(overshoot),
                    DurationConverter.text(
                        Duration.ofSeconds(
                            (long) Math.ceil(hold.toSeconds() * overshoot / precision)))));
  }

  /** Returns these options as flags. */
  public String flags() {
    return Flags.of(this, new SearchOptions());
  }

  private static CliException usageError(String rule, String remedy) {
    return LoadOptions.slip(rule, remedy);
  }
}
