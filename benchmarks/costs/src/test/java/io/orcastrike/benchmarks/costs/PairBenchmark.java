package io.orcastrike.benchmarks.costs;

import io.orcastrike.api.Parameters;
import io.orcastrike.api.Selector;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.report.OldBuild;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.report.compare.TypicalTime;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs pairs of builds, each in new processes, and counts what Orca finds. It also judges each new
 * build against a baseline of the old builds of other pairs.
 */
final class PairBenchmark {
  private static final List<String> PLANTED = List.of("pay", "statement");
  private static final String[] CHANGED = {"--delay=22ms", "--work=3"};
  private static final int BASELINE_RUNS = 20;

  /** The runs of a pair; its name is that of its folder. */
  private record Trial(String name, boolean isChanged, RunReport old, RunReport current) {}

  private final Map<String, Integer> counts = new TreeMap<>();

  private PairBenchmark() {}

  /** Takes arguments such as {@code out=pairs}; the README lists them. */
  public static void main(String[] arguments) throws Exception {
    Map<String, String> values = Benchmark.named(arguments);
    Parameters given = Parameters.of(values);
    Path out = Path.of(given.text("out"));
    Orca.Builder test =
        Orca.test(PairTest::new)
            .parameter("warmUp", given.text("warmUp", "60s"))
            .parameter("duration", given.text("duration", "120s"));
    int pairs = given.integer("pairs", 30);
    int seed = given.integer("seed", 1);
    if (!given.asked().containsAll(values.keySet())) {
      throw new IllegalArgumentException("unknown argument; use " + given.asked());
    }
    List<Trial> trials = new ArrayList<>();
    try (Carrier carrier = Carrier.start();
        Neighbour _ = Neighbour.start(seed)) {
      for (int i = 0; i < pairs; i++) {
        boolean isChanged = i % 3 == 0;
        String name = (isChanged ? "changed-" : "unchanged-") + (i + 1);
        Path result = out.resolve(name).resolve(ResultJson.NAME);
        if (!Files.exists(result)) {
          run(test.copy(), carrier, isChanged, out.resolve(name));
        }
        Conclusion pair = ResultJson.readConclusion(result);
        RunReport old = pair.baseline().flatMap(BaselineResult::reference).orElseThrow();
        trials.add(new Trial(name, isChanged, old, pair.report()));
      }
    }
    PairBenchmark benchmark = new PairBenchmark();
    trials.forEach(trial -> benchmark.judge(trial, trials));
    benchmark.counts.forEach((what, count) -> System.out.println(count + " " + what));
  }

  private static void run(Orca.Builder test, Carrier carrier, boolean isChanged, Path folder)
      throws Exception {
    try (StoreProcess old = StoreProcess.start(carrier);
        StoreProcess current = StoreProcess.start(carrier, isChanged ? CHANGED : new String[0]);
        Run run =
            test.parameter("server", current.url())
                .results(ResultFiles.in(folder).against(OldBuild.at(Map.of("server", old.url()))))
                .start()) {
      System.out.println(folder.getFileName() + " | " + run.outcome());
    }
  }

  private void judge(Trial trial, List<Trial> all) {
    Set<String> against = Set.of("server");
    Comparison pair =
        RunComparer.pair(trial.old(), trial.current(), against, CompareSettings.DEFAULT);
    count("pair", trial, pair);
    List<RunReport> others =
        all.stream()
            .filter(other -> !other.name().equals(trial.name()))
            .map(Trial::old)
            .filter(old -> old.verdict() == Verdict.PASSED)
            .limit(BASELINE_RUNS)
            .toList();
    if (!others.isEmpty()) {
      count(
          "baseline",
          trial,
          RunComparer.history(others, Set.of(), against, trial.current(), CompareSettings.DEFAULT));
    }
    for (TypicalTime time : pair.typicalTimes()) {
      System.out.println(
          String.join(
              " | ",
              trial.name(),
              name(time.key()),
              time.rating().name(),
              time.oldMillis().toString(),
              time.ratio().toString()));
    }
  }

  /** Counts the outcome and, of a changed build, the requests that are called slower. */
  private void count(String method, Trial trial, Comparison comparison) {
    boolean isJudged = trial.current().verdict() == Verdict.PASSED;
    String build = method + (trial.isChanged() ? ", changed: " : ", unchanged: ");
    counts.merge(
        build + (isJudged ? comparison.outcome() : trial.current().verdict()), 1, Integer::sum);
    if (isJudged && trial.isChanged() && comparison.outcome() == Outcome.WORSE) {
      Stream.concat(
              comparison.typicalTimes().stream()
                  .filter(it -> it.rating() == TypicalTime.Rating.SLOWER)
                  .map(TypicalTime::key),
              comparison.changes().stream()
                  .filter(it -> it.outcome() == Outcome.WORSE)
                  .map(Comparison.Change::key))
          .distinct()
          .map(
              key ->
                  (key.step().filter(PLANTED::contains).isPresent() ? "found " : "also ")
                      + name(key))
          .forEach(finding -> counts.merge(build + finding, 1, Integer::sum));
    }
  }

  private static String name(Selector key) {
    return key.scenario().orElse("") + " / " + key.step().orElse(key.scope().name());
  }
}
