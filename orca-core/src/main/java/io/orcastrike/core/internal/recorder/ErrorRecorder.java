package io.orcastrike.core.internal.recorder;

import io.orcastrike.api.UsageException;
import io.orcastrike.core.internal.metrics.ErrorSamples;
import io.orcastrike.core.internal.metrics.MetricLimits;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.internal.ErrorGroupData;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Counts a drone's errors in up to 100 groups per run; the rest go under "other". Each sample and
 * response appears in only one snapshot.
 *
 * <p>Safe for use by many threads.
 */
public final class ErrorRecorder {
  private final ReentrantLock lock = new ReentrantLock();
  private final ErrorReader reader;
  private final Map<ErrorKey, Group> groups = new LinkedHashMap<>();
  private long others;

  /** An error group, with the details not yet sent in a snapshot. */
  private static final class Group {
    private final List<String> samples = new ArrayList<>();
    private final List<String> newSamples = new ArrayList<>();
    private String newResponse = "";
    private List<ErrorGroup.Example> examples = List.of();
    private boolean hasNewExamples;
    private long count;

    void offer(ErrorGroup.Example example) {
      if (examples.size() < ErrorGroupData.MAX_EXAMPLES
          || ErrorGroup.Example.ORDER.compare(example, examples.getLast()) < 0) {
        List<ErrorGroup.Example> merged = ErrorSamples.merge(examples, List.of(example));
        hasNewExamples |= !merged.equals(examples);
        examples = merged;
      }
    }
  }

  ErrorRecorder(ErrorReader reader) {
    this.reader = reader;
  }

  /** Counts an error of a user who has these tokens. */
  void add(
      String scenario,
      String step,
      Throwable error,
      ErrorGroup.Example iteration,
      List<String> tokens) {
    ErrorKey key = reader.key(scenario, step, error);
    String message = reader.with(tokens).message(error);
    boolean isFirst = count(key, message, iteration);
    // Called once, outside the lock: it is test code and may be slow.
    String response = isFirst ? reader.with(tokens).response(error) : "";
    if (!response.isEmpty()) {
      lock.lock();
      try {
        groups.computeIfAbsent(key, unused -> new Group()).newResponse = response;
      } finally {
        lock.unlock();
      }
    }
  }

  /** Returns whether the error is the first of a group. */
  private boolean count(ErrorKey key, String message, ErrorGroup.Example iteration) {
    lock.lock();
    try {
      Group group = groups.get(key);
      boolean isFirst = group == null;
      if (group == null) {
        // The leader must learn of a mistake in the test, since that ends the run.
        int spare = key.type().equals(UsageException.class.getName()) ? 1 : 0;
        if (groups.size() >= MetricLimits.MAX_ERROR_GROUPS + spare) {
          others++;
          return false;
        }
        group = new Group();
        groups.put(key, group);
      }
      group.count++;
      group.offer(iteration);
      if (ErrorSamples.isNew(message, group.samples)) {
        group.samples.add(message);
        group.newSamples.add(message);
      }
      return isFirst;
    } finally {
      lock.unlock();
    }
  }

  List<MetricsSnapshot.Failures> cut() {
    List<MetricsSnapshot.Failures> failures = new ArrayList<>();
    lock.lock();
    try {
      groups.forEach(
          (key, group) -> {
            if (group.count > 0 || !group.newResponse.isEmpty()) {
              failures.add(
                  new MetricsSnapshot.Failures(
                      key,
                      group.count,
                      group.newSamples,
                      group.newResponse,
                      group.hasNewExamples ? group.examples : List.of()));
            }
            group.count = 0;
            group.newSamples.clear();
            group.newResponse = "";
            group.hasNewExamples = false;
          });
      if (others > 0) {
        failures.add(new MetricsSnapshot.Failures(ErrorKey.OTHER, others, List.of(), ""));
        others = 0;
      }
    } finally {
      lock.unlock();
    }
    return failures;
  }
}
