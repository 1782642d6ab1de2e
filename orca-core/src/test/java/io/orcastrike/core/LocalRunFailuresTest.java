package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.core.ReportFaults.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.client.ClientContext;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests runs whose setup, preparation or cleanup fails. */
@Timeout(60)
class LocalRunFailuresTest {

  @Test
  void skipsLoadButTearsDownWhenSetUpFails() throws Exception {
    Queue<Map<String, String>> values = new ConcurrentLinkedQueue<>();
    Script script =
        new Script()
            .setUp(
                _ -> {
                  throw new IllegalStateException("no target");
                })
            .tearDown(values::add);
    RunReport report = script.run().drones(2).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
    assertThat(report.reasons())
        .singleElement()
        .asString()
        .isEqualTo("setUp failed: IllegalStateException: no target");
    assertThat(report.iterationTotals()).isEqualTo(IterationTotals.ZERO);
    assertThat(script.calls()).containsExactly("setUp", "tearDown");
    assertThat(values).containsExactly(Map.of());
  }

  @Test
  void skipsLoadButCleansUpWhenPrepareFails() throws Exception {
    CountDownLatch preparing = new CountDownLatch(3);
    Script script =
        new Script()
            .prepare(
                _ -> {
                  preparing.countDown();
                  preparing.await(); // the first refusal ends the run
                  throw new NoClassDefFoundError("com/example/Client");
                });
    RunReport report = script.run().drones(3).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
    assertThat(report.reasons().getFirst())
        .doesNotContain("joined")
        .contains(": prepare failed: NoClassDefFoundError: com/example/Client");
    assertThat(script.calls("prepare")).isEqualTo(3);
    assertThat(script.calls("cleanup")).isEqualTo(3);
    assertThat(script.calls("tearDown")).isEqualTo(1);
  }

  /** It is not waited for a quorum that cannot come any more. */
  @Test
  void failsWhenOneDroneCannotPrepare() throws Exception {
    Script script =
        new Script()
            .prepare(
                context -> {
                  if (context.name().equals("drone-2")) {
                    throw new IllegalStateException("no disk");
                  }
                });
    RunReport report = script.run().drones(3).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
    assertThat(report.reasons().getFirst())
        .startsWith("drone-2: prepare failed: IllegalStateException: no disk");
    assertThat(script.calls("cleanup")).isEqualTo(script.calls("prepare"));
    Threads.assertGone("orca-");
  }

  @Test
  void reportsReasonOfAnyLength() throws Exception {
    Script script =
        new Script()
            .prepare(
                _ -> {
                  throw new IllegalStateException("no target" + ", nowhere".repeat(100_000));
                });
    RunReport report = script.run().start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
    assertThat(report.reasons().getFirst()).contains("no target, nowhere").hasSizeLessThan(5_000);
  }

  @Test
  void refusesRunWhenPlanFailsOnDrone() throws Exception {
    Queue<Integer> first = new ConcurrentLinkedQueue<>(java.util.List.of(1));
    Script script =
        new Script()
            .plan(
                _ -> {
                  if (first.poll() == null) {
                    throw new IllegalStateException("secret \"x\" is not set");
                  }
                  return Script.plan(iterations(1), _ -> {});
                });
    RunReport report = script.run().start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
    assertThat(report.reasons().getFirst()).contains("secret \"x\" is not set");
  }

  @Test
  void reportsCleanupFailuresAsWarnings() throws Exception {
    Script script =
        new Script()
            .cleanup(
                drone -> {
                  throw new IllegalStateException("still open on " + drone);
                })
            .tearDown(
                _ -> {
                  throw new AssertionError("target is gone");
                });
    RunReport report = script.run().drones(2).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(warnings(report))
        .map(ReportedFault::toString)
        .hasSize(3)
        .anySatisfy(text -> assertThat(text).startsWith("tearDown failed: AssertionError: target"))
        .anySatisfy(
            text ->
                assertThat(text)
                    .startsWith("drone-1: cleanup failed: IllegalStateException: still open on"))
        .anySatisfy(text -> assertThat(text).startsWith("drone-2: cleanup failed"));
    assertThat(report.drones()).allMatch(drone -> drone.warnings().size() == 1);
  }

