package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.lost;
import static io.orcastrike.core.ReportFaults.notices;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import io.orcastrike.spi.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs with ledgers and final checks, against a store that is a queue. */
@Timeout(60)
@Tag("slow")
class LedgerRunTest {
  private static final Ledger ORDERS = Ledger.named("orders");
  private static final Ledger REFUNDS = Ledger.named("refunds");
  private static final Duration LONG = Duration.ofMinutes(10);

  private final Queue<String> stored = new ConcurrentLinkedQueue<>();
  private final Ledger.Reader readsAll = (_, found) -> stored.forEach(found);

  private static Plan.Builder plan(Scenario body) {
    return Plan.named("shop")
        .load("buyers", iterations(60).users(6))
        .scenario(
            "buy",
            it -> {
              Script.step(it);
              body.run(it);
            })
        .threshold(errorRate().scenario("buy").atMost(1));
  }

  private static RunReport run(Plan.Builder plan) throws Exception {
    Plan built = plan.build();
    return new Script().plan(_ -> built).run().drones(3).start().await();
  }

  private void store(Iteration it) throws Exception {
    it.write(ORDERS, stored::add);
  }

  @Test
  void passesWhenTwoLedgersShareAStoreWithAnEarlierRun() throws Exception {
    Plan.Builder plan =
        plan(it -> {
              store(it);
              it.write(REFUNDS, stored::add);
            })
            .verify(ORDERS, LONG, readsAll)
            .verify(REFUNDS, LONG, readsAll);
    run(plan);
    RunReport second = run(plan);

    assertThat(second.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(stored).hasSize(240).doesNotHaveDuplicates();
    assertThat(second.ledgers())
        .hasSize(2)
        .allSatisfy(
            ledger -> {
              assertThat(
                      List.of(
                          ledger.attempted(), ledger.acknowledged(), ledger.found().orElseThrow()))
                  .containsOnly(60L);
              assertThat(ledger.ignored().orElseThrow()).isEqualTo(180);
              assertThat(ledger.readings()).isEqualTo(1);
            });
  }

  @Test
  void reportsExactlyWhatTheStoreDid() throws Exception {
    Map<String, Queue<String>> truth =
        Map.of(
            "lost", new ConcurrentLinkedQueue<>(),
            "duplicated", new ConcurrentLinkedQueue<>(),
            "recovered", new ConcurrentLinkedQueue<>());
    Scenario faulty =
        it ->
            it.write(
                ORDERS,
                id -> {
                  switch ((int) it.number() % 10) {
                    case 0 -> truth.get("lost").add(id);
                    case 1 -> {
                      stored.addAll(List.of(id, id));
                      truth.get("duplicated").add(id);
                    }
                    case 2 -> {
                      stored.add(id);
                      truth.get("recovered").add(id);
                      throw new IOException("timed out");
                    }
                    case 3 -> throw new IOException("refused");
                    case 4 -> {
                      stored.addAll(List.of(id, id));
                      ClientIteration.of(it).sent(false, 2, id::equals);
                    }
                    default -> stored.add(id);
                  }
                });
    RunReport report =
        run(
            plan(faulty)
                .verify(
                    ORDERS,
                    Duration.ZERO,
                    (run, found) -> {
                      stored.forEach(found);
                      found.accept(run.prefix() + "a0-999");
                    }));

    LedgerResult orders = report.ledger("orders").orElseThrow();
    assertThat(orders.lost().orElseThrow().ids())
        .containsExactlyInAnyOrderElementsOf(truth.get("lost"));
    assertThat(orders.duplicated().orElseThrow().ids())
        .containsExactlyInAnyOrderElementsOf(truth.get("duplicated"));
    assertThat(orders.recovered().orElseThrow().ids())
        .containsExactlyInAnyOrderElementsOf(truth.get("recovered"));
    assertThat(orders.unexpected().orElseThrow().ids()).containsExactly(orders.prefix() + "a0-999");
    assertThat(orders.resent().orElseThrow()).isEqualTo(6);
    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(notices(report))
        .extracting(ReportedFault::part)
        .containsExactly(Part.LIMIT, Part.LIMIT, Part.LIMIT);
    assertThat(report.reasons().getFirst())
        .containsPattern("^the number of lost writes of \"orders\" was 6[,:] ")
        .contains(": 6 acknowledged writes are missing, all written between 00:0");
  }

  @Test
  void allowsDuplicatesAndLossesWhereThePlanSaysSo() throws Exception {
    Scenario faulty =
        it -> it.write(ORDERS, id -> stored.addAll(it.number() < 2 ? List.of() : List.of(id, id)));
    RunReport report =
        run(
            plan(faulty)
                .verify(ORDERS.allowingDuplicates(), Duration.ZERO, readsAll)
                .threshold(lost(ORDERS).atMost(2)));

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.ledgers().getFirst().duplicated().orElseThrow().count()).isEqualTo(58);
    assertThat(report.thresholds())
        .extracting(ThresholdResult::expression)
        .endsWith("lost(orders) <= 2", "unexpected(orders) <= 0 by default");
  }

