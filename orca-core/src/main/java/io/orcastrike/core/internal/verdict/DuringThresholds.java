package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.verdict.ThresholdEvaluators.Planned;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The thresholds that apply {@linkplain Threshold#during during} a disruption. Each is judged like
 * any other, but on a run that has only the {@linkplain Recoveries#during period} of its
 * disruption.
 *
 * <p>Used by one thread at a time.
 */
final class DuringThresholds {
  private final Function<String, Measurements> during;
  private final List<OfPeriod> all;

  /**
   * Takes the plan of a run.
   *
   * @param during returns the measurements of a disruption's period
   */
  DuringThresholds(
      RunPlan run, ThresholdEvaluators evaluators, Function<String, Measurements> during) {
    this.during = during;
    this.all =
        run.disruptions().stream()
            .flatMap(
                disruption ->
                    run.thresholds().stream()
                        .filter(it -> it.during().equals(Optional.of(disruption.name())))
                        .map(it -> new OfPeriod(it, evaluators.of(it))))
            .toList();
  }

  /**
   * Adds what the period of a disruption has of a second. Call once for each second of the run, in
   * order.
   */
  void add(String disruption, LoadPeriods periods, GeneratorLag lag) {
    all.stream()
        .filter(each -> each.disruption.equals(disruption))
        .forEach(each -> each.evaluator.add(periods, lag));
  }

  /** Returns the thresholds, with evaluators that take nothing from the rest of the run. */
  List<Planned> planned() {
    return all.stream().map(each -> new Planned(each.threshold, each)).toList();
  }

  private final class OfPeriod implements ThresholdEvaluator {
    final Threshold threshold;
    final String disruption;
    final ThresholdEvaluator evaluator;

    OfPeriod(Threshold threshold, ThresholdEvaluator evaluator) {
      this.threshold = threshold;
      this.disruption = threshold.during().orElseThrow();
      this.evaluator = evaluator;
    }

    @Override
    public Optional<Threshold> abortDemanded() {
      return evaluator.abortDemanded();
    }

    @Override
    public ThresholdResult result(Measurements run, long missing, FailurePeriods unused) {
      Measurements period = during.apply(disruption);
      ThresholdResult result =
          evaluator.result(period, missing, FailurePeriods.withoutRecovery(period.periods()));
      if (!(result.remark().orElse(null) instanceof Remark.UnknownName)
          || RecordedNames.of(run.whole()).unknown(threshold.metric()).isPresent()) {
        return result;
      }
      // The name is right, since the test has recorded it at another time.
      Remark noData = new Remark.NotMeasured();
      return ThresholdResultData.toBuilder(result)
          .remark(Optional.of(noData).filter(_ -> result.state() == State.NO_DATA))
          .build();
    }

    @Override
    public boolean heldAtEnd(Measurements run) {
      return true; // the load goes on after every excused period
    }
  }
}
