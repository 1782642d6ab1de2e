package io.orcastrike.probes.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.probe.LoadSlotDataBuilder;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.TargetSeries.Point;
import io.orcastrike.spi.LoadSlot;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeaksTest {
  private static final double MB = 1e6;

  private int seconds = 1_200;
  private int every = 1;
  private IntUnaryOperator rate = _ -> 100;
  private IntUnaryOperator started = _ -> 10;
  private IntUnaryOperator users = _ -> 50;

  private List<String> warnings(Kind kind, IntToDoubleFunction value) {
    return warnings(series("shop", kind, value));
  }

  private List<String> warnings(TargetSeries... series) {
    List<LoadSlot> load =
        IntStream.range(0, seconds)
            .<LoadSlot>mapToObj(
                s ->
                    LoadSlotDataBuilder.builder()
                        .fromSecond(s)
                        .toSecond(s + 1)
                        .started(started.applyAsInt(s))
                        .users(users.applyAsInt(s))
                        .requests(rate.applyAsInt(s))
                        .build())
            .toList();
    return Leaks.of(load, List.of(series));
  }

  private TargetSeries heap(String source, IntToDoubleFunction value) {
    TargetSeries used = series(source, Kind.BYTES, value);
    return new TargetSeries(used.metric().withCause(Finding.Kind.HEAP), used.points());
  }

  private TargetSeries series(String source, Kind kind, IntToDoubleFunction value) {
    List<Point> points =
        IntStream.range(0, seconds)
            .filter(s -> s % every == 0)
            .mapToObj(s -> new Point(s, s + 1, value.applyAsDouble(s), 0))
            .filter(point -> !Double.isNaN(point.mean()))
            .toList();
    return new TargetSeries(new TargetMetric(source, "n", kind, "it"), points);
  }

  @Test
  void givesRateOfLeak() {
    assertThat(warnings(Kind.RETAINED_COUNT, s -> 40 + s / 2.0))
        .containsExactly("shop may leak: it kept growing to the end, by 30 a minute, to 640");
  }

  @Test
  void tellsLeaksFromCachesAndNoise() {
    every = 20;
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      IntToDoubleFunction noise = _ -> (100 + 2 * random.nextGaussian()) * MB;
      int full = random.nextInt(100, 900);
      List<IntToDoubleFunction> healthy =
          List.of(
              _ -> 0,
              s -> 200 * MB * Math.min(s, full) / full,
              s -> 200 * MB * (1 - Math.exp(-3.0 * s / full)),
              s -> s > full ? 50 * MB : 0,
              s -> s % 300 * MB / 4);

      for (IntToDoubleFunction shape : healthy) {
        assertThat(
                warnings(Kind.RETAINED_BYTES, s -> noise.applyAsDouble(s) + shape.applyAsDouble(s)))
            .as("seed %s, shape %s", seed, healthy.indexOf(shape))
            .isEmpty();
      }
      assertThat(warnings(Kind.RETAINED_BYTES, s -> noise.applyAsDouble(s) + s * MB / 5))
          .as("seed %s", seed)
          .hasSize(1);
    }
  }

  /** G1 begins to collect the old generation when the heap is about half full. */
  @Test
  void findsLeakFromLateCollections() {
    assertThat(warnings(Kind.RETAINED_BYTES, s -> s < 800 ? Double.NaN : s * MB)).hasSize(1);
    assertThat(warnings(Kind.RETAINED_BYTES, s -> s < 1_000 ? Double.NaN : s * MB)).isEmpty();
  }

  @Test
  void admitsThatRisingHeapCannotBeJudgedWithoutOldCollections() {
    seconds = 7_200;
    TargetSeries rising = heap("shop", s -> (100 + 90.0 * s / seconds) * MB);
    TargetSeries twice = series("shop", Kind.RETAINED_BYTES, s -> s % 4_000 == 0 ? MB : Double.NaN);

    for (List<String> warnings : List.of(warnings(rising), warnings(rising, twice))) {
      assertThat(warnings)
          .singleElement()
          .asString()
          .contains("cannot tell whether shop", "GC.run");
    }
  }

  @Test
  void acceptsHeapWhoseFloorIsLevel() {
    assertThat(warnings(heap("shop", s -> (Math.min(s, 100) + s % 50) * MB))).isEmpty();
  }

  @Test
  void prefersLiveHeapToHeapInUse() {
    TargetSeries live = series("shop", Kind.RETAINED_BYTES, _ -> 50 * MB);

    assertThat(warnings(live, heap("shop", s -> s * MB), heap("its page", s -> s * MB))).isEmpty();
  }

  @Test
  void ignoresFewThreadsAndOtherKinds() {
    assertThat(warnings(Kind.RETAINED_COUNT, s -> 20 + s / 200.0)).isEmpty();
    assertThat(warnings(Kind.BYTES, s -> s * MB)).isEmpty();
  }

  @Test
  void needsTenMinutes() {
    seconds = 599;
    assertThat(warnings(Kind.RETAINED_COUNT, s -> s)).isEmpty();
    seconds = 600;
    assertThat(warnings(Kind.RETAINED_COUNT, s -> s)).hasSize(1);
  }

  @Test
  void ignoresGrowthUnderRisingLoad() {
    rate = second -> second;
    assertThat(warnings(Kind.RETAINED_COUNT, s -> s)).isEmpty();
  }

  @Test
  void findsLeakThatStopsWhileLastJourneysEnd() {
    started = second -> second < 800 ? 1 : 0;
    users = second -> Math.min(400, 1_199 - second);

    assertThat(warnings(Kind.RETAINED_COUNT, s -> Math.min(s, 800))).hasSize(1);
  }

  @Test
  void findsLeakWhileUsersStayInOneIteration() {
    started = second -> second == 0 ? 50 : 0;

    assertThat(warnings(Kind.RETAINED_COUNT, s -> s)).hasSize(1);
  }
}
