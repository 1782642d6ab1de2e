package io.orcastrike.core.internal.metrics;

import static io.orcastrike.core.internal.metrics.MetricLimits.MAX_NAMES;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Stats;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TeamNameLimitTest {
  private static final long HEAP = 512L << 20;
  private static final List<String> PHASES =
      List.of("pool wait", "connect", "send", "first byte", "body");

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void keepsAThousandNamesWithTheirPhasesInAModestHeap(int team) {
    TeamNameLimit limit = new TeamNameLimit(Set.of(), team, HEAP);
    for (int drone = 0; drone < team; drone++) {
      limit.limited(drone, requests(0, MAX_NAMES, 240 / team));
    }

    assertThat(limit.merged()).isEmpty();
  }

  @Test
  void keepsAThousandNamesOfWhichEachDroneHasItsOwn() {
    TeamNameLimit limit = new TeamNameLimit(Set.of(), 4, HEAP);
    for (int drone = 0; drone < 4; drone++) {
      limit.limited(drone, requests(250 * drone, 250, 100));
    }

    assertThat(limit.merged()).isEmpty();
  }

  @Test
  void mergesPhasesBeforeRequests() {
    TeamNameLimit limit = new TeamNameLimit(Set.of(), 1, HEAP);

    assertThat(steps(limit.limited(0, requests(0, MAX_NAMES, 1_000))))
        .contains("operation 999", "(other) > pool wait")
        .doesNotContain(Stats.OTHER);
    assertThat(limit.merged()).isNotEmpty();
  }

  @Test
  void mergesRequestsWhoseHistogramsDoNotFit() {
    TeamNameLimit limit = new TeamNameLimit(Set.of("operation 999"), 1, HEAP);
    MetricsSnapshot snapshot = requests(0, MAX_NAMES, 600);
    limit.limited(0, snapshot);

    assertThat(steps(limit.limited(0, snapshot)))
        .contains("operation 0", "operation 999", Stats.OTHER)
        .doesNotContain("operation 998");
  }

  @Test
  void mergesTheFailuresOfARequestTogetherWithItsSuccesses() {
    TeamNameLimit limit = new TeamNameLimit(Set.of(), 1, HEAP);
    SeriesKey failed =
        new SeriesKey(
            "load",
            "a",
            SeriesKey.Kind.REQUEST,
            "",
            "operation 998",
            IterationOutcome.FAILED,
            false);
    MetricsSnapshot successes = requests(0, MAX_NAMES, 600);
    List<SeriesStats> series =
        new ArrayList<>(List.of(new SeriesStats(failed, Slices.times(3, 9))));
    series.addAll(successes.series());
    MetricsSnapshot both = MetricsSnapshotBuilder.builder(successes).series(series).build();

    assertThat(steps(limit.limited(0, both))).filteredOn("operation 998"::equals).hasSize(2);
    assertThat(steps(limit.limited(0, both))).doesNotContain("operation 998");
  }

  private static List<String> steps(MetricsSnapshot snapshot) {
    return snapshot.series().stream().map(series -> series.key().step()).toList();
  }

  private static MetricsSnapshot requests(int first, int names, int calls) {
    DistributionBuilder builder = new DistributionBuilder();
    LongStream.range(0, calls).forEach(call -> builder.record(20_000 + call));
    Distribution times = builder.build();
    Slices snapshot = Slices.second(0);
    for (int i = first; i < first + names; i++) {
      String name = "operation " + i;
      snapshot.series(new SeriesStats(key(SeriesKey.Kind.REQUEST, "", name), times));
      for (String phase : PHASES) {
        snapshot.series(
            new SeriesStats(
                key(SeriesKey.Kind.PHASE, name, SeriesKey.nameOfPhase(name, phase)), times));
      }
    }
    return snapshot.build();
  }

  private static SeriesKey key(SeriesKey.Kind kind, String parent, String step) {
    return new SeriesKey("load", "a", kind, parent, step, IterationOutcome.SUCCEEDED, false);
  }
}
