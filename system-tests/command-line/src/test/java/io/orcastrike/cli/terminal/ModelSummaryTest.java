package io.orcastrike.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.RandomCases;
import io.orcastrike.core.internal.verdict.model.Judge;
import io.orcastrike.core.internal.verdict.model.ModelRun;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.result.RunReport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What is printed for the runs of the verdict's model, and how they compare. */
@Tag("slow")
class ModelSummaryTest {
  static LongStream seeds() {
    return LongStream.range(1_000, 1_000 + Math.min(320, RandomCases.times(14)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void printsOnlyConsistentFigures(long seed) {
    ModelRun run = ModelRun.of(seed);
    RunReport report = run.report();

    String summary = TextSummary.of(report).text();

    assertThat(Judge.checkText(summary)).as("%s%n%s", run, summary).isEmpty();
  }

  static LongStream brokenSeeds() {
    return LongStream.of(8, 11, 25, 27, 31, 47, 49, 55).limit(RandomCases.times(2));
  }

  @ParameterizedTest
  @MethodSource("brokenSeeds")
  void ratesBrokenTargetAsWorse(long seed) {
    ModelRun run = ModelRun.of(seed);

    assertThat(RunComparer.runs(run.baseline(), run.report(), CompareSettings.DEFAULT).outcome())
        .isEqualTo(Comparison.Outcome.WORSE);
  }
}
