package io.orcastrike.core.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.internal.FindingData;
import io.orcastrike.spi.Analysis;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AnalysesTest {
  private static final TargetMetric METRIC =
      new TargetMetric("shop", "jobs", TargetMetric.Kind.NUMBER, "jobs");
  private static final Analysis.Run RUN =
      new Analysis.Run(
          List.of(),
          List.of(new TargetSeries(METRIC, List.of())),
          Map.of(),
          Set.of(),
          List.of(),
          Map.of());

  private static final class Finder implements Analysis {
    @Override
    public Result analyze(Run run) {
      Finding finding = FindingData.builder("too many jobs", METRIC, 1).build();
      return new Result(List.of(finding), List.of(), List.of(), List.of(), List.of());
    }
  }

  @Test
  void keepsTheFindingsOfOthersAndHidesTheMessageIfOneFails() {
    Analysis broken =
        _ -> {
          throw new IllegalStateException("s3cret");
        };

    Analysis.Result result = new Analyses(List.of(broken, new Finder())).analyze(RUN);

    assertThat(result.findings()).extracting(Finding::text).containsExactly("too many jobs");
    assertThat(result.faults())
        .singleElement()
        .asString()
        .contains("IllegalStateException")
        .doesNotContain("s3cret");
  }

  @Test
  void givesAProbeTheRunsInstanceOrSaysHowToRegisterOne() {
    Finder finder = new Finder();

    assertThat(new Analyses(List.of(finder)).get(Finder.class)).isSameAs(finder);
    assertThatThrownBy(() -> new Analyses().get(Finder.class))
        .hasMessageContaining("META-INF/services/io.orcastrike.spi.Analysis");
  }
}
