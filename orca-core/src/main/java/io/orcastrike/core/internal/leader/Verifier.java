package io.orcastrike.core.internal.leader;

import io.orcastrike.api.FinishedRun;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.bundle.TestCodeRunner;
import io.orcastrike.core.internal.ledger.LedgerReading;
import io.orcastrike.core.internal.ledger.WriteHistory;
import io.orcastrike.core.internal.ledger.WriteIds;
import io.orcastrike.core.internal.verdict.Verified;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

/**
 * Calls a plan's ledger readers and final checks after the load.
 *
 * <p>Used by one thread at a time.
 */
public final class Verifier {
  private static final Duration MIN_READ_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration MAX_FINAL_CHECK = Duration.ofMinutes(10);
  private static final Duration BETWEEN_READINGS = Duration.ofSeconds(1);
  private static final String NOT_RUN = "not checked, because the run was stopped";

  private final TestLifecycle test;
  private final Plan plan;
  private final WriteIds ids;
  private final FinishedRun run;
  private final WriteHistory history;
  private final IntPredicate isComplete;

  /**
   * Creates the verifier of a run.
   *
   * @param isComplete tells whether all of a drone's reports have arrived
   */
  public Verifier(TestLifecycle test, String runId, WriteHistory history, IntPredicate isComplete) {
    this.test = test;
    this.plan = test.plan().plan();
    this.ids = WriteIds.of(runId, plan.ledgers());
    this.run = test.finished(runId, ids.prefix());
    this.history = history;
    this.isComplete = isComplete;
  }

  /** Tells whether a plan has anything to verify. */
  static boolean isNeeded(Plan plan) {
    return !plan.verifications().isEmpty() || !plan.finalChecks().isEmpty();
  }

  /**
   * Verifies the ledgers in order, then runs the final checks.
   *
   * @param stopped once true, no more test code runs, and what is left is inconclusive
   */
  public Verified verify(Clock clock, BooleanSupplier stopped) throws InterruptedException {
    List<LedgerResult> ledgers = new ArrayList<>();
    List<Verified.FinalCheck> checks = new ArrayList<>();
    for (Plan.Verification each : plan.verifications()) {
      ledgers.add(read(each, clock, stopped));
    }
    for (Plan.FinalCheck each : plan.finalChecks()) {
      checks.add(check(each, stopped));
    }
    return new Verified(ledgers, checks);
  }

  /** A write is lost only if a call that began at the deadline or later does not find it. */
  private LedgerResult read(Plan.Verification ledger, Clock clock, BooleanSupplier stopped)
      throws InterruptedException {
    long deadline = clock.nanos() + ledger.deadline().toNanos();
    Duration timeout =
        ledger.deadline().compareTo(MIN_READ_TIMEOUT) > 0 ? ledger.deadline() : MIN_READ_TIMEOUT;
    int calls = 0;
    while (!stopped.getAsBoolean()) {
      boolean isLast = clock.nanos() - deadline >= 0;
      LedgerReading reading = reading(ledger);
      Optional<Throwable> thrown =
          call("orca-reader", timeout, stopped, () -> ledger.reader().read(run, reading));
      calls++;
      long left = deadline - clock.nanos();
      if (thrown.isEmpty()) {
        LedgerResult result = reading.result(calls);
        if (isLast || result.lost().count() == 0) {
          return result;
        }
      } else if (left <= 0 && !stopped.getAsBoolean()) {
        return reading.failure(calls, "the reader failed: " + test.text(thrown.get()));
      }
      clock.sleepUntil(clock.nanos() + Math.min(left, BETWEEN_READINGS.toNanos()));
    }
    return reading(ledger).failure(calls, NOT_RUN);
  }

  private LedgerReading reading(Plan.Verification ledger) {
    return history.reading(ledger.ledger().name(), ids, isComplete, test.mask());
  }

  private Verified.FinalCheck check(Plan.FinalCheck check, BooleanSupplier stopped)
      throws InterruptedException {
    if (stopped.getAsBoolean()) {
      return new Verified.FinalCheck(check.name(), State.INCONCLUSIVE, NOT_RUN);
    }
    Throwable thrown =
        call("orca-final-check", MAX_FINAL_CHECK, stopped, () -> check.body().check(run))
            .orElse(null);
    return switch (thrown) {
      case null -> new Verified.FinalCheck(check.name(), State.PASSED, "");
      case AssertionError violation ->
          new Verified.FinalCheck(check.name(), State.FAILED, test.text(violation));
      default ->
          new Verified.FinalCheck(
              check.name(), State.INCONCLUSIVE, "the check did not finish: " + test.text(thrown));
    };
  }

  private Optional<Throwable> call(
      String thread, Duration timeout, BooleanSupplier stopped, TestCodeRunner.Action action)
      throws InterruptedException {
    return TestCodeRunner.call(thread, test.loaded().classLoader(), timeout, stopped, action);
  }
}
