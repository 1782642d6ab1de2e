package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.DumpExamples.HASH;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.slowInSecondHalf;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.texts;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.whenSlow;
import static io.orcastrike.result.Finding.Kind.CPU_CONTENTION;
import static io.orcastrike.result.Finding.Kind.GARBAGE_COLLECTION;
import static io.orcastrike.result.TargetMetric.Kind.PAUSED;
import static io.orcastrike.result.TargetMetric.Kind.RETAINED_SHARE;
import static io.orcastrike.result.TargetMetric.Kind.SHARE;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.probe.LoadSlotDataBuilder;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.TargetSeries.Point;
import io.orcastrike.spi.LoadSlot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the finding on garbage collection and other processes. */
class ConditionsTest {
  private static final TargetMetric OTHERS =
      new TargetMetric("jvm", "", SHARE, "").withCause(CPU_CONTENTION);
  private static final TargetMetric PAUSES =
      new TargetMetric("jvm", "", PAUSED, "").withCause(GARBAGE_COLLECTION);

  private final TargetModel target = slowInSecondHalf();

  @Test
  void followsTheMethodInOneFindingWithTheHighestFigureFirst() {
    target
        .threads(whenSlow(Map.of(HASH, 200)))
        .series(PAUSES, "paused for garbage collection", s -> s < 15 ? 0 : 0.8)
        .series("jvm", RETAINED_SHARE, "heap", _ -> 0.9);

    assertThat(texts(target))
        .containsExactly(
            "200 threads were using the CPU in Passwords.hash (line 88)",
            """
            the heap was still 90% full after garbage collection
            the target was paused for garbage collection for 80% of the time\
            """);
  }

  @Test
  void namesEveryReplicaWhoseHeapIsFull() {
    target
        .series("a", RETAINED_SHARE, "heap", _ -> 0.95)
        .series("b", RETAINED_SHARE, "heap", _ -> 0.6)
        .series("c", RETAINED_SHARE, "heap", _ -> 0.92);

    assertThat(texts(target).getFirst())
        .isEqualTo("the heap was still 95% full after garbage collection, on a and c");
  }

  @Test
  void standsAloneIfNothingElseStandsOut() {
    assertThat(target.series(PAUSES, "paused", _ -> 0.6).findings(true))
        .singleElement()
        .returns(GARBAGE_COLLECTION, Finding::kind)
        .returns(
            "the target was paused for 60% of the time\nwhile p95 was above 2 s", Finding::text);
  }

  @Test
  void namesOtherProcessesBeforeTheRunningThreads() {
    target.threads(whenSlow(Map.of(HASH, 200))).series(OTHERS, "others", _ -> 0.9);

    assertThat(target.findings(true))
        .extracting(Finding::kind)
        .containsExactly(CPU_CONTENTION, Finding.Kind.CPU);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.07, 0.3})
  void blamesNoPausesThatExplainLessThanHalfOfTheTime(double share) {
    assertThat(target.series(PAUSES, "paused", _ -> share).findings(true)).isEmpty();
  }

  @Test
  void namesOnePauseThatIsShorterThanASecond() {
    var stalled = new TargetModel(start -> start >= 20.2 && start < 20.6 ? 20.61 - start : 0.01);

    assertThat(stalled.series(PAUSES, "paused", s -> s == 20 ? 0.4 : 0.01).findings(true))
        .extracting(Finding::kind)
        .containsExactly(GARBAGE_COLLECTION);
  }

  @Test
  void namesOnePauseInTheMergedSecondsOfALongRun() {
    assertThat(findingsOfADay(1, 5, 0.8, 5))
        .extracting(Finding::kind)
        .containsExactly(GARBAGE_COLLECTION);
    assertThat(findingsOfADay(1, 10, 3, 9))
        .extracting(Finding::kind)
        .containsExactly(GARBAGE_COLLECTION);
    assertThat(findingsOfADay(1, 5, 0.8, 2)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void blamesNoShortPausesForMergedSecondsThatWereAllSlow(int slots) {
    assertThat(findingsOfADay(slots, 0.8, 0.5, 2)).isEmpty();
  }

  /**
   * Returns the findings of a day in slots of 16 s, of which some are slow and have pauses. A p95
   * above 1 s is that of a single stall.
   */
  private static List<Finding> findingsOfADay(
      int slowSlots, double p95Seconds, double meanSeconds, double pausedSeconds) {
    List<LoadSlot> load = new ArrayList<>();
    List<Point> pauses = new ArrayList<>();
    for (int from = 0; from < 86_400; from += 16) {
      boolean isSlow = from >= 64_000 && from < 64_000 + 16 * slowSlots;
      load.add(
          LoadSlotDataBuilder.builder()
              .fromSecond(from)
              .toSecond(from + 16)
              .requests(1_600)
              .latency(isSlow ? p95Seconds : 0.01)
              .slowSeconds(isSlow && p95Seconds > 1 ? 1 : 16)
              .waited(1_600 * (isSlow ? meanSeconds : 0.01))
              .build());
      pauses.add(new Point(from, from + 16, isSlow ? pausedSeconds / 16 : 0, isSlow ? 1 : 0));
    }
    List<TargetSeries> series = List.of(new TargetSeries(PAUSES, pauses));
    return Observations.diagnose(load, series, List.of(), List.of(), Map.of(), Set.of()).findings();
  }

  @Test
  void statesThrottlingAsMeasuredAndNamesTheReplica() {
    for (String source : List.of("pod-1", "pod-2")) {
      var metric = new TargetMetric(source, "", PAUSED, "").withCause(Finding.Kind.CPU_THROTTLING);
      target.series(metric, "throttled", _ -> source.equals("pod-2") ? 0.3 : 0);
    }

    assertThat(texts(target))
        .containsExactly("the target was throttled for 30% of the time, on pod-2");
  }

  @Test
  void reportsOtherProcessesAsDisturbanceOfSlowRunOnly() {
    assertThat(target.series(OTHERS, "others", _ -> 0.75).diagnosis(true).disturbances())
        .containsExactly(new Fault.TargetMachineBusy("jvm", 0.75));
    assertThat(
            new TargetModel(_ -> 0.01)
                .series(OTHERS, "others", _ -> 0.9)
                .diagnosis(false)
                .disturbances())
        .isEmpty();
  }

  @Test
  void reportsLongPausesByDumpsAsDisturbance() {
    target.threads(whenSlow(Map.of(HASH, 200)));

    assertThat(target.pausedFor(Duration.ofMillis(500)).diagnosis(true).disturbances()).isEmpty();
    assertThat(target.pausedFor(Duration.ofMillis(2_500)).diagnosis(true).disturbances())
        .containsExactly(new Fault.TargetPausedByDumps("jvm", 0.1));
  }

  @Test
  void leavesOutTriflesAndRunsThatWereNotSlow() {
    target.series(OTHERS, "others", _ -> 0.3).series(PAUSES, "paused", _ -> 0.02);

    assertThat(target.findings(true)).isEmpty();
    assertThat(new TargetModel(_ -> 0.01).series(OTHERS, "others", _ -> 0.9).findings(false))
        .isEmpty();
  }

  @Test
  void putsOtherProcessesLast() {
    target.series(OTHERS, "others", _ -> 0.9).series(PAUSES, "paused", _ -> 0.6);

    assertThat(target.findings(true)).singleElement().returns(GARBAGE_COLLECTION, Finding::kind);
  }
}
