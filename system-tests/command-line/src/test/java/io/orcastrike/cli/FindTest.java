package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code orca find} in one process. */
@Timeout(120)
@Tag("slow")
class FindTest {
  private static final String PLAN =
      """
      return Plan.named("slots")
          .load("calls", arrivalRate(perSecond(100)).hold(java.time.Duration.ofSeconds(9)))
          .scenario("call", it -> { %s })%s
          .build();
      """;

  /** Of a trial's arrivals in its second, the target answers 250; what is late does not matter. */
  private static final String COUNTS =
      "if (it.number() >= 250) { throw new IllegalStateException(\"full\"); }";

  /** Five slots of 20 ms: 250 a second. */
  private static final String SLOTS =
      "slots.acquire(); try { Thread.sleep(20); } finally { slots.release(); }";

  @TempDir Path folder;

  private TestConsole console;

  @BeforeEach
  void makeConsole() {
    console = new TestConsole().in(folder);
  }

  @Tag("machine")
  @Test
  void findsTheCapacityOfATarget() throws Exception {
    write(COUNTS, "");
    int exitCode = find("--threshold", "errorRate < 1%", "--precision", "10%", "--out", "found");
    assertThat(console.err()).containsOnlyOnce("no latency threshold");
    assertThat(console.out()).containsOnlyOnce("no latency threshold");
    assertThat(exitCode).as(console.err()).isZero();
    assertThat(console.out())
        .startsWith("CAPACITY  slots can serve about 238 arrivals a second, 2.38 times the 100")
        .containsSubsequence(
            "238 arrivals a second", "260 arrivals a second", "Report   ", "report.html")
        .doesNotContain("all requests together");
    JsonNode found = SwarmResult.parse(Files.readString(folder.resolve("found/capacity.json")));
    List<JsonNode> trials = new ArrayList<>();
    found.at("/capacity/trials").forEach(trials::add);
    assertThat(console.err().lines().filter(line -> line.startsWith("Trial ")))
        .hasSameSizeAs(trials);
    for (int i = 0; i < trials.size(); i++) {
      double rate = trials.get(i).path("load").asDouble();
      Path result =
          folder.resolve(String.format(Locale.ROOT, "found/trial-%02d/result.json", i + 1));
      JsonNode run = SwarmResult.parse(Files.readString(result));
      assertThat(run.at("/info/runId")).isEqualTo(trials.get(i).path("runId"));
      assertThat(run.at("/totals/planned").asDouble()).isEqualTo(rate);
      assertThat(run.at("/totals/failed").asDouble()).isEqualTo(Math.max(0, rate - 250));
      assertThat(run.at("/thresholds/0/expression").asText()).isEqualTo("errorRate < 1%");
    }
  }

  /** What the machine does besides may only make it slower. */
  @Test
  void failsLatencyThresholdWhenTargetFallsBehind() throws Exception {
    write(SLOTS, "");
    find("--threshold", "p95 < 200 ms", "--from", "400", "--trials", "1", "--json");
    JsonNode trial = SwarmResult.parse(console.out()).at("/capacity/trials/0");
    assertThat(trial.path("outcome").asText()).isEqualTo("FAILED");
    assertThat(trial.path("p95Micros").asLong()).isGreaterThan(500_000);
    assertThat(trial.at("/thresholds/0/state").asText()).isEqualTo("FAILED");
    assertThat(console.err()).containsPattern("p95.* was .*, limit 200 ms");
  }

  @Test
  void passesPlanThresholdsUpToMaxRate() throws Exception {
    write("", ".threshold(Metric.errorRate().below(0.01))");
    assertThat(find("--from", "120", "--to", "120", "--json")).isZero();
    JsonNode found = SwarmResult.parse(console.out());
    assertThat(found.path("outcome").asText()).isEqualTo("NEVER_FAILED");
    assertThat(found.at("/capacity/low").asDouble()).isEqualTo(120);
    assertThat(found.at("/capacity/thresholds/0").asText()).isEqualTo("errorRate < 1%");
    assertThat(console.err())
        .contains("no latency threshold")
        .contains("passed at 120 arrivals a second");
    try (Stream<Path> made = Files.list(folder.resolve("orca-out"))) {
      assertThat(made.map(path -> path.getFileName().toString()))
          .singleElement()
          .satisfies(
              name ->
                  assertThat(name)
                      .isEqualTo("find-" + found.at("/capacity/trials/0/runId").asText()));
    }
  }

  @Test
  void proposesACommandWithEachOptionOnce() throws Exception {
    write("", ".threshold(Metric.errorRate().below(0.01))");

    assertThat(find("--from", "20", "--to", "20")).isZero();

    assertThat(console.out())
        .containsOnlyOnce("--to")
        .containsOnlyOnce("--hold")
        .containsOnlyOnce("--trials")
        .contains("--from 20 ", "--to 200 ", "--hold 1s", "--trials 9");
  }

  @Test
  void failsWhenNoRatePasses() throws Exception {
    write("throw new IllegalStateException(\"down\");", "");
    int exitCode =
        find(
            "--from",
            "10",
            "--threshold",
            "p90 including failures < 1ms",
            "--threshold",
            "errorRate < 1%",
            "--quiet");
    assertThat(exitCode).isEqualTo(99);
    assertThat(console.out())
        .startsWith("NEVER PASSED  slots cannot serve 10 arrivals a second")
        .containsSubsequence("100%", "1%", "Cause", "down")
        .doesNotContain("all requests together");
  }