  @Test
  void keepsLedgersWhenThresholdsAreReplaced() throws Exception {
    Plan plan =
        plan(it -> it.write(ORDERS, _ -> {})).verify(ORDERS, Duration.ZERO, readsAll).build();
    RunReport report =
        new Script()
            .plan(_ -> plan)
            .run()
            .thresholds(List.of(Threshold.parse("lost(orders) <= 59")))
            .start()
            .await();

    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.reasons().getFirst())
        .startsWith("the number of lost writes of \"orders\" was 60, limit 59")
        .endsWith("check that it reads where they are stored");
  }

  @Test
  void readsAgainAfterAFailureAndWhileWritesAreMissing() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    Ledger.Reader catchesUp =
        (_, found) -> {
          stored.stream().limit(20L * calls.incrementAndGet()).forEach(found);
          if (calls.get() == 1) {
            throw new IOException("starting up");
          }
        };
    RunReport report = run(plan(this::store).verify(ORDERS, LONG, catchesUp));

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.ledgers().getFirst().readings()).isEqualTo(3);
  }

  @Test
  void neitherPassesNorAccusesWhenTheReaderFails() throws Exception {
    Ledger.Reader breaksOff =
        (_, found) -> {
          stored.stream().limit(5).forEach(found);
          throw new IOException("connection reset");
        };
    RunReport report = run(plan(this::store).verify(ORDERS, Duration.ZERO, breaksOff));

    assertThat(report.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(report.ledgers().getFirst().lost()).isEmpty();
    assertThat(report.thresholds().getLast().observedText()).isEqualTo("unknown");
    assertThat(notices(report))
        .map(ReportedFault::toString)
        .singleElement()
        .asString()
        .contains("the reader failed: IOException: connection reset");
  }

  @Test
  void doesNotPassWithoutAnAcknowledgedWrite() throws Exception {
    Scenario refused =
        it ->
            it.write(
                ORDERS,
                _ -> {
                  throw new IOException("refused");
                });
    RunReport report = run(plan(refused).verify(ORDERS, LONG, readsAll));

    assertThat(report.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(report.ledgers().getFirst().lost().orElseThrow().count()).isZero();
    assertThat(notices(report))
        .map(ReportedFault::toString)
        .containsExactly("lost writes of \"orders\" has no data: no write was acknowledged");
  }

  @Test
  void leavesWriteUnknownWhenItsActionSwallowsTheCutOff() throws Exception {
    Scenario swallows =
        it ->
            it.write(
                ORDERS,
                _ -> {
                  try {
                    Script.waitForever(it);
                  } catch (InterruptedException _) {
                    // As a careless client does.
                  }
                });
    RunReport report =
        run(
            Plan.named("shop")
                .load("buyers", users(3).hold(Duration.ofMillis(500)).grace(Duration.ZERO))
                .scenario("buy", swallows)
                .verify(ORDERS, Duration.ZERO, readsAll));

    assertThat(report.ledgers().getFirst().acknowledged()).isZero();
    assertThat(report.verdict()).isNotEqualTo(Verdict.PASSED);
  }

  @Test
  void failsWriteToUndeclaredLedger() throws Exception {
    RunReport report = run(plan(this::store));

    assertThat(stored).isEmpty();
    assertThat(report.errors().getFirst().samples())
        .containsExactly("the plan must declare ledger \"orders\" with verify(...)");
    assertThat(report.verdict()).isEqualTo(Verdict.USAGE);
  }

  @Test
  void runsFinalChecksBetweenReaderAndTearDown() throws Exception {
    Script script = new Script().setUp(_ -> Map.of("table", "t1"));
    Plan plan =
        plan(this::store)
            .finalCheck("stock >= 0", _ -> assertThat(-3).as("stock").isNotNegative())
            .finalCheck("balanced", run -> script.calls.add("check " + run.values().get("table")))
            .verify(
                ORDERS,
                Duration.ZERO,
                (_, found) -> {
                  script.calls.add("read");
                  stored.forEach(found);
                })
            .build();
    RunReport report = script.plan(_ -> plan).run().start().await();

    assertThat(script.calls()).endsWith("cleanup", "read", "check t1", "tearDown");
    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(notices(report))
        .map(ReportedFault::toString)
        .singleElement()
        .asString()
        .startsWith("the final check \"stock >= 0\" failed: AssertionError: [stock]")
        .doesNotContain("\n");
  }

  @Test
  void isInconclusiveWhenAFinalCheckCannotRun() throws Exception {
    RunReport report =
        run(
            plan(_ -> {})
                .finalCheck(
                    "balanced",
                    _ -> {
                      throw new IOException("no database");
                    }));

    assertThat(report.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(report.reasons().getFirst()).contains("IOException: no database");
  }

  @Test
  void verifiesTheWritesOfADebugRun() throws Exception {
    Plan plan =
        plan(this::store)
            .scenario("refund", it -> it.write(REFUNDS, _ -> {}))
            .verify(ORDERS, Duration.ZERO, readsAll)
            .verify(REFUNDS, Duration.ZERO, readsAll)
            .build();
    DebugRun debugRun = DebugRun.of(new Script().plan(_ -> plan).run());

    assertThat(debugRun.verified())
        .hasSize(6)
        .filteredOn(result -> result.state() != ThresholdResult.State.PASSED)
        .extracting(ThresholdResult::expression)
        .containsExactly("lost(refunds) <= 0 by default");
  }

  @Test
  void stopsReadingWhenTheRunIsStopped() throws Exception {
    CountDownLatch reading = new CountDownLatch(1);
    Ledger.Reader hangs =
        (_, _) -> {
          reading.countDown();
          new CountDownLatch(1).await();
        };
    Script script = new Script();
    Plan plan =
        plan(this::store)
            .verify(ORDERS, LONG, hangs)
            .finalCheck("balanced", _ -> script.calls.add("check"))
            .build();
    Run run = script.plan(_ -> plan).run().start();
    reading.await();
    assertThat(run.progress().orElseThrow().state()).isEqualTo(Progress.State.VERIFYING);
    run.stop("Ctrl-C");
    RunReport report = run.await();

    assertThat(report.verdict()).isEqualTo(Verdict.INTERRUPTED);
    assertThat(report.ledgers().getFirst().failure()).contains("the run was stopped");
    assertThat(script.calls()).endsWith("cleanup", "tearDown");
  }

  @Test
  void neitherReadsNorPassesWhenRecoveredFromTheJournal(@TempDir Path folder) throws Exception {
    Path copy = folder.resolve("copy");
    AtomicInteger calls = new AtomicInteger();
    Ledger.Reader copiesJournal =
        (_, found) -> {
          calls.incrementAndGet();
          Files.copy(
              PrivateFolder.in(folder).resolve("journal"),
              PrivateFolder.makeIn(copy).resolve("journal"));
          stored.forEach(found);
        };
    Plan plan =
        plan(this::store)
            .verify(ORDERS, Duration.ZERO, copiesJournal)
            .finalCheck("balanced", _ -> calls.incrementAndGet())
            .build();
    ClassPathLoader loader = new ClassPathLoader(() -> _ -> plan);
    try (InProcessTransport transport = new InProcessTransport()) {
      Swarm swarm = Swarm.on(transport).timeScale(0.1).quorumWithin(Duration.ofSeconds(30));
      Clock clock = new FreezeProofClock();
      try (SwarmDrone _ = Orca.drone(loader, swarm).clock(clock).start()) {
        Orca.test(loader, loader.name())
            .on(swarm)
            .clock(clock)
            .results(_ -> folder)
            .start()
            .await();
      }
    }
    assertThat(calls).hasValue(2);

    RunReport report = Orca.recover(copy).report();

    assertThat(calls).hasValue(2);
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    LedgerResult orders = report.ledgers().getFirst();
    assertThat(orders.acknowledged()).isEqualTo(60);
    assertThat(orders.lost()).isEmpty();
    assertThat(report.thresholds())
        .filteredOn(each -> each.expression().matches(".*(orders|balanced).*"))
        .extracting(ThresholdResult::state)
        .containsExactly(ThresholdResult.State.INCONCLUSIVE, ThresholdResult.State.INCONCLUSIVE);
  }
}
