package io.orcastrike.core.internal.verdict;

import static io.orcastrike.result.internal.FaultData.fault;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Fault.Kind;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoublePredicate;

/**
 * Watches whether steps become slower during a run.
 *
 * <p>Used by one thread at a time.
 */
final class Slowdowns {
  private final Map<Step, StepHistory> measured = new LinkedHashMap<>();
  private final Map<Step, StepHistory> warmUp = new HashMap<>();

  /** The requests or the groups of a name; the name is empty for iterations without steps. */
  record Step(String scenario, SeriesKey.Kind kind, String name) {}

  /**
   * How much a step slowed down.
   *
   * @param factor as measured
   * @param atLeast the factor without the delays that the drones may have caused
   * @param before the mean time of the calls that it is compared with
   * @param after the mean time of the slow calls
   * @param from the second in which the slow calls began
   */
  record Slowdown(
      Step step, double factor, double atLeast, Duration before, Duration after, int from) {
    static final Comparator<Slowdown> ORDER =
        Comparator.comparingDouble(Slowdown::atLeast).thenComparingDouble(Slowdown::factor);
  }

  void add(GeneratorLag lag) {
    Second second = lag.second();
    for (SeriesCount series : second.counts().counts()) {
      SeriesKey key = series.key();
      if (key.isRequestOrGroup() && key.outcome() == IterationOutcome.SUCCEEDED) {
        Selector of = new Selector(Optional.of(key.scenario()), Optional.of(key.step()));
        Distribution times = second.counts().timesOf(key);
        boolean isSlow = series.maxMicros() > TimeCounts.FLOOR_MICROS;
        (key.warmUp() ? warmUp : measured)
            .computeIfAbsent(
                new Step(key.scenario(), key.kind(), key.step()), first -> new StepHistory())
            .add(
                second,
                isSlow
                    ? times.buckets()
                    : List.of(
                        new Distribution.Bucket((long) times.mean().orElse(0), series.count())),
                isSlow ? lag.delay(of, series.maxMicros()) : 0);
      }
    }
  }

  /** Returns the evaluator of a threshold on the slowdown. */
  ThresholdEvaluator evaluator(Threshold threshold, Origin origin) {
    return (run, missing) ->
        worst(Inspection.selector(threshold.metric()))
            .map(worst -> judge(worst, threshold, origin))
            .orElseGet(
                () -> Judgement.of(threshold, origin, State.NO_DATA, Remark.Plain.NOT_MEASURED));
  }

  private static Judgement judge(Slowdown worst, Threshold threshold, Origin origin) {
    DoublePredicate fails = factor -> !threshold.comparison().passes(factor, threshold.bound());
    State state = Judgement.state(fails.test(worst.factor), fails.test(worst.atLeast));
    Fault fault =
        fault(Kind.SLOWDOWN)
            .scenario(worst.step.scenario)
            .step(worst.step.name)
            .earlierTime(worst.before)
            .time(worst.after)
            .since(Duration.ofSeconds(worst.from))
            .build();
    return new Judgement(
        ThresholdResultData.builder(threshold, origin, state)
            .observed(OptionalDouble.of(worst.factor))
            .bestCase(
                state == State.UNDECIDED
                    ? OptionalDouble.of(worst.atLeast)
                    : OptionalDouble.empty())
            .faults(state == State.FAILED ? List.of(fault) : List.of()),
        Remark.Plain.NONE);
  }

  /** Returns the slowdown of the worst step of the selected scenarios, if any has enough calls. */
  private Optional<Slowdown> worst(Selector of) {
    return measured.entrySet().stream()
        .filter(each -> of.covers(each.getKey().scenario()))
        .flatMap(
            each ->
                each
                    .getValue()
                    .slowdown(each.getKey(), warmUp.getOrDefault(each.getKey(), new StepHistory()))
                    .stream())
        .max(Slowdown.ORDER);
  }
}
