package io.orcastrike.core.internal.verdict;

import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.LedgerResultData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import java.util.List;
import java.util.function.Predicate;

/**
 * What the ledgers' readers and the final checks found after the load.
 *
 * @param ledgers in the order of the plan
 * @param finalChecks in the order of the plan
 */
public record Verified(List<LedgerResult> ledgers, List<FinalCheck> finalChecks) {
  /** What is known until the load has ended. */
  public static final Verified NOTHING = new Verified(List.of(), List.of());

  /** Turns the zeros of a ledger with a gap into unknown counts. */
  public Verified {
    ledgers = ledgers.stream().map(Verified::withoutUncertainZeros).toList();
  }

  /**
   * The outcome of a final check.
   *
   * @param state passed, failed, or inconclusive if the check did not run to its end
   */
  public record FinalCheck(String name, State state, String explanation) {
    /** Returns it as a threshold on its violations. */
    ThresholdResult result() {
      ThresholdResultDataBuilder result = ThresholdResultData.ofFinalCheck(name, state);
      if (state != State.INCONCLUSIVE) {
        result.observed(state == State.FAILED ? 1 : 0);
      }
      return (explanation.isEmpty() ? result : result.remark(new Remark.Quoted(explanation)))
          .build();
    }
  }

  /**
   * If some writes could not be checked (a gap), a count of 0 proves nothing, so it becomes
   * unknown.
   */
  private static LedgerResult withoutUncertainZeros(LedgerResult ledger) {
    Predicate<AffectedWrites> isCertain = writes -> writes.count() > 0 || ledger.gap().isEmpty();
    return LedgerResultData.toBuilder(ledger)
        .lost(ledger.lost().filter(isCertain))
        .duplicated(ledger.duplicated().filter(isCertain))
        .unexpected(ledger.unexpected().filter(isCertain))
        .build();
  }
}
