package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.util.List;

/**
 * What the ledgers' readers and the final checks found after the load.
 *
 * @param ledgers in the order of the plan
 * @param finalChecks in the order of the plan
 */
public record Verified(List<LedgerResult> ledgers, List<FinalCheck> finalChecks) {
  /** What is known until the load has ended. */
  public static final Verified NOTHING = new Verified(List.of(), List.of());

  /**
   * The outcome of a final check.
   *
   * @param state passed, failed, or inconclusive if the check did not run to its end
   */
  public record FinalCheck(String name, State state, String explanation) {}

  /** Tells whether a threshold is decided after the load, whatever was measured during it. */
  static boolean decides(ThresholdResult threshold) {
    return threshold.kind() == Threshold.Kind.LEDGER
        || threshold.kind() == Threshold.Kind.FINAL_CHECK;
  }
}
