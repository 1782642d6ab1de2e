package io.orcastrike.report.internal.answer;

import static io.orcastrike.report.internal.table.Nodes.request;
import static io.orcastrike.report.internal.table.Nodes.run;
import static io.orcastrike.report.internal.table.Nodes.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.html.ReportPage;
import io.orcastrike.report.internal.text.AnswerText;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Launch;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.ErrorGroupData;
import io.orcastrike.result.internal.FindingData;
import io.orcastrike.result.internal.IterationTotalsBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.RunReportDataBuilder;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import io.orcastrike.result.internal.wording.Breach;
import io.orcastrike.result.internal.wording.Breaches;
import io.orcastrike.result.internal.wording.Trust;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the gallery cannot show: that all outputs agree, and the edge cases of the rules. */
@Tag("slow")
class RunAnswerTest {
  private static final String LOAD = "300 users for 10 minutes, after a warm-up of 1 minute";

  private static final String ENDED_EARLY = "but the run ended early, at 00:20";

  private static final TargetMetric METRIC =
      new TargetMetric("shop", "pending", TargetMetric.Kind.WAITING, "");

  @TempDir Path folder;

  @Test
  void everyOutputGivesTheSameAnswer() throws IOException {
    RunReport report = failingAndSlow().build();
    StyledAnswer answer = RunAnswer.of(report);
    List<String> said = new ArrayList<>(List.of(answer.outcome(), answer.headline(), LOAD));
    said.addAll(
        List.of("pay", "15", "failed requests", "100%", "1%", "p95 of all requests", "0.5 ms"));
    for (StyledAnswer.Part part : answer.conclusions()) {
      said.add(part.label());
      part.lines().forEach(line -> said.add(line.text()));
    }

    assertThat(answer.conclusions())
        .map(StyledAnswer.Part::label)
        .containsExactly("Cause", "Trust", "Next");
    assertThat(outputs(report))
        .allSatisfy(
            (name, text) ->
                assertThat(
                        text.replace("&quot;", "\"")
                            .replace("&#39;", "'")
                            .replace("&#10;", " ")
                            .replace("\\_", "_")
                            .replaceAll("\\s+", " "))
                    .as(name)
                    .containsSubsequence(said));
  }

  @Test
  void leavesALongWarningOutOfTheHeadline() {
    String name = "a long name ".repeat(8);
    StyledAnswer answer = answer(passed().faults(List.of(new Fault.NoSteps(name))));

    assertThat(answer.outcome()).isEqualTo("PASSED, with a warning");
    assertThat(answer.style()).isEqualTo(StatusStyle.DOUBTFUL);
    assertThat(answer.headline()).doesNotContain(name);
    assertThat(answer.warnings()).singleElement().asString().contains(name);
  }

  @Test
  void leavesAProblemOfTheDronesToTrust() {
    List<Fault> faults = new ArrayList<>(failed("errorRate < 1%").build().faults());
    faults.add(new Fault.DroneShortage("d1", Fault.Resource.MEMORY, 3));
    StyledAnswer answer = answer(failed("errorRate < 1%").faults(faults));

    assertThat(answer.trust()).isEqualTo("Rough. d1 ran out of memory 3 times.");
    assertThat(answer.why()).isEmpty();
    assertThat(answer.warnings()).isEmpty();
  }

  @Test
  void countsTheReasonsThatDoNotFit() {
    List<Fault> faults =
        Stream.of("a", "b", "c", "d", "e", "f", "g").<Fault>map(Fault.RunFailed::new).toList();

    assertThat(part(passed().verdict(Verdict.NOT_COMPLETED).faults(faults), "Why"))
        .containsExactly("b", "c", "d", "e", "and 2 more");
  }

