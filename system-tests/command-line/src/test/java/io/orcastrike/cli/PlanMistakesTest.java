package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.IterationTotals;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code orca check} reports the mistakes of a plan in the same words as a run does. */
@ExtendWith(OutputOnFailure.class)
@Tag("slow")
class PlanMistakesTest {
  @TempDir Path folder;
  private TestConsole console;

  @BeforeEach
  void makeConsole() {
    console = new TestConsole().in(folder);
  }

  /** Writes a test with members of its own, whose one scenario takes a line of code. */
  private void write(String members, String load, String body, String feed) throws Exception {
    Files.writeString(
        folder.resolve("Mistaken.java"),
        """
        import static io.orcastrike.api.LoadProfile.*;
        import static io.orcastrike.api.Rate.perSecond;
        import static java.time.Duration.*;
        import io.orcastrike.api.*;
        import java.util.*;

        public final class Mistaken implements LoadTest {
          final Feeder<Integer> rows = Feeder.of("rows", List.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10));
          final Feeder<Integer> once = rows.once();
          final Feeder<Integer> untilUsedUp = rows.untilUsedUp();
          %s
          public Plan plan(Parameters parameters) {
            return Plan.named("mistaken")
                .load("people", %s)
                .scenario("login", it -> { %s })
                %s
                .build();
          }
        }
        """
            .formatted(members, load, body, feed));
  }

  private int checkOnce() {
    return console.run("check", "Mistaken.java", "--once");
  }

  /** Runs the test with nothing printed before. */
  private int run() {
    console = console.again();
    return console.run("run", "Mistaken.java", "--max-lag", "1m", "--out", "out");
  }

  @Test
  void foldsOutputOfLoop() throws Exception {
    write(
        "",
        "iterations(2)",
        "for (int i = 0; i < 105; i++) it.pause(java.time.Duration.ofSeconds(1));",
        "");

    assertThat(checkOnce()).isZero();
    assertThat(console.out()).hasLineCount(12).contains("95 more not shown: pause");
  }

  @Test
  void printsChecksUnderTheirStepWithoutPaddingToLongName() throws Exception {
    write(
        "",
        "iterations(2)",
        "it.step(\"a\", () -> it.check(\"x\".repeat(90), true)); it.step(\"b\", () ->"
            + " it.check(\"y\", true));",
        "");

    assertThat(checkOnce()).isZero();
    assertThat(console.out())
        .containsPattern("step a .{1,20}\\R +check x{90} +passed\\R +step b .{1,20}\\R +check y ");
  }

  @Test
  void reportsUndeclaredFeeder() throws Exception {
    String words = "scenario \"login\" must declare feeder \"rows\" with feed(...)";
    write("", "iterations(2)", "it.row(rows);", "");

    assertThat(checkOnce()).isEqualTo(2);
    assertThat(console.out()).contains(words);
    assertThat(run()).isEqualTo(2);
    assertThat(folder.resolve("out/result.json")).content().contains(words.replace("\"", "\\\""));
  }

  @Test
  void checkReportsUnknownFieldOfRow() throws Exception {
    write("", "iterations(2)", "new Row(Map.of()).text(\"name\");", "");

    assertThat(checkOnce()).isEqualTo(2);
    assertThat(console.out()).contains("unknown field \"name\"");
  }

  @Test
  void reportsFieldSetOnlyOnLeader() throws Exception {
    write(
        "String token; public Map<String, String> setUp(Parameters p) { token = \"t\"; return"
            + " Map.of(); }",
        "iterations(2)",
        "token.length();",
        "");

    assertThat(checkOnce()).isEqualTo(99);
    assertThat(console.out()).contains("NullPointerException").contains("token");
  }

  @Test
  void reportsPlanThatDiffersBetweenDrones() throws Exception {
    write(
        "final Feeder<String> ids = Feeder.of(\"ids\", List.of(UUID.randomUUID().toString()));",
        "iterations(2)",
        "it.row(ids);",
        ".feed(ids)");
    String words = "its plan differs from the leader's, first at: feeder \"ids\"";

    assertThat(checkOnce()).isEqualTo(4);
    assertThat(console.err()).contains(words);
    assertThat(run()).isEqualTo(4);
    assertThat(console.out()).contains(words);
  }

  @Test
  void reportsMissingSecret() throws Exception {
    write(
        "public void prepare(DroneContext drone) { drone.parameters().secret(\"back-end\"); }",
        "iterations(2)",
        "",
        "");
    String words =
        "prepare failed: ParameterException: secret \"back-end\" is missing or empty; set"
            + " ORCA_SECRET_BACK_END,";

    assertThat(checkOnce()).isEqualTo(4);
    assertThat(console.err()).contains(words);
    assertThat(run()).isEqualTo(4);
    assertThat(console.out()).contains(words);
    console = console.again().with("ORCA_SECRET_BACK_END", "s3cret");
    assertThat(checkOnce()).isZero();
  }

  @Test
  void listsLedgersAndFinalChecks() throws Exception {
    write(
        "",
        "iterations(1)",
        "",
        """
        .verify(Ledger.named("orders"), ofSeconds(30), (run, found) -> {})
        .verify(Ledger.named("mails").allowingDuplicates(), ZERO, (run, found) -> {})
        .finalCheck("stock >= 0", run -> {})
        """);

    assertThat(console.run("check", "Mistaken.java")).isZero();
    assertThat(console.out().lines())
        .containsSequence(
            "ledgers",
            "  orders  writes must appear within 30s",
            "  mails  read once, duplicates allowed",
            "",
            "final checks",
            "  stock >= 0");
  }

  @Test
  void reportsTooFewRowsForArrivals() throws Exception {
    String load = "arrivalRate(perSecond(20)).hold(ofMinutes(10))";
    write("", load, "it.row(once);", ".feed(once)");
    String words = "needs 12,000 rows of feeder \"rows\": its 10 rows last 500 ms of 600 s";

    assertThat(console.run("check", "Mistaken.java")).isZero();
    assertThat(console.out()).contains(words);
    assertThat(checkOnce()).isZero();
    assertThat(console.err()).contains(words);
    assertThat(run()).isEqualTo(5);
    assertThat(console.out()).startsWith("NOT COMPLETED").contains(words);

    write("", load, "it.row(untilUsedUp);", ".feed(untilUsedUp)");
    assertThat(run()).isZero();
    assertThat(ResultJson.read(folder.resolve("out/result.json")).report().iterationTotals())
        .returns(10L, IterationTotals::planned)
        .returns(10L, IterationTotals::started);
  }

  @Test
  void reportsRowsExhaustedByUsers() throws Exception {
    write("", "users(2).hold(ofMinutes(10))", "it.row(once);", ".feed(once)");

    assertThat(run()).isEqualTo(5);
    assertThat(console.out())
        .contains("needs more rows of feeder \"rows\": its 10 rows ran out in less than 600 s");
  }
}
