package io.orcastrike.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.cli.TestConsole;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.compare.SimulatedRun;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Verdict;
import io.orcastrike.testkit.SampleReports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CompareCommandTest {
  @TempDir Path folder;

  private TestConsole console;

  @BeforeEach
  void writeRuns() throws Exception {
    console = new TestConsole().in(folder);
    write("a", new SimulatedRun(1).steps(1));
    write("same", new SimulatedRun(2).steps(1));
    write("slow", new SimulatedRun(3).steps(1).slower(1.9).file("bb"));
    write("fast", new SimulatedRun(4).steps(2).slower(0.4));
    write("bad", new SimulatedRun(5).verdict(Verdict.INVALID));
  }

  private void write(String name, SimulatedRun run) throws Exception {
    ResultJson.write(folder.resolve(name).resolve("result.json"), run.report());
  }

  @Test
  void exitsWith99AndShowsRegression() {
    assertThat(console.run("compare", "a", "slow/result.json", "-v")).isEqualTo(99);
    assertThat(console.out())
        .containsSubsequence(
            "setup differences",
            "file Shop.java  aaaaaaaaaaaa  bbbbbbbbbbbb",
            "Before: run 000-",
            "WORSE  shop")
        .isASCII();
    assertThat(console.out().lines())
        .anyMatch(
            line ->
                line.matches(
                    "WORSE  shop .* p95 of \"step 0\" rose from 4\\d\\.\\d ms to 8\\d\\.\\d"
                        + " ms"));
    assertThat(console.err()).isEmpty();
  }

  @Test
  void exitsWith0ForNoiseOrImprovement() {
    assertThat(console.run("compare", "a", "same")).isZero();
    assertThat(console.out()).startsWith("NO CLEAR CHANGE");
    console = console.again();
    assertThat(console.run("compare", "a", "fast")).isZero();
    assertThat(console.out()).startsWith("BETTER  shop").doesNotContain("notes");
    assertThat(console.run("compare", "a", "fast", "-v")).isZero();
    assertThat(console.out())
        .contains("In the later run, the request \"step 1\" is new.")
        .doesNotContain("test has changed");
  }

  @Test
  void exitsWith98ForInvalidRun() {
    assertThat(console.run("compare", "a", "bad")).isEqualTo(98);
    assertThat(console.out())
        .startsWith("NOT COMPARABLE  shop")
        .contains("the later run was INVALID")
        .contains(" was INVALID: so it came");
  }

  @Test
  void neverPassesRunWhoseResultsWereNotDelivered() throws Exception {
    Deliveries lost = new Deliveries(List.of(), List.of("es is missing data"), List.of(), false);
    ResultJson.write(
        folder.resolve("lost/result.json"),
        Conclusion.of(new SimulatedRun(2).steps(1).report(), lost));

    assertThat(console.run("compare", "a", "lost", "--out", "change.html")).isEqualTo(98);
    assertThat(console.out())
        .startsWith("NOT COMPARABLE")
        .containsIgnoringWhitespaces("es is missing data");
    assertThat(folder.resolve("change.html"))
        .content(UTF_8)
        .contains("NOT COMPARABLE", "es is missing data");
    assertThat(console.run("compare", "lost", "a")).isEqualTo(98);
    assertThat(console.run("compare", "lost", "slow")).isEqualTo(99);
  }

  @Test
  void appliesMinimumChangeOptions() {
    assertThat(console.run("compare", "a", "slow", "--min-change", "100%")).isZero();
    assertThat(console.run("compare", "a", "slow", "--min-difference", "100ms")).isZero();
    assertThat(console.run("compare", "a", "slow", "--min-change", "0.05")).isEqualTo(99);
  }

  @Test
  void rejectsInvalidPercentage() {
    for (String share : new String[] {"5", "-1%", "%", "five"}) {
      console = console.again();
      assertThat(console.run("compare", "a", "slow", "--min-change=" + share)).isEqualTo(2);
      assertThat(console.err())
          .contains("must be a percentage or fraction such as 5% or 0.05, was \"" + share);
    }
    console = console.again();
    assertThat(console.run("compare", "a", "slow", "--min-difference=-1ms")).isEqualTo(2);
  }

  @Test
  void printsExactlyOneJsonDocument() throws Exception {
    assertThat(console.run("compare", "a", "slow", "--json")).isEqualTo(99);
    JsonNode json = new ObjectMapper().readTree(console.out());
    assertThat(json.at("/schema").asText()).isEqualTo("orca.comparison/4");
    assertThat(json.at("/outcome").asText()).isEqualTo("WORSE");
    assertThat(json.at("/exitCode").asInt()).isEqualTo(99);
    assertThat(json.at("/before/runId").asText()).startsWith("000-");
    assertThat(json.at("/headline").asText()).contains("p95 of \"step 0\" rose");
    assertThat(json.at("/changes")).hasSize(14);
    assertThat(json.at("/changes/2/figure").asText()).isEqualTo("p50");
    assertThat(json.at("/changes/2/kind").asText()).isEqualTo("LATENCY");
    assertThat(json.at("/changes/2/outcome").asText()).isEqualTo("WORSE");
    assertThat(json.at("/changes/2/allowed").asDouble()).isBetween(35.0, 38.0);
    assertThat(json.at("/setUp/0/what").asText()).isEqualTo("file Shop.java");
  }

  @Test
  void saysHowToRecoverRunWhoseLeaderDied() throws Exception {
    Files.createDirectories(folder.resolve("died/private"));

    assertThat(console.run("compare", "a", "died")).isEqualTo(2);

    assertThat(console.err()).contains("has no result yet", "orca report died");
  }

  @Test
  void reportsInvalidResultFile() throws Exception {
    assertThat(console.run("compare", "a", "gone")).isEqualTo(2);
    assertThat(console.err()).contains("result not found").contains("gone");
    Files.writeString(folder.resolve("torn.json"), "{");
    console = console.again();
    assertThat(console.run("compare", "torn.json", "a")).isEqualTo(2);
    assertThat(console.err()).contains("invalid JSON").contains("torn.json");
    assertThat(console.out()).isEmpty();
  }

  @Test
  void comparesFoldersOfRunsAndWritesComment() throws Exception {
    for (int round = 0; round < 4; round++) {
      write("main/" + round, new SimulatedRun(10 + round).slower(1 + 0.1 * round));
      write("same-build/" + round, new SimulatedRun(20 + round).slower(1.15 + 0.1 * round));
      write("change/" + round, new SimulatedRun(30 + round).slower(3 + 0.3 * round));
    }

    assertThat(console.run("compare", "main", "same-build")).isZero();
    assertThat(console.run("compare", "main", "change", "--out", "new/summary.md")).isEqualTo(99);

    assertThat(console.out())
        .contains("4 runs compared with 4 earlier runs")
        .doesNotContain("Repeat the later run");
    assertThat(Files.readString(folder.resolve("new/summary.md"))).startsWith("## ❌ WORSE: shop");
  }

  @Test
  void preventsWorkflowCommandInjection() throws Exception {
    write("told", new SimulatedRun(6).parameter("a", "::error::b").plan("##[error]"));
    assertThat(console.run("compare", "a", "told")).isEqualTo(98);
    assertThat(console.out()).contains("## [error]").doesNotContain("##[error]");
  }

  @Test
  void sanitizesHostileNames() throws Exception {
    ResultJson.write(folder.resolve("hostile.json"), SampleReports.hostile());
    assertThat(console.run("compare", "hostile.json", "hostile.json")).isZero();
    assertThat(console.out()).doesNotContain("\u001b").doesNotContain("\u0000");
    assertThat(console.run("compare", "hostile.json", "a", "--json")).isEqualTo(98);
  }
}
