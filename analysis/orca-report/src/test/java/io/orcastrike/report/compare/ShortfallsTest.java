package io.orcastrike.report.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.RatesData;
import io.orcastrike.result.internal.RatesDataBuilder;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.StatsData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ShortfallsTest {

  @Test
  void reportsStepThatIsNoLongerReached() {
    assertNotComparable(
        shop(1, _ -> {}),
        shop(2, run -> run.buying = 0),
        "step \"buy\" is no longer reached: from 100 to 0 times per 100 iterations");
    assertNotComparable(
        new ModelledRun(1).iterations("a", 2, 1),
        new ModelledRun(2).with(run -> run.buying = 0).iterations("a", 2, 1),
        "step \"buy\" is no longer reached");
  }

  @Test
  void reportsStepThatIsReachedLessOften() {
    String reason = "step \"buy\" is reached less often";
    assertNotComparable(shop(1, _ -> {}), shop(2, run -> run.buying = 0.1), reason);
    assertNotComparable(shop(1, run -> run.purchases = 5), shop(2, _ -> {}), reason);
  }

  @Test
  void reportsRareStepThatVanishesBeyondChance() {
    assertNotComparable(
        shop(1, run -> run.buying = 0.05),
        shop(2, run -> run.buying = 0),
        "step \"buy\" is no longer reached");
  }

  @Test
  void reportsVanishedCheckScenarioAndWorkload() {
    assertNotComparable(
        shop(1, _ -> {}),
        shop(2, run -> run.checking = 0),
        "check \"paid\" of visit is no longer reached");
    assertNotComparable(
        shop(1, run -> run.searching = 0.1),
        shop(2, _ -> {}),
        "scenario search is no longer reached");
    assertNotComparable(
        shop(1, _ -> {}).arrivals("b", 1, 20), shop(2, _ -> {}), "workload b is missing");
  }

  @Test
  void reportsLowerRate() {
    assertNotComparable(
        new ModelledRun(1).arrivals("a", 10, 15),
        new ModelledRun(2).arrivals("a", 8, 15),
        "less load in workload a: from 10.0 to 8.00 iterations per second");
    assertNotComparable(
        new ModelledRun(1).poisson("a", 20, 15),
        new ModelledRun(2).poisson("a", 5, 60),
        "less load in workload a");
  }

  @Test
  void reportsLessLoadInOneOfTwoWorkloads() {
    assertNotComparable(
        shop(1, _ -> {}).arrivals("b", 4, 10),
        shop(2, _ -> {}).arrivals("b", 2, 10),
        "less load in workload b");
    assertNotComparable(
        shop(1, _ -> {}).users("b", 2, 20),
        shop(2, _ -> {}).users("b", 1, 20),
        "less load in workload b");
  }

  @Test
  void refusesDifferentPauseScalesEvenIfSlower() {
    assertNotComparable(
        shop(1, _ -> {}),
        shop(2, run -> run.pauseScale = 0).with(run -> run.stepSeconds *= 3),
        "cannot compare runs of different pause scales: 1 and 0");
  }

  @Test
  void refusesDifferentSelections() {
    assertNotComparable(
        shop(1, _ -> {}),
        shop(2, run -> run.only = List.of("buy")),
        "cannot compare runs of different selections: the whole plan and only \"buy\" of the plan");
  }

  @Test
  void reportsLowerScale() {
    assertNotComparable(
        shop(1, _ -> {}), shop(2, run -> run.scale = 0.98), "less load: scale from 1.0 to 0.98");
  }

  @Test
  void reportsFewerUsersEvenAtTheSameThroughput() {
    String reason = "less load in workload a";
    assertNotComparable(
        new ModelledRun(1).users("a", 10, 20), new ModelledRun(2).users("a", 8, 20), reason);
    assertNotComparable(
        new ModelledRun(1).users("a", 10, 20),
        new ModelledRun(2).with(run -> run.stepSeconds /= 2).users("a", 5, 20),
        reason);
    assertNotComparable(
        new ModelledRun(1).iterations("a", 200, 10),
        new ModelledRun(2).iterations("a", 200, 5),
        reason);
  }

  @Test
  void reportsFewerRequestsWhenParameterIncreasesThinkTime() {
    assertNotComparable(
        new ModelledRun(1).users("a", 10, 20),
        new ModelledRun(2)
            .with(run -> run.pauseSeconds = 1)
            .with(run -> run.parameters = Map.of("think", "1s"))
            .users("a", 10, 20),
        "workload a made fewer requests");
  }

  @Test
  void reportsFewerRequestsOnlyOfTheWorkloadThatMadeThem() {
    RunReport before = new ModelledRun(1).users("a", 50, 20).users("b", 2, 20).report();
    RunReport after =
        thinking().users("a", 50, 20).with(run -> run.pauseSeconds = 1).users("b", 2, 20).report();

    assertThat(shortfalls(before, after))
        .singleElement()
        .asString()
        .startsWith("workload b made fewer requests");
  }

  @Test
  void reportsRequestsThatFellToZero() {
    RunReport before = new ModelledRun(1).users("a", 10, 20).report();
    RunReport after =
        RunReportData.toBuilder(thinking().users("a", 10, 20).report())
            .measured(StatsData.NONE)
            .build();

    assertThat(shortfalls(before, after))
        .anyMatch(each -> each.startsWith("workload a made fewer requests"));
  }

  @Test
  void doesNotTakeTheRateOfAnUnmeasuredRunForZero() {
    RunReport before = new ModelledRun(1).users("a", 10, 20).report();
    RunReport same = thinking().users("a", 10, 20).report();
    RunReport unmeasured =
        RunReportData.toBuilder(same)
            .measured(StatsData.NONE)
            .rates(RatesDataBuilder.builder((RatesData) same.rates()).seconds(0).build())
            .build();

    assertThat(shortfalls(before, unmeasured)).noneMatch(each -> each.contains("fewer requests"));
  }

  @Test
  void ratesSlowerTargetWithSameUsersAsWorse() {
    RunReport fast = new ModelledRun(1).users("a", 10, 20).report();
    RunReport slow =
        new ModelledRun(2).with(run -> run.stepSeconds = 3).users("a", 10, 20).report();
    assertThat(compare(fast, slow).outcome()).isEqualTo(Outcome.WORSE);
    assertThat(compare(fast, slow).largestChanges())
        .extracting(Change::key, Change::kind, Change::outcome)
        .contains(tuple(Subjects.iterations("visit"), Change.Kind.THROUGHPUT, Outcome.WORSE));
    assertThat(compare(fast, slow).doubts()).noneMatch(reason -> reason.contains("less load"));
    assertThat(compare(slow, fast).outcome()).isEqualTo(Outcome.BETTER);
  }

  @Test
  void ratesRegressionAtLowerLoadAsWorse() {
    ModelledRun slow = new ModelledRun(2).with(run -> run.stepSeconds *= 2).arrivals("a", 10, 20);
    assertThat(compare(shop(1, _ -> {}).report(), slow.report()).outcome())
        .isEqualTo(Outcome.WORSE);
  }

  @Test
  void comparesRunsOfDifferentLength() {
    assertComparable(run -> run.arrivals("a", 5, 40), run -> run.arrivals("a", 5, 10));
    assertComparable(run -> run.arrivals("a", 0.3, 40), run -> run.arrivals("a", 0.3, 15));
    assertComparable(run -> run.poisson("a", 5, 30), run -> run.poisson("a", 5, 10));
    assertComparable(run -> run.iterations("a", 100, 10), run -> run.iterations("a", 20, 10));
    assertComparable(
        run -> run.with(it -> it.pauseSeconds = 7).users("a", 20, 40),
        run -> run.with(it -> it.pauseSeconds = 7).users("a", 20, 10));
    assertComparable(
        run -> run.arrivals("a", 2, 40).arrivals("b", 10, 5),
        run -> run.arrivals("a", 2, 10).arrivals("b", 10, 5));
  }

  @Test
  void toleratesAbsenceOfRareStepsAndScenarios() {
    for (int purchases : new int[] {1, 15}) {
      Consumer<ModelledRun> rare =
          run -> {
            run.stepSeconds = 0.01;
            run.buying = 0.01;
            run.searching = 0.01;
            run.purchases = purchases;
          };
      assertComparable(
          run -> run.with(rare).arrivals("a", 10, 20), run -> run.with(rare).arrivals("a", 10, 5));
    }
  }

  @Test
  void comparesRunsSymmetrically() {
    List<RunReport> runs = IntStream.range(0, 14).mapToObj(ShortfallsTest::drawn).toList();
    int better = 0;
    for (int a = 0; a < runs.size(); a++) {
      for (int b = 0; b < runs.size(); b++) {
        if (compare(runs.get(a), runs.get(b)).outcome() == Outcome.BETTER) {
          better++;
          assertThat(compare(runs.get(b), runs.get(a)).outcome())
              .as("seeds %s and %s", a, b)
              .isEqualTo(Outcome.WORSE);
        }
      }
    }
    assertThat(better).as("pairs that test the law").isGreaterThan(5);
  }

  private static RunReport drawn(int seed) {
    SplittableRandom random = new SplittableRandom(~seed);
    ModelledRun run = new ModelledRun(seed);
    run.stepSeconds = random.nextDouble(0.05, 0.3);
    run.buying = new double[] {0, 0.1, 1, 1}[random.nextInt(4)];
    run.searching = random.nextInt(4) == 0 ? 0.3 : 0;
    int load = 3 << random.nextInt(2);
    int seconds = 8 << random.nextInt(2);
    return switch (random.nextInt(4)) {
      case 0 -> run.arrivals("a", 3 * load, seconds).report();
      case 1 -> run.poisson("a", 3 * load, seconds).report();
      case 2 -> run.users("a", load, seconds).report();
      default -> run.iterations("a", 10 * seconds, load).report();
    };
  }

  private static ModelledRun shop(long seed, Consumer<ModelledRun> settings) {
    return new ModelledRun(seed).with(settings).arrivals("a", 20, 20);
  }

  private static void assertNotComparable(ModelledRun before, ModelledRun after, String reason) {
    Comparison comparison = compare(before.report(), after.report());
    assertThat(comparison.doubts()).anyMatch(each -> each.startsWith(reason));
    assertThat(comparison.outcome())
        .as("%s", comparison.doubts())
        .isEqualTo(Outcome.NOT_COMPARABLE);
  }

  /** Asserts at most one false alarm in 50 pairs, each taken in both directions. */
  private static void assertComparable(
      UnaryOperator<ModelledRun> one, UnaryOperator<ModelledRun> other) {
    List<List<String>> alarms = new ArrayList<>();
    for (int seed = 0; seed < 50; seed++) {
      RunReport first = one.apply(new ModelledRun(2 * seed)).report();
      RunReport second = other.apply(new ModelledRun(2 * seed + 1)).report();
      alarms.add(shortfalls(first, second));
      alarms.add(shortfalls(second, first));
    }
    assertThat(alarms).filteredOn(reasons -> !reasons.isEmpty()).hasSizeLessThanOrEqualTo(1);
  }

  private static Comparison compare(RunReport before, RunReport after) {
    return RunComparer.runs(before, after, CompareSettings.DEFAULT);
  }

  private static ModelledRun thinking() {
    return new ModelledRun(2).with(run -> run.parameters = Map.of("think", "1s"));
  }

  private static List<String> shortfalls(RunReport before, RunReport after) {
    return new Shortfalls(before, after, Set.of()).reasons();
  }
}
