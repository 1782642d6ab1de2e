package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.Remark;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import io.orcastrike.result.internal.wording.MetricWords;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Evaluates a threshold for the requests of each name, which are not known before the run. The
 * worst name counts.
 *
 * <p>Used by one thread at a time.
 */
final class EachRequestEvaluator implements ThresholdEvaluator {

  /** A name without data comes last, so that it matters only if no name has data. */
  private static final List<State> WORST_FIRST =
      List.of(State.FAILED, State.UNDECIDED, State.INCONCLUSIVE, State.PASSED, State.NO_DATA);

  private final Threshold threshold;

  private final Map<String, ThresholdTracker> trackers = new TreeMap<>();

  EachRequestEvaluator(Threshold threshold) {
    this.threshold = threshold;
  }

  @Override
  public void add(LoadPeriods periods, GeneratorLag lag) {
    Stats run = lag.second().measured();
    for (Stats request : scenario().map(run::scenario).orElse(run).requests()) {
      String name = request.name();
      if (request.count() > 0
          && !trackers.containsKey(name)
          && Selection.covers(threshold, name, lag.second().counts())) {
        trackers.put(name, tracker(name));
      }
    }
    trackers.values().forEach(each -> each.add(periods, lag));
  }

  private Optional<String> scenario() {
    return Inspection.selector(threshold.metric()).scenario();
  }

  private ThresholdTracker tracker(String name) {
    return new ThresholdTracker(threshold, Origin.PLAN, Selection.request(scenario(), name));
  }

  @Override
  public Optional<Threshold> abortDemanded() {
    return isSpoiled()
        ? Optional.empty()
        : trackers.values().stream().flatMap(each -> each.abortDemanded().stream()).findFirst();
  }

  /**
   * A total cannot be judged at all once a request is merged. No name's count is known then, since
   * a drone may have merged a name that another has kept.
   */
  private boolean isSpoiled() {
    return trackers.containsKey(Stats.OTHER) && Inspection.isTotal(threshold.metric().kind());
  }

  @Override
  public ThresholdResult result(Measurements run, long missing, FailurePeriods periods) {
    if (isSpoiled()) {
      return ThresholdResultData.builder(threshold, Origin.PLAN, State.INCONCLUSIVE)
          .remark(new Remark.NamesMerged())
          .build();
    }
    if (trackers.isEmpty()) {
      boolean exemptsNone = Inspection.exempted(threshold.metric()).isEmpty();
      return ThresholdEvaluator.noData(
          threshold,
          Origin.PLAN,
          exemptsNone ? new Remark.NoNamedRequest() : new Remark.NotMeasured());
    }
    Stream<ThresholdResult> requests =
        trackers.values().stream()
            .map(it -> withMergedNames(it.result(run, missing, periods), run));
    return worst(threshold, requests, periods);
  }

  /** Returns the result of a threshold from those of its names, of which there is at least one. */
  static ThresholdResult worst(
      Threshold threshold, Stream<ThresholdResult> names, FailurePeriods periods) {
    List<ThresholdResult> requests = names.sorted(worstFirst(periods)).toList();
    State state = requests.getFirst().state();
    ThresholdResultDataBuilder worst =
        ThresholdResultData.toBuilder(requests.getFirst()).requests(requests);
    worst.faults(
        requests.stream()
            .filter(each -> each.state() == state)
            .flatMap(each -> each.faults().stream())
            .distinct()
            .toList());
    worst.words(MetricWords.of(threshold, Inspection.selector(threshold.metric())));
    return worst.build();
  }

  /** A request that failed to the end comes before a worse one that recovered. */
  private static Comparator<ThresholdResult> worstFirst(FailurePeriods periods) {
    return Comparator.comparingInt((ThresholdResult each) -> WORST_FIRST.indexOf(each.state()))
        .thenComparing(each -> each.period().filter(periods::endedEarly).isPresent())
        .thenComparingDouble(
            each -> each.observed().orElse(0) * (each.comparison().isMinimum() ? 1 : -1));
  }

  @Override
  public boolean heldAtEnd(Measurements run) {
    return trackers.values().stream().allMatch(each -> each.heldAtEnd(run));
  }

  /** The merged requests pass only if each of their names surely does. */
  private ThresholdResult withMergedNames(ThresholdResult result, Measurements run) {
    boolean isUnknown =
        result.state() == State.PASSED
            && result.step().equals(Optional.of(Stats.OTHER))
            && new MergedNames(run).couldFail(threshold, scenario());
    return isUnknown
        ? ThresholdResultData.toBuilder(result)
            .state(State.INCONCLUSIVE)
            .remark(new Remark.NamesMerged())
            .build()
        : result;
  }
}
