package io.orcastrike.report;

import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.CostResultData;
import io.orcastrike.result.internal.RatesDataBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.StatsData;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A team that checks each build against a baseline, and knows what really changed. Its machine has
 * noise, busy and quiet spells, and outliers in both directions.
 */
final class SimulatedTeam {
  /** What is counted. */
  enum Count {
    UNCHANGED,
    FALSE_ALARMS,
    REGRESSIONS,
    CAUGHT,
    BUILDS_AFTER_CATCH,
    STILL_RED,
    LOST_GAINS,
    LOST_GAINS_CAUGHT,
    CREEPS,
    CREEPS_CAUGHT
  }

  /** What a job does with the baseline. */
  enum Job {
    MAIN,
    ACCEPT
  }

  /** Compares a run with the earlier ones, if there are any. */
  interface Check {
    Optional<Comparison> of(RunReport run, Job job);

    static Check in(Path folder) {
      Baseline baseline = Baseline.in(folder);
      return (run, job) ->
          (job == Job.ACCEPT ? baseline.accepting() : baseline).check(run).comparison();
    }

    /** Does the same without files, which take most of the time. */
    static Check inMemory() {
      List<RunReport> kept = new ArrayList<>();
      Set<String> accepted = new HashSet<>();
      return (run, job) -> {
        Optional<Comparison> comparison =
            kept.isEmpty()
                ? Optional.empty()
                : Optional.of(RunComparer.history(kept, accepted, run, CompareSettings.DEFAULT));
        if (job == Job.ACCEPT) {
          accepted.add(run.info().runId());
        }
        if (job == Job.ACCEPT || !isRed(comparison)) {
          kept.add(run);
          kept.subList(0, Math.max(0, kept.size() - BaselineFolder.MAX_RUNS)).clear();
        }
        return comparison;
      };
    }
  }

  private enum Figure {
    TIME("", 50),
    PROCESSOR("processorMillis", 2),
    BYTES("allocatedBytes", 500e3),
    SQL("sqlStatements", 8);

    final String cost;
    final double start;

    Figure(String cost, double start) {
      this.cost = cost;
      this.start = start;
    }
  }

  /**
   * How much a figure varies between builds.
   *
   * @param deviation the standard deviation of its logarithm
   * @param regression the factor that must be caught despite that. It is fixed, so that a looser
   *     limit catches less.
   */
  private record Noise(double deviation, double regression) {}

  private static final List<Noise> OF_TIMES =
      List.of(new Noise(0.03, 1.4), new Noise(0.08, 2), new Noise(0.15, 3));
  private static final List<Noise> OF_BYTES =
      List.of(new Noise(0.005, 1.06), new Noise(0.014, 1.14), new Noise(0.03, 1.25));

  private static final double OUTLIERS = 0.02;

  /** The correlation of the machine's speed in successive builds. */
  private static final double MEMORY = 0.3;

  private final Map<Count, Integer> counts = new EnumMap<>(Count.class);
  private final Map<Figure, Double> truth = new EnumMap<>(Figure.class);
  private final SplittableRandom random;
  private final Check check;
  private final Noise noiseOfTimes;
  private final Noise noiseOfBytes;
  private double machine;
  private int builds;
  private int runs;
  private int steps = 1;
  private int redInARow;
  private int mostRedInARow;

  SimulatedTeam(long seed, Check check) {
    random = new SplittableRandom(seed);
    this.check = check;
    noiseOfTimes = OF_TIMES.get(random.nextInt(3));
    noiseOfBytes = OF_BYTES.get(random.nextInt(3));
    for (Figure figure : Figure.values()) {
      truth.put(figure, figure.start);
    }
  }

  int count(Count what) {
    return counts.getOrDefault(what, 0);
  }

  Map<Count, Integer> counts() {
    return counts;
  }

  int mostRedInARow() {
    return mostRedInARow;
  }

  /** Makes at least so many builds: some unchanged ones, then an event, and so on. */
  SimulatedTeam work(int total) {
    while (builds < total) {
      unchanged(random.nextInt(5, 15));
      Figure figure = Figure.values()[random.nextInt(Figure.values().length)];
      switch (random.nextInt(8)) {
        case 0 -> gain(figure);
        case 1 -> creep(figure);
        case 2 -> editTest();
        default -> regress(figure);
      }
    }
    return this;
  }

  private void unchanged(int times) {
    for (int i = 0; i < times; i++) {
      boolean isRed = isRed(build(Job.MAIN));
      add(Count.UNCHANGED, Count.FALSE_ALARMS, isRed);
      redInARow = isRed ? redInARow + 1 : 0;
      mostRedInARow = Math.max(mostRedInARow, redInARow);
    }
  }

  private void regress(Figure figure) {
    double factor = regression(figure);
    scale(figure, factor);
    boolean isCaught = isRed(build(Job.MAIN));
    add(Count.REGRESSIONS, Count.CAUGHT, isCaught);
    for (int i = random.nextInt(4); isCaught && i > 0; i--) {
      add(Count.BUILDS_AFTER_CATCH, Count.STILL_RED, isRed(build(Job.MAIN)));
    }
    if (random.nextBoolean()) {
      scale(figure, 1 / factor);
    } else {
      build(Job.ACCEPT);
    }
  }

