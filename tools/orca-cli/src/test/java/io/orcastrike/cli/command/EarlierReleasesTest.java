package io.orcastrike.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.TestConsole;
import io.orcastrike.core.internal.migration.ResultMigrations;
import io.orcastrike.core.internal.protocol.IntervalReader;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.probes.JvmProbe;
import io.orcastrike.probes.PostgresProbe;
import io.orcastrike.probes.PrometheusProbe;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.DroneInterval;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.json.JsonMapper;
import io.orcastrike.shaded.jackson.databind.node.ArrayNode;
import io.orcastrike.shaded.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads what earlier releases wrote. Users keep such files, so if a test fails, change a migration
 * and never the archive. Those that are named after a commit were written by that commit.
 */
class EarlierReleasesTest {
  private static final JsonMapper JSON = new JsonMapper();

  /** Examples of faults and remarks. Like the archives, an example never changes. */
  private static final Path KINDS = Path.of("src/test/releases/kinds.json");

  /** The paths of what each release words or compresses differently. */
  private static final Pattern REWRITTEN =
      Pattern.compile(
          "/schema|/answer|.*/(explanation|histogram)|.*/faults/\\d+/text|(/baseline/reference)?/(reasons|warnings)");

  /** The paths of what format 10 holds in another form. {@code Format9Test} covers them. */
  private static final Pattern CONVERTED =
      Pattern.compile(REWRITTEN + "|.*/(faults|remark|findings/\\d+/statements)");

  @TempDir Path folder;

