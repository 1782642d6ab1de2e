package io.orcastrike.report.internal.table;

import static io.orcastrike.report.internal.table.Nodes.request;
import static io.orcastrike.report.internal.table.Nodes.run;
import static io.orcastrike.report.internal.table.Nodes.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.file.JUnitXml;
import io.orcastrike.report.file.SummaryMarkdown;
import io.orcastrike.report.html.ReportPage;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.Profile;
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
import io.orcastrike.result.internal.ProfileData;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.RunReportDataBuilder;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AnswerTest {
  private static final String LOAD = "300 users for 10 minutes, after a warm-up of 1 minute";
  private static final String PAY = "\"pay\" failed 15 of 15 times with status 500";
  private static final String SLOW = "responses were too slow";
  private static final String SEE_THE_LOG =
      "Look for these errors in the log of the server that sent them.";
  private static final String ENDED_EARLY = "but it ended early, at 00:20";

  private static final TargetMetric METRIC =
      new TargetMetric("shop", "pending", TargetMetric.Kind.WAITING, "");

  @TempDir Path folder;

  @Test
  void everyOutputGivesTheSameAnswer() throws IOException {
    assertThat(outputs(failingAndSlow().build()))
        .allSatisfy(
            (name, text) ->
                assertThat(text.replace("&quot;", "\"").replace("&#39;", "'"))
                    .as(name)
                    .containsSubsequence(
                        "FAILED",
                        "shop: " + PAY,
                        LOAD,
                        "65 requests, 15 failed (23%), 95% of the others within 1 ms",
                        "failed requests",
                        "100%",
                        "1%",
                        "p95 of all requests",
                        "1 ms",
                        "0.5 ms",
                        SLOW,
                        SEE_THE_LOG,
                        "run again with the JVM and database probes")
                    .containsOnlyOnce(PAY));
  }

  @Test
  void suggestsACapacitySearchAfterAPass() {
    assertThat(next(passed())).singleElement().asString().contains("orca find");
  }

  @Test
  void suggestsThresholdsIfThePlanHasNone() {
    assertThat(next(passed().thresholds(List.of())))
        .singleElement()
        .asString()
        .startsWith("Add thresholds");
  }

  @Test
  void leavesALongWarningOutOfTheHeadline() {
    String name = "a long name ".repeat(8);
    RunReportDataBuilder warned = passed().faults(List.of(new Fault.NoSteps(name)));

    assertThat(headline(warned)).startsWith("shop: ").endsWith(" passed, with a warning");
    assertThat(part(warned, "Warning"))
        .containsExactly("scenario \"" + name + "\" recorded no step");
  }

  @Test
  void asksForADecisionOnAWarning() {
    RunReportDataBuilder warned = passed().faults(List.of(payFailed(Optional.empty())));

    assertThat(headline(warned)).isEqualTo("shop, with a warning: " + PAY);
    assertThat(part(warned, "Warning")).isEmpty();
    assertThat(part(warned, "Why")).isEmpty();
    assertThat(next(warned))
        .containsExactly("Decide whether you can accept what the warning says.");
  }

  @Test
  void givesAProblemOfTheDronesAsTheCauseUnlessAThresholdFailed() {
    String lag = "d1 ran out of memory 3 times";
    List<Fault> faults = List.of(new Fault.DroneShortage("d1", Fault.Resource.MEMORY, 3));
    RunReportDataBuilder withoutData =
        failed().thresholds(List.of(threshold("p95 < 1 ms", State.NO_DATA))).faults(faults);
    RunReportDataBuilder broken = failed("errorRate < 1%").faults(faults);

    assertThat(headline(withoutData)).isEqualTo("shop: " + lag);
    assertThat(part(withoutData, "Warning")).isEmpty();
    assertThat(headline(broken)).isEqualTo("shop: a threshold failed");
    assertThat(part(broken, "Why")).isEmpty();
    assertThat(part(broken, "Warning")).containsExactly(lag);
  }

  @Test
  void givesTheFirstCauseInTheHeadlineAndTheOthersUnderAlso() {
    assertThat(headline(failingAndSlow())).isEqualTo("shop: " + PAY);
    assertThat(part(failingAndSlow(), "Also")).containsExactly(SLOW);
  }

  @Test
  void limitsOnlyTheReasonsThatAreNotInTheTable() {
    String[] rules =
        IntStream.rangeClosed(1, 6).mapToObj(i -> "p9" + i + " < 1 ms").toArray(String[]::new);
    List<Fault> faults =
        Stream.<Fault>concat(
                Stream.of(rules)
                    .map(rule -> new Fault.ThresholdNotPassed(threshold(rule, State.FAILED))),
                Stream.of("a", "b", "c", "d", "e", "f", "g").map(Fault.RunFailed::new))
            .toList();

    assertThat(part(failed(rules).faults(faults), "Also"))
        .containsExactly("a", "b", "c", "d", "e", "and 2 more in result.json");
  }

  @Test
  void pointsToTheLogIfTheServiceAnsweredWithErrors() {
    RunReportDataBuilder failing =
        failed("errorRate < 1%", "throughput > 100/s")
            .measured(run(scenario("buy", pay(500))))
            .errors(errors(500));

    assertThat(next(failing)).containsExactly(SEE_THE_LOG);
  }

  @Test
  void doesNotPointToTheLogIfTheServiceReportedSuccess() {
    RunReportDataBuilder failing =
        failed("errorRate < 1%").measured(run(scenario("buy", pay(200)))).errors(errors(200));

    assertThat(next(failing))
        .containsExactly(
            "The server reported success, so start with what the error says about its answer.");
  }

  @Test
  void suspectsACrashIfTheServiceAnsweredAtFirst() {
    assertThat(next(failingAndSlow().errors(errors(0)))).anyMatch(each -> each.contains("a crash"));
  }

  @Test
  void pointsToTheAddressIfNothingAnswered() {
    RunReportDataBuilder refused =
        failed("errorRate < 1%").measured(run(scenario("buy", pay(0)))).errors(errors(0));

    assertThat(next(refused))
        .containsExactly("Check the address in the test, and that its server is running.");
  }

  @Test
  void suggestsProbesTooIfEveryRequestTimedOut() {
    Stats hanging = StatsData.builder(Stats.Kind.REQUEST, "pay").failed(15).timeouts(15).build();

    assertThat(next(failed("errorRate < 1%").measured(run(scenario("buy", hanging)))))
        .satisfiesExactly(
            first -> assertThat(first).startsWith("Check the address"),
            second -> assertThat(second).contains("the JVM and database probes"));
  }

  @Test
  void suggestsProbesForASlowRunWithoutTheirData() {
    List<ProbeResult> silent = List.of(new ProbeResult("JvmProbe", false));

    assertThat(next(failed("p95 < 1 ms")))
        .singleElement()
        .asString()
        .contains("the JVM and database probes");
    assertThat(next(failed("p95 < 1 ms").probes(silent))).isEqualTo(next(failed("p95 < 1 ms")));
  }

  @Test
  void pointsToWhatTheProbesSawInASlowRun() {
    RunReportDataBuilder probed =
        failed("p95 < 1 ms").probes(List.of(new ProbeResult("JvmProbe", true)));
    assertThat(next(probed)).singleElement().asString().startsWith("Compare the report's charts");

    Optional<String> none = Optional.empty();
    Profile.Place place = new Profile.Place("Mail.send", none, "sleeping", none, none, 40, 30);
    probed.profiles(
        List.of(new ProfileData("shop", 2, 1, 0, Duration.ZERO, List.of(place), List.of())));
    assertThat(next(probed)).singleElement().asString().contains("places with the most threads");

    probed.findings(
        List.of(
            FindingData.builder("Mail.send held a lock\nwhile p95 was above 1 s", METRIC, 1)
                .build()));
    assertThat(part(probed, "Cause")).containsExactly("Mail.send held a lock");
    assertThat(new Answer(probed.build()).evidence()).containsExactly("while p95 was above 1 s");
    assertThat(next(probed)).singleElement().asString().startsWith("Start with the cause");
  }

  @Test
  void doesNotBlameTheServiceForAnInvalidRun() {
    RunReportDataBuilder invalid = failed("p95 < 1 ms").verdict(Verdict.INVALID);

    assertThat(headline(invalid)).endsWith("the service cannot be judged");
    assertThat(next(invalid))
        .singleElement()
        .asString()
        .startsWith("Do not rely on these figures.");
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

    assertThat(part(failingAndSlow(), "Load")).containsExactly(LOAD);
    assertThat(
            List.of(
                passed().verdict(Verdict.INTERRUPTED).validity(Validity.PARTIAL),
                passed().iterationTotals(unreached)))
        .allSatisfy(run -> assertThat(part(run, "Load")).containsExactly(LOAD, ENDED_EARLY));
    assertThat(
            part(
                failed("errorRate < 1%").faults(List.of(aborted)).validity(Validity.PARTIAL),
                "Load"))
        .containsExactly(LOAD, ENDED_EARLY + ", because a threshold failed");
  }

  @Test
  void namesNoLoadIfNoneWasGenerated() {
    assertThat(parts(SampleReports.neverBegan()))
        .map(Answer.Part::label)
        .containsExactly("Target", "Why");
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
  void endsTheTextOnATerminal() {
    RunReport report = failingAndSlow().build();

    assertThat(onTerminal(report))
        .containsOnlyOnce("FAILED  shop")
        .endsWith(TextSummary.of(report).truncate(true).brief());
  }

  @Test
  void fitsOnOneScreenWithTheTable() {
    List<String> lines =
        TextSummary.of(failingAndSlow().warmUp(run(scenario("buy", request("home", 1)))).build())
            .truncate(true)
            .outcomeLast(true)
            .repeatCommand("orca run Shop.java --seed 42")
            .files(List.of(Path.of("out/result.json"), Path.of("out/report.html")))
            .text()
            .lines()
            .toList();

    assertThat(lines.subList(Math.max(0, lines.size() - 40), lines.size()))
        .containsSubsequence(
            "requests, with the times of those that succeeded", "FAILED  shop: " + PAY)
        .anyMatch(line -> line.contains("p95 of all requests"))
        .allMatch(line -> line.length() <= 100);
  }

  private Map<String, String> outputs(RunReport report) throws IOException {
    new JUnitXml(folder).ended(report);
    return Map.of(
        "text", TextSummary.of(report).text(),
        "summary.md", SummaryMarkdown.text(report),
        "junit.xml", Files.readString(folder.resolve("junit.xml")),
        "report.html", ReportPage.of(report).html());
  }

  private static String onTerminal(RunReport report) {
    return TextSummary.of(report).truncate(true).outcomeLast(true).text();
  }

  private static String headline(RunReportDataBuilder report) {
    return new Answer(report.build()).headline();
  }

  private static List<String> next(RunReportDataBuilder report) {
    return part(report, "Next");
  }

  private static List<String> part(RunReportDataBuilder report, String label) {
    return parts(report.build())
        .filter(part -> part.label().equals(label))
        .flatMap(part -> part.texts().stream())
        .toList();
  }

  private static Stream<Answer.Part> parts(RunReport report) {
    Answer answer = new Answer(report);
    return Stream.concat(answer.facts().stream(), answer.conclusions().stream());
  }

  private static RunReportDataBuilder passed() {
    RunReport sample = SampleReports.passed();
    return RunReportData.toBuilder(sample)
        .info(
            RunInfoData.toBuilder(sample.info())
                .load(List.of(LOAD))
                .targets(List.of())
                .planned(Duration.ofMinutes(11))
                .build())
        .thresholds(List.of(threshold("p95 < 500 ms", State.PASSED)))
        .faults(List.of());
  }

  private static RunReportDataBuilder failed(String... rules) {
    return passed()
        .verdict(Verdict.FAILED)
        .thresholds(Stream.of(rules).map(rule -> threshold(rule, State.FAILED)).toList());
  }

  /** Returns a run with six requests and two failed thresholds. */
  private static RunReportDataBuilder failingAndSlow() {
    List<ThresholdResult> thresholds =
        List.of(
            failedBy("errorRate < 1%", payFailed(Optional.of(Duration.ofSeconds(1)))),
            failedBy("p95 < 0.5 ms", new Fault.TooSlow(Duration.ofMillis(1))));
    return failed("errorRate < 1%", "p95 < 0.5 ms")
        .measured(
            run(
                scenario("browse", request("home", 1), request("search", 1), request("item", 1)),
                scenario("buy", request("login", 1), request("cart", 1), pay(500))))
        .errors(errors(500))
        .faults(thresholds.stream().<Fault>map(Fault.ThresholdNotPassed::new).toList());
  }

  private static ThresholdResult failedBy(String rule, Fault cause) {
    return ThresholdResultData.toBuilder(threshold(rule, State.FAILED))
        .faults(List.of(cause))
        .build();
  }

  private static Fault payFailed(Optional<Duration> since) {
    Fault.Cause cause = new Fault.Cause(OptionalInt.of(500), "", OptionalLong.of(15));
    return new Fault.StepFailed(
        new Fault.Place("buy", "pay", false), 15, 15, Optional.of(cause), since);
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
    return List.of(new ErrorGroupData(key, 15, 1, 9, List.of("no payment"), ""));
  }

  private static ThresholdResult threshold(String rule, State state) {
    return ThresholdResultData.builder(Threshold.parse(rule), Origin.PLAN, state)
        .observed(OptionalDouble.of(1))
        .build();
  }
}