  @Test
  void rejectsSecretsReturnedBySetUp() throws Exception {
    for (boolean asName : new boolean[] {false, true}) {
      Script script =
          new Script()
              .setUp(
                  parameters -> {
                    String secret = parameters.secret("token").reveal();
                    return asName ? Map.of(secret, "x") : Map.of("auth", "Bearer " + secret);
                  });
      RunReport report = script.run().secrets(_ -> Optional.of("sesame")).drones(2).start().await();
      assertThat(report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
      assertThat(report.reasons().getFirst()).contains("setUp returned a secret");
      assertThat(report.toString()).doesNotContain("sesame");
      assertThat(script.calls()).containsExactly("setUp", "tearDown");
    }
  }

  @Test
  void rejectsNullFromSetUp() throws Exception {
    Map<String, String> values = new HashMap<>();
    values.put("url", null);
    RunReport report = new Script().setUp(_ -> values).run().start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
    assertThat(report.reasons().getFirst()).contains("setUp", "null", "url");
    RunReport nothing = new Script().setUp(_ -> null).run().start().await();
    assertThat(nothing.verdict()).isEqualTo(Verdict.NOT_PREPARED);
    assertThat(nothing.reasons().getFirst()).contains("setUp returned null");
  }

  @Test
  void rejectsOversizedSetUpResult() throws Exception {
    Script script = new Script().setUp(_ -> Map.of("x", "y".repeat(40_000)));
    RunReport report = script.run().start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
    assertThat(report.reasons().getFirst()).contains("at most 32,768", "40,001");
  }

  @Test
  void failsFastWhenRunCannotBeAnnounced() throws Exception {
    RunReport report = new Script().run().parameter("body", "x".repeat(300_000)).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.USAGE);
    assertThat(report.reasons().getFirst()).contains("261,120");
  }

  @Test
  void interruptsAndCleansUpRunningPreparation() throws Exception {
    CountDownLatch preparing = new CountDownLatch(2);
    Script script =
        new Script()
            .prepare(
                _ -> {
                  preparing.countDown();
                  new CountDownLatch(1).await();
                });
    Run run = script.run().drones(2).start();
    preparing.await();
    run.abort("Ctrl-C");
    assertThat(run.await().verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    Threads.assertGone("orca-");
    assertThat(script.calls("cleanup")).isEqualTo(2);
    assertThat(script.calls("tearDown")).isEqualTo(1);
  }

  @Test
  void cleansUpUninterruptiblePreparationAfterItReturns() throws Exception {
    CountDownLatch preparing = new CountDownLatch(1);
    CountDownLatch stubborn = new CountDownLatch(1);
    CountDownLatch cleaned = new CountDownLatch(1);
    Script script =
        new Script()
            .prepare(
                _ -> {
                  preparing.countDown();
                  boolean waiting = true;
                  while (waiting) {
                    try {
                      stubborn.await();
                      waiting = false;
                    } catch (InterruptedException _) {
                      // it does not listen; but the engine has said what it wants
                      stubborn.countDown();
                    }
                  }
                })
            .cleanup(_ -> cleaned.countDown());
    Run run = script.run().start();
    preparing.await();
    run.stop("Ctrl-C");
    assertThat(run.await().verdict()).isEqualTo(Verdict.INTERRUPTED);
    cleaned.await();
    Threads.assertGone("orca-");
  }

  /** A defect of our own, or no memory left, must never look like a load that was not due. */
  @Test
  void reportsNotCompletedWhenLoadCrashes() throws Exception {
    Script script =
        new Script().load(arrivalRate(perSecond(20)).hold(Duration.ofMillis(500)), _ -> {});
    RunReport report = script.run().clock(new BreakingClock()).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(report.reasons())
        .singleElement()
        .asString()
        .containsPattern("drone drone-1 [^;]*: IllegalStateException: the clock broke");
    assertThat(report.iterationTotals().balanced()).isTrue();
    assertThat(report.iterationTotals().notReached() + report.iterationTotals().undelivered())
        .isEqualTo(10);
    assertThat(script.calls("cleanup")).isEqualTo(1);
  }

  /** Breaks for whoever waits for arrivals. */
  private static final class BreakingClock implements Clock {
    private final Clock clock = new FreezeProofClock();

    @Override
    public long nanos() {
      return clock.nanos();
    }

    @Override
    public long wallNanos() {
      return clock.wallNanos();
    }

    @Override
    public void sleepUntil(long nanos) throws InterruptedException {
      if (Thread.currentThread().getName().startsWith("orca-arrivals")) {
        throw new IllegalStateException("the clock broke");
      }
      clock.sleepUntil(nanos);
    }
  }

  @Test
  void listsAWarningOfSeveralDronesOnce() throws Exception {
    Script script = new Script().prepare(drone -> ClientContext.of(drone).warn("no cache"));
    assertThat(warnings(script.run().drones(5).start().await()))
        .map(ReportedFault::text)
        .filteredOn(text -> text.contains("no cache"))
        .containsExactly("drone-1, drone-2, drone-3 and 2 more drones: no cache");
  }
}
