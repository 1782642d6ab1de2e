package io.orcastrike.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.TestConsole;
import io.orcastrike.cli.option.MavenOptions;
import io.orcastrike.cli.source.SwarmTestArgument;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.RunReport;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code orca check --from --iteration}, after a run in which the fourth iteration failed. */
@Timeout(60)
@Tag("slow")
class RepeatIterationTest {

  private static final String ID = "eu: buyers:3";
  private static final String ROWS = "name\nann\nbob\ncy\ndee\ned\nflo\n";
  private static final String SOURCE =
      """
      import io.orcastrike.api.*;
      import io.orcastrike.api.client.ClientIteration;
      public class Shop implements LoadTest {
        final Feeder<Row> rows = Feeder.csv("rows.csv");
        public Plan plan(Parameters p) {
          String shop = p.text("shop");
          return Plan.named("shop")
              .load("eu: buyers", LoadProfile.iterations(6).users(2))
              .scenario("buy", it -> {
                String name = it.row(rows).text("name");
                for (String page : new String[] {"home", "cart", "help"}) {
                  it.step(page, () -> ClientIteration.of(it).exchange(() -> "> GET /" + page + "\\n\\n200 OK\\n\\n" + "<li>\\n".repeat(200)));
                  it.check(page, !page.equals("cart") || !name.equals("dee"));
                }
                for (int i = 0; i < 101; i++) ClientIteration.of(it).exchange(() -> "> GET /" + shop + "/" + name);
                if (name.equals("dee")) throw new IllegalStateException("drew " + it.random().nextLong());
              })
              .feed(rows)
              .build();
        }
      }
      """;

  @TempDir static Path folder;
  private static String summary;
  private static RunReport report;
  private static String run;

  private final TestConsole console = new TestConsole().in(folder);

  @BeforeAll
  static void runTest() throws Exception {
    Files.writeString(folder.resolve("Shop.java"), SOURCE);
    Files.writeString(folder.resolve("rows.csv"), ROWS);
    TestConsole console = new TestConsole().in(folder);
    console.run("run", "Shop.java", "--param", "shop=north", "--drones", "2", "-v");
    summary = console.out();
    run = "orca-out/" + folder.resolve("orca-out").toFile().list()[0];
    report = ResultJson.read(folder.resolve(run).resolve("result.json")).report();
  }

  @Test
  void showsCommandInSummaryAndReport() throws Exception {
    String command =
        "orca check Shop.java --param shop=north --from %s --iteration 'eu: buyers:3'"
            .formatted(run);

    assertThat(summary.lines()).containsOnlyOnce("  Inspect  " + command);
    var page = Jsoup.parse(folder.resolve(run).resolve("report.html"));
    assertThat(page.select("#errors-table .repeat pre").eachText()).containsExactly(command);
    assertThat(page.select("#slowest-table .repeat pre").eachText())
        .hasSize(5)
        .allMatch(text -> text.matches(command.replace(":3'", ":[0-5]'")));
  }

  @Test
  void printsOnlyTheExchangesBeforeAFailure() {
    assertThat(console.run("check", "Shop.java", "--from", run, "--iteration", ID)).isEqualTo(99);

    assertThat(console.out())
        .containsSubsequence("step help", "before a failure:", "GET /cart", "200 OK")
        .doesNotContain("GET /home", "GET /help");
    assertThat(console.out().lines()).filteredOn(line -> line.contains("<li>")).hasSize(200);
    assertThat(console.out().lines()).filteredOn(line -> line.contains("/north/dee")).hasSize(3);
    assertThat(console.err()).contains("add -v", "-Dorca.args=-v");
  }

  @Test
  void repeatsFailureAndPrintsEveryExchangeIfVerbose() {
    console.with("ORCA_FROM", "100"); // meant for orca find

    assertThat(console.run("check", "Shop.java", "--from", run, "--iteration", ID, "-v"))
        .isEqualTo(99);

    assertThat(console.out()).contains("eu: buyers / buy", report.errors().getFirst().message());
    assertThat(console.out().lines()).filteredOn(line -> line.contains("/north/dee")).hasSize(101);
    assertThat(console.err()).contains("user state and sameOnEveryDrone").doesNotContain("warning");
  }

  @Test
  void ignoresFirstRateOfCapacitySearch() {
    assertThat(console.with("ORCA_FROM", "100").run("check", "Shop.java", "--param", "shop=x"))
        .isZero();
  }

  @Test
  void warnsIfDataHasChanged(@TempDir Path other) throws Exception {
    Files.writeString(other.resolve("Shop.java"), SOURCE);
    Files.writeString(other.resolve("rows.csv"), ROWS.replace("dee", "dot"));
    String result = folder.resolve(run).resolve("result.json").toString();

    assertThat(console.in(other).run("check", "Shop.java", "--from", result, "--iteration", ID))
        .isZero();

    assertThat(console.err())
        .contains("warning: the test or its data has changed since the run", "rows.csv has SHA-256")
        .doesNotContain("Shop.java has");
  }

  @Test
  void recognizesUnchangedTestThatLeaderSent(@TempDir Path out) throws Exception {
    SwarmTestArgument.of("Shop.java", console.console(), new MavenOptions())
        .run()
        .parameter("shop", "south")
        .results(ResultFiles.in(out))
        .start()
        .await();

    assertThat(console.run("check", "Shop.java", "--from", out.toString(), "--iteration", ID))
        .isEqualTo(99);

    assertThat(console.out()).contains("/south/dee");
    assertThat(console.err()).doesNotContain("warning");
    assertThat(out.resolve("report.html")).content().contains("orca check TEST --from");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --from RUN                              | --from requires --iteration
          --iteration a:1                         | --iteration requires --from
          --from gone --iteration a:1             | result not found
          --from rows.csv --iteration a:1         | invalid JSON
          --from RUN --iteration a:1 --scale 2    | --scale differs from the scale of the run
          --from RUN --iteration a:1              | unknown workload "a"; the plan has "eu: buyers"
          """)
  void explainsMistakes(String options, String message) {
    String arguments = "check Shop.java " + options.replace("RUN", run);

    assertThat(console.run(arguments.split(" "))).isEqualTo(2);
    assertThat(console.err()).contains(message);
  }
}
