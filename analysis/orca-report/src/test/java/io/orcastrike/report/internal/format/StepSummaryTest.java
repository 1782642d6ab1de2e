package io.orcastrike.report.internal.format;

import static io.orcastrike.result.IterationOutcome.FAILED;
import static io.orcastrike.result.IterationOutcome.SUCCEEDED;
import static io.orcastrike.result.SeriesKey.Kind.ALL_REQUESTS;
import static io.orcastrike.result.SeriesKey.Kind.GROUP;
import static io.orcastrike.result.SeriesKey.Kind.ITERATION;
import static io.orcastrike.result.SeriesKey.Kind.PHASE;
import static io.orcastrike.result.SeriesKey.Kind.REQUEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.internal.table.StepTable;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Rates;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesKey.Kind;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.internal.RatesDataBuilder;
import io.orcastrike.result.internal.SeriesStatsData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class StepSummaryTest {
  private static final Rates TEN_SECONDS =
      RatesDataBuilder.builder().seconds(10).workloadSeconds(Map.of("load", 10.0)).build();

  private final List<SeriesStats> series = new ArrayList<>();

  @Test
  void nestsStepsInTheOrderOfTheJourney() {
    add("buy", ITERATION, "", "", 4);
    add("buy", ALL_REQUESTS, "", "", 12);
    add("buy", GROUP, "", "log in", 4);
    add("buy", REQUEST, "log in", "show form", 4);
    add("buy", REQUEST, "log in", "credentials", 4);
    add("buy", REQUEST, "", "Shop > connect", 4);
    add("buy", PHASE, "show form", "show form > connect", 1);

    assertThat(outline())
        .containsExactly(
            "all requests 12",
            "buy 4",
            ".log in 4",
            "..show form 4",
            "...connect 1",
            "..credentials 4",
            ".Shop > connect 4");
    assertThat(rows()).filteredOn(StepSummary::isCallPhase).hasSize(1);
  }

  @Test
  void showsTheRequestsOfEachScenarioIfThereAreSeveral() {
    add("browse", ALL_REQUESTS, "", "", 5);
    add("buy", ALL_REQUESTS, "", "", 2);

    assertThat(outline())
        .containsExactly(
            "all requests 7", "browse 0", ".all requests 5", "buy 0", ".all requests 2");
  }

  @Test
  void keepsTheStepsOfAScenarioAndAGroupThatNeverEnded() {
    add("watch", REQUEST, "", "start", 1);
    add("watch", REQUEST, "play", "segment", 9);

    assertThat(outline()).containsExactly("watch 0", ".start 1", ".play 0", "..segment 9");
    assertThat(rows().getFirst().errorRate()).isNaN();
    assertThat(rows().getFirst().perSecond()).isNaN();
  }

  @Test
  void showsEveryRowOnceIfGroupsContainEachOther() {
    add("s", GROUP, "", "a", 1);
    add("s", GROUP, "a", "b", 2);
    add("s", GROUP, "b", "a", 3);
    add("s", REQUEST, "a", "a", 4);

    assertThat(outline()).containsExactly("s 0", ".a 1", "..b 2", "...a 3", "..a 4");
  }

  @Test
  void putsStepsUnderTheGroupAndNotUnderARequestOfItsName() {
    add("s", GROUP, "", "home", 1);
    add("s", REQUEST, "home", "search", 1);
    add("s", GROUP, "", "search", 2);
    add("s", REQUEST, "search", "query", 2);

    assertThat(outline()).containsExactly("s 0", ".home 1", "..search 1", ".search 2", "..query 2");
  }

  @Test
  void countsIterationsAsRequestsIfStepsRanOnlyInTheWarmUp() {
    add(new SeriesKey("load", "s", ALL_REQUESTS, "", "", SUCCEEDED, true), 1, 0);
    add("s", ITERATION, "", "", 300);

    assertThat(StepSummary.requestsOrIterations(series, TEN_SECONDS).count()).isEqualTo(300);
  }

  @Test
  void totalIncludesTheFailuresOfAScenarioWithoutSteps() {
    add(new SeriesKey("load", "ping", "", FAILED, false), 5, 5);
    assertThat(StepSummary.total(series, TEN_SECONDS)).isEmpty();

    add("buy", ALL_REQUESTS, "", "", 15);
    assertThat(StepSummary.total(series, TEN_SECONDS).map(StepSummary::errorRate)).contains(0.25);
  }

  @Test
  void addsAGroupsOwnFailuresToItsRow() {
    SeriesKey group = add("buy", GROUP, "", "pay", 3);
    add(group.withStep(REQUEST, "", "pay").with(FAILED, false), 1, 1);

    assertThat(outline()).containsExactly("buy 0", ".pay 4");
    assertThat(rows().getLast().errorRate()).isEqualTo(0.25);
  }

  @Test
  void ratesTheSuccessesThatEndedDuringTheLoad() {
    SeriesKey read = new SeriesKey("load", "s", "read", SUCCEEDED, false);
    add(read, 200, 38);
    add(read.with(SUCCEEDED, true), 50, 2);
    add(read.with(FAILED, false), 10, 10);
    add(new SeriesKey("load", "s", "fails", FAILED, false), 5, 5);
    add(new SeriesKey("load", "s", "late", SUCCEEDED, false), 5, 0);

    assertThat(rows().get(1).perSecond()).isEqualTo(4);
    assertThat(rows().get(2).perSecond()).isZero();
    assertThat(rows().get(3).perSecond()).isNaN();
  }

  @Test
  void countsIterationsAsRequestsOnlyInScenariosWithoutSteps() {
    add("buy", ITERATION, "", "", 1);
    add("buy", ALL_REQUESTS, "", "", 20);
    add("buy", REQUEST, "", "pay", 20);
    add("ping", ITERATION, "", "", 300);

    assertThat(StepSummary.requestsOrIterations(series, TEN_SECONDS).count()).isEqualTo(320);
  }

  @Test
  void averagesTheRatesOfWorkloadsInTurn() {
    add("buy", ALL_REQUESTS, "", "", 100);
    add(new SeriesKey("late", "pay", ALL_REQUESTS, "", "", SUCCEEDED, false), 900, 900);
    Rates rates =
        RatesDataBuilder.builder()
            .seconds(40)
            .workloadSeconds(Map.of("load", 10.0, "late", 30.0))
            .workloadStarts(Map.of("late", 15.0))
            .requests(OptionalDouble.of(25))
            .build();

    assertThat(StepSummary.perSecond(series, rates)).isEqualTo(25);
    assertThat(StepSummary.perSecond(series.subList(1, 2), rates)).isEqualTo(30);
  }

  @Test
  void doesNotAddTheRateOfAWorkloadThatEndedEarly() {
    add("buy", ALL_REQUESTS, "", "", 100);
    add(new SeriesKey("long", "pay", ALL_REQUESTS, "", "", SUCCEEDED, false), 900, 900);
    Rates rates =
        RatesDataBuilder.builder()
            .seconds(40)
            .workloadSeconds(Map.of("load", 0.5, "long", 40.0))
            .requests(OptionalDouble.of(25))
            .build();

    assertThat(StepSummary.perSecond(series, rates)).isEqualTo(25);
  }

  @Test
  void namesTheWorkloadOfAScenarioThatSeveralHave() {
    add("buy", ITERATION, "", "", 1);
    add("look", ITERATION, "", "", 1);
    add(new SeriesKey("rush", "buy", ITERATION, "", "", SUCCEEDED, false), 1, 1);

    var table = StepTable.steps(rows(), 10);

    assertThat(table.rows())
        .extracting(row -> table.columns().getFirst().cell(row).text())
        .containsOnly("buy (load)", "look", "buy (rush)");
  }

  private SeriesKey add(String scenario, Kind kind, String parent, String step, long count) {
    SeriesKey key = new SeriesKey("load", scenario, kind, parent, step, SUCCEEDED, false);
    add(key, count, count);
    return key;
  }

  private void add(SeriesKey key, long count, long duringLoad) {
    DistributionBuilder times = new DistributionBuilder();
    times.record(1_000, count);
    series.add(new SeriesStatsData(key, times.build(), times.build(), 0, duringLoad));
  }

  private List<StepSummary> rows() {
    return StepSummary.of(series, TEN_SECONDS);
  }

  private List<String> outline() {
    return rows().stream()
        .map(
            row ->
                "%s%s %s"
                    .formatted(
                        ".".repeat(row.depth()),
                        row.isIteration() ? row.key().scenario() : row.key().label(),
                        row.count()))
        .toList();
  }
}
