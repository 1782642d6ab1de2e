package io.orcastrike.core.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.probe.ProbeBatch.Sample;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Interval;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.TargetSeries.Point;
import io.orcastrike.result.internal.IntervalData;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.LoadSlot;
import io.orcastrike.spi.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From a probe's values, through the journal's encoding, to the series of a result. */
class TargetHistoryTest {
  private static final Instant T0 = Instant.now().minus(Duration.ofDays(1));
  private static final TargetMetric QUEUE = metric("queue");

  private final ProbeBuffer buffer =
      new ProbeBuffer(Clock.system(), Set.of("needed"), 0, text -> text.replace("hunter2", "***"));
  private final Probe.Recorder recorder = buffer.recorder("shop", "Probe", List.of());
  private final TargetHistory history = new TargetHistory(Set.of("queue"), 61);

  TargetHistoryTest() {
    buffer.begin(T0, T0);
  }

  @Test
  void averagesValuesAndLeavesGapsOut() throws Exception {
    recorder.set(QUEUE, at(-3), at(0.5), 2);
    recorder.set(QUEUE, at(0.5), at(1), 4);
    recorder.set(QUEUE, at(1), at(2), Double.NaN);
    recorder.set(QUEUE, at(2.3), at(2.3), 7);
    recorder.set(QUEUE, at(3), at(9), 5);

    assertThat(points(4))
        .containsExactly(new Point(0, 1, 3, 4), new Point(2, 3, 7, 7), new Point(3, 4, 5, 5));
  }

  @Test
  void sumsOverlappingWaitsThatArriveLate() throws Exception {
    recorder.add(QUEUE, at(1), at(2), 1);
    take();
    recorder.add(QUEUE, at(0.75), at(2), 1);

    assertThat(points(3))
        .containsExactly(new Point(0, 1, 0.25, 0.25), new Point(1, 2, 2, 2), new Point(2, 3, 0, 0));
  }

  @Test
  void endsSumWhenItsSourceFallsSilent() throws Exception {
    recorder.add(QUEUE, at(0), at(1), 1);
    recorder.set(metric("cpu"), at(0), at(2), 0.5);

    assertThat(points(9)).containsExactly(new Point(0, 1, 1, 1), new Point(1, 2, 0, 0));
  }