  static List<Path> archives() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/releases"))) {
      return files.filter(file -> file.toString().endsWith(".zip")).sorted().toList();
    }
  }

  static List<Path> releases() throws IOException {
    return archivesWith("baseline");
  }

  static List<Path> journals() throws IOException {
    return archivesWith("killed");
  }

  private static List<Path> archivesWith(String name) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path archive : archives()) {
      try (FileSystem zip = FileSystems.newFileSystem(archive)) {
        if (Files.exists(zip.getPath(name))) {
          found.add(archive);
        }
      }
    }
    return found;
  }

  @ParameterizedTest
  @MethodSource("releases")
  void reportsResults(Path release) throws IOException {
    unpack(release);

    assertThat(orca(0, "report", "passed")).startsWith("NO CLEAR CHANGE");
    assertThat(orca(0, "report", "failed")).startsWith("WORSE").contains("payment refused");
    assertThat(orca(0, "report", "diagnosed")).startsWith("FAILED").contains("Cause");
    assertThat(ResultJson.read(result("diagnosed")).report().findings()).isNotEmpty();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void comparesResults(Path release) throws IOException {
    unpack(release);

    assertThat(orca(99, "compare", "passed", "failed")).startsWith("WORSE");
    assertThat(orca(98, "compare", "passed", "diagnosed")).startsWith("NOT COMPARABLE");
    try (Stream<Path> baseline = Files.list(folder.resolve("baseline"))) {
      Path stored = baseline.filter(Files::isRegularFile).findAny().orElseThrow();
      assertThat(orca(0, "compare", stored.toString(), "passed")).startsWith("NO CLEAR CHANGE");
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void continuesBaselineAndHistory(Path release) throws IOException {
    unpack(release);
    RunReport passed = ResultJson.read(result("passed")).report();
    ResultFiles files =
        ResultFiles.in(folder.resolve("next")).against(Baseline.in(folder.resolve("baseline")));

    files.conclude(passed, Deliveries.NONE);

    Conclusion run = files.conclusion(passed, Deliveries.NONE);
    BaselineResult baseline = run.baseline().orElseThrow();
    assertThat(run.exitCode()).isZero();
    assertThat(baseline.warnings()).isEmpty();
    assertThat(Files.readString(folder.resolve("next/history.html")))
        .contains(baseline.reference().orElseThrow().info().runId())
        .contains(ResultJson.read(result("failed")).report().info().runId());
  }

  /** The history joins the figures of its runs by these names. */
  @ParameterizedTest
  @MethodSource("releases")
  void keepsTheNamesInABaseline(Path release) throws IOException {
    unpack(release);
    RunReport passed = ResultJson.read(result("passed")).report();
    Path fresh = folder.resolve("fresh");

    ResultFiles.in(folder.resolve("next"))
        .against(Baseline.in(fresh).accepting())
        .conclude(passed, Deliveries.NONE);

    assertThat(fresh.resolve("shop--" + passed.info().runId() + ".accepted.json")).exists();
    assertThat(namesInHistory(fresh)).containsAll(namesInHistory(folder.resolve("baseline")));
  }

  private static List<String> namesInHistory(Path baseline) throws IOException {
    try (Stream<Path> runs = Files.list(baseline.resolve("history/shop"))) {
      JsonNode first = JSON.readTree(runs.sorted().findFirst().orElseThrow().toFile());
      List<String> names = new ArrayList<>(first.findValuesAsText("subject"));
      first.get("labels").fieldNames().forEachRemaining(names::add);
      return names;
    }
  }

  /** The reader ignores unknown fields, so a renamed one would be lost without an error. */
  @ParameterizedTest
  @MethodSource("archives")
  void keepsEveryVerdictFieldAndFigure(Path archive) throws IOException {
    unpack(archive);
    List<Path> results;
    try (Stream<Path> files = Files.walk(folder, 2)) {
      results = files.filter(file -> file.toString().endsWith(".json")).toList();
    }

    assertThat(results).isNotEmpty();
    for (Path result : results) {
      JsonNode stored = JSON.readTree(result.toFile());
      JsonNode read = JSON.readTree(ResultJson.text(ResultJson.readConclusion(result)));

      assertKept("", stored, read, ResultMigrations.format(stored) == 9 ? CONVERTED : REWRITTEN);
      assertThat(orca(0, "report", result.toString()))
          .startsWith(stored.at("/answer/outcome").asText().split(",")[0]);
    }
  }

  @ParameterizedTest
  @MethodSource("journals")
  void recoversKilledRun(Path archive) throws IOException {
    unpack(archive);
    long started = 0;
    try (JournalFile journal = JournalFile.open(folder.resolve("killed/private/journal"))) {
      for (byte[] entry = journal.next(); entry != null; entry = journal.next()) {
        for (JsonNode each :
            JSON.readTree(entry).at("/entry/envelope/message/snapshot/workloads")) {
          started += each.get("started").asLong();
        }
      }
    }

    assertThat(orca(0, "report", "killed")).contains("partial result");

    RunReport report = ResultJson.read(result("killed")).report();
    assertThat(report.iterationTotals().started()).isPositive().isEqualTo(started);
    assertThat(report.checks()).singleElement().matches(check -> check.passed() > 0);
  }

  @Test
  void recoversAPlanThatANewRunWouldRefuse() throws IOException {
    unpack(Path.of("src/test/releases/2a080b5dc-disruption.zip"));

    assertThat(orca(0, "report", "stopped")).contains("partial result");

    RunReport report = ResultJson.read(result("stopped")).report();
    assertThat(report.disruptions().getFirst().excused().failed()).isEqualTo(20);
    assertThat(report.thresholds())
        .anyMatch(each -> each.expression().endsWith("from 2 s until 8 s"));
  }

  @ParameterizedTest
  @MethodSource("journals")
  void readsEveryInterval(Path archive) throws IOException {
    unpack(archive);
    long requests = 0;
    try (IntervalReader intervals = IntervalReader.open(folder.resolve("passed"))) {
      for (RecordedInterval next = intervals.next(); next != null; next = intervals.next()) {
        requests += next instanceof DroneInterval drone ? drone.measured().count() : 0;
      }
      intervals.checkEnd();
    }

    assertThat(requests)
        .isPositive()
        .isEqualTo(JSON.readTree(result("passed").toFile()).at("/measured/count").asLong());
  }

  /** A comparison tells by these names whether two runs had the same probes. */
  @Test
  void keepsTheNamesOfProbes() {
    assertThat(List.of(JvmProbe.class, PostgresProbe.class, PrometheusProbe.class))
        .map(Class::getSimpleName)
        .as("results store these names")
        .containsExactly("JvmProbe", "PostgresProbe", "PrometheusProbe");
  }

  @Test
  void readsEveryKindOfFaultAndRemark() throws IOException {
    unpack(Path.of("src/test/releases/7cd92348f.zip"));
    JsonNode kinds = JSON.readTree(KINDS.toFile());
    ObjectNode stored = (ObjectNode) JSON.readTree(result("failed").toFile());
    stored.set("faults", kinds.get("faults"));
    ObjectNode threshold = (ObjectNode) stored.at("/thresholds/0");
    ArrayNode thresholds = stored.putArray("thresholds");
    for (JsonNode remark : kinds.get("remarks")) {
      thresholds.add(threshold.deepCopy().<ObjectNode>set("remark", remark));
    }
    JSON.writeValue(result("failed").toFile(), stored);

    JsonNode read = JSON.readTree(ResultJson.text(ResultJson.readConclusion(result("failed"))));

    assertKept("", stored.retain("faults", "thresholds"), read, REWRITTEN);
    assertHasExamples(Fault.class, kinds.get("faults").findValuesAsText("kind"));
    assertHasExamples(Remark.class, kinds.get("remarks").findValuesAsText("kind"));
  }

  private static void assertHasExamples(Class<?> type, List<String> kinds) {
    if (type == Fault.Warning.class) {
      return; // the description of the form pins their fields
    }
    if (type.isSealed()) {
      Stream.of(type.getPermittedSubclasses()).forEach(kind -> assertHasExamples(kind, kinds));
    } else {
      assertThat(kinds)
          .withFailMessage("add an example of %s to %s, as result.json has it", type, KINDS)
          .contains(type.getSimpleName());
    }
  }

  private static void assertKept(String path, JsonNode stored, JsonNode read, Pattern skipped) {
    if (skipped.matcher(path).matches()) {
      return;
    }
    assertThat(read.getNodeType()).as(path).isEqualTo(stored.getNodeType());
    if (stored.isObject()) {
      stored
          .fieldNames()
          .forEachRemaining(
              key -> assertKept(path + "/" + key, stored.path(key), read.path(key), skipped));
    } else if (stored.isArray()) {
      for (int i = 0; i < stored.size(); i++) {
        assertKept(path + "/" + i, stored.path(i), read.path(i), skipped);
      }
    } else if (stored.isNumber()) {
      assertThat(read.doubleValue()).as(path).isEqualTo(stored.doubleValue());
    } else {
      assertThat(read.asText()).as(path).isEqualTo(stored.asText());
    }
  }

  private Path result(String run) {
    return folder.resolve(run).resolve(ResultJson.NAME);
  }

  private String orca(int exitCode, String... arguments) {
    TestConsole console = new TestConsole().in(folder);
    assertThat(console.run(arguments)).as("%s%s", console.out(), console.err()).isEqualTo(exitCode);
    return console.out();
  }

  private void unpack(Path release) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(release);
        Stream<Path> entries = Files.walk(zip.getPath("/"))) {
      for (Path entry : entries.skip(1).toList()) {
        Files.copy(entry, folder.resolve("." + entry));
      }
    }
  }
}
