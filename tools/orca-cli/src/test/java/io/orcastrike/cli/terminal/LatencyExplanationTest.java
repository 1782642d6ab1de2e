package io.orcastrike.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.Examples;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.StatsData;
import java.util.List;
import org.junit.jupiter.api.Test;

class LatencyExplanationTest {
  @Test
  void explainsTheWaitForTheInFlightLimit() {
    Stats waiting =
        StatsData.builder(Stats.Kind.PHASE, Stats.WAITING)
            .succeeded(1)
            .timesMicros(times(1_024_000))
            .build();
    Stats page =
        StatsData.builder(Stats.Kind.REQUEST, "page")
            .succeeded(1)
            .timesMicros(times(1_536_000))
            .build();
    Stats run = StatsData.run(List.of(StatsData.scenario("shop", List.of(waiting, page))));

    String explanation =
        LatencyExplanation.text(RunReportData.toBuilder(Examples.report()).measured(run).build());

    assertThat(explanation)
        .startsWith("why the stall shows")
        .contains("up to 1,025 ms", "p99 of 1,537 ms");
    assertThat(explanation.lines()).allMatch(line -> line.length() <= 80);
  }

  @Test
  void isEmptyIfNobodyWaited() {
    assertThat(LatencyExplanation.text(Examples.report())).isEmpty();
  }

  private static Distribution times(long micros) {
    DistributionBuilder times = new DistributionBuilder();
    times.record(micros);
    return times.build();
  }
}
