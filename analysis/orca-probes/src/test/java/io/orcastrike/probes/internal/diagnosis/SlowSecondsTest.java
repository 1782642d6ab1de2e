package io.orcastrike.probes.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.probe.LoadSlotData;
import io.orcastrike.core.internal.probe.LoadSlotDataBuilder;
import io.orcastrike.spi.LoadSlot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs of 96 s, in which a rare step broke its limit beside 100 fast requests a second. */
class SlowSecondsTest {
  private static final Selector PAY = new Selector(Optional.empty(), Optional.of("pay"));

  private static SlowSeconds inSlotsOf(int length, IntToDoubleFunction latency) {
    return inSlotsOf(length, latency, Double.POSITIVE_INFINITY);
  }

  private static SlowSeconds inSlotsOf(int length, IntToDoubleFunction latency, double limit) {
    List<LoadSlot> load = new ArrayList<>();
    for (int from = 0; from < 96; from += length) {
      IntStream.range(from, from + length)
          .mapToObj(s -> second(s, latency.applyAsDouble(s)))
          .reduce(LoadSlotData::join)
          .ifPresent(load::add);
    }
    return SlowSeconds.of(load, Map.of(PAY, limit));
  }

  private static LoadSlotData second(int second, double latency) {
    return LoadSlotDataBuilder.builder()
        .fromSecond(second)
        .toSecond(second + 1)
        .requests(101)
        .latency(0.0001)
        .waited(0.01 + latency)
        .slowSeconds(1)
        .parts(Map.of(PAY, new LoadSlot.Part(latency, latency)))
        .build();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "always fast,                0.01, 0,   0,  0,  0",
    "always moderate,            0.06, 0,   0,  0,  96",
    "moderate with a small peak, 0.06, 0.5, 40, 42, 2",
    "moderate with a cold start, 0.06, 0.7, 0,  8,  0",
    "slow with a small peak,     0.3,  1,   40, 42, 96",
    "slow with a large peak,     0.3,  1,   40, 70, 31"
  })
  void choosesThePeaksOrTheWholeRun(
      String name, double usual, double peak, int from, int to, int slow) {
    assertThat(inSlotsOf(1, s -> s >= from && s < to ? peak : usual).slow()).as(name).hasSize(slow);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "always over the limit,          0.13, 0.5,  40, 42, 96, 0",
    "near the limit with a peak,     0.06, 0.12, 40, 50, 10, 0",
    "below half of it with a peak,   0.04, 0.12, 40, 50, 10, 85",
    "only a cold start,              0.02, 0.5,  0,  8,  0,  88",
    "always over after a cold start, 0.13, 0.7,  0,  8,  88, 0",
    "never over the limit,           0.01, 0.08, 40, 50, 10, 85"
  })
  void comparesSecondsWithALimitOf100Millis(
      String name, double usual, double peak, int from, int to, int slow, int fast) {
    SlowSeconds seconds = inSlotsOf(1, s -> s >= from && s < to ? peak : usual, 0.1);

    assertThat(seconds.slow()).as(name).hasSize(slow);
    assertThat(seconds.fast()).as(name).hasSize(fast);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void blamesNoShortPausesIfARareStepWasSlowThroughoutAMergedSlot(int secondsApart) {
    IntToDoubleFunction latency = s -> s / 16 == 3 ? 0.7 : 0.01;
    SlowSeconds seconds = inSlotsOf(16, s -> s % secondsApart == 0 ? latency.applyAsDouble(s) : 0);

    assertThat(Conditions.explainedByPauses(2 / 16.0, seconds)).isBetween(0.12, 0.14);
  }

  @Test
  void blamesTheSamePausesIfOnlyThreeSecondsOfTheSlotWereSlow() {
    SlowSeconds seconds = inSlotsOf(16, s -> s >= 50 && s < 53 ? 0.7 : 0.01);

    assertThat(Conditions.explainedByPauses(2 / 16.0, seconds)).isBetween(0.66, 1.0);
  }

  @ParameterizedTest
  @CsvSource({"0.1, true", "2.9, false"})
  void tellsASlowMessageFromASlowTrigger(double trigger, boolean isMessage) {
    Selector order =
        new Selector(Optional.empty(), Selector.Scope.EACH_REQUEST, Optional.of("order"));
    LoadSlot slot =
        LoadSlotDataBuilder.builder()
            .toSecond(1)
            .waited(3)
            .parts(Map.of(PAY, new LoadSlot.Part(3, 3), order, new LoadSlot.Part(trigger, trigger)))
            .build();

    assertThat(
            new SlowRequests(SlowSeconds.of(List.of(slot), Map.of(PAY, 1.0)))
                .waitedForMessages(Set.of("pay")))
        .isEqualTo(isMessage);
  }
}
