package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.LoadUnit;
import io.orcastrike.report.internal.answer.RunAnswer;
import io.orcastrike.report.internal.answer.StyledAnswer;
import io.orcastrike.report.internal.capacity.Capacities;
import io.orcastrike.report.internal.capacity.CapacitySearch;
import io.orcastrike.report.internal.capacity.DecidingRuns;
import io.orcastrike.report.internal.capacity.TrialDataBuilder;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Interval;
import io.orcastrike.result.Launch;
import io.orcastrike.result.Load;
import io.orcastrike.result.LockedFile;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RatesData;
import io.orcastrike.result.internal.RatesDataBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.RunReportDataBuilder;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.testkit.SampleReports;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

@Tag("slow")
class ReportPageTest {
  private static final RunReport REPORT = MadeUpRun.of(60);

  @Test
  void doesNotCallLoadAsPlannedAfterDroneWasLost() throws Exception {
    assertThat(REPORT.hasAllData()).as("its data arrived later").isTrue();
    assertThat(first(body(REPORT), "verdict").getTextContent()).contains("TrustRough.");
  }

  @Test
  void shadesAndLabelsTheWarmUp() throws Exception {
    RatesData rates =
        RatesDataBuilder.builder().warmUpEnd(Optional.of(Duration.ofSeconds(10))).build();
    RunReport report = RunReportData.toBuilder(REPORT).rates(rates).build();

    assertThat(data(report).path("marks").get(0))
        .hasToString("{\"at\":0,\"to\":10,\"ink\":\"grey\",\"label\":\"warm-up\"}");
    assertThat(first(body(report), "chart-latency").getTextContent()).contains("warm-up");
    assertThat(first(body(REPORT), "chart-latency").getTextContent()).doesNotContain("warm-up");
  }

  @Test
  void listsAllLimitsWithTheFailedFirstAndTheirExplanations() throws Exception {
    List<ThresholdResult> limits = new ArrayList<>(REPORT.thresholds().reversed());
    limits.add(
        ThresholdResultData.builder(
                Threshold.parse("dropped <= 2%"),
                ThresholdResult.Origin.DEFAULT,
                ThresholdResult.State.PASSED)
            .observed(0)
            .build());

    Element section =
        first(body(RunReportData.toBuilder(REPORT).thresholds(limits).build()), "thresholds");

    assertThat(section.getElementsByTagName("tr").item(1).getTextContent()).startsWith("✗p99");
    assertThat(section.getTextContent())
        .contains("✓failed requests1.1%5%", "no measurements for this threshold's metric");
    assertThat(section.getElementsByTagName("details").item(0).getTextContent())
        .contains("1 default threshold passed", "dropped arrivals", "2% by default");
  }

  @Test
  void foldsTheDronesAwayWhileAllIsWell() throws Exception {
    assertThat(shownSections(SampleReports.passed())).doesNotContain("drones");
    assertThat(first(body(SampleReports.passed()), "drones").getTextContent())
        .contains("sent the requests");
    assertThat(shownSections(REPORT)).contains("drones");
  }

  @Test
  void marksTheStartOfALateWorkload() throws Exception {
    RatesData rates = RatesDataBuilder.builder().workloadStarts(Map.of("load", 20.1)).build();

    assertThat(
            body(RunReportData.toBuilder(REPORT).rates(rates).build())
                .getDocumentElement()
                .getTextContent())
        .contains("00:20 workload load started");
  }

  @Test
  void startsWithTheWholeAnswer() throws Exception {
    StyledAnswer answer = RunAnswer.of(REPORT);

    assertThat(body(REPORT).getElementsByTagName("section").item(0).getTextContent().strip())
        .startsWith(answer.outcome() + " " + answer.headline())
        .contains(answer.tested())
        .contains(answer.trust(), answer.next().getLast().text());
    assertThat(first(body(REPORT), "spent").getTextContent())
        .contains("ms on average", "of it browse 0");
  }

