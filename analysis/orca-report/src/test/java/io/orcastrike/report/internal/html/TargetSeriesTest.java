package io.orcastrike.report.internal.html;

import static io.orcastrike.report.internal.html.Pages.inOrder;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.report.TextSummary;
import io.orcastrike.report.internal.chart.Lanes;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.result.TargetSeries;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TargetSeriesTest {
  private static final RunReport REPORT = ProbedRun.of(List.of());

  @Test
  void putsFindingsFirstAndLeavesOutZeros() {
    assertThat(Lanes.of(REPORT).all())
        .extracting(Lanes.Lane::title, Lanes.Lane::peak)
        .containsExactly(
            tuple("threads waiting for a connection from <main>", "38"),
            tuple("paused for garbage collection", "4%"),
            tuple("process CPU", "49.5%"),
            tuple("heap used", "280 MiB"));
  }

  @Test
  void unfoldsOnlyOnceWhatTwoProbesMeasure() {
    Lanes lanes =
        Lanes.of(
            List.of(
                ProbedRun.series("jfr", Kind.SHARE, "CPU of the machine", 3, _ -> 0.9),
                ProbedRun.series("system", Kind.SHARE, "CPU of the machine", 3, _ -> 0.8),
                ProbedRun.series("heap", Kind.BYTES, "heap used", 3, _ -> 9)),
            List.of(),
            List.of());

    assertThat(lanes.all().subList(0, lanes.open()))
        .extracting(Lanes.Lane::title)
        .containsExactly("CPU of the machine", "heap used");
  }

  @Test
  void leavesAGapWhereNothingWasMeasured() {
    TargetSeries whole = ProbedRun.series("n", Kind.NUMBER, "", 3, second -> second - 1);
    TargetSeries gap =
        new TargetSeries(
            whole.metric(), List.of(whole.points().getFirst(), whole.points().getLast()));
    Lanes lanes = Lanes.of(List.of(gap), List.of(), List.of());

    assertThat(lanes.values(lanes.all().getFirst())).containsExactly(-1, Double.NaN, 1);
  }

  @Test
  void boundsTheValuesOfManySeries() {
    List<TargetSeries> many =
        IntStream.range(0, 450)
            .mapToObj(i -> ProbedRun.series("n" + i, Kind.RATE, "", 300, _ -> 1))
            .toList();
    Lanes lanes = Lanes.of(many, List.of(), List.of());

    assertThat(lanes.cells() * lanes.all().size()).isLessThanOrEqualTo(30_000);
    assertThat(lanes.omitted()).isEqualTo(50);
  }

  @Test
  void keepsABoundedHistoryOfALiveRun() {
    TargetSeries whole = ProbedRun.series("n", Kind.NUMBER, "", 5_000, second -> second);
    LiveTargetHistory history = new LiveTargetHistory();
    for (int end = 60; end <= 5_000; end += 10) {
      history.add(List.of(new TargetSeries(whole.metric(), whole.points().subList(end - 60, end))));
    }
    List<TargetSeries.Point> points = history.series().getFirst().points();

    assertThat(points).hasSizeBetween(200, 600);
    int end = 0;
    for (TargetSeries.Point point : points) {
      assertThat(point.fromSecond()).isEqualTo(end);
      end = point.toSecond();
      assertThat(point.mean()).isCloseTo((point.fromSecond() + end - 1) / 2.0, within(1e-6));
    }
    assertThat(end).isEqualTo(5_000);
  }

  @Test
  void linksAFindingToItsLane() {
    assertThat(ReportPage.of(REPORT).html())
        .satisfies(
            inOrder(
                "from &lt;main&gt; <a href=\"#chart-lane-4\">", "<figure id=\"chart-lane-4\">"));
  }

  @Test
  void givesTheFindingAsTheCause() {
    assertThat(SummaryMarkdown.text(REPORT))
        .containsSubsequence("**Cause:**", "a connection from &lt;main>");

    assertThat(TextSummary.of(REPORT).text())
        .containsSubsequence("Cause    ", "38 threads were waiting for a connection");
  }
}
