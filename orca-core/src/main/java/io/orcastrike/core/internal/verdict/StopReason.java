package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.UsageException;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Verdict;
import java.util.Optional;

/**
 * The reason why a run ends early.
 *
 * @param verdict the resulting verdict
 * @param kind what ended the run
 * @param reason in plain words
 * @param interrupts whether running iterations are interrupted
 */
public record StopReason(Verdict verdict, Notice.Kind kind, String reason, boolean interrupts) {
  /** Returns the reason to end a run whose snapshot has a {@link UsageException}. */
  public static Optional<StopReason> ofMistake(MetricsSnapshot snapshot) {
    return snapshot.errors().stream()
        .filter(errors -> isMistake(errors.key()))
        .findFirst()
        .map(errors -> new StopReason(Verdict.USAGE, Notice.Kind.TEST, describe(errors), true));
  }

  /** Tells whether errors are a {@link UsageException}, or were caused by one. */
  public static boolean isMistake(ErrorKey key) {
    return key.type().equals(UsageException.class.getName());
  }

  private static String describe(MetricsSnapshot.Failures errors) {
    String place = errors.key().place();
    return "mistake in the test%s: %s"
        .formatted(
            place.isEmpty() ? "" : " at " + place,
            errors.samples().stream().findFirst().orElse("see the errors"));
  }

  /** Returns the reason as the report lists it. */
  public Notice notice() {
    return Notice.of(kind, reason);
  }
}
