package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.leader.Leader;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.fixtures.OutputOnFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@ExtendWith(OutputOnFailure.class)
class RunTest {
  @TempDir Path folder;

  private TestConsole console;

  @BeforeEach
  void makeConsole() throws Exception {
    console = new TestConsole().in(folder).toleratingLag();
    Files.writeString(folder.resolve("Small.java"), Sources.once("Small"));
  }

  @Test
  void printsSummaryAndWritesFiles() throws Exception {
    run("run", "Small.java", "--drones", "2", "--out", "out", "--tag", "team=shop");
    assertThat(console.out())
        .startsWith("PASSED  small ")
        .endsWith("Report   out/report.html\n")
        .doesNotContain("validity");
    assertThat(console.err()).startsWith("orca: compiling Small.java ...\nrun=");
    JsonNode result = new ObjectMapper().readTree(folder.resolve("out/result.json").toFile());
    assertThat(result.at("/totals/planned").asInt()).isEqualTo(6);
    assertThat(result.at("/totals/succeeded").asInt()).isEqualTo(6);
    assertThat(result.at("/info/tags/team").asText()).isEqualTo("shop");
    assertThat(result.at("/info/lock/0/name").asText()).isEqualTo("Small.java");
    assertThat(folder.resolve("out/report.html")).content().contains("PASSED");
    assertThat(folder.resolve("out/junit.xml")).exists();
    assertThat(folder.resolve("out/summary.md")).exists();
  }

  @Test
  void offersACommandThatWorksForAPlanThatCannotBeSearched() throws Exception {
    run("run", "Small.java", "--scale", "2");
    String offered =
        console
            .out()
            .lines()
            .map(String::strip)
            .filter(line -> line.startsWith("orca "))
            .findFirst()
            .orElseThrow();
    assertThat(offered).isEqualTo("orca run Small.java --max-lag 10s --scale 4");

    run(offered.substring("orca ".length()).split(" "));
  }

  @Test
  void makesResultReadableByOthers() throws Exception {
    run("run", "Small.java", "--out", "out");
    Set<PosixFilePermission> usual =
        Files.getPosixFilePermissions(Files.createFile(folder.resolve("usual")));
    for (String name :
        List.of("result.json", "report.html", "junit.xml", "summary.md", "journal-intervals")) {
      assertThat(Files.getPosixFilePermissions(folder.resolve("out").resolve(name)))
          .as(name)
          .isEqualTo(usual);
    }
    assertThat(folder.resolve("out/private")).doesNotExist();
  }

  @Test
  void keepsEarlierRunWhenFolderIsReused() throws Exception {
    Files.writeString(Files.createDirectory(folder.resolve("out")).resolve("notes"), "mine");
    for (int i = 0; i < 3; i++) {
      run("run", "Small.java", "--out", "out", "--note", "run " + i);
    }
    assertThat(folder.resolve("out/.orca-previous/result.json.old")).content().contains("run 1");
    assertThat(folder.resolve("out/result.json")).content().contains("run 2");
    assertThat(folder.resolve("out/.orca-previous/journal-intervals.old")).isNotEmptyFile();
    assertThat(folder.resolve("out/notes")).exists();
  }

  @Test
  void namesAFullDiskAsTheCauseOfAnEmptyJournal() throws Exception {
    Files.createFile(PrivateFolder.makeIn(folder.resolve("out")).resolve(JournalFile.NAME));
    assertThat(console.run("report", "out")).isEqualTo(2);
    assertThat(console.err())
        .contains("deleted its journal because the disk was full", "try: run the test again");

    Files.createFile(folder.resolve("out/report.html"));
    assertThat(console.run("report", "out")).isEqualTo(2);
    assertThat(console.err()).contains("try: open the existing report", "report.html");
  }

  @Test
  @Tag("slow")
  void offersNoRecoveryWithoutAJournal() throws Exception {
    String loseFiles =
        """
        var out = new java.io.File(java.net.URI.create("%s"));
        new java.io.File(out, "result.json/in-the-way").mkdirs();
        new java.io.File(out, "private/journal").delete();
        it.step("greet", () -> "hello");
        """
            .formatted(folder.resolve("out").toUri());
    Files.writeString(folder.resolve("Small.java"), Sources.body("Small", loseFiles));

    assertThat(console.run("run", "Small.java", "--out", "out")).isNotZero();
    assertThat(console.out())
        .startsWith("NOT COMPLETED")
        .contains("cannot write", "Solve the problem above, and run the test again.")
        .doesNotContain("orca report");
  }