  private void gain(Figure figure) {
    double factor = regression(figure);
    scale(figure, 1 / factor);
    unchanged(8);
    if (random.nextBoolean()) {
      scale(figure, factor);
      add(Count.LOST_GAINS, Count.LOST_GAINS_CAUGHT, isRed(build(Job.MAIN)));
      scale(figure, 1 / factor);
    }
  }

  /** Adds a tenth of a regression in each build, until one is red. The team accepts the sum. */
  private void creep(Figure figure) {
    double factor = Math.pow(regression(figure), 0.1);
    boolean isCaught = false;
    for (int i = 0; i < 15 && !isCaught; i++) {
      scale(figure, factor);
      isCaught = isRed(build(Job.MAIN));
    }
    add(Count.CREEPS, Count.CREEPS_CAUGHT, isCaught);
    build(Job.ACCEPT);
  }

  /** Adds or removes a step, with its share of all times and costs. */
  private void editTest() {
    double factor = steps == 1 ? 1.5 : 1 / 1.5;
    steps = 3 - steps;
    truth.replaceAll((_, value) -> value * factor);
    build(Job.ACCEPT);
  }

  /** Returns the factor by which a planted regression raises a figure. */
  private double regression(Figure figure) {
    return switch (figure) {
      case TIME, PROCESSOR -> noiseOfTimes.regression;
      case BYTES -> noiseOfBytes.regression;
      case SQL -> 1.1;
    };
  }

  private void scale(Figure figure, double factor) {
    truth.merge(figure, factor, (value, by) -> value * by);
  }

  private void add(Count all, Count some, boolean isOne) {
    counts.merge(all, 1, Integer::sum);
    counts.merge(some, isOne ? 1 : 0, Integer::sum);
  }

  private Optional<Comparison> build(Job job) {
    builds++;
    return check.of(run(), job);
  }

  private static boolean isRed(Optional<Comparison> comparison) {
    return comparison.filter(it -> it.outcome().exitCode() != 0).isPresent();
  }

  private RunReport run() {
    machine = MEMORY * machine + Math.sqrt(1 - MEMORY * MEMORY) * random.nextGaussian();
    double speed = Math.exp(noiseOfTimes.deviation * (machine + outlier()));
    double millis = truth.get(Figure.TIME) * speed;
    Distribution whole = times(millis);
    List<Stats> parts = new ArrayList<>(List.of(node(Stats.Kind.ITERATIONS, "", whole)));
    for (int step = 1; step <= steps; step++) {
      parts.add(node(Stats.Kind.REQUEST, "page " + step, times(millis / steps)));
    }
    if (steps == 0) {
      parts.add(node(Stats.Kind.UNNAMED, "", whole));
    }
    return RunReportData.builder(
            RunInfoData.builder(Integer.toString(10_000 + ++runs), "shop")
                .startedAt(Instant.EPOCH.plus(Duration.ofDays(builds)))
                .planned(Duration.ofSeconds(60))
                .build(),
            Verdict.PASSED)
        .validity(Validity.AS_PLANNED)
        .elapsed(Duration.ofSeconds(60))
        .workloadTotals(Map.of("all", IterationTotals.ZERO))
        .rates(
            RatesDataBuilder.builder()
                .seconds(60)
                .workloadSeconds(Map.of("all", 60.0))
                .plannedPerSecond(OptionalDouble.of(5))
                .startedPerSecond(OptionalDouble.of(5))
                .build())
        .measured(StatsData.run(List.of(StatsData.scenario("visit", parts))))
        .probes(List.of(new ProbeResult("JvmProbe", true)))
        .costs(
            List.of(
                cost(Figure.PROCESSOR, speed * Math.exp(0.02 * random.nextGaussian())),
                cost(
                    Figure.BYTES,
                    Math.exp(noiseOfBytes.deviation * (random.nextGaussian() + outlier()))),
                cost(Figure.SQL, Math.exp(0.002 * random.nextGaussian()))))
        .build();
  }

  private static Stats node(Stats.Kind kind, String name, Distribution times) {
    return StatsData.builder(kind, name).succeeded(times.count()).timesMicros(times).build();
  }

  /** Returns 0, or rarely 4 to 10 standard deviations; two in three outliers are low. */
  private double outlier() {
    return random.nextDouble() < OUTLIERS
        ? random.nextDouble(4, 10) * (random.nextInt(3) == 0 ? 1 : -1)
        : 0;
  }

  private Distribution times(double millis) {
    DistributionBuilder times = new DistributionBuilder();
    double own = Math.exp(0.01 * random.nextGaussian());
    for (int i = 0; i < 300; i++) {
      times.record(Math.round(1e3 * millis * own * (0.95 + 0.01 * (i % 10))));
    }
    return times.build();
  }

  private CostResult cost(Figure figure, double noise) {
    return new CostResultData(figure.cost, truth.get(figure) * noise, 0, 1, List.of());
  }
}
