package io.orcastrike.report.internal.capacity;

import static io.orcastrike.report.capacity.Capacity.Outcome.FAILED;
import static io.orcastrike.report.capacity.Capacity.Outcome.INVALID;
import static io.orcastrike.report.capacity.Capacity.Outcome.PASSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.core.RandomCases;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.LoadUnit;
import io.orcastrike.report.internal.answer.CapacityAnswer;
import io.orcastrike.report.internal.answer.StyledAnswer;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.SampleReports;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CapacitySearchTest {
  private static final CapacitySearch SEARCH = search(100);
  private static final RunReport REPORT = SampleReports.passed();
  private static final int SEARCHES = Math.min(2_000, RandomCases.times(350));

  @Test
  void doublesUntilFailureThenBisects() {
    assertThat(ratesOf(SimulatedTarget.of(700).trials(SEARCH)))
        .containsExactly(
            100.0, 200.0, 400.0, 800.0, 566.0, 673.0, 734.0, 703.0, 673.0, 673.0, 703.0, 703.0);
  }

  @Test
  void halvesWhenFirstRateFails() {
    assertThat(ratesOf(SimulatedTarget.of(30).trials(SEARCH))).startsWith(100.0, 50.0, 25.0, 35.4);
  }

  @Test
  void repeatsBothBoundsUntilConfirmed() {
    List<Trial> trials = SimulatedTarget.of(700).trials(SEARCH);
    assertThat(trials.stream().filter(trial -> trial.load() == 673)).hasSize(3);
    assertThat(trials.stream().filter(trial -> trial.load() == 703)).hasSize(3);
    Capacity found = SEARCH.conclude(List.of("p95 < 1 ms"), trials);
    assertThat(found.low()).hasValue(673);
    assertThat(found.high()).hasValue(703);

    assertThat(SEARCH.ending(trials)).isEqualTo(SearchOutcome.FOUND);
  }

  @Test
  void findsEveryCapacityOfASteadyTargetWithinThePrecision() {
    Random random = new Random(7);
    for (int i = 0; i < SEARCHES; i++) {
      double capacity = 100 * Math.exp(4 * random.nextDouble() - 2);
      double precision = random.nextBoolean() ? 0.05 : 0.01 + 0.2 * random.nextDouble();
      CapacitySearch search =
          new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, 100, 1, 1e7, precision, 2, 40);
      List<Trial> trials = SimulatedTarget.of(capacity).trials(search);
      Capacity found = search.conclude(List.of(), trials);
      assertThat(search.ending(trials)).isEqualTo(SearchOutcome.FOUND);
      double low = found.low().getAsDouble();
      assertThat(low).isLessThanOrEqualTo(capacity);
      assertThat(found.high().getAsDouble())
          .isGreaterThan(capacity)
          .isLessThanOrEqualTo(low * (1 + precision) * (1 + 1e-6));
    }
  }

  /** The shares are quoted in benchmarks/README.md. */
  @Test
  @Tag("machine") // a calibration, with 8,000 searches
  void bracketsCapacityOfNoisyTarget() {
    assertThat(shareInRange(0.01, 0)).isBetween(0.97, 0.995);
    assertThat(shareInRange(0.02, 0)).isBetween(0.94, 0.98);
    assertThat(shareInRange(0.05, 0)).isBetween(0.88, 0.94);
    assertThat(shareInRange(0.02, 0.05)).isBetween(0.93, 0.98);
  }

  private static double shareInRange(double noise, double mishap) {
    int inRange = 0;
    int found = 0;
    for (int seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      double capacity = 100 * Math.exp(4 * random.nextDouble() - 2);
      SimulatedTarget target =
          new SimulatedTarget(capacity, noise, mishap, Double.POSITIVE_INFINITY, random);
      Capacity range = SEARCH.conclude(List.of(), target.trials(SEARCH));
      if (range.low().isPresent() && range.high().isPresent()) {
        found++;
        if (range.low().getAsDouble() <= capacity && capacity <= range.high().getAsDouble()) {
          inRange++;
        }
      }
    }
    assertThat(found).isGreaterThan(1_980);
    return (double) inRange / found;
  }

  @Test
  void widensRangeByOneGapAfterContradictingTrial() {
    List<Trial> trials = SimulatedTarget.of(700).trials(SEARCH);
    trials.set(indexOfSecond(trials, 673), SimulatedTarget.trial(673, FAILED));
    List<Trial> more = continued(trials, 700);
    Capacity found = SEARCH.conclude(List.of(), more);
    assertThat(found.low().getAsDouble()).isBetween(640.0, 672.0);
    assertThat(found.high()).hasValue(703);
    assertThat(answer(SEARCH, more).trust()).startsWith("Rough").contains("disagreed");
    assertThat(SEARCH.ending(more)).isEqualTo(SearchOutcome.FOUND);
  }

  private static int indexOfSecond(List<Trial> trials, double rate) {
    int first = ratesOf(trials).indexOf(rate);
    return first + 1 + ratesOf(trials.subList(first + 1, trials.size())).indexOf(rate);
  }

  private static List<Trial> continued(List<Trial> begun, double capacity) {
    List<Trial> trials = new ArrayList<>(begun);
    while (SEARCH.next(trials).isPresent()) {
      double rate = SEARCH.next(trials).getAsDouble();
      trials.add(SimulatedTarget.trial(rate, rate > capacity ? FAILED : PASSED));
    }
    return trials;
  }

  @Test
  void neverReportsDroneLimitAsCapacity() {
    List<Trial> trials = SimulatedTarget.of(700).reachedUpTo(300).trials(SEARCH);
    Capacity found = SEARCH.conclude(List.of(), trials);
    assertThat(SEARCH.ending(trials)).isEqualTo(SearchOutcome.LIMITED_BY_ORCA);
    assertThat(found.low().getAsDouble()).isBetween(283.0, 300.0);
    assertThat(found.high()).isEmpty();
    assertThat(found.outOfReach()).hasValue(308);
    assertThat(trials.stream().filter(trial -> trial.load() == 400)).hasSize(2);
    assertThat(ratesOf(trials)).allMatch(rate -> rate <= 400);
  }

  @Test
  void reportsFailureAboveLoadThatCouldNotBeMeasured() {
    List<Trial> trials =
        List.of(
            SimulatedTarget.trial(100, FAILED),
            SimulatedTarget.trial(50, INVALID),
            SimulatedTarget.trial(50, INVALID));
    CapacitySearch search = new CapacitySearch(LoadUnit.USERS, 100, 50, 100, 0.05, 1, 9);
    assertThat(search.ending(trials)).isEqualTo(SearchOutcome.LIMITED_BY_ORCA);
    Capacity found = search.conclude(List.of(), trials);
    assertThat(found.high()).hasValue(100);
    assertThat(found.outOfReach()).hasValue(50);
  }

  @Test
  void findsWiderRangeIfLoadsNearCapacityCannotBeJudged() {
    CapacitySearch search = new CapacitySearch(LoadUnit.USERS, 60, 1, 1e7, 0.05, 3, 20);
    List<Trial> trials = new ArrayList<>();
    while (search.next(trials).isPresent()) {
      double users = search.next(trials).getAsDouble();
      trials.add(SimulatedTarget.trial(users, users < 92 ? PASSED : users > 96 ? FAILED : INVALID));
    }
    assertThat(search.ending(trials)).isEqualTo(SearchOutcome.FOUND);
    Capacity found = search.conclude(List.of(), trials);
    assertThat(found.low()).hasValue(89);
    assertThat(found.high()).hasValue(101);
    assertThat(found.outOfReach()).hasValue(93);
  }

  @Test
  void namesOrcasLimitEvenIfTrialsRunOut() {
    List<Trial> trials = SimulatedTarget.of(700).reachedUpTo(300).trials(SEARCH).subList(0, 4);
    assertThat(SEARCH.ending(trials)).isEqualTo(SearchOutcome.UNFINISHED);
    assertThat(answer(SEARCH, trials).trust()).contains("could not measure 400 arrivals");
  }

  @Test
  void narrowsUsersToAdjacentNumbersOrThePrecision() {
    int stride = RandomCases.areIncreased() ? 1 : 6; // -Pmachine tries every capacity
    for (int from : new int[] {1, 3, 300, 1_234}) {
      CapacitySearch search = new CapacitySearch(LoadUnit.USERS, from, 1, 1e7, 0.01, 2, 40);
      for (int capacity = 1; capacity < 1_500; capacity += capacity < 100 ? 1 : stride) {
        List<Trial> trials = SimulatedTarget.of(capacity).trials(search);
        Capacity found = search.conclude(List.of(), trials);
        double low = found.low().orElseThrow();
        assertThat(search.ending(trials)).isEqualTo(SearchOutcome.FOUND);
        assertThat(ratesOf(trials)).allMatch(users -> users % 1 == 0);
        assertThat(low).isLessThanOrEqualTo(capacity);
        assertThat(found.high().orElseThrow())
            .isGreaterThan(capacity)
            .isLessThanOrEqualTo(Math.max(low + 1, low * 1.010_001));
      }
    }
  }

  @Test
  void goesDownToOneUser() {
    CapacitySearch search = new CapacitySearch(LoadUnit.USERS, 10, 1, 1e7, 0.05, 2, 20);
    List<Trial> trials = SimulatedTarget.of(0).trials(search);
    assertThat(ratesOf(trials)).containsExactly(10.0, 5.0, 2.0, 1.0, 1.0);
    assertThat(search.ending(trials)).isEqualTo(SearchOutcome.NEVER_PASSED);
  }

  @Test
  void findsCapacityBelowDroneLimit() {
    List<Trial> trials = SimulatedTarget.of(250).reachedUpTo(300).trials(SEARCH);
    Capacity found = SEARCH.conclude(List.of(), trials);
    assertThat(SEARCH.ending(trials)).isEqualTo(SearchOutcome.FOUND);
    assertThat(found.low().getAsDouble()).isLessThanOrEqualTo(250);
    assertThat(found.high().getAsDouble()).isBetween(250.0, 263.0);
  }

  @Test
  void repeatsInvalidTrial() {
    assertThat(next(INVALID)).isEqualTo(100);
    assertThat(next(INVALID, PASSED)).isEqualTo(200);
    assertThat(next(INVALID, INVALID)).isEqualTo(50);
  }

  private static double next(Outcome... outcomes) {
    List<Trial> trials = new ArrayList<>();
    for (Outcome outcome : outcomes) {
      trials.add(SimulatedTarget.trial(100, outcome));
    }
    return SEARCH.next(trials).getAsDouble();
  }

  @Test
  void reportsThatNoRatePassed() {
    List<Trial> trials = SimulatedTarget.of(1).trials(SEARCH);
    Capacity found = SEARCH.conclude(List.of(), trials);
    assertThat(SEARCH.ending(trials)).isEqualTo(SearchOutcome.NEVER_PASSED);
    assertThat(found.low()).isEmpty();
    assertThat(found.high()).hasValue(1.56);
  }

  @Test
  void reportsASingleFailureWhenTheHighestRatePasses() {
    CapacitySearch search =
        new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, 100, 1, 500, 0.05, 2, 40);
    List<Trial> trials = new ArrayList<>();
    for (OptionalDouble next = search.next(trials); next.isPresent(); next = search.next(trials)) {
      Outcome outcome = trials.size() == 1 ? Outcome.FAILED : Outcome.PASSED;
      trials.add(SimulatedTarget.trial(next.getAsDouble(), outcome));
    }
    assertThat(answer(search, trials).trust()).contains("From 200 arrivals");
    assertThat(search.ending(trials)).isEqualTo(SearchOutcome.MIXED);
  }

  @Test
  void claimsNothingWithoutTrials() {
    assertThat(answer(SEARCH, List.of()).trust()).startsWith("Unusable");
  }

  @Test
  void stopsAtTheHighestRateAllowed() {
    CapacitySearch search =
        new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, 100, 1, 500, 0.05, 2, 20);
    List<Trial> trials = SimulatedTarget.of(9_000).trials(search);
    assertThat(ratesOf(trials)).containsExactly(100.0, 200.0, 400.0, 500.0, 500.0);
    assertThat(search.ending(trials)).isEqualTo(SearchOutcome.NEVER_FAILED);
    assertThat(answer(search, trials).headline()).contains("at least 500", "5 times");
  }

  @Test
  void stopsAfterMaxTrials() {
    CapacitySearch search =
        new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, 100, 1, 1e7, 0.05, 3, 6);
    List<Trial> trials = SimulatedTarget.of(700).trials(search);
    assertThat(trials).hasSize(6);
    assertThat(search.ending(trials)).isEqualTo(SearchOutcome.UNFINISHED);
    Capacity found = search.conclude(List.of(), trials);
    assertThat(found.low()).hasValue(673);
    assertThat(found.high()).hasValue(800);
  }

  private static StyledAnswer answer(CapacitySearch search, List<Trial> trials) {
    DecidingRuns runs = DecidingRuns.NONE;
    for (Trial trial : trials) {
      runs = runs.plus(trial, REPORT);
    }
    return CapacityAnswer.of(Capacities.result(search, search.conclude(List.of(), trials)), runs);
  }

  @Test
  void alwaysTerminates() {
    Random random = new Random(3);
    Outcome[] outcomes = Outcome.values();
    for (int i = 0; i < SEARCHES; i++) {
      CapacitySearch search =
          new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, 100, 1.56, 1_000, 0.01, 3, 200);
      List<Trial> trials = new ArrayList<>();
      double[] shares = {random.nextDouble(), random.nextDouble()};
      while (search.next(trials).isPresent()) {
        double rate = search.next(trials).getAsDouble();
        assertThat(rate).isBetween(1.56, 1_000.0);
        int which = random.nextDouble() < shares[0] ? 0 : random.nextDouble() < shares[1] ? 1 : 2;
        trials.add(SimulatedTarget.trial(rate, outcomes[which]));
      }
      assertThat(trials).hasSizeBetween(1, 200);
      Capacity said = search.conclude(List.of(), trials);
      StyledAnswer answer = answer(search, trials);
      if (answer.style() == StatusStyle.GOOD) {
        assertThat(said.low().orElseThrow()).as("the plan's load").isGreaterThanOrEqualTo(100);
      }
      assertThat(answer.trust()).matches("(Reliable|Rough|Unusable)\\. .+");
      assertThat(answer.figures().getFirst().table().rows()).hasSizeBetween(1, 10);
      if (said.low().isPresent() && said.high().isPresent()) {
        assertThat(said.low().getAsDouble()).isLessThan(said.high().getAsDouble());
      }
    }
  }

  @Test
  void rejectsInvalidSettings() {
    assertThatThrownBy(
            () -> new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, 100, 200, 300, 0.05, 2, 9))
        .hasMessage("loads must satisfy 0 < min <= from <= max, were 200, 100 and 300");
    assertThatThrownBy(
            () -> new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, 100, 1, 300, 0.001, 2, 9))
        .hasMessageStartingWith("precision must be 1 to 100%, was 0.1");
    assertThatThrownBy(
            () -> new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, 100, 1, 300, 0.05, 0, 9))
        .hasMessage("repeats must be 1 to 20, was 0");
    assertThatThrownBy(
            () -> new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, 100, 1, 300, 0.05, 2, 0))
        .hasMessage("trials must be 1 to 200, was 0");
  }

  @Test
  void blamesNeitherOrcaNorEveryLoadAfterMixedResults() {
    List<Trial> trials =
        List.of(
            SimulatedTarget.trial(100, INVALID),
            SimulatedTarget.trial(100, PASSED),
            SimulatedTarget.trial(100, FAILED),
            SimulatedTarget.trial(100, PASSED),
            SimulatedTarget.trial(200, FAILED));
    assertThat(answer(SEARCH, trials).trust()).startsWith("Unusable").doesNotContain("Orca");
  }

  private static CapacitySearch search(double from) {
    return new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, from, 1.56, 1e7, 0.05, 3, 24);
  }

  private static List<Double> ratesOf(List<Trial> trials) {
    return trials.stream().map(Trial::load).toList();
  }
}
