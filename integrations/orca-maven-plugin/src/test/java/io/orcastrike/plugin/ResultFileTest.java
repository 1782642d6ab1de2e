package io.orcastrike.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The goals themselves are tested from a separate project, by {@code .ci/team}. */
class ResultFileTest {
  @TempDir Path folder;

  @Test
  void passesOnACompleteResultThatPassed() throws IOException {
    write("earlier", "FAILED");
    ResultFile result = new ResultFile(folder);
    write("new", "PASSED");
    assertThat(result.failure(0)).isEmpty();
  }

  @Test
  void failsWithoutAResultWhateverTheExitCode() throws IOException {
    assertThat(new ResultFile(folder).failure(0)).get().asString().contains("wrote no result");
  }

  @Test
  void ignoresTheResultOfAnEarlierRun() throws IOException {
    write("earlier", "PASSED");
    assertThat(new ResultFile(folder).failure(0)).get().asString().contains("wrote no result");
    assertThat(folder.toFile().list()).containsExactly("result.json.earlier");
  }

  @Test
  void rejectsATruncatedResult() throws IOException {
    write("earlier", "PASSED");
    ResultFile result = new ResultFile(folder);
    Files.writeString(folder.resolve("result.json"), "{\"verdict\": \"PASSED\", ");
    assertThat(result.failure(0)).get().asString().contains("wrote no result");
  }

  @Test
  void reportsTheVerdictWithItsReasons() throws IOException {
    ResultFile result = new ResultFile(folder);
    write("new", "NOT_PREPARED");
    assertThat(result.failure(4))
        .contains(
            "Load test NOT PREPARED: first; why; second; retry. Report: "
                + folder.resolve("report.html"));
  }

  @Test
  void failsAPassedRunThatIsWorseThanItsBaseline() throws IOException {
    ResultFile result = new ResultFile(folder);
    write("new", "PASSED");
    assertThat(result.failure(99)).get().asString().contains("worse than its baseline");
  }

  @Test
  void failsAPassedRunWhoseRequiredSinkLostData() throws IOException {
    ResultFile result = new ResultFile(folder);
    Files.writeString(
        folder.resolve("result.json"),
        """
        {"info": {"runId": "new"}, "verdict": "PASSED",
         "deliveries": {"failures": ["es is missing data: 9 of 10"]}}
        """);
    assertThat(result.failure(5)).get().asString().contains("es is missing data: 9 of 10");
  }

  private void write(String runId, String verdict) throws IOException {
    Files.writeString(
        folder.resolve("result.json"),
        """
        {"info": {"runId": "%s"}, "verdict": "%s",
         "reasons": [{"text": "first", "explanation": "why", "advice": null},
                     {"text": "second", "explanation": "", "advice": "retry"}]}
        """
            .formatted(runId, verdict));
  }
}