  @Test
  void blamesErrorsForALowThroughput() {
    ThresholdResult errors = failedBy("errorRate < 1%", payFailed());
    ThresholdResult throughput = threshold("throughput > 100/s", State.FAILED);
    RunReportDataBuilder failing =
        failed(throughput, errors).measured(run(scenario("buy", pay(500)))).errors(errors(500));

    assertThat(part(failing, "Cause")).containsExactly("\"pay\" failed: no payment");
    assertThat(next(failing)).last().asString().contains("the service's log");
  }

  @ParameterizedTest
  @CsvSource({
    "404, 0, true, false",
    "404, 5, true, true",
    "501, 0, true, true",
    "503, 5, false, true",
    "0, 0, true, true",
    "0, 5, false, true",
    "200, 0, true, true",
    "200, 5, false, true"
  })
  void offersOneIterationOnlyIfItWouldFailToo(
      int status, long succeeded, boolean repeats, boolean namesLog) {
    Stats pay =
        StatsData.builder(Stats.Kind.REQUEST, "pay").failed(15).succeeded(succeeded).build();
    String next =
        next(failed(failedBy("errorRate < 1%", payFailed()))
                .measured(run(scenario("buy", request("cart", 1), pay)))
                .errors(errors(status)))
            .toString();

    assertThat(next.contains("orca check Shop.java --from out --iteration buyers:7"))
        .isEqualTo(repeats);
    assertThat(next.contains("the service's log")).isEqualTo(namesLog);
    assertThat(next).doesNotContain("--jvm");
  }

  @Test
  void offersTheLogAndProbesIfEveryRequestTimedOut() {
    Stats hanging = StatsData.builder(Stats.Kind.REQUEST, "pay").failed(15).timeouts(15).build();

    RunReportDataBuilder failing =
        failed(failedBy("errorRate < 1%", payFailed()))
            .measured(run(scenario("buy", hanging)))
            .errors(errors(200));

    assertThat(next(failing).toString())
        .containsSubsequence("the service's log", "--jvm", "--database")
        .doesNotContain("orca check");
  }

  @Test
  void takesAGatewayTimeoutForATimeout() {
    RunReportDataBuilder failing =
        failed(failedBy("errorRate < 1%", payFailed()))
            .measured(run(scenario("buy", pay(504))))
            .errors(errors(504));

    assertThat(next(failing).toString())
        .containsSubsequence("the service's log", "--jvm")
        .doesNotContain("orca check");
  }

  @Test
  void namesTheLogBesideACauseOfSlowness() {
    Finding scan = FindingData.builder("a scan", METRIC, 0.002).label(Optional.of("it")).build();

    assertThat(next(failingAndSlow().findings(List.of(scan))).toString())
        .containsSubsequence("Start with it", "the service's log", "--jvm");
  }

