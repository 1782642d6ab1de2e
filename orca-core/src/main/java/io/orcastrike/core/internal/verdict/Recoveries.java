package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Inspection.PlannedDisruption;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.load.DisruptionEvent;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.verdict.TroubleFinder.Trouble;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.DisruptionResultData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.period.ExcusedPeriods.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Judges how soon the service recovered from each disruption of a run. Unlike the other thresholds,
 * it sees the whole run, with the excused periods.
 *
 * <p>Used by one thread at a time.
 */
public final class Recoveries {
  private final Duration maxLag;
  private final Map<String, JudgedDisruption> byName = new LinkedHashMap<>();
  private final List<DisruptionResult> skipped = new ArrayList<>();
  private final TroubleFinder asMeasured;
  private final TroubleFinder atBest;

  /**
   * Takes the plan of a run.
   *
   * @param maxLag delays of the drones up to this do not change the verdict
   */
  public Recoveries(RunPlan run, Duration maxLag) {
    this.maxLag = maxLag;
    List<Span> spans = run.excused().spans();
    for (int i = 0; i < spans.size(); i++) {
      PlannedDisruption planned = run.disruptions().get(i);
      byName.put(
          planned.name(),
          new JudgedDisruption(
              planned, Inspection.recovery(run.plan(), planned), spans.get(i), maxLag));
    }
    Plan whole = run.part().whole();
    for (PlannedDisruption each : Inspection.disruptions(whole)) {
      if (!byName.containsKey(each.name())) {
        Duration limit = Inspection.limit(Inspection.recovery(whole, each));
        skipped.add(
            DisruptionResultData.builder(
                    each.name(), each.start(), limit, DisruptionResult.State.SKIPPED)
                .build());
      }
    }
    int firstStart = spans.isEmpty() ? 0 : spans.getFirst().from();
    this.asMeasured = new TroubleFinder(run, firstStart, false);
    this.atBest = new TroubleFinder(run, firstStart, true);
  }

  /** Adds a second, with all that ended in it. Call once for each, in order. */
  public void add(LoadPeriods periods, Second second) {
    GeneratorLag lag = new GeneratorLag(second, maxLag);
    byName.values().forEach(each -> each.begin(second, asMeasured));
    add(asMeasured, JudgedDisruption::measured, periods, lag);
    add(atBest, JudgedDisruption::bestCase, periods, lag);
  }

  private void add(
      TroubleFinder finder,
      Function<JudgedDisruption, RecoveryTrack> track,
      LoadPeriods periods,
      GeneratorLag lag) {
    List<Trouble> troubles = finder.add(periods, lag);
    List<Span> spans = periods.plan().excused().spans(); // without those that were given up
    int next = 1;
    for (JudgedDisruption each : byName.values()) {
      int nextStart = next < spans.size() ? spans.get(next++).from() : Integer.MAX_VALUE;
      track
          .apply(each)
          .add(lag.second(), troubles, of -> finder.outcome(of, periods, lag), nextStart);
    }
  }

  /** Returns the period that thresholds with {@code during} judge, as far as it is known by now. */
  public Span during(String name) {
    return Objects.requireNonNull(byName.get(name)).during();
  }

  /** Notes what the code of a disruption has done. */
  public void add(DisruptionEvent event) {
    Optional.ofNullable(byName.get(event.name())).ifPresent(each -> each.add(event));
  }

  /**
   * Returns the disruptions so far, the earliest first.
   *
   * @param during returns the measurements of a disruption's excused period
   * @param order sorts checks as the plan does
   */
  public List<DisruptionResult> results(
      LoadPeriods periods,
      Function<String, Measurements> during,
      UnaryOperator<List<CheckResult>> order) {
    List<DisruptionResult> all = new ArrayList<>(skipped);
    byName.forEach(
        (name, recovery) -> {
          Measurements excused = during.apply(name);
          all.add(
              recovery
                  .result(periods)
                  .excused(excused.measured())
                  .excusedChecks(order.apply(excused.whole().checks()))
                  .excusedConnections(excused.whole().connections())
                  .excusedCounters(excused.whole().counters())
                  .build());
        });
    return all.stream().sorted(Comparator.comparing(DisruptionResult::start)).toList();
  }

  /**
   * Returns the results of the thresholds that can be judged while the load runs.
   *
   * @param run returns the measurements with the excused periods
   */
  public List<ThresholdResult> thresholdsSoFar(Supplier<Measurements> run) {
    return byName.values().stream()
        .map(each -> each.soFar(run.get()))
        .filter(each -> each.state() != State.INCONCLUSIVE)
        .toList();
  }

  /** Returns the results of the thresholds of a run that has ended. */
  public List<ThresholdResult> thresholds(Supplier<Measurements> run, RunEnd end) {
    return byName.values().stream().map(each -> each.atEnd(run.get(), end)).toList();
  }

  /**
   * Returns the result of another threshold. It is inconclusive if a disruption that did not go as
   * planned {@linkplain JudgedDisruption#mayHaveBroken may have broken it}, or if it applies during
   * one whose period is {@linkplain JudgedDisruption#doubtOfPeriod in doubt}.
   */
  public ThresholdResult withoutBlame(ThresholdResult result) {
    Optional<Remark> doubt =
        result.during().map(byName::get).flatMap(it -> it.doubtOfPeriod(result));
    boolean mayBeBlameless =
        result.state() == State.FAILED
            && !VerdictRules.isOfData(result)
            && byName.values().stream().anyMatch(each -> each.mayHaveBroken(result));
    if (doubt.isEmpty() && !mayBeBlameless) {
      return result;
    }
    return ThresholdResultData.toBuilder(result)
        .state(State.INCONCLUSIVE)
        .bestCase(OptionalDouble.empty())
        .remark(doubt)
        .faults(List.of())
        .requests(result.requests().stream().map(this::withoutBlame).toList())
        .build();
  }
}
