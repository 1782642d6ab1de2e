package io.orcastrike.report.internal.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.internal.chart.PackedTimeSeries.Piece;
import io.orcastrike.report.internal.html.MadeUpRun;
import io.orcastrike.report.internal.table.StepRow;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PackedTimeSeriesTest {
  private static final RunReport REPORT = MadeUpRun.of(60);
  private static final List<StepRow> ROWS = StepRow.of(REPORT.measured());
  private static final List<List<Stats.Point>> POINTS =
      ROWS.stream().map(row -> row.stats().points()).toList();

  @Test
  void keepsBlocksOfShortRun() {
    PackedTimeSeries timeSeries = PackedTimeSeries.of(ROWS, REPORT);
    assertThat(timeSeries.grid())
        .hasSize(60)
        .startsWith(new Piece(0, 1))
        .endsWith(new Piece(59, 60));
    assertThat(timeSeries.series()).hasSameSizeAs(ROWS);
  }

  @Test
  void mergesAdjacentBlocksToFit() {
    int max = 10_000;
    PackedTimeSeries timeSeries = PackedTimeSeries.of(POINTS, max);
    assertThat(timeSeries.series().stream().mapToInt(String::length).sum()).isBetween(max / 4, max);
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
    PackedTimeSeries timeSeries = PackedTimeSeries.of(POINTS, 0);
    assertThat(timeSeries.grid()).containsExactly(new Piece(0, 60));
    assertThat(timeSeries).isEqualTo(PackedTimeSeries.of(POINTS, 1));
    assertThat(timeSeries).isEqualTo(PackedTimeSeries.whole(ROWS, Duration.ofSeconds(60)));
  }
}
