package io.orcastrike.benchmarks.costs;

import io.orcastrike.api.Parameters;
import io.orcastrike.benchmarks.costs.app.Change;
import io.orcastrike.junit.LoadTestRunner;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/** Runs builds, each in a new process, and judges them against a baseline of the unchanged one. */
final class Benchmark {
  private static final int BASELINE_RUNS = 5;
  private static final int MAX_BASELINE_ATTEMPTS = 10;

  private final Path out;
  private final Duration warmUp;
  private final Duration duration;
  private final Carrier carrier;
  private final ExecutorService threads;

  /** One run of a change; its name is that of its folder. */
  private record Trial(String name, Change change) {
    static Trial of(Change change, int number) {
      return new Trial(
          change.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + number, change);
    }
  }

  private Benchmark(
      Path out, Duration warmUp, Duration duration, Carrier carrier, ExecutorService threads) {
    this.out = out;
    this.warmUp = warmUp;
    this.duration = duration;
    this.carrier = carrier;
    this.threads = threads;
  }

  /** Takes arguments such as {@code out=costs}; the README lists them. */
  public static void main(String[] arguments) throws Exception {
    Map<String, String> values = named(arguments);
    Parameters given = Parameters.of(values);
    Path out = Path.of(given.text("out"));
    Duration warmUp = given.duration("warmUp", Duration.ofSeconds(20));
    Duration duration = given.duration("duration", Duration.ofSeconds(40));
    int parallel = given.integer("parallel", 1);
    int seed = given.integer("seed", 1);
    String changes = given.text("changes", "");
    if (!given.asked().containsAll(values.keySet())) {
      throw new IllegalArgumentException("unknown argument; use " + given.asked());
    }
    List<Trial> trials = new ArrayList<>(changes.isEmpty() ? allTrials() : trials(changes));
    Collections.shuffle(trials, new Random(seed));
    try (Carrier carrier = Carrier.start();
        Neighbour _ = Neighbour.start(seed);
        ExecutorService threads = Executors.newFixedThreadPool(parallel)) {
      try {
        Benchmark benchmark = new Benchmark(out, warmUp, duration, carrier, threads);
        benchmark.judge(trials, benchmark.baseline().readOnly());
      } finally {
        threads.shutdownNow(); // after a failure, skips the remaining builds
      }
    }
  }

  static Map<String, String> named(String[] arguments) {
    Map<String, String> values = new HashMap<>();
    for (String argument : arguments) {
      String[] parts = argument.split("=", 2);
      values.put(parts[0], parts[parts.length - 1]);
    }
    return values;
  }

  /** Returns each of the twelve regressions once, and twenty harmless builds. */
  private static List<Trial> allTrials() {
    List<Trial> trials = new ArrayList<>();
    for (Change change : Change.values()) {
      int times =
          switch (change) {
            case NONE -> 10;
            case RENAMED_METHOD -> 4;
            case FEWER_QUERIES, NEW_CACHE -> 3;
            default -> 1;
          };
      for (int number = 1; number <= times; number++) {
        trials.add(Trial.of(change, number));
      }
    }
    return trials;
  }

  private static List<Trial> trials(String changes) {
    return Stream.of(changes.toUpperCase(Locale.ROOT).replace('-', '_').split(","))
        .distinct()
        .map(name -> Trial.of(Change.valueOf(name), 1))
        .toList();
  }

  /** Fills a new baseline with runs of the unchanged build, and replaces those that it rejects. */
  private Baseline baseline() throws Exception {
    Path folder = out.resolve("baseline");
    FileSystemUtils.deleteRecursively(folder); // or earlier runs would be stored twice
    Baseline baseline = Baseline.in(folder).ignoring("server");
    List<Future<RunReport>> runs = new ArrayList<>();
    int stored = 0;
    for (int i = 0; stored < BASELINE_RUNS; i++) {
      if (i == MAX_BASELINE_ATTEMPTS) {
        throw new IllegalStateException(
            "the baseline stored only " + stored + " of " + i + " runs");
      }
      while (runs.size() < Math.min(i + BASELINE_RUNS - stored, MAX_BASELINE_ATTEMPTS)) {
        runs.add(submit(new Trial("baseline-" + (runs.size() + 1), Change.NONE)));
      }
      RunReport report = runs.get(i).get();
      Conclusion result = baseline.check(report);
      stored += result.baseline().orElseThrow().storage() == BaselineResult.Storage.STORED ? 1 : 0;
      print(
          "baseline-" + (i + 1), result.baseline().orElseThrow().storage().name(), report, result);
    }
    System.out.println("baseline: " + stored + " stored, " + (runs.size() - stored) + " rejected");
    return baseline;
  }

  /** Prints a line for each build, and the number of each judgement. */
  private void judge(List<Trial> trials, Baseline baseline) throws Exception {
    Map<Trial, Future<RunReport>> runs = new LinkedHashMap<>();
    trials.forEach(trial -> runs.put(trial, submit(trial)));
    Map<Judgement, Integer> counts = new EnumMap<>(Judgement.class);
    for (Trial trial : trials) {
      RunReport report = runs.get(trial).get();
      ResultFiles files = ResultFiles.in(out.resolve(trial.name())).against(baseline);
      files.conclude(report, Deliveries.NONE);
      Conclusion result = files.conclusion(report, Deliveries.NONE);
      result.baseline().orElseThrow().warnings().forEach(System.err::println);
      Judgement judgement = Judgement.of(trial.change(), result.comparison().orElseThrow());
      counts.merge(judgement, 1, Integer::sum);
      print(trial.name(), judgement.name(), report, result);
    }
    System.out.println(counts);
  }

  private Future<RunReport> submit(Trial trial) {
    return threads.submit(() -> run(trial));
  }

  /** Runs a build, unless its result is there already. */
  private RunReport run(Trial trial) throws Exception {
    Path folder = out.resolve(trial.name());
    if (!Files.exists(folder.resolve(ResultJson.NAME))) {
      try (StoreProcess store = StoreProcess.start(trial.change(), carrier)) {
        LoadTestRunner.run(store.test(warmUp, duration).results(ResultFiles.in(folder)));
      }
    }
    return ResultJson.read(folder.resolve(ResultJson.NAME)).report();
  }

  private static void print(String name, String judgement, RunReport report, Conclusion result) {
    String run = report.verdict() + (report.reasons().isEmpty() ? "" : " " + report.reasons());
    String comparison = TextSummary.of(result).brief().lines().findFirst().orElseThrow();
    System.out.println(String.join(" | ", name, judgement, run, comparison));
  }
}
