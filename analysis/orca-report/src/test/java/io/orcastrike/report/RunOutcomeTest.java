package io.orcastrike.report;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orcastrike.core.Orca;
import io.orcastrike.core.Script;
import io.orcastrike.fixtures.BrokenSink;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.ForwardingSink;
import io.orcastrike.spi.IntervalSink;
import io.orcastrike.spi.ResultSink;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A run whose load passes has the same outcome for its application, its sinks and its files. */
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
  void failsWhenItsBaselineRejectsIt() throws Exception {
    assertOutcome(98, "NOT COMPARABLE", againstUnreadableBaseline());
  }

  @Test
  void isNotStoredWhenARequiredSinkFails() throws Exception {
    assertOutcome(
        5,
        "NOT COMPLETED",
        ResultFiles.in(folder).against(Baseline.in(kept)),
        IntervalSink.required(new BrokenSink()));

    assertThat(kept).isDirectoryNotContaining(Files::isRegularFile);
  }

  @Test
  void rejectsASecondBaseline() {
    ResultFiles files = ResultFiles.in(folder).against(Baseline.in(kept));

    assertThatIllegalStateException()
        .isThrownBy(() -> files.against(Baseline.in(folder)))
        .withMessageContaining("only one baseline");
  }

  private ResultFiles againstUnreadableBaseline() throws Exception {
    Files.writeString(kept.resolve(test().plan().name() + "--1.json"), "{");
    return ResultFiles.in(folder).against(Baseline.in(kept));
  }

  private void assertOutcome(int exitCode, String words, ResultFiles files, ResultSink... sinks)
      throws Exception {
    CompletableFuture<RunOutcome> told = new CompletableFuture<>();
    Orca.Builder test =
        test()
            .results(files)
            .sink(
                new ForwardingSink(new ProgressLog(_ -> {})) {
                  @Override
                  public void concluded(RunOutcome outcome) {
                    told.complete(outcome);
                  }
                });
    for (ResultSink sink : sinks) {
      test.sink(sink);
    }

    RunOutcome outcome = test.start().outcome();
    RunOutcome read = ResultJson.read(folder.resolve(ResultJson.NAME));

    assertThat(outcome.report().verdict()).isEqualTo(Verdict.PASSED);
    assertThat(outcome.exitCode()).isEqualTo(exitCode).isEqualTo(read.exitCode());
    assertThat(told).isCompletedWithValue(outcome);
    assertThat(outcome.passed()).isEqualTo(exitCode == 0);
    assertThat(outcome.answer()).isEqualTo(read.answer());
    assertThat(outcome).hasToString(words + "  " + read.answer().headline());
  }

  private static Orca.Builder test() {
    return new Script().load(iterations(1), Script::step).run();
  }
}
