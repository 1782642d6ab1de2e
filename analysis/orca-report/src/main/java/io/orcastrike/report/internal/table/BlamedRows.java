package io.orcastrike.report.internal.table;

import static java.util.stream.Collectors.groupingBy;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.limit.ChartedLimit;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.wording.Breach;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the rows of the requests that broke a threshold. Scenarios may share a request's name. */
public final class BlamedRows {
  private final Map<String, List<StepRow>> byName;

  private BlamedRows(List<StepRow> rows) {
    byName = rows.stream().filter(row -> !row.isTotal()).collect(groupingBy(StepRow::name));
  }

  /** Returns those of the rows that broke any of the thresholds. */
  public static Set<StepRow> of(List<StepRow> rows, Stream<ThresholdResult> thresholds) {
    Set<StepRow> blamed = Collections.newSetFromMap(new IdentityHashMap<>());
    thresholds
        .filter(each -> each.state() == State.FAILED && each.during().isEmpty())
        .flatMap(ThresholdResults::byRequest)
        .filter(each -> each.state() == State.FAILED)
        .flatMap(new BlamedRows(rows)::behind)
        .forEach(blamed::add);
    return blamed;
  }

  private Stream<StepRow> behind(ThresholdResult result) {
    List<StepRow> named = named(result.scenario().orElse(""), result.step().orElse(""));
    List<Fault.Place> failed = Breach.failedSteps(result).map(Fault.StepFailed::place).toList();
    if (!failed.isEmpty()) {
      return Stream.concat(
              named.stream(),
              failed.stream().flatMap(place -> named(place.scenario(), place.step()).stream()))
          .filter(row -> row.stats().failed() > 0);
    }
    // Over the whole run, no row need be beyond a limit that failed in one window.
    return Stream.of(
        named.stream().filter(row -> isTooSlow(row.stats(), result)).toList(),
        named.stream().filter(row -> isBeyond(row.stats().max(), result)).toList())
        .filter(rows -> !rows.isEmpty())
        .findFirst()
        .orElse(named)
        .stream();
  }

  /** An empty scenario stands for all. */
  private List<StepRow> named(String scenario, String step) {
    return byName.getOrDefault(step, List.of()).stream()
        .filter(row -> scenario.isEmpty() || row.scenario().equals(scenario))
        .toList();
  }

  private static boolean isTooSlow(Stats stats, ThresholdResult result) {
    return ChartedLimit.of(result)
        .map(limit -> limit.times().percentile())
        .filter(
            percent ->
                isBeyond(
                    percent.isPresent() ? stats.percentile(percent.getAsDouble()) : stats.mean(),
                    result))
        .isPresent();
  }

  private static boolean isBeyond(Optional<Duration> time, ThresholdResult result) {
    return result.boundTime().isPresent()
        && time.isPresent()
        && !result.comparison().passes(Formats.toMillis(time), result.bound());
  }
}
