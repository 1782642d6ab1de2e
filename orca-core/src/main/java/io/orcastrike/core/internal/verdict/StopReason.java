package io.orcastrike.core.internal.verdict;

import io.orcastrike.result.Notice;
import io.orcastrike.result.Verdict;

/**
 * The reason why a run ends early.
 *
 * @param verdict the resulting verdict
 * @param reason in plain words
 * @param interrupts whether running iterations are interrupted
 */
public record StopReason(Verdict verdict, String reason, boolean interrupts) {
  /** Returns the reason as the report lists it. */
  public Notice notice() {
    Notice.Kind kind =
        switch (verdict) {
          case FAILED -> Notice.Kind.THRESHOLD;
          case INTERRUPTED, TERMINATED -> Notice.Kind.STEERING;
          default -> Notice.Kind.RUN;
        };
    return Notice.of(kind, reason);
  }
}