  @Test
  void showsTheRequestsTheEvidenceAndTheChartsAndFoldsTheRest() throws Exception {
    assertThat(shownSections(SampleReports.passed())).containsExactly("steps", "charts");
    assertThat(shownSections(wellGenerated(ProfiledRun.of()).build()))
        .containsExactly("steps", "findings", "target", "charts");
    assertThat(shownSections(failing("errorRate < 1%")))
        .containsExactly("steps", "errors", "charts");
  }

  @Test
  void foldsTheFiguresOfAnInvalidRunBelowACaution() throws Exception {
    RunReport invalid = RunReportData.toBuilder(REPORT).verdict(Verdict.INVALID).build();

    assertThat(shownSections(invalid)).containsExactly("drones");
    assertThat(first(body(invalid), "more").getTextContent()).startsWith("This run is invalid.");
  }

  @Test
  void marksTheRequestsThatBrokeALimit() {
    String table =
        between(
            ReportPage.of(failing("p95(step browse 1) < 1 ms")).html(),
            "id=\"steps-table\"",
            "</table>");

    assertThat(table).containsOnlyOnce("class=\"bad\"");
    assertThat(between(table, "class=\"bad\"", "</tr>")).contains(">browse 1<");
  }

  @Test
  void drawsNoEmptyChartOfErrors() {
    List<Interval> healthy = REPORT.timeline().subList(1, 9);

    assertThat(ReportPage.of(RunReportData.toBuilder(REPORT).timeline(healthy).build()).html())
        .contains("id=\"chart-latency\"")
        .doesNotContain("id=\"chart-errors\"");
    assertThat(ReportPage.of(REPORT).html()).contains("id=\"chart-errors\"");
  }

  private static RunReport failing(String rule) {
    ThresholdResult limit =
        ThresholdResultData.builder(
                Threshold.parse(rule), ThresholdResult.Origin.PLAN, ThresholdResult.State.FAILED)
            .observed(90)
            .build();
    return wellGenerated(REPORT)
        .thresholds(List.of(limit))
        .faults(List.of(new Fault.ThresholdNotPassed(limit)))
        .build();
  }

  private static RunReportDataBuilder wellGenerated(RunReport report) {
    return RunReportData.toBuilder(report)
        .validity(Validity.AS_PLANNED)
        .drones(report.drones().subList(0, 1));
  }

  /** Returns the ids of the sections between the first screen and the folded ones. */
  private static List<String> shownSections(RunReport report) throws Exception {
    NodeList parts = body(report).getDocumentElement().getChildNodes();
    return IntStream.range(0, parts.getLength())
        .mapToObj(i -> (Element) parts.item(i))
        .filter(part -> part.getTagName().equals("section"))
        .map(part -> part.getAttribute("id"))
        .toList();
  }

  @Test
  void linksToEverySection() throws Exception {
    Document body = body(REPORT);
    NodeList links = ((Element) body.getElementsByTagName("nav").item(0)).getElementsByTagName("a");
    List<String> ids =
        IntStream.range(0, links.getLength())
            .mapToObj(i -> ((Element) links.item(i)).getAttribute("href").substring(1))
            .toList();

    assertThat(ids)
        .containsSubsequence("top", "steps", "charts", "errors", "thresholds", "warnings", "again");
    assertThat(ids.subList(1, ids.size()))
        .allSatisfy(id -> assertThat(first(body, id).getTagName()).isEqualTo("section"));
  }

  @Test
  void doesNotListTrafficAsACustomMetric() throws Exception {
    RunReport report =
        RunReportData.toBuilder(REPORT).counters(Map.of("http requests", 1_260L)).build();

    assertThat(body(report).getDocumentElement().getTextContent()).doesNotContain("http requests");
  }

