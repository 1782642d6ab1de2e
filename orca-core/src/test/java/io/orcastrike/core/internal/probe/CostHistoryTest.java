package io.orcastrike.core.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.core.internal.probe.ProbeBatch.Increase;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.internal.IntervalDataBuilder;
import io.orcastrike.result.internal.period.ExcusedPeriods;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntUnaryOperator;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A load of 10 iterations a second for 10 s, whose counters are read at every half second. */
class CostHistoryTest {
  private final TargetHistory load = new TargetHistory(Set.of(), 0);
  private IntUnaryOperator endedIn = _ -> 10;
  private int drained = 10;
  private Map<String, List<Fault>> partial = Map.of();
  private CostHistory costs = new CostHistory(load, 0, ExcusedPeriods.NONE);

  @Test
  void countsFromLastReadingBeforeLoadToFirstOneAfterIt() {
    read("shop", -0.5, 12.5, time -> 50 * Math.clamp(time, 0, 10) + (time > 11 ? 999 : 0));

    CostResult cost = runToEnd();
    assertThat(cost.perIteration().orElseThrow()).isCloseTo(5, within(1e-9));
    assertThat(cost.standardError().orElseThrow()).isCloseTo(0, within(1e-6));
    assertThat(cost.coverage()).isEqualTo(1);
  }

  @Test
  void leavesOutWarmUp() {
    warmUp(4);

    read("shop", -0.5, 10.5, time -> 50 * Math.clamp(time, 0, 10) + 1_000 * Math.min(time, 4));

    CostResult cost = runToEnd();
    assertThat(cost.perIteration().orElseThrow()).isCloseTo(5, within(1e-9));
    assertThat(cost.coverage()).isCloseTo(4.0 / 6, within(1e-9));
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "0, 3", "3, 0", "3, 1", "3, 3"})
  void doesNotDependOnWhereIterationsPause(int warmUpSeconds, int pauseBeforeWork) {
    warmUp(warmUpSeconds);
    endedIn = second -> second < 3 ? 0 : 10;
    drained = 13;

    add(new Increase("shop", "late", 9.5, 10.5, 1)); // must not affect the other cost
    read("shop", -0.5, 13.5, time -> 50 * Math.clamp(time - pauseBeforeWork, 0, 10));

    assertThat(runToEnd().perIteration().orElseThrow()).isCloseTo(5, within(1e-9));
  }

  @Test
  void countsBacklogUntilItHasDrained() {
    warmUp(2);
    endedIn = second -> second < 4 ? 10 : 5;
    drained = 16;

    read("shop", -0.5, 16.5, time -> 25 * (Math.clamp(time, 0, 4) + Math.clamp(time, 0, 16)));

    assertThat(runToEnd().perIteration().orElseThrow()).isCloseTo(5, within(1e-9));
  }

  @Test
  void countsWorkThatGoesOnLongAfterLastStart() {
    warmUp(2);
    endedIn = second -> second < 10 ? 10 : 0;
    drained = 30;

    read("shop", -0.5, 30.5, time -> time > 20 ? 75 : 0);

    assertThat(runToEnd().perIteration().orElseThrow()).isCloseTo(75 / 80.0, within(1e-9));
  }

  @Test
  void countsShortRunToItsEnd() {
    warmUp(8);

    read("shop", -0.5, 10.5, time -> 50 * Math.clamp(time, 0, 10));

    assertThat(runToEnd().coverage()).isCloseTo(0.75, within(1e-9));
  }

  @Test
  void dividesOnlyByIterationsBetweenReadings() {
    read("shop", -0.5, 2.5, time -> 50 * Math.max(0, time));

    CostResult cost = runToEnd();
    assertThat(cost.perIteration().orElseThrow()).isCloseTo(5, within(1e-9));
    assertThat(cost.coverage()).isCloseTo(0.25, within(1e-9));
  }

  @Test
  void addsUpProcesses() {
    read("one", -0.5, 10.5, time -> 30 * Math.clamp(time, 0, 10));
    read("two", -0.5, 5.5, time -> 20 * Math.clamp(time, 0, 10));

    assertThat(runToEnd().perIteration().orElseThrow()).isCloseTo(5, within(1e-9));
  }

  @Test
  void countsTimeBeforeCounterAppeared() {
    warmUp(2);

    add(new Increase("shop", "calls", -0.5, 7, 0));
    add(new Increase("shop", "calls", 7, 8, 30));

    assertThat(runToEnd().perIteration().orElseThrow()).isCloseTo(0.5, within(1e-9));
  }

  @Test
  void isUnknownWithoutReadingAfterWarmUp() {
    warmUp(2);
    add(new Increase("shop", "calls", 1.5, 10.5, 450));

    assertThat(runToEnd().coverage()).isZero();
  }

  @Test
  void isUnknownIfOneOfTwoProcessesWasNotWatched() {
    partial = Map.of("calls", List.of());
    read("one", -0.5, 10.5, time -> 30 * Math.clamp(time, 0, 10));

    assertThat(runToEnd().coverage()).isZero();
  }

  private void read(String source, double first, double last, DoubleUnaryOperator counter) {
    DoubleStream.iterate(first, time -> time < last, time -> time + 1)
        .forEach(
            time ->
                add(
                    new Increase(
                        source,
                        "calls",
                        time,
                        time + 1,
                        counter.applyAsDouble(time + 1) - counter.applyAsDouble(time))));
  }

  private void add(Increase increase) {
    costs.add(new ProbeBatch(List.of(), List.of(), List.of(increase)));
  }

  /** Plays the load until it has drained, and returns the first cost. */
  private CostResult runToEnd() {
    for (int second = load.seconds(); second < drained; second++) {
      load.add(
          IntervalDataBuilder.builder()
              .fromSecond(second)
              .toSecond(second + 1)
              .startedIterations(second < 10 ? 10 : 0)
              .succeededIterations(endedIn.applyAsInt(second) * 4 / 5)
              .failedIterations(endedIn.applyAsInt(second) / 5)
              .iterationTimesMicros(Distribution.EMPTY)
              .requestTimesMicros(Distribution.EMPTY)
              .build(),
          Distribution.EMPTY,
          0,
          Map.of());
    }
    costs.end();
    return costs
        .results(new ProbeTotals(List.of(), new Analyses(), Map.of(), partial, List.of()))
        .getFirst();
  }

  private void warmUp(int seconds) {
    costs = new CostHistory(load, seconds, ExcusedPeriods.NONE);
  }
}
