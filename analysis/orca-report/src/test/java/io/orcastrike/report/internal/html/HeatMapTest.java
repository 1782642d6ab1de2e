package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.internal.chart.HeatMap;
import io.orcastrike.report.internal.chart.StaticCharts;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeatMapTest {
  @Test
  void hasScalesWhenAllTimesLieBetweenTwoRoundValues() {
    StaticCharts charts =
        new StaticCharts(ChartMarks.timeline(MadeUpRun.of(30, List.of("browse"), 1, 5, 1)));

    assertThat(charts.heat(new HeatMap(List.of(), 110_000, 130_000, 1_200)).toString())
        .contains(">100<", ">200<", "solid: 1,200 requests");
  }
}