  @Test
  void rejectsOutputFolderInUse() throws Exception {
    Path out = folder.resolve("out");
    try (JournalFile _ = JournalFile.create(PrivateFolder.makeIn(out).resolve(JournalFile.NAME))) {
      assertThat(console.run("run", "Small.java", "--out", "out")).isEqualTo(2);
    }
    assertThat(console.err()).contains("in use by a running leader", out.toString());
    assertThat(folder.resolve("out/.orca-previous")).doesNotExist();
  }

  @Test
  void namesOutputFolderAfterRun() throws Exception {
    run("run", "Small.java", "--quiet");
    List<String> lines = console.out().lines().toList();
    assertThat(lines.getFirst()).startsWith("PASSED  small ");
    String report = lines.getLast().replace("  Report   ", "");
    assertThat(report).matches("orca-out/[0-9]{8}-[0-9]{6}-[0-9a-f]+/report.html");
    assertThat(List.of("result.json", "report.html", "junit.xml", "summary.md"))
        .allSatisfy(name -> assertThat(folder.resolve(report).resolveSibling(name)).exists());
    assertThat(console.err()).isEmpty();
  }

  @Test
  void printsExactlyOneJsonDocument() throws Exception {
    run("run", "Small.java", "--json");
    try (MappingIterator<JsonNode> documents =
        new ObjectMapper().readerFor(JsonNode.class).readValues(console.out())) {
      List<JsonNode> all = documents.readAll();
      assertThat(all).hasSize(1);
      assertThat(all.get(0).get("schema").asText()).isEqualTo("orca.result/16");
      assertThat(all.get(0).get("exitCode").asInt()).isZero();
    }
  }

  @Test
  void recordsMaxLagInResultAndRerunCommand() throws Exception {
    run("run", "Small.java", "--out", "out", "--max-lag", "250ms", "-v");
    assertThat(console.out()).contains("orca run Small.java --max-lag 250ms --seed ");
    JsonNode result = new ObjectMapper().readTree(folder.resolve("out/result.json").toFile());
    assertThat(result.at("/info/maxLagSeconds").asDouble()).isEqualTo(0.25);
  }

  @Test
  void showsTheSameCommandInAllOutputs() throws Exception {
    run(
        "run",
        "Small.java",
        "--out",
        "out",
        "--max-duration",
        "3s",
        "--param",
        "greeting=good day",
        "-v");
    JsonNode result = new ObjectMapper().readTree(folder.resolve("out/result.json").toFile());
    String command =
        result.at("/info/launch/run").asText() + " --seed " + result.at("/info/seed").asText();
    assertThat(command)
        .startsWith("orca run Small.java --param ")
        .contains("'greeting=good day'", "--max-duration 3s");
    assertThat(console.out()).containsIgnoringWhitespaces(command);
    assertThat(folder.resolve("out/report.html")).content().contains(command.replace("'", "&#39;"));
  }

  @Test
  void offersNoCommandThatWouldPassAMask() throws Exception {
    run("run", "Small.java", "--out", "out", "--param", "db=https://ann:hunter2@db", "-v");

    assertThat(console.out()).contains("(your command, with --seed ");
    assertThat(List.of(console.out(), Files.readString(folder.resolve("out/report.html"))))
        .allSatisfy(output -> assertThat(output).doesNotContain("hunter2", "orca run Small.java"));
  }

  @Test
  void readsAndLocksFeederFileNextToSource() throws Exception {
    Files.writeString(folder.resolve("Rows.java"), Sources.feeding("Rows", "rows.csv"));
    Files.writeString(folder.resolve("rows.csv"), "name\nann\nbob\n");
    run("run", "Rows.java", "--out", "out");

    JsonNode result = new ObjectMapper().readTree(folder.resolve("out/result.json").toFile());
    assertThat(result.at("/checks/0/passed").asInt()).isEqualTo(6);
    assertThat(result.at("/checks/0/failed").asInt(-1)).isZero();
    assertThat(result.at("/info/lock").findValuesAsText("name"))
        .containsExactly("Rows.java", "rows.csv");
  }

  @Test
  void appliesDefaultErrorThreshold() throws Exception {
    Files.writeString(
        folder.resolve("Failing.java"),
        Sources.body("Failing", "throw new java.io.IOException();")
            .replaceFirst("\\.threshold\\(.*\\)", ""));
    assertThat(console.run("run", "Failing.java")).isEqualTo(99);
    assertThat(console.out()).containsPattern("x +failed requests .* 100% +5% by default");
  }

