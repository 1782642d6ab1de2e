package io.orcastrike.report;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.Orca;
import io.orcastrike.core.Script;
import io.orcastrike.fixtures.BrokenSink;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.ForwardingSink;
import io.orcastrike.spi.IntervalSink;
import io.orcastrike.spi.ResultSink;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run whose load passes has the same outcome for its application as in its result file. */
@Timeout(60)
@Tag("slow")
@ExtendWith(OutputOnFailure.class)
class RunOutcomeTest {
  @TempDir Path folder;
  @TempDir Path kept;

  @Test
  void passesAlthoughAnOptionalSinkFails() throws Exception {
    assertOutcome(0, "PASSED, with a warning", ResultFiles.in(folder), new BrokenSink());
  }

  @Test
  void failsWhenARequiredSinkFails() throws Exception {
    ResultSink required = IntervalSink.required(new BrokenSink());

    assertOutcome(5, "NOT COMPLETED", ResultFiles.in(folder), required);
  }

  @Test
  void passesAsTheFirstRunOfABaseline() throws Exception {
    assertOutcome(0, "PASSED", ResultFiles.in(folder).against(Baseline.in(kept)));
  }

  @Test
  void failsWhenOneOfTwoBaselinesRejectsIt(@TempDir Path other) throws Exception {
    ResultFiles passing = ResultFiles.in(other).against(Baseline.in(other.resolve("kept")));

    assertOutcome(98, "NOT COMPARABLE", passing, againstUnreadableBaseline());
    assertThat(ResultJson.read(other.resolve(ResultJson.NAME)).exitCode()).isEqualTo(98);
  }

  @Test
  void allFilesShowTheBaselineOfOne(@TempDir Path first, @TempDir Path last) throws Exception {
    assertOutcome(
        98,
        "NOT COMPARABLE",
        ResultFiles.in(folder),
        ResultFiles.in(first),
        againstUnreadableBaseline(),
        ResultFiles.in(last));

    for (String name : List.of(ResultJson.NAME, "junit.xml", "summary.md", "report.html")) {
      assertThat(first.resolve(name)).hasSameBinaryContentAs(folder.resolve(name));
      assertThat(last.resolve(name)).hasSameBinaryContentAs(folder.resolve(name));
    }
  }

  @Test
  void isNotComparedWithItselfForASecondSink(@TempDir Path other) throws Exception {
    ResultFiles storing = ResultFiles.in(other).against(Baseline.in(kept));

    assertOutcome(0, "PASSED", storing, ResultFiles.in(folder));

    assertThat(other.resolve("comparison.json")).doesNotExist();
  }

  @Test
  void storesNoRunThatAnEarlierSinkCannotSave(@TempDir Path other) throws Exception {
    ResultFiles unwritable = ResultFiles.in(Files.createFile(other.resolve("file")));

    assertOutcome(
        5, "NOT COMPLETED", ResultFiles.in(folder).against(Baseline.in(kept)), unwritable);

    assertThat(kept).isDirectoryNotContaining(Files::isRegularFile);
  }

  @Test
  void correctsTheFilesWhenALaterSinkCannotSave(@TempDir Path other) throws Exception {
    ResultFiles unwritable = ResultFiles.in(Files.createFile(other.resolve("file")));

    RunOutcome outcome =
        test()
            .sink(unwritable)
            .sink(ResultFiles.in(folder).against(Baseline.in(kept)))
            .start()
            .outcome();

    assertThat(outcome.exitCode()).isEqualTo(5);
    RunOutcome read = ResultJson.read(folder.resolve(ResultJson.NAME));
    assertThat(read).hasToString(outcome.toString());
    assertThat(read.deliveries().warnings()).anyMatch(it -> it.contains("cannot write " + other));
    assertThat(kept).isDirectoryNotContaining(Files::isRegularFile);
  }

  @Test
  void forgetsTheBaselineOfAnEarlierRun() throws Exception {
    ResultFiles plain = ResultFiles.in(folder);
    assertOutcome(98, "NOT COMPARABLE", plain, IntervalSink.required(againstUnreadableBaseline()));

    assertOutcome(0, "PASSED", plain);
  }

  @Test
  void failsWhenTheBaselineOfARequiredSinkRejectsIt() throws Exception {
    assertOutcome(98, "NOT COMPARABLE", IntervalSink.required(againstUnreadableBaseline()));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 99})
  void noSinkChangesTheCodeOfAFailedRun(int code) throws Exception {
    ResultSink sink =
        judge(
            (report, deliveries) ->
                Optional.of(new RunOutcome(code, report.loadAnswer(), report, deliveries)));

    assertOutcome(5, "NOT COMPLETED", ResultFiles.in(folder), IntervalSink.required(sink));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @SuppressWarnings({"NullAway", "NullOptional"}) // the sink breaks its contract
  void keepsTheReportButFailsWhenASinkCannotTellItsOutcome(boolean isNull) throws Exception {
    ResultSink sink =
        judge(
            (report, deliveries) -> {
              if (isNull) {
                return null;
              }
              throw new NoClassDefFoundError("Chat");
            });

    RunOutcome outcome = test().sink(sink).start().outcome();

    assertThat(outcome.report().verdict()).isEqualTo(Verdict.PASSED);
    assertThat(outcome.exitCode()).isEqualTo(5);
    assertThat(outcome.answer().reasons()).anyMatch(it -> it.contains("chat failed on outcome"));
  }

  private static ResultSink judge(BiFunction<RunReport, Deliveries, Optional<RunOutcome>> rule) {
    return new ForwardingSink(new BrokenSink()) {
      @Override
      public Optional<RunOutcome> outcome(RunReport report, Deliveries deliveries) {
        return rule.apply(report, deliveries);
      }
    };
  }

  private ResultFiles againstUnreadableBaseline() throws Exception {
    Files.writeString(kept.resolve(test().plan().name() + "--1.json"), "{");
    return ResultFiles.in(folder).against(Baseline.in(kept));
  }

  private void assertOutcome(int exitCode, String words, ResultSink... sinks) throws Exception {
    Orca.Builder test = test();
    for (ResultSink sink : sinks) {
      test.sink(sink);
    }

    RunOutcome outcome = test.start().outcome();
    RunOutcome read = ResultJson.read(folder.resolve(ResultJson.NAME));

    assertThat(outcome.report().verdict()).isEqualTo(Verdict.PASSED);
    assertThat(outcome.exitCode()).isEqualTo(exitCode).isEqualTo(read.exitCode());
    assertThat(outcome.passed()).isEqualTo(exitCode == 0);
    assertThat(outcome.answer()).isEqualTo(read.answer());
    assertThat(outcome).hasToString(words + "  " + read.answer().headline());
  }

  private static Orca.Builder test() {
    return new Script().load(iterations(1), Script::step).run();
  }
}