  @ParameterizedTest
  @CsvSource({"0.002, true", "0.4, true", "0.6, false"})
  void offersFurtherProbesUnlessTheCauseIsCertain(double share, boolean offers) {
    RunReportDataBuilder slow =
        failed("p95 < 1 ms")
            .probes(List.of(new ProbeResult("PostgresProbe", true)))
            .findings(List.of(FindingData.builder("a scan", METRIC, share).build()));

    assertThat(next(slow).toString().contains("--jvm")).isEqualTo(offers);
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1:5432, 'If the service runs on Java, add --jvm PID.'",
    "ws://localhost:8080, orca run Shop.java --jvm http://localhost:8080",
    "broker:9092, orca run Shop.java --jvm broker:9010"
  })
  void makesUpNoHttpAddress(String target, String offered) {
    RunReportDataBuilder slow = failed("p95 < 1 ms");
    slow.info(RunInfoData.toBuilder(slow.build().info()).targets(List.of(target)).build());

    assertThat(next(slow)).contains(offered);
  }

  @Test
  void saysOnceThatTheMachineWasBusy() {
    assertThat(
            trust(new Fault.DronesTooBusy(), new Fault.MachineBusy(0.98, Optional.empty()))
                .details())
        .containsOnlyOnce("busy");
  }

  @Test
  void doesNotCallTheMachineBusyIfOtherCodeHeldTheThreads() {
    Fault held = new Fault.ThreadsHeld("d1", false, OptionalDouble.of(0.2), 2);

    assertThat(trust(new Fault.DronesTooBusy(), held).details())
        .contains("only 20% busy")
        .doesNotContain("too busy");
  }

  @Test
  void offersOnlyTheProbesThatTheRunDidNotHave() {
    String jvm = "orca run Shop.java --jvm http://localhost:8080";
    String database = "If the service uses PostgreSQL, add --database JDBC_URL.";
    String metrics = "If the service has a Prometheus page, add --metrics URL.";

    assertThat(nextWith()).endsWith(jvm, database);
    assertThat(nextWith("JvmProbe")).endsWith(database, metrics);
    assertThat(nextWith("PostgresProbe")).contains(jvm).doesNotContain(database);
    assertThat(nextWith("JvmProbe", "PostgresProbe", "PrometheusProbe"))
        .containsExactly("Find the highest load that passes:", "orca find Shop.java");
    assertThat(next(failed("p95 < 1 ms").probes(List.of(new ProbeResult("JvmProbe", false)))))
        .containsExactly(
            "Correct the probe, which recorded nothing, and run the test again.",
            database,
            metrics);
  }

  private static List<String> nextWith(String... probes) {
    return next(
        failed("p95 < 1 ms")
            .probes(Stream.of(probes).map(it -> new ProbeResult(it, true)).toList()));
  }

  @Test
  void offersOnlyWhatTheToolCanDo() {
    Launch maven = new Launch(Launch.Tool.MAVEN, "mvn orca:run", "", "mvn orca:check", "");
    RunReportDataBuilder slow = failed("p95 < 1 ms");

    assertThat(next(by(maven, passed()))).endsWith("mvn orca:run -Dorca.scale=2");
    assertThat(next(by(Launch.by(Launch.Tool.JUNIT), slow)))
        .endsWith(
            "Orca.test(…).probe(JvmProbe.of(\"http://localhost:8080\"))",
            "If the service uses PostgreSQL, add a PostgresProbe.");
    assertThat(next(by(Launch.by(Launch.Tool.COMMAND_LINE), slow)))
        .noneMatch(it -> it.startsWith("orca"));
    assertThat(next(by(maven, slow.probes(List.of(new ProbeResult("JvmProbe", true))))))
        .contains("mvn orca:run -Dorca.scale=0.5");
  }

  @Test
  void namesADoubtOfBothComparedRunsOnce() {
    Fault dumps = new Fault.TargetPausedByDumps("shop", 0.2);
    Fault full = new Fault.MachineBusy(0.98, Optional.empty());
    String busy = "The processors of the busiest drone's machine were 98% busy.";

    assertThat(trust(full).detailsBeside(trust(full))).isEqualTo(busy);
    assertThat(trust(full, dumps).detailsBeside(trust(full)))
        .isEqualTo(
            "Later run: Orca's thread dumps paused the target for 20% of the time. Both runs: "
                + busy);
    assertThat(trust().detailsBeside(trust(full)))
        .isEqualTo("Earlier run: " + busy + " Later run: Orca generated the whole load on time.");
  }

  private static Trust trust(Fault... faults) {
    return new Trust(
        passed()
            .iterationTotals(IterationTotals.ZERO)
            .drones(List.of())
            .faults(List.of(faults))
            .build());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "COMMAND_LINE | orca run A | ` --baseline b` | orca run A --scale 2",
        "COMMAND_LINE | orca run *** | ` --baseline b` | (your command, with --scale 2 and no"
            + " baseline or old build)",
        "COMMAND_LINE | orca run *** | `` | (your command, with --scale 2)",
        "MAVEN | mvn -o | ` -Dorca.baseline=b` | mvn -o -Dorca.scale=2"
      })
  @DisabledOnOs(OS.WINDOWS)
  void offersAnotherScaleWithoutTheBaseline(
      Launch.Tool tool, String run, String baseline, String offered) {
    assertThat(next(by(new Launch(tool, run + baseline, run, "", "", ""), passed())))
        .endsWith(offered);
  }

  @Test
  void namesTheJvmOfAGrpcServiceByItsOwnAddress() {
    RunReportDataBuilder slow = failed("p95 < 1 ms");
    slow.info(
        RunInfoData.toBuilder(slow.build().info())
            .targets(List.of("grpc://localhost:9090"))
            .build());

    assertThat(next(slow)).contains("orca run Shop.java --jvm grpc://localhost:9090");
  }

  @Test
  void wrapsNoStringOfJavaCode() {
    String code = ".threshold(errorRate().step(\"log in 2 times\").atMost(0.5))";
    for (int words = 0; words < 40; words++) {
      Fault reason = new Fault.RunFailed("a ".repeat(words) + code);
      RunReport report = passed().verdict(Verdict.NOT_COMPLETED).faults(List.of(reason)).build();

      assertThat(onTerminal(report).lines().filter(line -> line.contains(".threshold(")))
          .isNotEmpty()
          .allMatch(line -> line.contains(code));
    }
  }

  private static RunReportDataBuilder by(Launch launch, RunReportDataBuilder report) {
    return report.info(RunInfoData.toBuilder(report.build().info()).launch(launch).build());
  }

  @Test
  void doesNotGiveASharedMachineAsTheCause() {
    Finding shared =
        FindingData.builder("others used the CPU", METRIC, 1)
            .kind(Finding.Kind.CPU_CONTENTION)
            .build();

    assertThat(part(failed("p95 < 1 ms").findings(List.of(shared)), "Cause"))
        .singleElement()
        .asString()
        .startsWith("Not known");
  }

  @Test
  void lowersTheScaleThatTheRunHad() {
    RunReportDataBuilder invalid =
        passed()
            .verdict(Verdict.INVALID)
            .iterationTotals(IterationTotals.ZERO)
            .faults(List.of(new Fault.UsersDelayed("buyers", 0.4)));
    invalid.info(
        RunInfoData.toBuilder(invalid.build().info())
            .settings(SettingValues.USUAL.with(Setting.SCALE, 0.2).given())
            .build());

    assertThat(next(invalid)).contains("orca run Shop.java --scale 0.1");
  }

  @Test
  void offersNoScaleForATrialOfASearch() {
    RunReportDataBuilder invalid =
        passed().verdict(Verdict.INVALID).faults(List.of(new Fault.UsersDelayed("buyers", 0.4)));
    invalid.info(RunInfoData.toBuilder(invalid.build().info()).isTrial(true).build());

    assertThat(next(invalid)).isNotEmpty().noneMatch(line -> line.contains("scale"));
  }

  @Test
  void offersOneIterationOnlyForACheckThatNeverPassed() {
    ThresholdResult check = threshold("checkRate(has a price) >= 99%", State.FAILED);
    ThresholdResultDataBuilder limit = ThresholdResultData.toBuilder(check);

    assertThat(next(failed(limit.observed(OptionalDouble.of(0)).build())))
        .anyMatch(line -> line.endsWith("--once"));
    assertThat(next(failed(limit.observed(OptionalDouble.of(0.8)).build())))
        .noneMatch(line -> line.endsWith("--once"));
  }

  @Test
  void offersNoCommandWithAMaskedSecret() {
    RunReportDataBuilder slow = failed("p95 < 1 ms");
    Launch launch =
        slow.build().info().launch().map(command -> command + " --param 'db=x://***@db'");
    slow.info(RunInfoData.toBuilder(slow.build().info()).launch(launch).build());

    assertThat(answer(slow).next())
        .contains(Line.quote("(your command, with --jvm http://localhost:8080)"));
  }

  @Test
  void namesNoJvmIfTheTestCalledSeveralServices() {
    RunReportDataBuilder slow = failed("p95 < 1 ms");
    slow.info(
        RunInfoData.toBuilder(slow.build().info())
            .targets(List.of("http://login", "http://shop"))
            .build());

    assertThat(next(slow)).first().asString().contains("JVM probe").doesNotContain("login");
  }

  @Test
  void judgesErrorsOfAnInvalidRunUnlessMostWereTimeouts() {
    Stats late = StatsData.builder(Stats.Kind.REQUEST, "search").failed(60).timeouts(60).build();
    ThresholdResult all = threshold("errorRate < 1%", State.FAILED);
    ThresholdResult pay = threshold("errorRate(step pay) < 1%", State.FAILED);
    RunReport invalid =
        failed(all, pay)
            .verdict(Verdict.INVALID)
            .measured(run(scenario("buy", late, pay(500))))
            .build();

    assertThat(new Breaches(invalid).all()).map(Breach::result).containsExactly(pay);
  }

  @Test
  void saysThatTheLoadEndedEarly() {
    Fault aborted = new Fault.EndedByThreshold("errorRate < 1%");
    IterationTotals unreached =
        IterationTotalsBuilder.builder()
            .planned(9)
            .notReached(9)
            .dropped(IterationTotals.Dropped.ZERO)
            .build();

    assertThat(answer(failingAndSlow()).tested()).endsWith(LOAD);
    assertThat(
            List.of(
                passed().verdict(Verdict.INTERRUPTED).validity(Validity.PARTIAL),
                passed().iterationTotals(unreached)))
        .allSatisfy(run -> assertThat(answer(run).tested()).endsWith(LOAD, ENDED_EARLY));
    assertThat(
            answer(failed("errorRate < 1%").faults(List.of(aborted)).validity(Validity.PARTIAL))
                .tested())
        .endsWith(LOAD, ENDED_EARLY + ", because a threshold failed");
  }

  @Test
  void keepsHostileNamesHarmless() throws IOException {
    String hostile = "evil<script>\u001b[2J\n## PASSED";
    List<String> texts = List.of(hostile);
    RunReport report =
        failingAndSlow()
            .info(
                RunInfoData.toBuilder(SampleReports.passed().info())
                    .plan(hostile)
                    .load(texts)
                    .targets(texts)
                    .build())
            .faults(List.of(new Fault.RunFailed(hostile), new Fault.NoSteps(hostile)))
            .findings(List.of(FindingData.builder(hostile, METRIC, 1).build()))
            .build();

    Map<String, String> outputs = outputs(report);

    assertThat(outputs.values())
        .allSatisfy(text -> assertThat(text).contains("evil").doesNotContain("\u001b"));
    assertThat(List.of("summary.md", "junit.xml", "report.html"))
        .allSatisfy(name -> assertThat(outputs.get(name)).doesNotContain("evil<script>"));
    assertThat(List.of(outputs.get("text"), outputs.get("summary.md"), onTerminal(report)))
        .allSatisfy(
            text ->
                assertThat(text)
                    .doesNotContain("\u001b")
                    .doesNotContainPattern("(?m)^ {0,3}## PASSED"));
  }

  @Test
  void ticksNoLimitOfARunThatIsUnusable() throws IOException {
    for (Verdict verdict : List.of(Verdict.INVALID, Verdict.INTERNAL_ERROR)) {
      Map<String, String> outputs = outputs(passed().verdict(verdict).build());

      assertThat(outputs.get("summary.md")).contains("|   | p95 of all requests | ");
      assertThat(outputs.get("junit.xml")).contains("errors=\"1\" skipped=\"1\"", "<skipped ");
    }
  }

  @Test
  void countsOnlyTheRequestsThatALimitCovers() {
    Fault.StepFailed pay = (Fault.StepFailed) payFailed();
    Fault refund =
        new Fault.StepFailed(
            new Fault.Place("buy", "refund", false), 15, 15, pay.cause(), Optional.empty());
    ThresholdResult limit =
        ThresholdResultData.toBuilder(threshold("errorRate(scenario buy) < 1%", State.FAILED))
            .faults(List.of(pay, refund))
            .build();
    Stats refunds = StatsData.builder(Stats.Kind.REQUEST, "refund").failed(15).build();
    Stats all =
        run(scenario("browse", request("home", 1), pay(404)), scenario("buy", pay(500), refunds));

    assertThat(answer(failed(limit).measured(all)).headline())
        .endsWith("30 of 30 requests failed with status 500");
  }

  @Test
  void explainsALimitOnErrorsThatHasNoData() {
    ThresholdResult limit =
        ThresholdResultData.builder(
                Threshold.parse("errorRate(step pya) < 1%"), Origin.PLAN, State.NO_DATA)
            .remark(new Remark.Quoted("no such step"))
            .build();

    assertThat(answer(failed(limit)).why()).containsExactly("no such step");
  }

  @Test
  void qualifiesAPassWithWarningsThatComeLater() {
    StyledAnswer answer =
        answer(passed()).withWarnings(List.of("first")).withWarnings(List.of("second"));

    assertThat(answer.outcome()).isEqualTo("PASSED, with warnings");
    assertThat(answer.style()).isEqualTo(StatusStyle.DOUBTFUL);
    assertThat(answer.warnings()).containsExactly("first", "second");
  }

  @Test
  void countsTheWarningsThatTheDetailsLeaveOut() {
    List<Fault> faults =
        IntStream.range(0, 25).<Fault>mapToObj(i -> new Fault.NoSteps("s" + i)).toList();

    assertThat(TextSummary.of(passed().faults(faults).build()).text())
        .contains("and 5 more in result.json");
  }

  @Test
  void countsEveryDropInTheLoadThatWasNotSent() {
    IterationTotals totals =
        IterationTotalsBuilder.builder()
            .planned(100)
            .started(40)
            .succeeded(40)
            .dropped(new IterationTotals.Dropped(50, 10, 0))
            .build();

    assertThat(answer(passed().verdict(Verdict.INVALID).iterationTotals(totals)).headline())
        .endsWith("only 40% of the load");
  }

  @Test
  void keepsTheBackticksOfACommandInMarkdown() {
    Launch launch = new Launch(Launch.Tool.COMMAND_LINE, "", "orca find 'a`b.java'", "", "");

    assertThat(SummaryMarkdown.text(by(launch, passed()).build()))
        .contains("`` orca find 'a`b.java' ``");
  }

  @Test
  void givesNoCommandToABuildServer() {
    String words = "::error::x ##vso[y] ".repeat(20);
    RunReport report = passed().faults(List.of(new Fault.NoSteps(words))).build();

    assertThat(List.of(TextSummary.of(report).text(), AnswerText.plain(RunAnswer.of(report))))
        .allSatisfy(
            text ->
                assertThat(text).contains("error::x").doesNotContainPattern("(?m)^ *::|##vso\\["));
  }

  @Test
  void endsTheTextWithTheAnswer() {
    TextSummary summary = TextSummary.of(failingAndSlow().build());

    assertThat(summary.text()).containsOnlyOnce("FAILED  shop").endsWith(summary.brief());
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void breaksALongCommandSoThatAShellReadsTheSameWords() throws Exception {
    String command =
        "printf '%s\\n' --param 'note=it'\\''s a -b c -d e'"
            + " --param target=http://localhost:8080".repeat(4);
    List<String> lines =
        new AnswerText(TerminalCapabilities.PLAIN)
            .lines(List.of(new StyledAnswer.Part("", List.of(Line.command(command)))));

    assertThat(lines).hasSizeGreaterThan(2).allMatch(line -> line.length() <= 80);
    assertThat(output(String.join("\n", lines)))
        .contains("it's a -b c -d e")
        .isEqualTo(output(command));
  }

  private static String output(String script) throws IOException {
    try (InputStream output = new ProcessBuilder("sh", "-c", script).start().getInputStream()) {
      return new String(output.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private Map<String, String> outputs(RunReport report) throws IOException {
    ResultFiles.in(folder).conclude(report, Deliveries.NONE);
    return Map.of(
        "text", TextSummary.of(report).text(),
        "summary.md", SummaryMarkdown.text(report),
        "junit.xml", Files.readString(folder.resolve("junit.xml")),
        "report.html", ReportPage.of(report).html());
  }

  private static String onTerminal(RunReport report) {
    return TextSummary.of(report).truncate(true).text();
  }

  private static StyledAnswer answer(RunReportDataBuilder report) {
    return RunAnswer.of(report.build());
  }

  private static List<String> next(RunReportDataBuilder report) {
    return part(report, "Next");
  }

  private static List<String> part(RunReportDataBuilder report, String label) {
    return answer(report).conclusions().stream()
        .filter(part -> part.label().equals(label))
        .flatMap(part -> part.lines().stream().map(Line::text))
        .toList();
  }

  private static RunReportDataBuilder passed() {
    RunReport sample = SampleReports.passed();
    return RunReportData.toBuilder(sample)
        .info(
            RunInfoData.toBuilder(sample.info())
                .load(List.of(LOAD))
                .targets(List.of("http://localhost:8080"))
                .launch(
                    new Launch(
                        Launch.Tool.COMMAND_LINE,
                        "orca run Shop.java",
                        "orca find Shop.java",
                        "orca check Shop.java",
                        "out"))
                .planned(Duration.ofMinutes(11))
                .build())
        .thresholds(List.of(threshold("p95 < 500 ms", State.PASSED)))
        .faults(List.of());
  }

  private static RunReportDataBuilder failed(String rule) {
    return failed(threshold(rule, State.FAILED));
  }

  private static RunReportDataBuilder failed(ThresholdResult... thresholds) {
    return passed()
        .verdict(Verdict.FAILED)
        .thresholds(List.of(thresholds))
        .faults(Stream.of(thresholds).<Fault>map(Fault.ThresholdNotPassed::new).toList());
  }

  /** Returns a run with six requests and two failed thresholds. */
  private static RunReportDataBuilder failingAndSlow() {
    return failed(failedBy("errorRate < 1%", payFailed()), threshold("p95 < 0.5 ms", State.FAILED))
        .measured(
            run(
                scenario("browse", request("home", 1), request("search", 1), request("item", 1)),
                scenario("buy", request("login", 1), request("cart", 1), pay(500))))
        .errors(errors(500));
  }

  private static ThresholdResult failedBy(String rule, Fault cause) {
    return ThresholdResultData.toBuilder(threshold(rule, State.FAILED))
        .faults(List.of(cause))
        .build();
  }

  private static Fault payFailed() {
    Fault.Cause cause = new Fault.Cause(OptionalInt.of(500), "", OptionalLong.of(15));
    return new Fault.StepFailed(
        new Fault.Place("buy", "pay", false), 15, 15, Optional.of(cause), Optional.empty());
  }

  /** Returns a request that always failed with a status, or without a response if that is 0. */
  private static Stats pay(int status) {
    return StatsData.builder(Stats.Kind.REQUEST, "pay")
        .failed(15)
        .statuses(status == 0 ? Map.of() : Map.of(String.valueOf(status), 15L))
        .build();
  }

  private static List<ErrorGroup> errors(int status) {
    String type = status == 0 ? "java.net.ConnectException" : "java.io.IOException";
    ErrorKey key = new ErrorKey("buy", "pay", type, status, "");
    return List.of(
        new ErrorGroupData(
            key,
            15,
            1,
            9,
            List.of("no payment"),
            "",
            List.of(),
            List.of(),
            List.of(new ErrorGroup.Example("buyers", 7, 7, ""))));
  }

  private static ThresholdResult threshold(String rule, State state) {
    return ThresholdResultData.builder(Threshold.parse(rule), Origin.PLAN, state)
        .observed(OptionalDouble.of(1))
        .build();
  }
}
