package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.export.CommonMetrics;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.BaselineResult.Storage;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.compare.SimulatedRun;
import io.orcastrike.report.internal.answer.ConclusionAnswer;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users query these values of {@code orca.verdict}, so they stay even if an answer is reworded. */
@Tag("slow")
class ExportedVerdictTest {
  @TempDir Path folder;

  @Test
  void isPassedForEveryHealthyRun() {
    Deliveries warned = Deliveries.NONE.withWarnings(List.of("a sink failed"));

    assertWord(Conclusion.of(run(1).report(), warned), "PASSED, with a warning", "passed");
    assertWord(baseline().check(run(1).errors(0.04).report()), "PASSED", "passed");
    assertWord(baseline().check(run(2).errors(0.04).report()), "NO CLEAR CHANGE", "passed");
    assertWord(baseline().check(run(3).report()), "BETTER", "passed");
  }

  @Test
  void tellsAWorseRunFromAnAcceptedOne() {
    baseline().check(run(1).report());
    RunReport worse = run(2).errors(0.04).report();

    assertWord(baseline().check(worse), "WORSE", "worse");
    assertWord(baseline().accepting().check(worse), "ACCEPTED, though WORSE", "accepted");
  }

  @Test
  void isNotComparableWithAnUnreadableBaseline() throws IOException {
    RunReport report = run(1).report();
    Files.writeString(folder.resolve(report.info().plan() + "--1.json"), "{");

    assertWord(baseline().check(report), "NOT COMPARABLE", "not_comparable");
    assertWord(baseline().accepting().check(report), "ACCEPTED", "accepted");
  }

  @Test
  void isWorseOrFailedAsTheAnswerOfAFailedRunSays() {
    baseline().check(run(1).report());
    RunReport worse = run(2).errors(0.04).verdict(Verdict.FAILED).report();
    RunReport other = run(3).parameter("users", "5").verdict(Verdict.FAILED).report();

    assertWord(baseline().accepting().check(worse), "WORSE", "worse");
    assertWord(baseline().readOnly().check(other), "FAILED", "failed");
  }

  @Test
  void isNotCompletedIfTheBaselineCannotBeWritten() {
    Conclusion run = baseline().check(run(1).report());
    BaselineResult unstored = run.baseline().orElseThrow().withStorage(Storage.WRITE_FAILED);

    assertWord(run.withBaseline(unstored), "NOT COMPLETED", "not_completed");
  }

  @Test
  void isNotCompletedIfTheResultWasNotSaved() {
    Conclusion unsaved = Conclusion.of(run(1).report(), Deliveries.NONE.withResultUnsaved());

    assertWord(unsaved, "NOT COMPLETED", "not_completed");
  }

  private static void assertWord(Conclusion run, String answer, String word) {
    RunOutcome outcome = new ConclusionAnswer(run).outcome();

    assertThat(outcome.answer().outcome()).startsWith(answer);
    assertThat(CommonMetrics.word(outcome)).isEqualTo(word);
  }

  private static SimulatedRun run(int day) {
    return new SimulatedRun(day).day(day).lasting(20, 2);
  }

  private Baseline baseline() {
    return Baseline.in(folder);
  }
}
