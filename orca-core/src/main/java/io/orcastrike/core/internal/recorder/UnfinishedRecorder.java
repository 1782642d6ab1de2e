package io.orcastrike.core.internal.recorder;

import io.orcastrike.core.internal.metrics.Unfinished;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.internal.SeriesStatsData;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the iterations that are cut off at the end of a grace period.
 *
 * <p>Safe for use by many threads.
 */
final class UnfinishedRecorder {
  private final Map<SeriesKey, Group> groups = new LinkedHashMap<>();

  private static final class Group {
    private final DistributionBuilder response = new DistributionBuilder();
    private final DistributionBuilder service = new DistributionBuilder();
    private final DistributionBuilder ages = new DistributionBuilder();
    private final DistributionBuilder stepTimes = new DistributionBuilder();
    private long pausedMicros;
    private ErrorGroup.Example oldest;
    private long oldestMicros;

    Group(ErrorGroup.Example first) {
      oldest = first;
    }
  }

  /**
   * Adds an iteration.
   *
   * @param key with the step that ran for the whole grace period, if any
   */
  synchronized void add(
      SeriesKey key,
      ErrorGroup.Example iteration,
      long responseMicros,
      long serviceMicros,
      long pausedMicros,
      long ageMicros,
      long stepMicros) {
    Group group = groups.computeIfAbsent(key, unused -> new Group(iteration));
    if (ageMicros > group.oldestMicros) {
      group.oldest = iteration;
      group.oldestMicros = ageMicros;
    }
    group.response.record(responseMicros);
    group.service.record(serviceMicros);
    group.ages.record(ageMicros);
    group.pausedMicros += pausedMicros;
    if (!key.isIteration()) {
      group.stepTimes.record(stepMicros);
    }
  }

  /** Takes what was added since the last cut. */
  synchronized List<Unfinished> cut() {
    List<Unfinished> all = new ArrayList<>();
    groups.forEach(
        (key, group) -> {
          SeriesStats iterations =
              new SeriesStatsData(
                  key.withStep(""),
                  group.response.build(),
                  group.service.build(),
                  group.pausedMicros);
          all.add(
              new Unfinished(
                  iterations,
                  group.ages.build(),
                  key.step(),
                  group.stepTimes.build(),
                  group.oldest));
        });
    groups.clear();
    return all;
  }
}
