package io.orcastrike.report.internal.file;

import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/**
 * The main figures of a tree by name, for scripts. It is written, but never read.
 *
 * @param iterations the whole iterations of all scenarios
 * @param workloads the requests of each workload
 * @param scenarios the requests of each scenario
 * @param steps the requests or groups of each name, in all scenarios
 */
public record StatsIndex(
    Figures iterations,
    Map<String, ScenarioFigures> workloads,
    Map<String, ScenarioFigures> scenarios,
    Map<String, Figures> steps) {
  /**
   * The main figures of a step, or of iterations.
   *
   * @param times of the successes
   */
  public record Figures(
      long count,
      long failed,
      OptionalDouble errorRate,
      OptionalDouble throughput,
      Distribution times) {
    static Figures of(Stats its) {
      return new Figures(
          its.count(), its.failed(), its.errorRate(), its.throughput(), its.timesMicros());
    }
  }

  /**
   * The main figures of a workload's or a scenario's requests, and of its parts.
   *
   * @param times of the successes
   */
  public record ScenarioFigures(
      long count,
      long failed,
      OptionalDouble errorRate,
      OptionalDouble throughput,
      Distribution times,
      Figures iterations,
      Map<String, Figures> steps) {
    static ScenarioFigures of(Stats its) {
      return new ScenarioFigures(
          its.count(),
          its.failed(),
          its.errorRate(),
          its.throughput(),
          its.timesMicros(),
          Figures.of(its.iterations()),
          stepsOf(its));
    }
  }

  public static StatsIndex of(Stats run) {
    return new StatsIndex(
        Figures.of(run.iterations()),
        byName(run.workloads()),
        byName(run.children()),
        stepsOf(run));
  }

  private static Map<String, ScenarioFigures> byName(List<Stats> parts) {
    return parts.stream()
        .collect(Collectors.toMap(Stats::name, ScenarioFigures::of, (first, _) -> first));
  }

  private static Map<String, Figures> stepsOf(Stats within) {
    Map<String, Stats> steps = StatsData.steps(within);
    return Subjects.stepNames(within)
        .collect(
            Collectors.toMap(
                name -> name, name -> Figures.of(steps.getOrDefault(name, StatsData.NONE))));
  }
}
