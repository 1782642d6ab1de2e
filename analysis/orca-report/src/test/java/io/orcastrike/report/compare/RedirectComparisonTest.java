package io.orcastrike.report.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.Baseline;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.answer.ComparisonAnswer;
import io.orcastrike.report.internal.html.ReportPage;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RedirectResult;
import io.orcastrike.result.RedirectResult.Destination;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.RunReportData;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedirectComparisonTest {
  private static final long CALLS = 6_000;

  private static Destination to(String path, long count) {
    return new Destination(path, count, 0);
  }

  private static RunReport run(int day, double slower, Destination... paths) {
    return redirected(new SimulatedRun(day).day(day).slower(slower), paths);
  }

  private static RunReport redirected(SimulatedRun simulated, Destination... paths) {
    RunReport run = simulated.steps(1).report();
    long count = Stream.of(paths).mapToLong(Destination::count).sum();
    Stats request = run.measured().requests().getFirst();
    RedirectResult result =
        new RedirectResult("browse", request.name(), request.succeeded(), count, List.of(paths));
    return count == 0 ? run : RunReportData.toBuilder(run).redirects(List.of(result)).build();
  }

  private static Comparison compare(RunReport before, RunReport after) {
    return RunComparer.runs(before, after, CompareSettings.DEFAULT);
  }

  private static String headline(RunReport before, RunReport after) {
    return new ComparisonAnswer(before, after, Deliveries.NONE, compare(before, after))
        .answer()
        .headline();
  }

  @Test
  void cannotCompareIfOnlyOneRunWasOftenRedirected() {
    RunReport direct = run(1, 1);
    RunReport expired = run(2, 0.3, to("/login", CALLS / 5));

    assertThat(compare(direct, expired).outcome()).isEqualTo(Outcome.NOT_COMPARABLE);
    assertThat(headline(direct, expired))
        .endsWith("is now redirected to /login (1,200 of 6,000 successful calls)");
    assertThat(headline(expired, run(3, 0.3)))
        .endsWith("is no longer redirected to /login (before: 1,200 of 6,000 successful calls)");
    assertThat(compare(direct, run(2, 0.3, to("/login", CALLS / 5 - 1))).outcome())
        .isEqualTo(Outcome.BETTER);
  }

  @Test
  void ignoresAStrayRedirectOfTheEarlierRun() {
    assertThat(compare(run(1, 1, to("/login", 1)), run(2, 0.3, to("/login", CALLS))).outcome())
        .isEqualTo(Outcome.NOT_COMPARABLE);
  }

  @Test
  void worseRunStaysWorse() {
    assertThat(compare(run(1, 1), run(2, 3, to("/login", CALLS))).outcome())
        .isEqualTo(Outcome.WORSE);
  }

  @Test
  void ignoresTooFewCalls() {
    RunReport brief = redirected(new SimulatedRun(1).lasting(20, 10).rate(1));
    RunReport nine = redirected(new SimulatedRun(2).lasting(20, 10).rate(1), to("/login", 9));

    assertThat(compare(brief, nine).doubts()).isEmpty();
    assertThat(compare(brief, run(2, 1, to("/sale", CALLS / 5))).doubts()).isEmpty();
  }

  @Test
  void isNotBetterIfRequestsEndElsewhere() {
    RunReport before = run(1, 1, to("/thanks", CALLS - 1), to("/login", 1));
    RunReport after = run(2, 0.3, to("/thanks", 4_000), to("/login", 2_000));
    Comparison comparison = compare(before, after);

    assertThat(comparison.outcome()).isEqualTo(Outcome.NOISE);
    assertThat(comparison.warnings())
        .singleElement()
        .asString()
        .endsWith("now ends at /login (2,000 of 6,000 successful calls; before: 1)");
    assertThat(headline(before, after)).endsWith("requests end at other pages than before");
  }

  @Test
  void isNotBetterIfALikelyPathTakesOver() {
    RunReport before = run(1, 1, to("/thanks", 3_600), to("/login", 2_400));

    assertThat(compare(before, run(2, 0.3, to("/login", CALLS))).outcome())
        .isEqualTo(Outcome.NOISE);
  }

  @Test
  void isNotBetterOneBuildLaterEither() {
    List<RunReport> history = new ArrayList<>();
    for (int day = 1; day < 12; day++) {
      history.add(run(day, 1, to("/thanks", CALLS)));
    }
    history.add(run(12, 0.3, to("/login", CALLS)));
    RunReport next = run(13, 0.3, to("/login", CALLS));
    Set<String> accepted = Set.of(history.getLast().info().runId());

    Comparison comparison = RunComparer.history(history, Set.of(), next, CompareSettings.DEFAULT);

    assertThat(comparison.outcome()).isEqualTo(Outcome.NOISE);
    assertThat(comparison.warnings()).singleElement().asString().contains("now ends at /login");
    assertThat(
            new ComparisonAnswer(history.getLast(), next, Deliveries.NONE, comparison)
                .answer()
                .headline())
        .endsWith("requests end at other pages than before");
    assertThat(RunComparer.history(history, accepted, next, CompareSettings.DEFAULT).outcome())
        .isEqualTo(Outcome.BETTER);
  }

  @Test
  void ignoresTheChanceVariationOfTwoLikelyPathsInShortRuns() {
    RunReport before =
        redirected(new SimulatedRun(1).lasting(40, 10).rate(1), to("/a", 19), to("/b", 11));
    RunReport after =
        redirected(new SimulatedRun(2).lasting(40, 10).rate(1), to("/b", 19), to("/a", 11));

    assertThat(compare(before, after).warnings()).noneMatch(each -> each.contains("now ends at"));
  }

  @Test
  void isBetterIfTwoLikelyPathsTakeTurns() {
    Comparison comparison =
        compare(
            run(1, 1, to("/a", 3_050), to("/b", 2_950)),
            run(2, 0.3, to("/b", 3_050), to("/a", 2_950)));

    assertThat(comparison.outcome()).isEqualTo(Outcome.BETTER);
    assertThat(comparison.warnings()).isEmpty();
  }

  @Test
  void baselineRejectsNewRedirectsUntilTheyAreAccepted(@TempDir Path folder) {
    Baseline baseline = Baseline.in(folder);
    Destination moved = to("/moved", CALLS);
    baseline.check(run(1, 1));

    assertThat(baseline.check(run(2, 1, moved)).exitCode()).isEqualTo(98);
    assertThat(baseline.check(run(3, 1, moved)).exitCode()).isEqualTo(98);
    assertThat(baseline.accepting().check(run(4, 1, moved)).exitCode()).isZero();
    assertThat(baseline.check(run(5, 1, moved)).exitCode()).isZero();
  }

  @Test
  void reportsShowHarmlessPaths() {
    RunReport report = run(1, 1, to("/login<blink>\033[2J", 4_321));
    String html = ReportPage.of(report).html();

    assertThat(List.of(TextSummary.of(report).text(), html))
        .allSatisfy(text -> assertThat(text).contains("/login", "4,321").doesNotContain("\033[2J"));
    assertThat(html).doesNotContain("<blink>");
  }
}
