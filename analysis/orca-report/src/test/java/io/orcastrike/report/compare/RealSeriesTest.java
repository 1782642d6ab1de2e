package io.orcastrike.report.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.report.TextSummary;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.StatsData;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Judges the {@link Allowance} on the times of public CI builds. The first line of each series
 * names its source. The constants were chosen on those named {@code tune}.
 */
class RealSeriesTest {
  private static final List<String> SERIES =
      List.of(
          "test-fib",
          "test-k6-postgres-later",
          "test-pack-mac",
          "tune-hooks",
          "tune-k6-postgres-noisy",
          "tune-k6-postgres-quiet",
          "tune-proxy");
  private static final int CASES = Integer.getInteger("series.cases", 30);

  @ParameterizedTest
  @CsvSource({
    "1, 1, 0, 2",
    "2, 1, 0, 2",
    "3, 1, 0, 2",
    "10, 1, 0, 2",
    "3, 1.5, 50, 100",
    "10, 1.5, 50, 100",
    "1, 3, 90, 100",
    "2, 3, 90, 100",
    "3, 3, 90, 100",
    "10, 3, 90, 100"
  })
  @Tag("machine") // a calibration, with 2,100 comparisons
  void failsSlowerBuildsAndFewOthers(
      int stored, double factor, double minPercent, double maxPercent) throws IOException {
    int red = 0;
    for (String name : SERIES) {
      List<String> lines = read(name);
      String columns = lines.get(1);
      for (int i = 0; i < CASES; i++) {
        int at = 22 + i * (lines.size() - 22) / CASES;
        List<RunReport> history =
            lines.subList(at - stored, at).stream()
                .map(build -> run(columns, build, 0, 1))
                .toList();
        red +=
            compare(history, run(columns, lines.get(at), i, factor)).outcome().exitCode() == 0
                ? 0
                : 1;
      }
    }
    assertThat(100.0 * red / CASES / SERIES.size()).isBetween(minPercent, maxPercent);
  }

  @ParameterizedTest
  @CsvSource({"1, 1.82", "2, 1.35", "3, 1.22", "4, 1.2"})
  void tightensTheAllowanceWithEachEqualRun(int stored, double factor) {
    RunReport run = run("search:p50", "100", 0, 1);
    assertThat(compare(Collections.nCopies(stored, run), run).changes())
        .filteredOn(change -> change.figure().equals("p50"))
        .isNotEmpty()
        .allSatisfy(
            change ->
                assertThat(change.allowed() / change.before()).isCloseTo(factor, within(0.005)));
  }

  /** The last build is judged. Those before it have passed, and the marked one was accepted. */
  @ParameterizedTest
  @CsvSource({
    "500 850 1600, WORSE",
    "100 170 320, WORSE",
    "500 850 990, NOISE",
    "500 850 990 990 1010, WORSE",
    "500 850 *1600 1650, NOISE",
    "500 *1000 1700 2100, WORSE",
    "0.5 1 1.5, NOISE", // less than 5 ms
    "100 190 190 190 190 190 190 190 205, WORSE",
    "100 190 190 190 190 190 190 190 190 205, NOISE"
  })
  void allowsAtMostTwiceTheOldestOfFewerThanNineRuns(String builds, Comparison.Outcome outcome) {
    List<RunReport> runs = new ArrayList<>();
    Set<String> accepted = new HashSet<>();
    for (String build : builds.split(" ", -1)) {
      RunReport run = run("search:p50", build.replace("*", ""), 0, 1);
      String id = "run " + runs.size();
      runs.add(
          RunReportData.toBuilder(run)
              .info(RunInfoData.toBuilder(run.info()).runId(id).build())
              .build());
      if (build.startsWith("*")) {
        accepted.add(id);
      }
    }
    RunReport last = runs.removeLast();

    assertThat(RunComparer.history(runs, accepted, last, CompareSettings.DEFAULT).outcome())
        .isEqualTo(outcome);
  }

  @Test
  void warnsOfASlowerTailBesideAFasterMedian() {
    String columns = "search:p50,search:p95";
    assertThat(
            compare(List.of(run(columns, "100,110", 0, 1)), run(columns, "40,190", 0, 1))
                .possibleChanges())
        .anyMatch(
            each -> each.figure().equals("p95") && each.outcome() == Comparison.Outcome.WORSE);
  }

  @Test
  void warnsIfAFasterBuildGivesSmallerAnswers() {
    RunReport full = run(List.of(part(Stats.Kind.REQUEST, "search", new double[] {50, 60}, 724)));
    RunReport hollow = run(List.of(part(Stats.Kind.REQUEST, "search", new double[] {5, 6}, 12)));
    assertThat(TextSummary.of(full, hollow, compare(List.of(full), hollow)).brief())
        .startsWith("BETTER, with a warning")
        .contains("the answers of \"search\" shrank from 724 bytes to 12 bytes");
    assertThat(compare(List.of(full), full).warnings()).isEmpty();
  }

  private static Comparison compare(List<RunReport> history, RunReport run) {
    return RunComparer.history(history, Set.of(), run, CompareSettings.DEFAULT);
  }

  private static List<String> read(String name) throws IOException {
    try (InputStream in = RealSeriesTest.class.getResourceAsStream("/series/" + name + ".csv")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .toList();
    }
  }

  /**
   * Returns 600 visits with the p50 and p95 of a build, in which one step is slower by a factor.
   */
  private static RunReport run(String header, String build, int slower, double factor) {
    List<String> columns = List.of(header.split(",", -1));
    List<String> steps = columns.stream().map(each -> each.split(":", -1)[0]).distinct().toList();
    double[] values = Stream.of(build.split(",", -1)).mapToDouble(Double::parseDouble).toArray();
    double[] visit = new double[100];
    List<Stats> parts = new ArrayList<>();
    for (String step : steps) {
      int median = columns.indexOf(step + ":p50");
      int tail = columns.indexOf(step + ":p95");
      double p50 = median < 0 ? values[tail] / 1.6 : values[median];
      double p95 = tail < 0 ? 1.6 * p50 : values[tail];
      double scale = parts.size() == slower % steps.size() ? factor : 1;
      double[] times = new double[100];
      for (int i = 0; i < 100; i++) {
        double logit = Math.log((i + 0.5) / (99.5 - i)) / Math.log(94.5 / 5.5); // 1 at p95
        times[i] = scale * p50 * Math.pow(p95 / p50, logit);
        visit[i] += times[i];
      }
      parts.add(part(Stats.Kind.REQUEST, step, times, 0));
    }
    parts.addFirst(part(Stats.Kind.ITERATIONS, "", visit, 0));
    return run(parts);
  }

  private static RunReport run(List<Stats> parts) {
    return RunReportData.builder(
            RunInfoData.builder("run", "shop").planned(Duration.ofMinutes(1)).build(),
            Verdict.PASSED)
        .validity(Validity.AS_PLANNED)
        .elapsed(Duration.ofMinutes(1))
        .measured(StatsData.run(List.of(StatsData.scenario("visit", parts))))
        .build();
  }

  private static Stats part(Stats.Kind kind, String name, double[] millis, long bytes) {
    DistributionBuilder times = new DistributionBuilder();
    for (int i = 0; i < 600; i++) {
      times.record(Math.round(1_000 * millis[i % millis.length]));
    }
    return StatsData.builder(kind, name)
        .succeeded(600)
        .receivedBytes(600 * bytes)
        .timesMicros(times.build())
        .build();
  }
}
