package io.orcastrike.report.internal.format;

import io.orcastrike.api.client.Phase;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The statistics of a scenario or step across all outcomes, excluding warm-up.
 *
 * @param scenario its name
 * @param step its name; empty for whole iterations
 * @param count how many ended, with any outcome
 * @param failed how many of them failed
 * @param response of those that succeeded; empty for steps
 * @param service of those that succeeded
 * @param totalResponseMicros summed over all but the interrupted
 * @param totalServiceMicros summed over all but the interrupted
 */
@RecordBuilder
public record StepSummary(
    String workload,
    String scenario,
    SeriesKey.Kind kind,
    String step,
    long count,
    long failed,
    Distribution response,
    Distribution service,
    double totalResponseMicros,
    double totalServiceMicros) {

  /** Identifies the scenario or step of a row. */
  public record Key(String workload, String scenario, String step) {
    public static Key of(SeriesKey key) {
      return new Key(key.workload(), key.scenario(), key.step());
    }
  }

  public Key key() {
    return new Key(workload, scenario, step);
  }

  public boolean isIteration() {
    return kind == SeriesKey.Kind.ITERATION;
  }

  /** Tells whether this is a step that the test made, and not a part of another step. */
  public boolean isStep() {
    return !isIteration() && !isWaiting() && !isPart();
  }

  /** Returns the share that failed, 0 to 1. */
  public double errorRate() {
    return count == 0 ? 0 : (double) failed / count;
  }

  /** Tells whether this is a sub-step, whose time is included in another step. */
  public boolean isPart() {
    return kind == SeriesKey.Kind.PHASE;
  }

  /**
   * Tells whether this is a phase of an HTTP call, rather than a figure such as a stream's gaps.
   */
  public boolean isPhase() {
    return isPart() && Phase.of(step.substring(step.lastIndexOf('>') + 2)).isPresent();
  }

  /** Tells whether this is the time spent waiting for the in-flight limit. */
  public boolean isWaiting() {
    return step.equals(SeriesKey.WAITING);
  }

  /** Returns the rows in the order of scenarios, each followed by its steps. */
  public static List<StepSummary> of(List<SeriesStats> all) {
    Map<Key, Map<Key, List<SeriesStats>>> scenarios = new LinkedHashMap<>();
    for (SeriesStats series : all) {
      SeriesKey key = series.key();
      if (!key.warmUp() && key.kind() != SeriesKey.Kind.ALL_REQUESTS) {
        scenarios
            .computeIfAbsent(
                new Key(key.workload(), key.scenario(), ""), any -> new LinkedHashMap<>())
            .computeIfAbsent(Key.of(key), any -> new ArrayList<>())
            .add(series);
      }
    }
    List<StepSummary> rows = new ArrayList<>();
    scenarios.forEach(
        (scenario, its) -> {
          List<SeriesStats> whole = its.remove(scenario);
          if (whole != null) {
            rows.add(of(scenario, whole));
          }
          its.forEach((key, series) -> rows.add(of(key, series)));
        });
    return rows;
  }

  private static StepSummary of(Key key, List<SeriesStats> all) {
    DistributionBuilder response = new DistributionBuilder();
    DistributionBuilder service = new DistributionBuilder();
    long count = 0;
    long failed = 0;
    double responseMicros = 0;
    double serviceMicros = 0;
    for (SeriesStats series : all) {
      count += series.count();
      switch (series.key().outcome()) {
        case SUCCEEDED -> {
          response.add(series.response());
          service.add(series.service());
        }
        case FAILED -> failed += series.count();
        case INTERRUPTED -> {
          continue;
        }
      }
      responseMicros += series.response().mean() * series.response().count();
      serviceMicros += series.service().mean() * series.service().count();
    }
    return StepSummaryBuilder.builder()
        .workload(key.workload())
        .scenario(key.scenario())
        .kind(all.getFirst().key().kind())
        .step(key.step())
        .count(count)
        .failed(failed)
        .response(response.build())
        .service(service.build())
        .totalResponseMicros(responseMicros)
        .totalServiceMicros(serviceMicros)
        .build();
  }
}
