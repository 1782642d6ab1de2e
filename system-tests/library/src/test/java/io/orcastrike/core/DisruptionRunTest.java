package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.recovery;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.api.Disruption;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.DisruptionResult.State;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs with a disruption, against a store that is a queue. */
@Timeout(120)
@Tag("slow")
class DisruptionRunTest {
  private static final Ledger ORDERS = Ledger.named("orders");

  private final Script script = new Script();
  private final Queue<String> stored = new ConcurrentLinkedQueue<>();

  /** A write fails if it gets a permit. */
  private final Semaphore failures = new Semaphore(0);

  private Plan.Builder plan(int limitSeconds, Disruption body) {
    return Plan.named("shop")
        .load("buyers", arrivalRate(perSecond(10)).hold(ofSeconds(11 + limitSeconds)))
        .scenario("buy", it -> it.write(ORDERS, id -> it.step("order", () -> store(id))))
        .verify(
            ORDERS,
            Duration.ZERO,
            (_, found) -> {
              script.calls.add("read");
              stored.forEach(found);
            })
        .disrupt(
            "restart",
            ofSeconds(1),
            () -> {
              script.calls.add("restart");
              body.run();
            })
        .threshold(recovery("restart").below(ofSeconds(limitSeconds)));
  }

  private void store(String id) throws IOException {
    if (failures.tryAcquire()) {
      throw new IOException("refused");
    }
    stored.add(id);
  }

  private Orca.Builder run(Plan.Builder plan) {
    Plan built = plan.build();
    return script.plan(_ -> built).run();
  }

  @Test
  void runsItsCodeOnceAndKeepsItsResultInTheJournal(@TempDir Path live, @TempDir Path killed)
      throws Exception {
    PrivateFolder.makeIn(killed);
    Plan.Builder plan =
        plan(5, () -> failures.release(15))
            .threshold(errorRate().below(0.5).during("restart"))
            .finalCheck("copies", _ -> Files.copy(journal(live), journal(killed)));

    RunReport report = run(plan).drones(2).results(_ -> live).start().await();

    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(report.loadAnswer().headline())
        .startsWith("shop recovered ")
        .contains("; 15 requests failed from 00:01 to ")
        .endsWith(", and no write was lost");
    assertThat(script.calls("restart")).isOne();
    RunReport recovered = Orca.recover(killed).report();
    assertThat(recovered.disruptions()).isEqualTo(report.disruptions());
    assertThat(recovered.measured()).isEqualTo(report.measured());
    assertThat(recovered.thresholds()).containsAll(report.thresholds().subList(0, 2));
  }

  private static Path journal(Path folder) {
    return PrivateFolder.in(folder).resolve(JournalFile.NAME);
  }