  @Test
  void namesTheTestInTheCommandThatRepeatsTheRun() throws Exception {
    RunReport report =
        RunReportData.toBuilder(REPORT)
            .info(
                RunInfoData.toBuilder(REPORT.info())
                    .test("my tests/Shop.java")
                    .launch(
                        new Launch(
                            Launch.Tool.COMMAND_LINE, "orca run 'my tests/Shop.java'", "", "", ""))
                    .lock(List.of(new LockedFile("Shop.java", "0".repeat(64))))
                    .build())
            .build();

    assertThat(first(body(report), "again").getTextContent())
        .contains("orca run 'my tests/Shop.java'")
        .doesNotContain("TEST");
  }

  @Test
  void showsExactFiguresInTable() throws Exception {
    Element row = (Element) first(body(REPORT), "steps-table").getElementsByTagName("tr").item(2);
    NodeList cells = row.getElementsByTagName("td");
    Distribution times = REPORT.measured().scenario("browse").timesMicros();
    assertThat(cells.item(0).getTextContent()).isEqualTo("browse");

    assertThat(cells.item(5).getTextContent())
        .isEqualTo(Formats.millis(times.mean().orElseThrow()));
    assertThat(cells.item(6).getTextContent())
        .isEqualTo(Formats.millis(times.percentile(50).orElseThrow()));
    assertThat(cells.item(9).getTextContent())
        .isEqualTo(Formats.millis(times.percentile(99).orElseThrow()));
    assertThat(cells.item(11).getTextContent())
        .isEqualTo(Formats.millis(times.max().orElseThrow()));
  }

  @Test
  void isWellFormedWithHostileNames() throws Exception {
    RunReport report = MadeUpRun.of(30, Hostile.NAMES, 1, 5, 1);
    Document body = body(report);
    assertThat(body.getElementsByTagName("script").getLength()).isZero();
    assertThat(body.getElementsByTagName("img").getLength()).isZero();
    assertThat(body.getDocumentElement().getTextContent())
        .contains(Hostile.NAMES.get(0))
        .contains("nul␀l, esc␛[31m, half \ufffd");
    JsonNode data = data(report);
    assertThat(json(report)).doesNotContain("<").doesNotContain(">").matches("\\p{ASCII}*");
    assertThat(data.path("rows"))
        .extracting(row -> row.path("scenario").asText())
        .contains("__proto__", Hostile.NAMES.get(1), "constructor");
  }

  @Test
  void hasNoExternalReferences() {
    String html = ReportPage.of(REPORT).html();
    String own = html.substring(html.indexOf("<body>"), html.indexOf("<script>"));
    assertThat(own)
        .doesNotContain(" style=")
        .doesNotContain(" src=")
        .doesNotContainPattern(" href=\"[^#]");
    assertThat(html).doesNotContain("@import").doesNotContain("url(");
    assertThat(Pattern.compile("https?://[^\\s\"]+").matcher(own).results().map(r -> r.group()))
        .containsOnly("http://www.w3.org/2000/svg");
  }

  @Test
  void allowsOnlyItsOwnScript() {
    String html = ReportPage.of(REPORT).html();
    String script = between(html, "<script>", "</script>");
    assertThat(html).contains("script-src " + escaped(PageFiles.hash(script)));
    assertThat(html)
        .contains("style-src " + escaped(PageFiles.hash(between(html, "<style>", "</style>"))));
    assertThat(script)
        .contains("Permission is hereby granted")
        .doesNotContainIgnoringCase("</script");
    assertThat(script).doesNotContain("innerHTML").doesNotContain("eval(");
  }

  @Test
  void staysSmallForLongRun() {
    assertThat(kilobytes(REPORT)).isLessThan(320);
    assertThat(kilobytes(MadeUpRun.of(3_600))).isLessThan(480);
    assertThat(kilobytes(MadeUpRun.of(86_400))).isLessThan(480);
  }

  @Tag("machine")
  @Test
  void staysBelowSizeLimitWithManySteps() {
    List<String> names = IntStream.range(0, 50).mapToObj(i -> "scenario " + i).toList();
    assertThat(kilobytes(MadeUpRun.of(7_200, names, 3, 8, 1))).isLessThan(1_200);
  }

