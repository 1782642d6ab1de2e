package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.verdict.StepHistory.Slowdown;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Remark;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.ThresholdResultData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiPredicate;
import java.util.function.DoublePredicate;
import java.util.stream.Stream;

/**
 * Watches whether steps become slower during a run.
 *
 * <p>Used by one thread at a time.
 */
final class Slowdowns {
  private final Map<Step, StepHistory> measured = new LinkedHashMap<>();
  private final Map<Step, StepHistory> warmUp = new HashMap<>();

  /** The slowdowns that have been worked out since the last call of their step. */
  private final Map<Step, List<Slowdown>> known = new HashMap<>();

  void add(GeneratorLag lag) {
    Second second = lag.second();
    for (SeriesCount series : second.counts().counts()) {
      SeriesKey key = series.key();
      if (key.isRequestOrGroup() && key.outcome() == IterationOutcome.SUCCEEDED) {
        Selector of = new Selector(Optional.of(key.scenario()), Optional.of(key.step()));
        Distribution times = second.counts().timesOf(key);
        boolean isSlow = series.maxMicros() > TimeCounts.FLOOR_MICROS;
        Step step = Step.of(key);
        known.remove(step);
        (key.warmUp() ? warmUp : measured)
            .computeIfAbsent(step, _ -> new StepHistory())
            .add(
                second,
                isSlow
                    ? times.buckets()
                    : List.of(
                        new Distribution.Bucket((long) times.mean().orElse(0), series.count())),
                isSlow ? lag.delay(of, series.maxMicros()) : 0,
                isSlow ? lag.all().delay(of, series.maxMicros()) : 0);
      }
    }
  }

  /**
   * Returns the evaluator of a threshold on the slowdown.
   *
   * @param lifts the limits on time that may accept a slowdown
   */
  ThresholdEvaluator evaluator(Threshold threshold, Origin origin, Coverage lifts) {
    return (run, _, _) ->
        all(
                Inspection.selector(threshold.metric()),
                (step, it) ->
                    threshold.comparison().passes(it.factor(), threshold.bound())
                        || !accept(lifts.at(it.middle()), step, it.after(), run))
            .max(Map.Entry.comparingByValue(Slowdown.ORDER))
            .map(
                worst ->
                    judge(
                        worst.getValue(),
                        run.place(worst.getKey().scenario(), worst.getKey().name()),
                        threshold,
                        origin))
            .orElseGet(
                () -> ThresholdEvaluator.noData(threshold, origin, new Remark.NotMeasured()));
  }

  /**
   * Tells whether some limits on time accept slowed calls, which took some time on average. A group
   * needs none of its own if most of its time is that of limited requests, unlike a poll.
   */
  private static boolean accept(Coverage limits, Step step, Duration mean, Measurements run) {
    Coverage own = limits.of(step, run.whole());
    if (!own.isEmpty() || !step.isGroup()) {
      return !own.where(each -> mean.compareTo(Inspection.limit(each)) <= 0).isEmpty();
    }
    Stats group = run.measured().scenario(step.scenario()).step(step.name());
    double limited =
        group.requests().stream()
            .filter(it -> limits.covers(Step.request(step.scenario(), it.name()), run.whole()))
            .mapToDouble(it -> it.timesMicros().sum())
            .sum();
    return !StatsData.outlastsItsSteps(group) && 2 * limited > group.timesMicros().sum();
  }

  private static ThresholdResult judge(
      Slowdown worst, Fault.Place place, Threshold threshold, Origin origin) {
    DoublePredicate fails = factor -> !threshold.comparison().passes(factor, threshold.bound());
    State state = ThresholdEvaluator.state(fails.test(worst.factor()), fails.test(worst.atLeast()));
    Fault fault =
        new Fault.Slowdown(place, worst.before(), worst.after(), Duration.ofSeconds(worst.from()));
    return ThresholdResultData.builder(threshold, origin, state)
        .observed(worst.factor())
        .bestCase(
            state != State.PASSED && !fails.test(worst.bestCase())
                ? OptionalDouble.of(worst.bestCase())
                : OptionalDouble.empty())
        .faults(state == State.FAILED ? List.of(fault) : List.of())
        .build();
  }

  /**
   * Returns the slowdown of each step of the selected scenarios that has enough calls. Fast steps
   * all have the same factor, so the first stands for the others.
   */
  private Stream<Map.Entry<Step, Slowdown>> all(Selector of, BiPredicate<Step, Slowdown> counts) {
    List<Map.Entry<Step, Slowdown>> all = new ArrayList<>();
    boolean hasFast = false;
    for (Map.Entry<Step, StepHistory> each : measured.entrySet()) {
      Step step = each.getKey();
      boolean isFast = each.getValue().isFast();
      if (of.covers(step.scenario()) && !(isFast && hasFast)) {
        List<Slowdown> periods = known.computeIfAbsent(step, this::slowdowns);
        Optional<Slowdown> slowdown =
            StepHistory.worst(periods.stream().filter(it -> counts.test(step, it)).toList());
        slowdown.ifPresent(found -> all.add(Map.entry(step, found)));
        hasFast |= isFast && slowdown.isPresent();
      }
    }
    return all.stream();
  }

  private List<Slowdown> slowdowns(Step step) {
    StepHistory none = new StepHistory();
    return measured.getOrDefault(step, none).slowdowns(warmUp.getOrDefault(step, none));
  }
}
