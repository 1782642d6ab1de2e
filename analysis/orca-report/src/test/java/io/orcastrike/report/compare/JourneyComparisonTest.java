package io.orcastrike.report.compare;

import static io.orcastrike.report.compare.Comparisons.changed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.Selector.Scope;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.RunReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class JourneyComparisonTest {
  @Test
  void comparesRequestsIfNoIterationFinished() {
    Comparison same = compare(looping(1).endless("a", 20, 60), looping(2).endless("a", 20, 60));
    assertThat(same.outcome()).isEqualTo(Outcome.NOISE);

    Comparison slower =
        compare(
            looping(1).endless("a", 20, 60),
            looping(2).with(run -> run.stepSeconds = 1).endless("a", 20, 60));
    assertThat(slower.outcome()).isEqualTo(Outcome.WORSE);
    assertThat(changed(slower))
        .anyMatch(reason -> reason.startsWith("throughput of all requests fell"))
        .anyMatch(reason -> reason.contains("\"buy\" rose"));
    assertThat(slower.doubts()).noneMatch(reason -> reason.contains("reached"));
    assertThat(slower.largestChanges())
        .extracting(Change::key, Change::kind, Change::outcome)
        .contains(tuple(Subjects.requests("visit"), Change.Kind.LATENCY, Outcome.WORSE));
  }

  @Test
  void reportsStepAndCheckThatAnEndlessLoopNoLongerReaches() {
    Comparison comparison =
        compare(
            looping(1).endless("a", 20, 60),
            looping(2).with(run -> run.buying = 0).endless("a", 20, 60));

    assertThat(comparison.outcome()).isEqualTo(Outcome.NOT_COMPARABLE);
    assertThat(comparison.doubts())
        .contains("step \"buy\" is no longer reached: from 50.0 to 0 times per 100 requests")
        .anyMatch(reason -> reason.startsWith("check \"paid\" of visit is no longer reached"));
  }

  @Test
  void comparesEndlessLoopsOfDifferentLength() {
    assertAlike(looping(1).endless("a", 20, 120), looping(2).endless("a", 20, 30));
  }

  @Test
  void reportsLongerThinkTimeInAnEndlessLoop() {
    Comparison comparison =
        compare(
            looping(1).endless("a", 20, 60),
            looping(2)
                .with(run -> run.pauseSeconds = 2)
                .with(run -> run.parameters = Map.of("think", "2s"))
                .endless("a", 20, 60));

    assertThat(comparison.outcome()).isEqualTo(Outcome.NOT_COMPARABLE);
    assertThat(comparison.doubts())
        .anyMatch(reason -> reason.startsWith("workload a made fewer requests"));
  }

  @Test
  void comparesJourneysOfDifferentLengthThatOutlastTheWarmUp() {
    assertAlike(journey(1).arrivals("a", 10, 300), journey(2).arrivals("a", 10, 70));
  }

  @Test
  void allowsForChecksThatMeasuredJourneysMadeInTheWarmUp() {
    Consumer<ModelledRun> checksEarly = run -> run.pausesLast = true;

    assertAlike(
        journey(1).with(checksEarly).arrivals("a", 10, 300),
        journey(2).with(checksEarly).arrivals("a", 10, 70));
  }

  @Test
  void skipsThroughputOfJourneysIfOnlyTheWarmUpDiffers() {
    ModelledRun late = journey(1).arrivals("a", 10, 120);
    ModelledRun early = journey(2).with(run -> run.warmUp = 0).arrivals("a", 10, 120);

    assertAlike(late, early);
    assertThat(compare(late, early).notes())
        .contains(
            "The throughput of visit was not compared: the runs differ in duration or"
                + " warm-up.",
            "The requests of visit were compared only step by step: the runs differ in duration or"
                + " warm-up.");
  }

  @Test
  void treatsSlowRequestsWithoutPausesAsAJourney() {
    assertAlike(
        new ModelledRun(1)
            .with(run -> run.stepSeconds = 5)
            .with(run -> run.purchases = 9)
            .arrivals("a", 5, 300),
        new ModelledRun(2)
            .with(run -> run.stepSeconds = 5)
            .with(run -> run.purchases = 9)
            .arrivals("a", 5, 100));
  }

  @Test
  void comparesThroughputOfAFixedNumberOfLongIterations() {
    Comparison comparison =
        compare(
            new ModelledRun(1).with(run -> run.stepSeconds = 1).iterations("a", 500, 100),
            new ModelledRun(2).with(run -> run.stepSeconds = 2).iterations("a", 500, 100));

    assertThat(comparison.changes())
        .anyMatch(
            change -> change.kind() == Change.Kind.THROUGHPUT && change.outcome() == Outcome.WORSE);
  }

  @Test
  void countsRequestsAfterTheLoadForLatencyButNotForThroughput() {
    Comparison comparison =
        compare(
            journey(1).with(run -> run.warmUp = 0).arrivals("a", 10, 20),
            journey(2)
                .with(run -> run.warmUp = 0)
                .with(run -> run.stepSeconds = 0.2)
                .arrivals("a", 10, 20));

    assertThat(changed(comparison)).anyMatch(reason -> reason.contains("\"buy\" rose"));
    assertThat(comparison.changes())
        .filteredOn(change -> change.kind() == Change.Kind.THROUGHPUT)
        .singleElement()
        .satisfies(
            change -> {
              assertThat(change.key().scope()).isEqualTo(Scope.REQUESTS);
              assertThat(change.before()).isBetween(9.8, 10.0);
              assertThat(change.outcome()).isEqualTo(Outcome.NOISE);
            });
  }

  @Test
  void comparesStepsByNameWhateverGroupTheyAreIn() {
    Comparison comparison =
        compare(
            new ModelledRun(1).with(run -> run.purchases = 2).arrivals("a", 20, 20),
            new ModelledRun(2)
                .with(run -> run.purchases = 2)
                .with(run -> run.group = "checkout")
                .arrivals("a", 20, 20));

    assertThat(comparison.outcome()).isEqualTo(Outcome.NOISE);
    assertThat(comparison.changes())
        .filteredOn(change -> change.key().step().equals(Optional.of("buy")))
        .extracting(Change::figure)
        .containsExactly("errors", "p50", "p95");
  }

  @Test
  void picksMedianRunByRequestsIfNoIterationFinished() {
    List<RunReport> runs =
        DoubleStream.of(0.2, 0.4, 0.1)
            .mapToObj(
                time -> looping(1).with(run -> run.stepSeconds = time).endless("a", 5, 30).report())
            .toList();

    assertThat(RunComparer.median(runs)).isSameAs(runs.getFirst());
  }

  private static ModelledRun looping(long seed) {
    return new ModelledRun(seed).with(run -> run.pauseSeconds = 1).with(run -> run.warmUp = 5);
  }

  private static ModelledRun journey(long seed) {
    return new ModelledRun(seed).with(run -> run.pauseSeconds = 60).with(run -> run.warmUp = 50);
  }

  private static void assertAlike(ModelledRun one, ModelledRun other) {
    for (Comparison comparison : List.of(compare(one, other), compare(other, one))) {
      assertThat(comparison.outcome()).as("%s", comparison.doubts()).isEqualTo(Outcome.NOISE);
    }
  }

  private static Comparison compare(ModelledRun before, ModelledRun after) {
    return RunComparer.runs(before.report(), after.report(), CompareSettings.DEFAULT);
  }
}