  @Test
  void stopsSearchWhenPreparationFails() throws Exception {
    write("", ".threshold(Metric.errorRate().below(0.01))");
    Path source = folder.resolve("Slots.java");
    Files.writeString(
        source,
        Files.readString(source)
            .replaceFirst(
                "\\}\\s*$",
                "public java.util.Map<String, String> setUp(Parameters p) { throw new"
                    + " IllegalStateException(\"no\"); }\n}\n"));
    assertThat(find()).isEqualTo(4);
    assertThat(console.out())
        .startsWith("UNFINISHED  no result for slots: no load could be judged")
        .containsIgnoringWhitespaces("ended the search: NOT PREPARED, setUp failed");
  }

  @Test
  void rejectsInvalidSearchOptions() throws Exception {
    write("", "");
    refused("no threshold to search for: the plan defines none");
    refused(
        "no threshold to search for: a search skips disruptions, and with them their thresholds",
        "--threshold",
        "recovery(restart) < 20 s");
    refused(
        "invalid threshold \"p95 > 1 ms\": p95 must be compared with <",
        "--threshold",
        "p95 > 1 ms");
    refused(
        "a time limit for scenario \"call\" must have a unit, was \"p95(call) < 1\"",
        "--threshold",
        "p95(call) < 1");
    refused("unknown scenario", "--threshold", "p95(scenario gone) < 1 ms");
    refused(
        "20/s yields too few samples for the percentiles in 1s; at least 100/s is required",
        "--threshold",
        "p99(iterations) < 1 s",
        "--from",
        "20");
    refused(
        "loads must satisfy 0 < min <= from <= max",
        "--threshold",
        "errorRate < 1%",
        "--from",
        "20",
        "--to",
        "10");
    refused(
        "must be a percentage or fraction such as 5% or 0.05, was \"much\"", "--precision", "much");
    refused(
        "settle and hold must be whole milliseconds",
        "--threshold",
        "errorRate < 1%",
        "--settle",
        "PT0.0001S");
    refused("--scale and --max-duration are not supported", "--scale", "2");
    writeLoad("users(3).hold(java.time.Duration.ofSeconds(1))", "");
    refused("users must be whole numbers", "--from", "2.5");
  }

  @Test
  void refusesFixedIterationsWithoutBlamingATypo() throws Exception {
    writeLoad("LoadProfile.iterations(3)", "");
    refused("plan \"closed\" has only fixed iterations");
    assertThat(console.err()).contains("arrivalRate(...) or users(...)").doesNotContain("typo");
  }

  @Tag("machine")
  @Test
  void findsTheNumberOfUsers() throws Exception {
    writeLoad(
        "users(2).hold(java.time.Duration.ofSeconds(9))",
        "Thread.sleep(20); it.require(\"has a seat\", it.user() < 3);");
    assertThat(find("--out", "found")).as(console.err()).isZero();
    assertThat(console.out())
        .startsWith("CAPACITY  closed can serve about 3 users, 1.5 times the 2 in the plan")
        .contains("requests a second");
    assertThat(console.err()).contains("Trial 1 passed at 2 users");
    JsonNode found = SwarmResult.parse(Files.readString(folder.resolve("found/capacity.json")));
    assertThat(found.at("/capacity/unit").asText()).isEqualTo("USERS");
    assertThat(Files.readString(folder.resolve("found/report.html")))
        .contains("can serve about 3 users", "by users");
    assertThat(folder.resolve("found/summary.md")).content().contains("can serve about 3 users");
  }

  private void writeLoad(String profile, String body) throws Exception {
    String plan =
        """
        return Plan.named("closed")
            .load("load", %s)
            .scenario("s", it -> { %s })
            .threshold(Metric.errorRate().below(0.01))
            .build();
        """;
    Files.writeString(
        folder.resolve("Slots.java"), Sources.test("Slots", plan.formatted(profile, body)));
  }

  private void refused(String text, String... flags) {
    console = console.again();
    assertThat(find(flags)).isEqualTo(2);
    assertThat(console.err()).contains(text);
    assertThat(console.out()).isEmpty();
  }

  @Test
  void printsConfiguration() {
    assertThat(
            console.run(
                "find", "x.jar", "--show-config", "--threshold", "p95<1s", "--threshold", "max<2s"))
        .isZero();
    assertThat(console.out())
        .containsPattern("threshold +p95 < 1000 ms +flag")
        .containsPattern("threshold +max < 2000 ms +flag")
        .containsPattern("hold +30s +default");
  }

  private void write(String body, String threshold) throws Exception {
    String source = Sources.test("Slots", PLAN.formatted(body, threshold));
    Files.writeString(
        folder.resolve("Slots.java"),
        source.replaceFirst(
            "\\}\\s*$",
            "final java.util.concurrent.Semaphore slots = new java.util.concurrent.Semaphore(5);\n"
                + "}\n"));
  }

  private int find(String... flags) {
    List<String> given = List.of(flags);
    List<String> command = new ArrayList<>(List.of("find", "Slots.java", "--max-lag", "10s"));
    Map.of("--hold", "1s", "--settle", "0s", "--repeats", "1", "--trials", "9")
        .forEach(
            (name, value) ->
                command.addAll(given.contains(name) ? List.of() : List.of(name, value)));
    command.addAll(given);
    return console.run(command.toArray(String[]::new));
  }
}