  @Test
  void failsAWriteThatTheDisruptionLost() throws Exception {
    RunReport report = run(plan(1, stored::clear)).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.loadAnswer().headline()).contains("lost writes");
  }

  @Test
  void endsWithoutBlamingTheServiceIfItsCodeThrows() throws Exception {
    Plan.Builder plan =
        plan(
                60,
                () -> {
                  throw new IOException("no such container");
                })
            .disrupt("second", ofSeconds(61), () -> script.calls.add("second"))
            .threshold(recovery("second").below(ofSeconds(1)))
            .load("idle", arrivalRate(perSecond(1)).hold(ofSeconds(72)))
            .scenario("wait", Script::step);

    RunReport report = run(plan).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(report.reasons().getFirst())
        .startsWith("the code of \"restart\" threw IOException: no such container");
    assertThat(report.disruptions())
        .map(DisruptionResult::state)
        .containsExactly(State.THREW, State.NOT_BEGUN);
    assertThat(report.thresholds())
        .map(ThresholdResult::state)
        .doesNotContain(ThresholdResult.State.FAILED);
    assertThat(script.calls()).doesNotContain("second").endsWith("read", "tearDown");
  }

  @Test
  void goesOnWhileCodeOverrunsAndWaitsForItBeforeItReadsTheLedgers() throws Exception {
    CountDownLatch cleanedUp = new CountDownLatch(1);
    script.cleanup(_ -> cleanedUp.countDown());
    Disruption slow =
        () -> {
          cleanedUp.await();
          script.calls.add("returned");
        };

    RunReport report = run(plan(1, slow)).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(report.loadAnswer().headline())
        .contains("the code of \"restart\" ran until", "too long to prove the recovery");
    assertThat(report.iterationTotals().started()).isEqualTo(120);
    assertThat(report.disruptions().getFirst().state()).isEqualTo(State.RETURNED);
    assertThat(script.calls()).endsWith("returned", "read", "tearDown");
  }

  @Test
  void failsAServiceForWhichTheCodeWaitsTooLongAndGivesUpTheNextDisruption() throws Exception {
    CountDownLatch back = new CountDownLatch(1);
    Plan.Builder plan =
        plan(
                2,
                () -> {
                  failures.release(40);
                  back.await();
                })
            .load("watch", arrivalRate(perSecond(10)).hold(ofSeconds(15)))
            .scenario(
                "poll",
                it -> {
                  if (it.number() > 30 && failures.availablePermits() == 0) {
                    back.countDown();
                  }
                })
            .disrupt("second", ofSeconds(3), () -> script.calls.add("second"))
            .threshold(recovery("second").below(ofSeconds(2)));

    RunReport report = run(plan).start().await();

    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.FAILED);
    assertThat(report.loadAnswer().headline()).contains("recovered only ", "40 requests failed");
    assertThat(script.calls()).doesNotContain("second");
  }

  @Test
  void doesNotPassIfTheCodeStillRunsWhenTheNextDisruptionIsDue() throws Exception {
    CountDownLatch seconds = new CountDownLatch(7);
    Plan.Builder plan =
        plan(1, seconds::await)
            .load("watch", arrivalRate(perSecond(1)).hold(ofSeconds(15)))
            .scenario("wait", _ -> seconds.countDown())
            .disrupt("second", ofSeconds(3), () -> script.calls.add("second"))
            .threshold(recovery("second").below(ofSeconds(1)));

    RunReport report = run(plan).start().await();

    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(report.loadAnswer().headline()).endsWith("still ran when \"second\" was due");
    assertThat(script.calls()).doesNotContain("second");
  }

  @Test
  void abortsOnAThresholdThatAppliesDuringIt() throws Exception {
    Plan.Builder plan =
        plan(60, () -> failures.release(5))
            .threshold(errorRate().atMost(0).during("restart").abort());

    RunReport report = run(plan).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.iterationTotals().notReached()).isPositive();
  }

  @Test
  void refusesAThresholdWhoseWholePeriodIsExcused() {
    Orca.Builder run =
        run(
            plan(5, () -> {})
                .threshold(errorRate().atMost(0).from(ofSeconds(1)).until(ofSeconds(6))));

    assertThatIllegalArgumentException()
        .isThrownBy(run::start)
        .withMessageContaining("replace from and until with during(\"restart\")");
    assertThatIllegalArgumentException().isThrownBy(() -> DebugRun.of(run));
    assertThat(script.calls()).doesNotContain("setUp");
  }

  @Test
  void interruptsCodeThatNeverReturnsIfTheRunIsTerminated() throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    Disruption endless =
        () -> {
          begun.countDown();
          try {
            new CountDownLatch(1).await();
          } finally {
            interrupted.complete(true);
          }
        };

    Run run = run(plan(60, endless)).start();
    begun.await();
    run.terminate("SIGTERM");

    assertThat(run.await().disruptions().getFirst().state()).isEqualTo(State.UNFINISHED);
    assertThat(interrupted.get()).isTrue();
    assertThat(script.calls()).endsWith("tearDown");
  }

  @Test
  void excusesNothingIfTheRunIsStoppedBeforeIt() throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    Plan.Builder plan =
        Plan.named("shop")
            .load("buyers", arrivalRate(perSecond(10)).hold(ofSeconds(40)))
            .scenario(
                "buy",
                it ->
                    it.step(
                        "order",
                        () -> {
                          begun.countDown();
                          Thread.sleep(4_000);
                        }))
            .disrupt("restart", ofSeconds(3), () -> script.calls.add("restart"))
            .threshold(recovery("restart").below(ofSeconds(20)));

    Run run = run(plan).start();
    begun.await();
    run.stop("enough");
    RunReport report = run.await();

    assertThat(script.calls()).doesNotContain("restart");
    assertThat(report.disruptions().getFirst().excused().count()).isZero();
    assertThat(report.measured().count())
        .isPositive()
        .isEqualTo(report.iterationTotals().started());
  }

  @Test
  void isSkippedByARunThatIsCutShort() throws Exception {
    assertSkips(run(demanding(5)).maxDuration(ofSeconds(3)), Verdict.PASSED);
  }

  @Test
  void isSkippedByASmokeRun() throws Exception {
    assertSkips(run(demanding(1)).smoke(0), Verdict.SMOKE_OK);
  }

  private Plan.Builder demanding(int limitSeconds) {
    return plan(limitSeconds, () -> {}).threshold(errorRate().atMost(0).during("restart"));
  }

  private void assertSkips(Orca.Builder run, Verdict verdict) throws Exception {
    RunReport report = run.start().await();

    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(verdict);
    assertThat(script.calls()).doesNotContain("restart");
    assertThat(report.disruptions()).map(DisruptionResult::state).containsExactly(State.SKIPPED);
    assertThat(report.measured().count()).isEqualTo(report.iterationTotals().started());
  }

  @Test
  void isSkippedByADebugRun() throws Exception {
    DebugRun debug = DebugRun.of(run(plan(5, () -> {})));

    assertThat(debug.warnings()).singleElement().asString().contains("\"restart\" is skipped");
    assertThat(script.calls()).doesNotContain("restart");
  }
}
