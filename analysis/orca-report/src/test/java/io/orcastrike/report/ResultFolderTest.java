package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(OutputOnFailure.class)
class ResultFolderTest {
  @TempDir Path out;

  @Test
  void keepsOnlyThePreviousRunHoweverOftenAStartFails() throws IOException {
    run(SampleReports.hostile());
    run(SampleReports.neverBegan());
    run(SampleReports.failed());

    ResultFolder.clear(out);
    ResultFolder.clear(out);

    assertThat(files(out))
        .containsOnlyKeys(
            ".orca-previous/result.json.old",
            ".orca-previous/report.html.old",
            ".orca-previous/junit.xml.old",
            ".orca-previous/summary.md.old");
    run(SampleReports.passed());
    assertThat(out.resolve(".orca-previous/junit.xml.old")).content().contains("<failure");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "result.json",
        "junit.xml",
        "summary.md",
        "report.html",
        "capacity.json",
        "private",
        "private/server.key",
        "private/journal",
        "private/test.jar",
        "trial-01/result.json",
        ".orca-previous/summary.md.old"
      })
  void changesNothingIfAnotherFileIsInTheWay(String name) throws IOException {
    run(SampleReports.failed());
    run(SampleReports.passed());
    write(name, "## ✅ PASSED: my own tests\n");

    assertRefused("in the way: " + out.resolve(name));
  }

  @Test
  void refusesAProfileWithoutARun() throws IOException {
    write("profile-slow.collapsed", "main 1\n");

    assertRefused("in the way");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{\"schema\": \"orca.result/1\", \"in"})
  void acceptsAResultThatIsEmptyOrCutOff(String text) throws IOException {
    write("result.json", text);

    run(SampleReports.passed());

    assertThat(out.resolve("result.json")).content().contains("PASSED");
  }

  @Test
  void recognizesAProfileWhoseResultWasMovedAway() throws IOException {
    write("profile-slow.collapsed", "main 1\n");
    try (JournalFile intervals = JournalFile.create(out.resolve("journal-intervals"))) {
      intervals.append(new byte[] {1});
    }

    ResultFolder.clear(out);

    assertThat(out.toFile().list()).containsExactly(".orca-previous");
  }

  @Test
  void takesNoSeparateRunForATrial() throws IOException {
    ResultFiles.in(out.resolve("trial-01")).conclude(SampleReports.passed(), Deliveries.NONE);

    assertRefused("in the way");
  }

  @ParameterizedTest
  @DisabledOnOs(OS.WINDOWS)
  @ValueSource(
      strings = {"private", "trial-02", ".orca-previous", ".orca-previous/trial-01", "result.json"})
  void followsNoLinks(String name, @TempDir Path other) throws IOException {
    ResultFiles.in(other).conclude(SampleReports.passed(), Deliveries.NONE);
    Map<String, String> before = files(other);
    crash(out.resolve("trial-01"));
    Path link = out.resolve(name);
    Files.createDirectories(link.resolveSibling(""));
    Files.createSymbolicLink(link, name.endsWith(".json") ? other.resolve(name) : other);

    assertRefused("in the way");

    assertThat(link).isSymbolicLink();
    assertThat(files(other)).isEqualTo(before);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void acceptsAFolderThatIsALink(@TempDir Path parent) throws IOException {
    run(SampleReports.passed());

    ResultFolder.clear(Files.createSymbolicLink(parent.resolve("link"), out).resolve("."));

    assertThat(out.toFile().list()).containsExactly(".orca-previous");
    assertThat(parent.toFile().list()).containsExactly("link");
  }

  @Test
  void leavesOtherFilesWhereTheyAre() throws IOException {
    for (String name :
        List.of(
            "http.log",
            "trial-01/notes",
            ".orca-previous/summary.md",
            ".orca-previous/private/key")) {
      write(name, "mine");
    }
    ResultJson.write(out.resolve("baseline/result.json"), SampleReports.passed());
    ResultJson.write(out.resolve("kept.json"), SampleReports.passed());
    Map<String, String> mine = files(out);

    crash(out);
    crash(out.resolve("trial-01"));
    for (int i = 0; i < 3; i++) {
      run(SampleReports.passed());
    }

    assertThat(files(out)).containsAllEntriesOf(mine).hasSize(mine.size() + 12);
  }

  @Test
  void keepsAJournalThatItCannotRecover() throws IOException {
    crash(out);

    List<String> warnings = new ArrayList<>();

    ResultFolder.clear(out, warnings::add);
    for (int i = 0; i < 3; i++) {
      run(SampleReports.passed());
    }
    Files.createFile(PrivateFolder.makeIn(out).resolve("journal")); // killed before its load
    ResultFolder.clear(out, warnings::add);

    assertThat(warnings).singleElement().asString().contains("orca report ", ".orca-previous");
    assertThat(out.resolve(".orca-previous/private/journal")).isNotEmptyFile();
    assertThat(out.resolve(".orca-previous/private/test.jar")).exists();
  }

  @Test
  void finishesAMoveThatWasCutOffAtAnyFile() throws IOException {
    int count = 7;
    for (int moved = 0; moved <= count; moved++) {
      Path folder = out.resolve("after-" + moved);
      Path previous = folder.resolve(".orca-previous");
      ResultFiles.in(folder).conclude(SampleReports.passed(), Deliveries.NONE);
      crash(folder);
      PrivateFolder.makeIn(previous);
      Files.createDirectory(previous.resolve(".orca-moving"));
      for (Path file : new FolderContents(folder, "").own.subList(0, moved)) {
        Path name = folder.relativize(file);
        Files.move(file, previous.resolve(name + (name.startsWith("private") ? "" : ".old")));
      }

      ResultFolder.clear(folder);

      assertThat(files(previous)).hasSize(count);
      assertThat(previous.resolve(".orca-moving")).doesNotExist();
    }
  }

  @Test
  void refusesASecondRunEvenBeforeTheFirstHasAJournal() throws IOException {
    write(".orca-lock", ""); // as a killed process leaves it
    try (ResultFolder _ = ResultFolder.claim(out)) {
      assertRefused("in use");
      ResultFiles.in(out).conclude(SampleReports.passed(), Deliveries.NONE);
      assertRefused("in use");
    }
    assertThat(out.resolve(".orca-lock")).doesNotExist();
  }

  @Test
  void refusesAFolderWhosePreviousRunIsBeingRecovered() throws IOException {
    run(SampleReports.passed());
    crash(out.resolve(".orca-previous"));

    try (JournalFile _ = JournalFile.open(out.resolve(".orca-previous/private/journal"))) {
      assertRefused("in use");
    }
  }

  @Test
  void replacesNoForeignFileInAnUnclaimedFolder() throws IOException {
    write("result.json", "{}");

    Deliveries saved =
        ResultFiles.in(out).conclude(SampleReports.passed(), Deliveries.NONE).deliveries();

    assertThat(saved.failed()).isTrue();
    assertThat(saved.warnings()).singleElement().asString().contains("in the way");

    assertThat(out.resolve("result.json")).hasContent("{}");
  }

  private void run(RunReport report) throws IOException {
    try (ResultFolder _ = ResultFolder.claim(out)) {
      ResultFiles.in(out).conclude(report, Deliveries.NONE);
    }
  }

  /** Writes what a killed leader leaves. */
  private static void crash(Path folder) throws IOException {
    Path hidden = PrivateFolder.makeIn(folder);
    try (JournalFile journal = JournalFile.create(hidden.resolve("journal"))) {
      journal.append(new byte[] {1});
    }
    Files.writeString(hidden.resolve("test.jar"), "jar");
    Files.writeString(folder.resolve("journal-intervals"), "torn");
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(out.resolve(name).resolveSibling(""));
    Files.writeString(out.resolve(name), text);
  }

  private void assertRefused(String reason) throws IOException {
    Map<String, String> before = files(out);
    assertThatThrownBy(() -> ResultFolder.clear(out)).hasMessageContaining(reason);
    assertThat(files(out)).isEqualTo(before);
  }

  private static Map<String, String> files(Path folder) throws IOException {
    Map<String, String> contents = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        contents.put(
            folder.relativize(file).toString().replace('\\', '/'),
            Files.size(file) == 0 ? "" : Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return contents;
  }
}