  @Test
  void beginsSumWhenItsSourceIsFirstHeard() throws Exception {
    recorder.add(QUEUE, at(3), at(4), 1);
    recorder.set(metric("cpu"), at(2), at(4), 0.5);

    assertThat(points(4)).containsExactly(new Point(2, 3, 0, 0), new Point(3, 4, 1, 1));
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 30_000})
  void keepsPeakThatStraddlesTwoSeconds(int length) throws Exception {
    for (int second = 0; second < length; second++) {
      double value = second == 5 ? -1 : second == length - 3 ? 100 : -7;
      recorder.set(QUEUE, at(second - 0.5), at(second + 0.5), value);
      history.add(buffer.take().orElseThrow());
      history.add(interval(second), Distribution.EMPTY, 0, Map.of());
    }

    assertThat(history.thinned().getFirst().points().stream().map(Point::max).distinct())
        .containsExactlyInAnyOrder(-7.0, -1.0, 100.0);
  }

  @Test
  void keepsPeakOfWaitsThatArriveApartInLongRun() throws Exception {
    for (int second = 0; second < 8_000; second++) {
      history.add(interval(second), Distribution.EMPTY, 0, Map.of());
    }
    for (int batch = 0; batch < 3; batch++) {
      recorder.add(QUEUE, at(7_990), at(7_991), 2);
      take();
    }

    assertThat(history.thinned().getFirst().points().getLast().max()).isEqualTo(6);
  }

  @Test
  void storesLongPeriodInThreeSamples() {
    recorder.set(QUEUE, at(0.5), at(80_000.25), 2);

    assertThat(buffer.take().orElseThrow().samples())
        .containsExactly(
            new Sample(0, 0, 1, 1, 0.5, 2),
            new Sample(0, 1, 80_000, 2, 1, 2),
            new Sample(0, 80_000, 80_001, 0.5, 0.25, 2));
  }

  @Test
  void clipsLongNamesAndKeepsThemApart() throws Exception {
    String start = "x".repeat(100_000);
    recorder.set(metric(start + "a"), at(0), at(1), 1);
    recorder.set(metric(start + "b"), at(0), at(1), 2);
    recorder.set(metric(start + "a"), at(1), at(2), 1);
    points(2);

    assertThat(history.thinned()).extracting(each -> each.points().size()).containsExactly(2, 1);
    assertThat(history.thinned())
        .extracting(each -> each.metric().name())
        .doesNotHaveDuplicates()
        .allMatch(name -> name.length() == 300);
    assertThat(buffer.warnings()).singleElement().asString().contains("are clipped");
  }

  @Test
  void keepsPeakOfThresholdWithTooManySeries() throws Exception {
    for (int i = 0; i < 1_000; i++) {
      recorder.set(metric("needed{pool=\"" + i + "\"}"), at(0), at(1), i);
    }
    points(1);

    List<TargetSeries> needed =
        history.series(0).stream().filter(each -> each.metric().isNamed("needed")).toList();
    assertThat(needed).hasSize(201);
    assertThat(needed.getLast().points().getFirst().max()).isEqualTo(999);
    assertThat(buffer.warnings()).singleElement().asString().contains("the rest of needed");
  }

  @Test
  void keepsMeanAndPeakOfLongRun() throws Exception {
    int length = 30_000;
    for (int second = 0; second < length; second++) {
      recorder.set(QUEUE, at(second), at(second + 1), second == 77 ? 30_001 : 1);
      history.add(buffer.take().orElseThrow());
      history.add(interval(second), Distribution.EMPTY, 0, Map.of());
    }

    List<Point> points = history.thinned().getFirst().points();

    assertThat(points).hasSizeBetween(150, 300);
    assertThat(points.getFirst().max()).isEqualTo(30_001);
    assertThat(points.stream().mapToDouble(p -> p.mean() * (p.toSecond() - p.fromSecond())).sum())
        .isBetween(2.0 * length - 0.01, 2.0 * length + 0.01);
    assertThat(history.series(0).getFirst().points())
        .extracting(Point::toSecond)
        .isEqualTo(history.load(0).stream().map(LoadSlot::toSecond).toList());
  }

  @Test
  void keepsWarmUpOutOfThresholdsWhenSecondsAreMerged() {
    for (int second = 0; second < 15_000; second++) {
      recorder.set(QUEUE, at(second), at(second + 1), second == 60 ? 99 : second == 61 ? 50 : 1);
      history.add(buffer.take().orElseThrow());
      history.add(interval(second), Distribution.EMPTY, 0, Map.of());
    }

    assertThat(history.measured("queue", 61).getFirst().points().getFirst().max()).isEqualTo(50);
  }

  @Test
  void limitsSeriesButAdmitsThoseOfThresholds() throws Exception {
    for (int i = 0; i < 150; i++) {
      recorder.set(metric("other" + i), at(0), at(1), 1);
    }
    recorder.set(metric("needed{pool=\"a\"}"), at(0), at(1), 1);
    points(1);

    assertThat(history.thinned()).hasSize(101);
    assertThat(buffer.warnings())
        .containsExactly("shop: it has too many series; only the first 100 are kept");
  }

  @Test
  void keepsInfinityAsLargeValue() throws Exception {
    recorder.set(QUEUE, at(0), at(1), Double.POSITIVE_INFINITY);

    assertThat(points(1)).containsExactly(new Point(0, 1, 1e18, 1e18));
    assertThat(buffer.warnings()).singleElement().asString().contains("queue was infinite");
  }

  @Test
  void masksSecrets() throws Exception {
    recorder.set(metric("calls{token=\"hunter2\"}"), at(0), at(1), 1);
    recorder.set(metric("x".repeat(283) + "hunter2" + "x".repeat(99)), at(0), at(1), 1);
    recorder.warn("rejected hunter2");
    points(1);

    assertThat(history.thinned().toString() + buffer.warnings()).doesNotContain("hun");
  }

  @Test
  void keepsOnlyTheSlowestOf200NamesAlsoInMergedSlots() {
    Map<Selector, Distribution> first = new HashMap<>();
    Map<Selector, Distribution> second = new HashMap<>();
    for (int page = 1; page <= 200; page++) {
      DistributionBuilder micros = new DistributionBuilder();
      micros.record(page);
      (page % 2 == 0 ? first : second)
          .put(
              new Selector(
                  Optional.empty(), Selector.Scope.EACH_REQUEST, Optional.of("page " + page)),
              micros.build());
    }

    LoadSlotData slot = LoadSlotData.of(interval(0), Distribution.EMPTY, 0, first);
    LoadSlotData merged = slot.join(LoadSlotData.of(interval(1), Distribution.EMPTY, 0, second));

    assertThat(slot.parts()).hasSize(20);
    assertThat(merged.parts().values()).hasSize(20).allMatch(part -> part.latency() > 180e-6);
  }

  @Test
  void countsTheTimeOfATriggerOnce() {
    DistributionBuilder micros = new DistributionBuilder();
    micros.record(40);
    micros.record(100);

    assertThat(LoadSlotData.of(interval(0), micros.build(), 40, Map.of()).waited())
        .isBetween(99e-6, 101e-6);
  }

  private List<Point> points(int seconds) throws Exception {
    take();
    for (int second = 0; second < seconds; second++) {
      history.add(interval(second), Distribution.EMPTY, 0, Map.of());
    }
    return history.thinned().stream().map(TargetSeries::points).findFirst().orElseThrow();
  }

  private void take() throws Exception {
    byte[] entry = Codec.encode(new JournalEntry.Probed(buffer.take().orElseThrow()));
    history.add(((JournalEntry.Probed) Codec.decodeEntry(entry)).batch());
  }

  private static Interval interval(int second) {
    return new IntervalData(
        second, second + 1, 0, 0, 0, 0, 0, 0, Distribution.EMPTY, Distribution.EMPTY, 0, 0);
  }

  private static TargetMetric metric(String name) {
    return new TargetMetric("shop:8080", name, TargetMetric.Kind.NUMBER, name);
  }

  private static Instant at(double second) {
    return T0.plusMillis(Math.round(second * 1_000));
  }
}
