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

import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The line on garbage collection and other processes. */
class ConditionsTest {
  private static final TargetMetric OTHERS =
      new TargetMetric("jvm", "", SHARE, "").withCause(CPU_CONTENTION);
  private static final TargetMetric PAUSES =
      new TargetMetric("jvm", "", PAUSED, "").withCause(GARBAGE_COLLECTION);

  private final TargetModel target = slowInSecondHalf();

  @Test
  void followsTheMethodInOneFindingWithTheHighestFigureFirst() {
    target
        .dumps(whenSlow(Map.of(HASH, 200)), 0)
        .series(OTHERS, "others", s -> 0.75)
        .series(PAUSES, "paused for garbage collection", s -> s < 15 ? 0 : 0.8)
        .series("jvm", RETAINED_SHARE, "heap", s -> 0.9);

    assertThat(texts(target))
        .containsExactly(
            "200 threads were using the CPU in Passwords.hash (line 88)",
            """
            the heap was still 90% full after garbage collection
            the target was paused for garbage collection for 80% of the time
            the target had to share its machine's CPU with other processes\
            """);
  }

  @Test
  void standsAloneIfNothingElseStandsOut() {
    assertThat(target.series(PAUSES, "paused", s -> 0.4).findings(true))
        .singleElement()
        .returns(GARBAGE_COLLECTION, Finding::kind)
        .returns(
            "the target was paused for 40% of the time\nwhile p95 was above 2 s", Finding::text);
  }

  @Test
  void isNotDisplacedByThreeFindings() {
    List.of("a", "b", "c", "d").forEach(lock -> target.waiting("a", lock, 0.2, 999));

    assertThat(target.series(OTHERS, "others", s -> 0.9).findings(true))
        .hasSize(4)
        .last()
        .returns(CPU_CONTENTION, Finding::kind);
  }

  @Test
  void reportsOtherProcessesAsDisturbanceOfSlowRunOnly() {
    assertThat(target.series(OTHERS, "others", s -> 0.75).diagnosis(true).disturbances())
        .containsExactly(new Fault.TargetMachineBusy("jvm", 0.75));
    assertThat(
            new TargetModel(start -> 0.01)
                .series(OTHERS, "others", s -> 0.9)
                .diagnosis(false)
                .disturbances())
        .isEmpty();
  }

  @Test
  void reportsLongPausesByDumpsAsDisturbance() {
    target.dumps(whenSlow(Map.of(HASH, 200)), 0);

    assertThat(target.pausedFor(Duration.ofMillis(500)).diagnosis(true).disturbances()).isEmpty();
    assertThat(target.pausedFor(Duration.ofMillis(2_500)).diagnosis(true).disturbances())
        .containsExactly(new Fault.TargetPausedByDumps("jvm", 0.1));
  }

  @Test
  void leavesOutTriflesAndRunsThatWereNotSlow() {
    target.series(OTHERS, "others", s -> 0.3).series(PAUSES, "paused", s -> 0.02);

    assertThat(target.findings(true)).isEmpty();
    assertThat(new TargetModel(start -> 0.01).series(OTHERS, "others", s -> 0.9).findings(false))
        .isEmpty();
  }

  @Test
  void putsOtherProcessesLast() {
    target.series(OTHERS, "others", s -> 0.9).series(PAUSES, "paused", s -> 0.4);

    assertThat(target.findings(true)).singleElement().returns(GARBAGE_COLLECTION, Finding::kind);
  }
}