  @Test
  void rendersRunThatNeverStarted() throws Exception {
    assertThat(body(SampleReports.neverBegan()).getDocumentElement().getTextContent())
        .contains("NO QUORUM")
        .contains("0 of 3 drones joined")
        .contains("No load")
        .doesNotContain("Thresholds", "Over time", "Requests", "Drones");
  }

  @Test
  void showsLoadDespiteInternalError() throws Exception {
    RunReport broken =
        RunReportData.toBuilder(SampleReports.passed())
            .verdict(Verdict.INTERNAL_ERROR)
            .faults(List.of(new Fault.RunFailed("a bug")))
            .build();
    assertThat(body(broken).getDocumentElement().getTextContent())
        .contains("a bug")
        .doesNotContain("No load");
  }

  @Test
  void showsASearchInPlaceOfTheAnswerOfItsTrial() {
    Capacity.Trial trial =
        TrialDataBuilder.builder()
            .load(800)
            .offered(Load.NONE.with(800, 0))
            .outcome(Capacity.Outcome.INVALID)
            .reasons(List.of("<lost>"))
            .runId("run")
            .build();
    CapacitySearch search =
        new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, 800, 1, 900, 0.2, 1, 9);
    String html =
        ReportPage.of(REPORT)
            .capacity(
                Capacities.result(search, search.conclude(List.of(), List.of(trial))),
                DecidingRuns.NONE.plus(trial, REPORT))
            .html();

    assertThat(html).containsOnlyOnce("id=\"verdict\"");
    assertThat(between(html, "<header", "</header>")).contains("UNFINISHED", "&lt;lost&gt;");
    assertThat(ReportPage.of(REPORT).html()).doesNotContain("id=\"capacity\"");
  }

  @Test
  void showsResultWithoutTimeSeriesAsOneBlock() throws Exception {
    assertThat(SampleReports.neverBegan().measured().points()).isEmpty();
    JsonNode grid = data(SampleReports.neverBegan()).path("grid");
    assertThat(grid.path("from")).isEmpty();
    RunReport old = withoutCourses(REPORT);
    assertThat(data(old).path("grid").toString()).isEqualTo("{\"from\":[0],\"to\":[61]}");
    assertThat(data(old).path("series")).hasSameSizeAs(data(old).path("rows"));
  }

  private static RunReport withoutCourses(RunReport report) {
    return RunReportData.toBuilder(report)
        .measured(StatsData.toBuilder(report.measured()).points(List.of()).build())
        .build();
  }

  private static Document body(RunReport report) throws Exception {
    String html = ReportPage.of(report).html();
    String main =
        "<main>"
            + between(html, "<main>", "</main>").replaceAll("(<input[^>]*)>", "$1/>")
            + "</main>";
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new InputSource(new StringReader(main)));
  }

  private static Element first(Document body, String id) {
    NodeList elements = body.getElementsByTagName("*");
    for (int i = 0; i < elements.getLength(); i++) {
      if (elements.item(i) instanceof Element element && element.getAttribute("id").equals(id)) {
        return element;
      }
    }
    throw new AssertionError("there is no element " + id);
  }

  private static JsonNode data(RunReport report) throws Exception {
    return new ObjectMapper().readTree(json(report));
  }

  private static String json(RunReport report) {
    return between(
        ReportPage.of(report).html(),
        "<script type=\"application/json\" id=\"orca-data\">",
        "</script>");
  }

  private static String between(String text, String begin, String end) {
    Matcher found =
        Pattern.compile(Pattern.quote(begin) + "(.*?)" + Pattern.quote(end), Pattern.DOTALL)
            .matcher(text);
    assertThat(found.find()).as(begin).isTrue();
    return found.group(1);
  }

  private static String escaped(String attribute) {
    return attribute.replace("'", "&#39;");
  }

  private static int kilobytes(RunReport report) {
    return ReportPage.of(report).html().getBytes(StandardCharsets.UTF_8).length / 1_000;
  }
}
