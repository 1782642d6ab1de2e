package io.orcastrike.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The goals themselves are tested from a separate project, by {@code .ci/team}. */
class ResultFileTest {
  private static final String PASSED =
      "<testcase name='verdict'><system-out>PASSED  shop</system-out></testcase>";
  private static final String FAILED =
      "<testcase name='verdict'><failure message='FAILED  shop&#10;  Next'/></testcase>";

  @TempDir Path folder;

  @Test
  void passesOnACompleteResultThatPassed() throws IOException {
    write("earlier", FAILED);
    ResultFile result = new ResultFile(folder);
    write("new", PASSED);
    assertThat(result.failure(0)).isEmpty();
  }

  @Test
  void failsWithoutAResultWhateverTheExitCode() throws IOException {
    assertThat(new ResultFile(folder).failure(0)).get().asString().contains("wrote no result");
  }

  @Test
  void ignoresTheResultOfAnEarlierRun() throws IOException {
    write("earlier", PASSED);
    assertThat(new ResultFile(folder).failure(0)).get().asString().contains("wrote no result");
    assertThat(folder.toFile().list()).containsExactly("junit.xml");
  }

  @Test
  void rejectsATruncatedResult() throws IOException {
    write("earlier", PASSED);
    ResultFile result = new ResultFile(folder);
    Files.writeString(folder.resolve("junit.xml"), "<testsuite><properties>");
    assertThat(result.failure(0)).get().asString().contains("wrote no result");
  }

  @Test
  void failsWithTheFirstLineOfTheAnswerAndTheReport() throws IOException {
    ResultFile result = new ResultFile(folder);
    write("new", "<testcase name='p95'><failure message='observed 2 s'/></testcase>" + FAILED);
    assertThat(result.failure(99))
        .contains("FAILED  shop\n  Report   " + folder.resolve("report.html"));
  }

  @Test
  void prefersTheAnswerOfTheBaseline() throws IOException {
    ResultFile result = new ResultFile(folder);
    write("new", FAILED + "<testcase name='baseline'><failure message='WORSE  shop'/></testcase>");
    assertThat(result.failure(99)).get().asString().startsWith("WORSE  shop\n");
  }

  @Test
  void failsARunThatWasNotCompletedWhateverTheExitCode() throws IOException {
    ResultFile result = new ResultFile(folder);
    write(
        "new",
        "<testcase name='verdict'><error message='NOT COMPLETED'/></testcase><testcase"
            + " name='baseline'/>");
    assertThat(result.failure(0)).get().asString().startsWith("NOT COMPLETED\n");
  }

  @Test
  void failsAPassedRunIfTheProcessFailed() throws IOException {
    ResultFile result = new ResultFile(folder);
    write("new", PASSED);
    assertThat(result.failure(1)).get().asString().contains("exited with code 1");
  }

  private void write(String runId, String cases) throws IOException {
    Files.writeString(
        folder.resolve("junit.xml"),
        "<testsuite><properties><property name='run' value='%s'/></properties>%s</testsuite>"
            .formatted(runId, cases));
  }
}
