package io.orcastrike.spring;

import io.orcastrike.core.Run;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/**
 * The active runs, and a limited number of those that ended last.
 *
 * <p>Safe for use by many threads.
 */
final class RecentRuns {
  private final int maxEnded;
  private final List<Run> runs = new ArrayList<>();

  /** In the order in which their end was noticed, so that a long run outlasts short ones. */
  private final SequencedSet<Run> ended = new LinkedHashSet<>();

  RecentRuns(int maxEnded) {
    this.maxEnded = maxEnded;
  }

  synchronized void add(Run run) {
    update();
    runs.add(run);
  }

  /** Returns the runs in the order in which they were added. */
  synchronized List<Run> all() {
    update();
    return List.copyOf(runs);
  }

  synchronized List<Run> active() {
    update();
    return runs.stream().filter(run -> !ended.contains(run)).toList();
  }

  private void update() {
    runs.stream().filter(RecentRuns::hasEnded).forEach(ended::add);
    while (ended.size() > maxEnded) {
      runs.remove(ended.removeFirst());
    }
  }

  private static boolean hasEnded(Run run) {
    try {
      return run.report().isPresent();
    } catch (IllegalStateException _) {
      return true; // which the run reports to its owner
    }
  }
}
