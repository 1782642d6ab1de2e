package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Ledger;
import io.orcastrike.api.Plan;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs whose ledger is read again after a settling time. */
@Tag("machine")
@Timeout(60)
class LedgerSettlingTest {
  private static final Ledger ORDERS = Ledger.named("orders").settlingFor(Duration.ofMillis(1));
  private static final Ledger ENDLESS = ORDERS.settlingFor(Duration.ofDays(30));

  private final Queue<String> stored = new ConcurrentLinkedQueue<>();
  private final Ledger.Reader all = (_, found) -> stored.forEach(found);
  private final Ledger.Reader oneLess = (_, found) -> stored.stream().skip(1).forEach(found);
  private final Ledger.Reader oneTwice =
      (_, found) -> {
        stored.forEach(found);
        found.accept(stored.element());
      };
  private final Ledger.Reader fails =
      (_, _) -> {
        throw new IOException("refused");
      };

  /** Returns a run in which each call of the reader is answered by the next of the given ones. */
  private Orca.Builder run(Ledger ledger, Duration deadline, Ledger.Reader... answers) {
    AtomicInteger calls = new AtomicInteger();
    Plan plan =
        Plan.named("shop")
            .load("buyers", iterations(10))
            .scenario("buy", it -> it.write(ledger, stored::add))
            .verify(
                ledger, deadline, (run, found) -> answers[calls.getAndIncrement()].read(run, found))
            .build();
    return new Script().plan(_ -> plan).run();
  }

  @Test
  void failsALateDuplicate() throws Exception {
    RunReport report = run(ORDERS.usingUuids(), Duration.ZERO, all, oneTwice).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.ledgers().getFirst().duplicated().orElseThrow().ids())
        .containsExactly(stored.element());
  }

  @Test
  void retriesTheLastReadingUntilTheDeadline() throws Exception {
    RunReport report = run(ORDERS, Duration.ofMinutes(10), all, fails, all).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.ledgers().getFirst().readings()).isEqualTo(3);
  }

  @Test
  void keepsAWriteLostThatMissedTheDeadline() throws Exception {
    LedgerResult orders =
        run(ORDERS, Duration.ZERO, oneLess, oneTwice).start().await().ledgers().getFirst();

    assertThat(
            List.of(
                orders.lost().orElseThrow().count(),
                orders.duplicated().orElseThrow().count(),
                orders.found().orElseThrow()))
        .containsExactly(1L, 1L, 9L);
  }

  @Test
  void keepsWhatOnlyTheFirstReadingFound() throws Exception {
    Ledger.Reader faulty =
        (run, found) -> {
          oneTwice.read(run, found);
          found.accept(run.prefix() + "invented");
        };
    LedgerResult orders =
        run(ORDERS, Duration.ZERO, faulty, all).start().await().ledgers().getFirst();

    assertThat(
            List.of(
                orders.duplicated().orElseThrow().count(),
                orders.unexpected().orElseThrow().count()))
        .containsExactly(1L, 1L);
  }

  @Test
  void cannotPassIfTheLastReadingFails() throws Exception {
    RunReport report = run(ORDERS, Duration.ZERO, all, fails).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(report.reasons())
        .anyMatch(text -> text.contains("late duplicates are unknown: the reader failed"));
  }

  @Test
  void doesNotWaitIfNothingCouldBeRead() throws Exception {
    assertThat(run(ENDLESS, Duration.ZERO, fails).start().await().verdict())
        .isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  void doesNotWaitInADebugRun() throws Exception {
    assertThat(DebugRun.of(run(ENDLESS, Duration.ZERO, all)).verified()).hasSize(3);
  }

  @Test
  void showsTheWaitAndEndsItWhenTheRunIsStopped() throws Exception {
    CompletableFuture<Duration> shown = new CompletableFuture<>();
    ResultSink sink =
        new ResultSink() {
          @Override
          public String name() {
            return "settling";
          }

          @Override
          public void progressed(Progress progress) {
            progress.settling().ifPresent(shown::complete);
          }

          @Override
          public void ended(RunReport report) {}
        };
    Run run = run(ENDLESS, Duration.ZERO, oneLess).sink(sink).start();
    assertThat(shown.get()).isBetween(Duration.ofDays(29), Duration.ofDays(30));

    run.stop("Ctrl-C");
    RunReport report = run.await();

    assertThat(report.verdict()).isEqualTo(Verdict.INTERRUPTED);
    assertThat(report.ledgers().getFirst().lost().orElseThrow().count()).isEqualTo(1);
    assertThat(report.ledgers().getFirst().gap()).contains("the run was stopped");
  }

  @Test
  void doesNotWaitIfTheLoadWasStopped() throws Exception {
    CompletableFuture<String> written = new CompletableFuture<>();
    Plan plan =
        Plan.named("shop")
            .load("buyers", users(1).pacing(Duration.ofSeconds(1)).hold(Duration.ofHours(1)))
            .scenario("buy", it -> it.write(ENDLESS, written::complete))
            .verify(ENDLESS, Duration.ZERO, all)
            .build();
    Run run = new Script().plan(_ -> plan).run().start();
    written.get();

    run.stop("Ctrl-C");

    LedgerResult orders = run.await().ledgers().getFirst();
    assertThat(orders.lost().orElseThrow().ids()).contains(written.get());
    assertThat(orders.gap()).contains("late duplicates are unknown");
    assertThat(orders.duplicated()).isEmpty();
  }
}
