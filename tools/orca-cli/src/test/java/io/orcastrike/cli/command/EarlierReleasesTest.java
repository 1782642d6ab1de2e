package io.orcastrike.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.orcastrike.cli.TestConsole;
import io.orcastrike.probes.JvmProbe;
import io.orcastrike.probes.PostgresProbe;
import io.orcastrike.probes.PrometheusProbe;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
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
 * Reads what earlier releases wrote. Users keep such files, so if a test fails, change the reader
 * and never the archive. RELEASING.md adds an archive for each release.
 */
class EarlierReleasesTest {
  private static final JsonMapper JSON = new JsonMapper();

  /** An example of each kind of fault and remark. Like the archives, an example never changes. */
  private static final Path KINDS = Path.of("src/test/releases/kinds.json");

  /** The paths of the texts that each release words or compresses differently. */
  private static final Pattern REWRITTEN =
      Pattern.compile(".*/(explanation|histogram|reference/(reasons|warnings)/\\d+)");

  @TempDir Path folder;

  static List<Path> releases() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/releases"))) {
      return files.filter(file -> file.toString().endsWith(".zip")).sorted().toList();
    }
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
  @MethodSource("releases")
  void keepsEveryFieldAndFigure(Path release) throws IOException {
    unpack(release);

    for (String run : List.of("passed", "failed", "diagnosed")) {
      ObjectNode stored = (ObjectNode) JSON.readTree(result(run).toFile());
      stored.remove(List.of("answer", "reasons", "warnings")); // each release may reword them
      JsonNode read = JSON.readTree(ResultJson.text(ResultJson.readConclusion(result(run))));

      assertKept(run, stored, read);
    }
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
    unpack(releases().getFirst());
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

    assertKept("", stored.retain("faults", "thresholds"), read);
    assertHasExamples(Fault.class, kinds.get("faults").findValuesAsText("kind"));
    assertHasExamples(Remark.class, kinds.get("remarks").findValuesAsText("kind"));
  }

  private static void assertHasExamples(Class<?> type, List<String> kinds) {
    if (type.isSealed()) {
      Stream.of(type.getPermittedSubclasses()).forEach(kind -> assertHasExamples(kind, kinds));
    } else {
      assertThat(kinds)
          .withFailMessage("add an example of %s to %s, as result.json has it", type, KINDS)
          .contains(type.getSimpleName());
    }
  }

  private static void assertKept(String path, JsonNode stored, JsonNode read) {
    assertThat(read.getNodeType()).as(path).isEqualTo(stored.getNodeType());
    if (stored.isObject()) {
      stored
          .fieldNames()
          .forEachRemaining(key -> assertKept(path + "/" + key, stored.path(key), read.path(key)));
    } else if (stored.isArray()) {
      for (int i = 0; i < stored.size(); i++) {
        assertKept(path + "/" + i, stored.path(i), read.path(i));
      }
    } else if (stored.isNumber()) {
      assertThat(read.doubleValue()).as(path).isEqualTo(stored.doubleValue());
    } else if (!REWRITTEN.matcher(path).matches()) {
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
