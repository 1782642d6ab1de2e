package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Plan;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Verdict;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the first mistake in the test among the errors that the drones report.
 *
 * <p>Used by one thread at a time.
 */
public final class MistakeFinder {
  /** The scenarios of which no iteration, and no lap of a loop, has succeeded on any drone. */
  private final Set<String> unproven = new HashSet<>();

  private Optional<StopReason> mistake = Optional.empty();

  public MistakeFinder(Plan plan) {
    Inspection.workloads(plan).forEach(each -> unproven.addAll(Selection.scenarios(each)));
  }

  /**
   * Tells whether errors are a mistake in the test, or were caused by one.
   *
   * @param hasSucceeded whether an iteration of their scenario has succeeded
   */
  public static boolean isMistake(ErrorKey key, boolean hasSucceeded) {
    return key.type().equals(UsageException.class.getName())
        || (!hasSucceeded && key.type().equals(InvalidArgumentException.class.getName()));
  }

  /** Reads a snapshot. Its successes count first, even those that came after its errors. */
  public void add(MetricsSnapshot snapshot) {
    snapshot.longest().forEach(success -> unproven.remove(success.scenario()));
    snapshot.drone().looped().forEach(unproven::remove);
    if (mistake.isEmpty()) {
      mistake =
          snapshot.errors().stream()
              .filter(each -> isMistake(each.key(), !unproven.contains(each.key().scenario())))
              .findFirst()
              .map(MistakeFinder::reason);
    }
  }

  /** Returns the reason to end the run, once there is one. */
  public Optional<StopReason> mistake() {
    return mistake;
  }

  private static StopReason reason(MetricsSnapshot.Failures errors) {
    String message = errors.samples().stream().findFirst().orElse("");
    return new StopReason(Verdict.USAGE, new Fault.Mistake(errors.key().place(), message), true);
  }
}