  @Test
  void warnsAboutUnusedParameter() throws Exception {
    run("run", "Small.java", "--param", "greetnig=ahoy");
    assertThat(console.out()).contains("greetnig").contains("greeting");
  }

  @Test
  void notesUnreadParametersBeforeTheLoad() throws Exception {
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    Logger leader = (Logger) LoggerFactory.getLogger(Leader.class);
    log.start();
    leader.addAppender(log);
    try {
      console.with("ORCA_PARAM_GREETING", "ahoy");
      run("run", "Small.java", "--param", "greetnig=ahoy");
    } finally {
      leader.detachAppender(log);
    }
    assertThat(log.list)
        .map(ILoggingEvent::getFormattedMessage)
        .singleElement(STRING)
        .startsWith("parameter \"greetnig\" has not been read yet");
  }

  @Test
  void hintsAtMavenPropertyNamedLikeAParameter() throws Exception {
    console.with("ORCA_LAUNCH_PROPERTIES", "greeting\nskipTests");
    run("run", "Small.java");
    assertThat(console.err()).contains("use -Dorca.param.greeting").doesNotContain("skipTests");
  }

  @Test
  void appendsToGitHubJobSummary() throws Exception {
    Path summary = Files.writeString(folder.resolve("step.md"), "before\n");
    console.with("GITHUB_STEP_SUMMARY", summary.toString());
    run("run", "Small.java");
    assertThat(Files.readString(summary)).startsWith("before\n## ✅ PASSED");
  }

  @Test
  void annotatesJobWithoutCorruptingJson() throws Exception {
    Files.writeString(
        folder.resolve("Failing.java"),
        Sources.body("Failing", "throw new java.io.IOException(\"##[stop-commands]x\");"));
    console.with("GITHUB_ACTIONS", "true");
    assertThat(console.run("run", "Failing.java", "--json")).isEqualTo(99);
    assertThat(new ObjectMapper().readTree(console.out()).get("verdict").asText())
        .isEqualTo("FAILED");
    assertThat(console.err().lines())
        .filteredOn(line -> line.startsWith("::error"))
        .singleElement()
        .asString()
        .startsWith("::error title=Orca%3A small%3A FAILED::")
        .containsPattern("failed requests +100%25 +50%25");

    TestConsole text = console.again();
    text.run("run", "Failing.java");
    assertThat(text.out()).contains("stop-commands").doesNotContain("##[");
    TestConsole check = console.again();
    check.run("check", "--once", "Failing.java");
    assertThat(check.out()).contains("stop-commands").doesNotContain("##[");
    TestConsole laptop = console.again().with("GITHUB_ACTIONS", "");
    laptop.run("run", "Failing.java");
    assertThat(laptop.err()).doesNotContain("::");
  }

  @Test
  void exitsWith99WhenThresholdFails() throws Exception {
    Files.writeString(
        folder.resolve("Failing.java"),
        Sources.body("Failing", "throw new java.io.IOException(\"no \" + it.number());"));
    assertThat(console.run("run", "Failing.java")).isEqualTo(99);
    assertThat(console.out())
        .startsWith("FAILED")
        .contains("scenario \"greet\" failed 6 of 6 times", "IOException: no ");
  }

  @Test
  void exitsWith4WhenSetUpFails() throws Exception {
    Files.writeString(
        folder.resolve("Unready.java"),
        Sources.once("Unready")
            .replaceFirst(
                "\\}\\s*$",
                """
                public java.util.Map<String, String> setUp(Parameters p) throws Exception {
                  throw new java.io.IOException("target is down");
                }
                }
                """));
    assertThat(console.run("run", "Unready.java")).isEqualTo(4);
    assertThat(console.out()).contains("NOT PREPARED").contains("target is down");
  }

  @Test
  void checkShowsLoadWithoutRunning() {
    assertThat(console.run("check", "Small.java")).isZero();
    assertThat(console.out())
        .contains("few  in users, expected 6 iterations")
        .contains("greet 100%")
        .contains("errorRate < 50%")
        .isASCII();
    assertThat(console.err().lines()).containsExactly("orca: compiling Small.java ...");
  }

  @Test
  void checkOncePrintsEveryStep() {
    assertThat(console.run("check", "Small.java", "--once")).isZero();
    assertThat(console.out()).startsWith("ok  few / greet").contains("step greet");
  }

  private void run(String... arguments) {
    assertThat(console.run(arguments)).describedAs(console.err() + console.out()).isZero();
  }
}
