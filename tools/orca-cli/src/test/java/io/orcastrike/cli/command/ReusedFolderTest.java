package io.orcastrike.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.TestConsole;
import io.orcastrike.cli.process.HttpLog;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.ResultFolder;
import io.orcastrike.result.Deliveries;
import io.orcastrike.testkit.SampleReports;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReusedFolderTest {
  @TempDir Path folder;
  private TestConsole console;

  @BeforeEach
  void leaveAPass() throws Exception {
    console = new TestConsole().in(folder);
    ResultFiles.in(folder.resolve("out")).conclude(SampleReports.passed(), Deliveries.NONE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run Missing.java",
        "find Missing.java",
        "lead Missing.java",
        "demo --pool 0",
        "run Missing.java --typo",
        "run Missing.java --max-duration soon"
      })
  void leavesNoOldPassIfTheRunDoesNotStart(String command) {
    assertThat(console.run((command + " --out out").split(" "))).isEqualTo(2);

    assertThat(folder.resolve("out").toFile().list()).containsExactly(".orca-previous");
    assertThat(console.run("compare", "out", "out")).isEqualTo(2);
    assertThat(console.err()).contains("result not found").doesNotContain(".orca-previous");
    assertThat(console.run("report", "out/.orca-previous/result.json.old")).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"run Missing.java --scale big", "run --scale big Missing.java", "run"})
  void clearsTheFolderFromTheEnvironmentAfterAUsageError(String command) {
    assertThat(console.with("ORCA_OUT", "out").run(command.split(" "))).isEqualTo(2);

    assertThat(folder.resolve("out/result.json")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--help", "--show-config"})
  void movesNothingAfterAUsageErrorIfNoRunIsAskedFor(String option) {
    console.run("run", "Missing.java", "--scale", "big", "--out", "out", option);

    assertThat(folder.resolve("out/result.json")).exists();
  }

  @Test
  void offersToRecoverARunThatWasSetAside() throws Exception {
    Files.createDirectories(folder.resolve("crashed/.orca-previous/private"));

    assertThat(console.run("report", "crashed")).isEqualTo(2);

    assertThat(console.err()).containsPattern("try: orca report .?crashed.\\.orca-previous");
  }

  @Test
  void blamesOnlyTheOtherRunForAFolderInUse() {
    try (ResultFolder _ = ResultFolder.claim(folder.resolve("out"))) {
      assertThat(console.run("demo", "--out", "out")).isEqualTo(2);
    }

    assertThat(console.err()).contains("in use by another run").doesNotContain("disk");
  }

  @Test
  void createsTheFolderOfTheHttpLog() throws Exception {
    HttpLog.open(folder.resolve("new/http.log")).close();

    assertThat(folder.resolve("new/http.log")).exists();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--help", "--show-config"})
  void movesNothingIfNoRunIsAskedFor(String option) {
    assertThat(console.run("run", "Missing.java", "--out", "out", option)).isZero();

    assertThat(folder.resolve("out/result.json")).exists();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"demo --out .", "compare out out --out summary.md", "report out --out summary.md"})
  void replacesNoFileOfTheUser(String command) throws Exception {
    Path notes = Files.writeString(folder.resolve("summary.md"), "notes");

    assertThat(console.run(command.split(" "))).isEqualTo(2);

    assertThat(console.err()).contains("another file is in the way: " + notes);
    assertThat(notes).hasContent("notes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"change.md", "change.html"})
  void replacesAnEmptyFileAndItsOwn(String name) throws Exception {
    Files.createFile(folder.resolve(name));

    console.run("compare", "out", "out", "--out", name);
    console.run("compare", "out", "out", "--out", name);

    assertThat(console.err()).isEmpty();
    assertThat(folder.resolve(name)).isNotEmptyFile();
  }
}
