package io.orcastrike.report.internal.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.html.MadeUpRun;
import io.orcastrike.report.internal.chart.PackedTimeSeries.Piece;
import io.orcastrike.report.internal.format.StepSummary;
import io.orcastrike.result.RunReport;
import java.util.List;
import org.junit.jupiter.api.Test;

class PackedTimeSeriesTest {
  private static final RunReport REPORT = MadeUpRun.of(60);
  private static final List<StepSummary> ROWS = StepSummary.of(REPORT.series(), REPORT.rates());

  @Test
  void keepsBlocksOfShortRun() {
    PackedTimeSeries timeSeries = PackedTimeSeries.of(REPORT, ROWS);
    assertThat(timeSeries.grid())
        .hasSize(60)
        .startsWith(new Piece(0, 1))
        .endsWith(new Piece(59, 60));
    assertThat(timeSeries.series()).hasSameSizeAs(REPORT.timeSeries());
  }

  @Test
  void mergesAdjacentBlocksToFit() {
    int max = 10_000;
    PackedTimeSeries timeSeries = PackedTimeSeries.of(REPORT.timeSeries(), ROWS, max);
    assertThat(timeSeries.series().stream().mapToInt(series -> series.blocks().length()).sum())
        .isBetween(max / 4, max);
    List<Piece> grid = timeSeries.grid();
    assertThat(grid).hasSizeLessThan(60);
    for (int i = 1; i < grid.size(); i++) {
      assertThat(grid.get(i).fromSecond()).isEqualTo(grid.get(i - 1).toSecond());
    }
    assertThat(grid.get(0).fromSecond()).isZero();
    assertThat(grid.get(grid.size() - 1).toSecond()).isEqualTo(60);
  }

  @Test
  void coversWholeRunAtAnySizeLimit() {
    PackedTimeSeries timeSeries = PackedTimeSeries.of(REPORT.timeSeries(), ROWS, 0);
    assertThat(timeSeries.grid()).containsExactly(new Piece(0, 60));
    assertThat(timeSeries).isEqualTo(PackedTimeSeries.of(REPORT.timeSeries(), ROWS, 1));
    assertThat(timeSeries.series())
        .zipSatisfy(
            PackedTimeSeries.whole(REPORT.series(), ROWS, 60).series(),
            (joined, whole) -> assertThat(joined.blocks()).isEqualTo(whole.blocks()));
  }
}
