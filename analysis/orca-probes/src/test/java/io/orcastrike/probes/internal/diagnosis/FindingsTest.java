package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.DumpExamples.slowInSecondHalf;
import static io.orcastrike.result.TargetMetric.Kind.PAUSED;
import static io.orcastrike.result.TargetMetric.Kind.PENDING;
import static io.orcastrike.result.TargetMetric.Kind.RETAINED_SHARE;
import static io.orcastrike.result.TargetMetric.Kind.RUNNING;
import static io.orcastrike.result.TargetMetric.Kind.SHARE;
import static io.orcastrike.result.TargetMetric.Kind.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Selector;
import io.orcastrike.result.Finding;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FindingsTest {
  private static final String POOL = "waiting for a connection from HikariPool-1 (size 2)";

  private static TargetModel slowThroughout() {
    return new TargetModel(_ -> 2.5);
  }

  private static TargetModel overloaded() {
    return new TargetModel(start -> 0.1 + start / 2);
  }

  private static List<String> named(TargetModel target) {
    return target.findings(true).stream().map(finding -> finding.metric().description()).toList();
  }

  @Test
  void statesLatencyAndThreads() {
    TargetModel target = slowThroughout().series("a", WAITING, POOL, _ -> 238);

    assertThat(target.findings(true))
        .extracting(Finding::text)
        .containsExactly("238 threads were " + POOL + "\nwhile p95 was above 2 s");
  }

  @Test
  void namesOnlyTheQueueWithHalfOfTheRequests() {
    TargetModel target =
        slowThroughout().waiting("a", "lock", 0.3, 999).waiting("a", "pool", 0.6, 999);

    assertThat(named(target)).containsExactly("pool");
    assertThat(target.findings(true).getFirst().share()).isBetween(0.55, 0.65);
  }

  @Test
  void namesNothingInHealthyRun() {
    TargetModel target = new TargetModel(_ -> 0.02).waiting("a", "database", 0.9, 200);

    assertThat(target.findings(false)).isEmpty();
    assertThat(target.findings(true)).isEmpty();
    assertThat(
            Observations.diagnose(
                    List.of(), List.of(), List.of(), List.of(), Map.of(Selector.ALL, 0.5), Set.of())
                .findings())
        .isEmpty();
  }

  @Test
  void leavesModerateLatencyToTheThresholds() {
    TargetModel target = new TargetModel(_ -> 0.2).waiting("a", "database", 0.9, 200);

    assertThat(target.findings(false)).isEmpty();
    assertThat(named(target)).containsExactly("database");
  }

  @Test
  void namesLongWaitsWithoutThresholds() {
    assertThat(slowInSecondHalf().waiting("a", "pool", 0.9, 200).findings(false)).hasSize(1);
  }

  @Test
  void ignoresColdStart() {
    for (double usual : List.of(0.01, 0.1)) {
      TargetModel target = new TargetModel(start -> Math.max(usual, 2 - start));

      assertThat(named(target.waiting("a", "database", 0.9, 200))).isEmpty();
    }
  }

  @Test
  void ignoresBackgroundActivity() {
    for (TargetModel target : List.of(slowInSecondHalf(), slowThroughout(), overloaded())) {
      target.series("a", WAITING, "listener", _ -> 20).series("a", RUNNING, "job", _ -> 1);

      assertThat(named(target)).isEmpty();
    }
  }

  @Test
  void namesSlowHostButNotUsualCalls() {
    for (TargetModel target : List.of(slowInSecondHalf(), slowThroughout(), overloaded())) {
      target.calling("stock", s -> s == 0 ? 0 : 8).calling("feed", s -> s % 10 == 9 ? 3_000 : 0);
      assertThat(named(target)).isEmpty();

      target.calling("billing", s -> 0.9 * target.underWay(s));
      assertThat(target.findings(true))
          .singleElement()
          .matches(finding -> finding.text().contains("calls were waiting for billing\n"));
    }
  }

  @Test
  void namesCallsOnlyAfterWhatDelaysTheirResponses() {
    TargetModel target = slowInSecondHalf();
    target.calling("billing", target::underWay).series("a", SHARE, "CPU", s -> s < 15 ? 0.2 : 1);
    assertThat(named(target)).containsExactly("CPU", "waiting for billing");

    target.series("a", PENDING, "pool", target::underWay);
    assertThat(named(target)).containsExactly("pool");
  }

  @Test
  void ignoresMoreThreadsThanRequests() {
    assertThat(named(new TargetModel(_ -> 0.1).series("a", WAITING, "idle", _ -> 50))).isEmpty();
  }

  @Test
  void namesWaitBehindQueueForThreads() {
    assertThat(named(overloaded().waiting("a", "pool", 0.9, 50))).containsExactly("pool");
  }

  @Test
  void doesNotBlameCodeForFullThreadPool() {
    TargetModel target =
        overloaded()
            .series("metrics", SHARE, "threads", _ -> 1)
            .series("jvm", RUNNING, "parse", _ -> 0.5)
            .waiting("jvm", "call", 0.9, 50);

    assertThat(named(target)).containsExactly("call");
  }

  @Test
  void explainsStallBeforeTimeouts() {
    TargetModel target =
        new TargetModel(start -> start < 10 ? 0.01 : 19)
            .failingAfter(19)
            .series("a", PAUSED, "paused", s -> s >= 10 && s < 25 ? 1 : 0);

    assertThat(named(target)).containsExactly("paused");
  }

  @Test
  void countsRequestsThatTheClientHasGivenUp() {
    TargetModel target = new TargetModel(start -> start < 10 ? 0.01 : 8).failingAfter(1);

    assertThat(named(target.waiting("a", "pool", 1, 999))).containsExactly("pool");
  }

  @Test
  void findsSlowSecondsIfOnlySomeRequestsTimeOut() {
    TargetModel target = new TargetModel(start -> start >= 10 && start % 0.1 < 0.02 ? 3 : 0.01);

    assertThat(target.failingAfter(2).waiting("a", "pool", 1, 999).findings(false)).hasSize(1);
  }

  @Test
  void namesHeapThatWasFullWhenTheTargetFellSilent() {
    TargetModel target =
        slowInSecondHalf().series("a", RETAINED_SHARE, "heap", s -> s < 14 ? s * 0.07 : Double.NaN);

    assertThat(target.findings(true))
        .extracting(Finding::text)
        .containsExactly(
            "the heap was still 91% full after garbage collection\nwhile p95 was above 2 s");
  }

  @Test
  void namesPauseBeforeTheQueueThatItFilled() {
    TargetModel target =
        slowThroughout().waiting("a", "pool", 0.8, 999).series("a", PAUSED, "paused", _ -> 0.6);

    assertThat(named(target)).containsExactly("paused", "pool");
    assertThat(target.findings(true).getFirst().text())
        .startsWith("the target was paused for 60% of the time");
  }

  @Test
  void findsPauseThatEndedBeforeItsRequests() {
    TargetModel target =
        new TargetModel(start -> start >= 20 && start < 22 ? 22.01 - start : 0.01)
            .series("a", PAUSED, "paused", s -> s == 20 || s == 21 ? 1 : 0.01);

    assertThat(named(target)).containsExactly("paused");
  }

  @Test
  void namesOnceWhatTwoProbesSee() {
    TargetModel target =
        slowInSecondHalf().waiting("a", "gauge", 0.9, 999).waiting("b", "parked", 0.8, 999);

    assertThat(named(target)).containsExactly("gauge");
  }

  @Test
  void keepsLineBreakInNameFromBeginningLine() {
    assertThat(slowThroughout().waiting("a", "one\ntwo", 0.9, 999).findings(true).getFirst().text())
        .contains("one two\n");
  }

  @Test
  void namesOnlyTheLongestOfSeveralSmallQueues() {
    TargetModel target = slowInSecondHalf();
    List.of("a", "b", "c", "d").forEach(lock -> target.waiting("a", lock, 0.2, 999));

    assertThat(target.findings(true)).singleElement().matches(it -> it.share() < 0.5);
  }

  @Test
  void namesFullCapacityOnlyIfItFilledUp() {
    TargetModel target = slowInSecondHalf().series("a", SHARE, "disk", _ -> 0.99);
    assertThat(named(target)).isEmpty();

    target.series("a", SHARE, "CPU", s -> s < 15 ? 0.3 : 0.95);
    assertThat(target.findings(true))
        .extracting(Finding::text)
        .containsExactly("CPU was at 95%\nwhile p95 was above 2 s");
  }

  @Test
  void namesCapacityThatWasFullInMostSlowSeconds() {
    TargetModel most =
        slowInSecondHalf().series("a", SHARE, "CPU", s -> s >= 16 && s < 26 ? 0.95 : 0.3);
    TargetModel some =
        slowInSecondHalf().series("a", SHARE, "CPU", s -> s >= 16 && s < 21 ? 0.95 : 0.3);

    assertThat(most.findings(true))
        .extracting(Finding::text)
        .containsExactly("CPU was at 95%\nwhile p95 was above 2 s");
    assertThat(named(some)).isEmpty();
  }

  @Test
  void ignoresCapacityThatWasAlwaysFull() {
    assertThat(named(slowThroughout().series("a", SHARE, "CPU", _ -> 0.95))).isEmpty();
  }

  @Test
  void usesOnlySecondsWithData() {
    TargetModel target =
        slowThroughout().series("a", WAITING, "pool", s -> s % 10 == 9 ? 200 : Double.NaN);

    assertThat(named(target)).containsExactly("pool");
  }

  @Test
  void explainsTimeouts() {
    TargetModel target = slowInSecondHalf().failingAfter(2).waiting("a", POOL, 0.9, 200);

    assertThat(target.findings(false))
        .singleElement()
        .extracting(Finding::text)
        .asString()
        .endsWith("\nin the slowest seconds, when most requests failed");
  }

  @Test
  void comparesWithFastSecondsInWhichNoJourneyEnded() {
    TargetModel target =
        slowInSecondHalf().inJourneys().series("a", SHARE, "CPU", s -> s < 15 ? 0.3 : 0.95);

    assertThat(target.findings(true))
        .extracting(Finding::text)
        .containsExactly("CPU was at 95%\nwhile p95 was above 2 s");
  }

  @Test
  void doesNotTakeThinkingVisitorsForWaitingOnes() {
    TargetModel target =
        slowThroughout()
            .inJourneys()
            .series("a", WAITING, "idle", _ -> 900)
            .waiting("a", "pool", 0.9, 999);

    assertThat(named(target)).containsExactly("pool");
  }

  @Test
  void explainsTimeoutsThatJourneysSurvive() {
    TargetModel target =
        slowInSecondHalf().inJourneys().failingAfter(2).waiting("a", POOL, 0.9, 200);

    assertThat(target.findings(false).getFirst().text())
        .endsWith("\nin the slowest seconds, when most requests failed");
  }
}
