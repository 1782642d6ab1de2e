package io.orcastrike.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.Sources;
import io.orcastrike.cli.TestConsole;
import io.orcastrike.cli.option.BaselineOptions;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.report.compare.SimulatedRun;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Launch;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class BaselineTest {
  @TempDir Path folder;

  private final OutputOptions output = new OutputOptions();
  private final BaselineOptions options = new BaselineOptions();
  private TestConsole console;
  private int day;

  @BeforeEach
  void makeConsole() {
    console = new TestConsole().in(folder).toleratingLag();
  }

  @Test
  void savesFirstRun() throws Exception {
    assertThat(check(run(1))).isZero();
    assertThat(out()).contains("This run was stored");
    assertThat(kept()).singleElement().asString().startsWith("shop--001-").endsWith(".json");
    assertThat(folder.resolve("files/comparison.json")).doesNotExist();
  }

  @Test
  void savesRunWithoutRegression() throws Exception {
    check(run(1));
    assertThat(check(run(2))).isZero();
    assertThat(out())
        .containsSubsequence("NO CLEAR CHANGE", "1 earlier run")
        .contains("This run was stored");
    assertThat(kept()).hasSize(2);
    assertThat(folder.resolve("files/comparison.json")).content().contains("\"NOISE\"");
  }

  @Test
  void exitsWith99AndDiscardsRegression() throws Exception {
    learn(run -> run);
    assertThat(check(run(4).slower(3))).isEqualTo(99);
    assertThat(out())
        .containsSubsequence("WORSE", "3 earlier runs")
        .contains("This run was not stored", "orca run Shop.java --baseline-accept");
    assertThat(folder.resolve("files/junit.xml"))
        .content(UTF_8)
        .contains("failures=\"1\"", "<failure type=\"baseline\" message=\"WORSE  shop");
    assertThat(kept()).hasSize(3);
  }

  @Test
  void onlyWarnsOfATimeWithinItsAllowance() throws Exception {
    check(run(1));

    assertThat(check(run(2).slower(1.3))).isZero();
    assertThat(out()).contains("may be chance");
  }

  @Test
  void namesNewStepAndSaysHowToAcceptIt() throws Exception {
    learn(run -> run.steps(1));

    assertThat(check(run(4).steps(2).file("bb").slower(3))).isEqualTo(99);
    assertThat(folder.resolve("files/summary.md"))
        .content(UTF_8)
        .containsSubsequence(
            "The test has changed too: the request",
            "step 1",
            "is new",
            "the label `accept-baseline`");
  }

  @Test
  void doesNotHeadAnAcceptedRunAsAFailure() throws Exception {
    learn(run -> run);
    options.accept = true;

    assertThat(check(run(4).slower(3))).isZero();
    assertThat(folder.resolve("files/junit.xml")).content(UTF_8).contains("failures=\"0\"");
    assertThat(folder.resolve("files/summary.md"))
        .content(UTF_8)
        .startsWith("## ✅ ACCEPTED, though WORSE: shop");
  }

  @Test
  void acceptsRemovedStepButNoFailedRun() throws Exception {
    learn(run -> run.steps(1));

    options.accept = true;
    assertThat(check(run(4).verdict(Verdict.INVALID))).isEqualTo(98);
    assertThat(check(run(5))).isZero();
    options.accept = false;

    assertThat(out()).containsOnlyOnce("stored as the new level");
    assertThat(check(run(6))).isZero();
  }

  @Test
  void comparesPullRequestWithoutStoringIt() throws Exception {
    learn(run -> run);
    options.readOnly = true;
    console.with("GITHUB_STEP_SUMMARY", folder.resolve("job.md").toString());

    assertThat(check(run(4).slower(0.3))).isZero();

    assertThat(kept()).hasSize(3);
    assertThat(folder.resolve("files/summary.md")).content(UTF_8).startsWith("## ✅ BETTER: shop");
    assertThat(folder.resolve("job.md")).content(UTF_8).containsOnlyOnce("BETTER: shop");
    assertThat(folder.resolve("files/report.html")).content(UTF_8).contains("shop BETTER");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{", "{\"schema\":\"orca.result/0\"}", "{\"schema\":\"orca.result/999\"}"})
  void rejectsRunBesideUnreadableOnesUntilItIsAccepted(String stored) throws Exception {
    Files.createDirectories(folder.resolve("kept"));
    Path unreadable = Files.writeString(folder.resolve("kept/shop--1.json"), stored);

    assertThat(check(run(2))).isEqualTo(98);
    assertThat(folder.resolve("files/summary.md"))
        .content(UTF_8)
        .startsWith("## ⚠️ NOT COMPARABLE")
        .contains("its baseline cannot be read", "skipping a baseline run", "--baseline-accept");
    options.readOnly = true;
    assertThat(check(run(3))).isEqualTo(98);
    options.accept = true;
    assertThat(check(run(4))).isZero();
    assertThat(kept()).hasSize(1);

    options.readOnly = false;
    assertThat(check(run(5))).isZero();
    options.accept = false;
    assertThat(check(run(6))).isZero();
    assertThat(check(run(7).parameter("rate", "9"))).as("the first run of a new load").isZero();
    assertThat(kept()).hasSize(4);
    assertThat(unreadable).hasContent(stored);
  }

  @Test
  void namesOtherLoadOfPullRequestUntilItIsAccepted() throws Exception {
    check(run(1));
    options.readOnly = true;

    assertThat(check(run(2).lasting(130, 10))).isEqualTo(98);
    assertThat(out()).contains("NOT COMPARABLE", "the duration changed from");

    options.accept = true;
    assertThat(check(run(2).lasting(130, 10))).isZero();
    assertThat(out()).contains("ACCEPTED, though NOT COMPARABLE");
    assertThat(folder.resolve("files/report.html")).content(UTF_8).contains("ACCEPTED, though");
    assertThat(folder.resolve("files/comparison.json"))
        .content()
        .contains("\"accepted\" : true", "\"exitCode\" : 0");
  }

  @Test
  void namesChangingParameterUnlessItIsIgnored() throws Exception {
    check(run(1).parameter("build", "1"));
    assertThat(check(run(2).parameter("build", "2"))).isZero();
    assertThat(out()).contains("nothing was compared", "the parameter build changed from 1 to 2");

    options.readOnly = true;
    assertThat(check(run(3).parameter("build", "3"))).isEqualTo(98);
    options.ignored = List.of("build");
    assertThat(check(run(3).parameter("build", "3"))).isZero();
  }

  @Test
  void clipsLongValueOfChangedParameter() throws Exception {
    check(run(1).parameter("text", "a"));
    check(run(2).parameter("text", "b".repeat(200)));

    assertThat(out()).contains("from a to bbb").doesNotContain("b".repeat(61));
  }

  @Test
  void warnsIfReadOnlyBaselineIsEmpty() throws Exception {
    options.readOnly = true;

    assertThat(check(run(1))).isZero();

    assertThat(out()).contains("nothing was compared", "No stored run has this plan");
    assertThat(folder.resolve("files/report.html"))
        .content(UTF_8)
        .containsSubsequence("nothing was compared", "</header>");
    assertThat(folder.resolve("kept")).doesNotExist();
    assertThat(folder.resolve("files/summary.md")).content(UTF_8).contains("nothing was compared");
  }

  @Test
  void annotatesRegressionOnGitHub() throws Exception {
    console.with("GITHUB_ACTIONS", "true");
    learn(run -> run);
    assertThat(console.err())
        .containsOnlyOnce("::warning title=Orca%3A shop%3A PASSED::PASSED")
        .doesNotContain("::error");
    check(run(4).slower(3));
    assertThat(console.err())
        .contains("\n::error title=Orca%3A shop%3A WORSE::WORSE")
        .contains("p95");
  }

  @Test
  void discardsFailedRunAndKeepsExitCode() throws Exception {
    check(run(1));
    assertThat(check(run(2).verdict(Verdict.INVALID))).isEqualTo(98);
    assertThat(check(run(3).verdict(Verdict.NOT_COMPLETED))).isEqualTo(5);
    assertThat(check(run(4).slower(1.3).verdict(Verdict.FAILED))).isEqualTo(99);
    assertThat(kept()).hasSize(1);
    assertThat(out()).contains("not stored, because it did not pass");
  }

  @Test
  void neverStoresAMuchBusierRun() throws Exception {
    assertThat(check(run(0).frozen())).isZero();
    learn(run -> run.lateGenerator(1));

    assertThat(check(run(4).frozen().slower(3))).isEqualTo(98);
    assertThat(folder.resolve("files/summary.md")).content(UTF_8).doesNotContain("accept");
    assertThat(check(run(5).busy().lateGenerator(2))).isZero();
    options.accept = true;
    assertThat(check(run(6).busy().lateGenerator(2).slower(3))).isZero();

    assertThat(kept()).hasSize(3);
    assertThat(out())
        .contains("not stored, because the machine was too busy", "delete the baseline's folder")
        .doesNotContain("Undo the change", "new level");
  }

  @Test
  void storesRunsThatAllFillTheProcessors() throws Exception {
    learn(run -> run.busy().lateGenerator(2));

    assertThat(kept()).hasSize(3);
    assertThat(check(run(4).busy().lateGenerator(2).slower(3))).isEqualTo(99);
  }

  @Test
  void doesNotKeepRunThatNoLongerReachesStep() throws Exception {
    check(run(1).steps(1));
    assertThat(check(run(2))).isEqualTo(98);
    assertThat(out()).contains("is no longer reached").contains("--baseline-accept");
    assertThat(kept()).hasSize(1);
  }

  @Test
  void comparesShortRuns() throws Exception {
    learn(run -> run.lasting(15, 1));
    assertThat(check(run(4).lasting(15, 1))).isZero();
    assertThat(check(run(5).lasting(15, 1).slower(5))).isEqualTo(99);
  }

  @Test
  void comparesOnlyRunsWithSamePlanAndLoad() throws Exception {
    learn(run -> run.slower(0.3));
    for (SimulatedRun other :
        List.of(run(4).plan("other"), run(5).parameter("rate", "9"), run(6).lasting(130, 10))) {
      assertThat(check(other)).isZero();
    }
    assertThat(out()).doesNotContain("WORSE");
    assertThat(check(run(7))).isEqualTo(99);
  }

  @Test
  void distinguishesPlansWithSimilarNames() throws Exception {
    check(run(1).plan("a/b").slower(0.5));
    assertThat(check(run(2).plan("a b"))).isZero();
    assertThat(kept()).hasSize(2).allMatch(name -> name.startsWith("a_b--"));
    assertThat(check(run(3).plan("../../b"))).isZero();
    assertThat(kept()).hasSize(3);
  }

  @Test
  void setsNoLevelFromOneLowRun() throws Exception {
    for (double level : new double[] {1, 1, 1, 0.8, 1}) {
      assertThat(check(run(++day).slower(level))).isZero();
    }
    assertThat(kept()).hasSize(5);
  }

  @Test
  @Tag("machine") // stores up to 20 large runs
  void detectsSlowDrift() throws Exception {
    int worse = 0;
    for (int i = 0; i < 20 && worse == 0; i++) {
      worse = check(run(++day).rate(200).slower(Math.pow(1.02, i)));
    }
    assertThat(worse).as("no run is worse than the one before by what matters").isEqualTo(99);
  }

  @Test
  @Tag("machine")
  void keepsAtMostTwentyRunsPerLoad() throws Exception {
    check(run(1).parameter("rate", "9").rate(5));
    for (int i = 2; i < 25; i++) {
      assertThat(check(run(i).rate(5))).isZero();
    }
    assertThat(kept()).hasSize(21).anyMatch(name -> name.startsWith("shop--001-"));
    assertThat(kept()).anyMatch(name -> name.startsWith("shop--024-"));
    assertThat(kept()).noneMatch(name -> name.startsWith("shop--004-"));
  }

  @Test
  void reportsAndSkipsCorruptFile() throws Exception {
    check(run(1));
    Files.writeString(folder.resolve("kept/shop--0001.json"), "{\"schema\":");
    Files.writeString(folder.resolve("kept/shop--0002.json"), "");
    Files.createDirectory(folder.resolve("kept/shop--0003.json"));
    assertThat(check(run(2))).isZero();
    assertThat(out())
        .contains("skipping a baseline run: invalid JSON")
        .contains("shop--0001.json")
        .contains("shop--0002.json");
    assertThat(out()).containsSubsequence("NO CLEAR CHANGE", "1 earlier run");
  }

  @Test
  void failsOnUnwritableFolderEvenIfAccepted() throws Exception {
    Files.writeString(folder.resolve("kept"), "a file");
    assertThat(check(run(1))).isEqualTo(98);
    options.accept = true;
    assertThat(check(run(1))).isEqualTo(5);
    assertThat(out()).contains("cannot save the run to " + folder.resolve("kept"));
  }

  @Test
  void printsSingleJsonDocument() throws Exception {
    output.json = true;
    learn(run -> run);
    assertThat(check(run(4).slower(3))).isEqualTo(99);
    assertThat(out()).contains("\"exitCode\" : 99").doesNotContain("WORSE shop");
    assertThat(console.err()).contains("WORSE  shop").contains("This run was not stored");
  }

  @Test
  void printsOnlyOutcomeWhenQuiet() throws Exception {
    output.quiet = true;
    learn(run -> run);
    check(run(4).slower(3));
    assertThat(out()).contains("WORSE", "3 earlier runs", " rose from ").doesNotContain("notes");
  }

  @Test
  void comparesRealRunWithBaseline() throws Exception {
    Files.writeString(folder.resolve("Small.java"), Sources.once("Small"));
    String[] command = {"run", "Small.java", "--baseline", "kept", "--out", "out"};
    assertThat(console.run(command)).isZero();
    assertThat(out()).containsOnlyOnce("Next").contains("This run was stored");
    assertThat(kept()).singleElement().asString().startsWith("small--");
    assertThat(console.run(command)).isZero();
    assertThat(out()).contains("NO CLEAR CHANGE").contains("This run was stored");
    assertThat(folder.resolve("out/comparison.json")).content().contains("\"exitCode\" : 0");
    assertThat(folder.resolve("out/history.html")).content().contains("2 runs");
  }

  /** Stores as many runs as it takes to know their spread. */
  private void learn(UnaryOperator<SimulatedRun> like) throws CliException {
    for (int i = 1; i <= 3; i++) {
      check(like.apply(run(i)));
    }
  }

  private static SimulatedRun run(int day) {
    return new SimulatedRun(day).day(day);
  }

  private int check(SimulatedRun run) throws CliException {
    return check(run.report());
  }

  private int check(RunReport report) throws CliException {
    Launch launch = new Launch(Launch.Tool.COMMAND_LINE, "orca run Shop.java", "", "", "");
    options.folder = Path.of("kept");
    output.out = Path.of("files");
    RunReport launched =
        RunReportData.toBuilder(report)
            .info(RunInfoData.toBuilder(report.info()).launch(launch).build())
            .build();
    Runner runner = new Runner(console.console(), output, options, false);
    RunFiles files = runner.newFiles();
    files.store().conclude(launched, Deliveries.NONE);
    return runner.finish(files.store().conclusion(launched, Deliveries.NONE), files, (_, _) -> {});
  }

  /** Returns what was printed, without its line breaks. */
  private String out() {
    return console.out().replaceAll("\\s+", " ");
  }

  private List<String> kept() throws Exception {
    try (Stream<Path> files = Files.list(folder.resolve("kept"))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.equals("history"))
          .sorted()
          .toList();
    }
  }
}
