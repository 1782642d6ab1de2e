package io.orcastrike.core.internal.verdict;

import io.orcastrike.result.Notice;
import io.orcastrike.result.Verdict;

/**
 * The reason why a run ends early.
 *
 * @param verdict the resulting verdict
 * @param kind what ended the run
 * @param reason in plain words
 * @param interrupts whether running iterations are interrupted
 */
public record StopReason(Verdict verdict, Notice.Kind kind, String reason, boolean interrupts) {
  /** Returns the reason as the report lists it. */
  public Notice notice() {
    return Notice.of(kind, reason);
  }
}
