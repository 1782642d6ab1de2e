package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Users;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.verdict.StepHistory.Allowance;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.internal.SelectedSeries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Watches whether the target keeps up with the workloads that have an arrival rate or users.
 *
 * <p>Used by one thread at a time.
 */
final class Slowdowns {
  /** If iterations can end only after this share of the load, their ends tell no rate. */
  private static final double MAX_IDLE = 0.5;

  private final Map<SeriesKey, StepHistory> histories = new LinkedHashMap<>();

  /** By step, the second in which its first call began, warm-up included. */
  private final Map<SeriesKey, Integer> reached = new HashMap<>();

  /** The names of the workloads with users. */
  private final Set<String> withUsers = new HashSet<>();

  private List<Plateau> plateaus = List.of();

  void add(RunPlan plan, GeneratorLag lag) {
    Second second = lag.second();
    for (SeriesCount series : second.counts().counts()) {
      SeriesKey key = series.key();
      Schedule workload = plan.schedule(key.workload());
      if (key.outcome() != IterationOutcome.SUCCEEDED || workload.profile() instanceof Iterations) {
        continue;
      }
      if (workload.profile() instanceof Users && withUsers.add(key.workload())) {
        plateaus = Plateau.of(plan);
      }

      // With pauses of its own, the time of an iteration does not tell when it began.
      if (key.kind() != SeriesKey.Kind.PHASE
          && key.kind() != SeriesKey.Kind.ALL_REQUESTS
          && series.pausedMicros() == 0) {
        Distribution micros = second.counts().judgedOf(key);
        long delay =
            micros.max().orElse(0) > TimeCounts.FLOOR_MICROS
                ? lag.delay(Selection.of(key), micros.max().orElse(0))
                : 0;
        histories
            .computeIfAbsent(key, unused -> new StepHistory())
            .add(second, micros, delay, lastStart(series, workload, second));
      }
    }
  }

  /**
   * Returns the second in which the last arrival reaches a step. Later calls of that name come from
   * later in the journey, and may be slower by nature.
   */
  private long lastStart(SeriesCount series, Schedule workload, Second second) {
    int first =
        reached.merge(
            series.key().with(IterationOutcome.SUCCEEDED, false),
            second.start(series.maxMicros()),
            Math::min);
    return workload.profile() instanceof ArrivalRate
        ? first + workload.duration().toSeconds()
        : Long.MAX_VALUE;
  }

  /**
   * Returns the slowdown of the worst step. A scenario without steps counts as one step. If no step
   * is behind, the whole iterations of users may still be.
   *
   * @param allowances for each step, what it is allowed; empty to leave the step out
   */
  Optional<StepHistory.Slowdown> worst(Function<SeriesKey, Optional<Allowance>> allowances) {
    Set<String> withSteps =
        histories.keySet().stream()
            .filter(SeriesKey::isRequestOrGroup)
            .map(SeriesKey::scenario)
            .collect(Collectors.toSet());
    Predicate<SeriesKey> isWhole = key -> key.isIteration() && withSteps.contains(key.scenario());
    Optional<StepHistory.Slowdown> step = worst(isWhole.negate(), allowances);
    return step.filter(Slowdowns::isBehind)
        .or(() -> worst(isWhole, key -> ofIterations(key, allowances)).filter(Slowdowns::isBehind))
        .or(() -> step);
  }

  private static boolean isBehind(StepHistory.Slowdown slowdown) {
    return slowdown.atLeast() >= StepHistory.BEHIND;
  }

  /**
   * Many short steps can together exceed a threshold on their scenario's time, which misses that
   * with users. So such iterations are judged too, and are allowed what any of their steps is.
   */
  private Optional<Allowance> ofIterations(
      SeriesKey iterations, Function<SeriesKey, Optional<Allowance>> allowances) {
    if (!withUsers.contains(iterations.workload())
        || allowances.apply(iterations).orElse(Allowance.NONE).equals(Allowance.NONE)) {
      return Optional.empty();
    }
    return histories.keySet().stream()
        .filter(key -> key.workload().equals(iterations.workload()))
        .filter(key -> key.scenario().equals(iterations.scenario()))
        .map(allowances)
        .reduce((one, other) -> one.flatMap(allowed -> other.map(allowed::max)))
        .orElseThrow();
  }

  private Optional<StepHistory.Slowdown> worst(
      Predicate<SeriesKey> selected, Function<SeriesKey, Optional<Allowance>> allowances) {
    List<StepHistory.Slowdown> all = new ArrayList<>();
    histories.forEach(
        (key, history) -> {
          if (!key.warmUp() && selected.test(key)) {
            allowances.apply(key).ifPresent(allowed -> all.addAll(of(key, history, allowed)));
          }
        });
    return all.stream()
        .max(
            Comparator.comparingDouble(StepHistory.Slowdown::atLeast)
                .thenComparingDouble(StepHistory.Slowdown::factor));
  }

  private List<StepHistory.Slowdown> of(SeriesKey step, StepHistory history, Allowance allowance) {
    StepHistory warmUp =
        histories.getOrDefault(step.with(IterationOutcome.SUCCEEDED, true), new StepHistory());
    return withUsers.contains(step.workload())
        ? UserSlowdown.of(step, history, warmUp, plateaus, allowance)
        : history.slowdown(step, warmUp, allowance.floorMicros()).stream().toList();
  }

  /** Returns the second from which the calls of a slowdown's step were slow. */
  int onset(StepHistory.Slowdown slowdown) {
    return Objects.requireNonNull(histories.get(slowdown.step())).onset(slowdown);
  }

  /** Returns the selected workloads. For steps, those in which they occurred, if there are any. */
  List<Schedule> workloads(Measurements run, Selector of) {
    List<Schedule> selected = Selection.workloads(run.plan(), of);
    List<Schedule> withStep =
        of.scope() == Selector.Scope.ITERATIONS
            ? selected
            : Selection.occurredIn(selected, of, run.whole());
    return withStep.isEmpty() ? selected : withStep;
  }

  /**
   * Returns the throughput per second, as {@link io.orcastrike.api.Metric#throughput()} defines it.
   */
  double throughput(Measurements run, Selector of) {
    Predicate<SeriesKey> didNotFail =
        Selection.series(of, IterationOutcome.SUCCEEDED)
            .or(Selection.series(of, IterationOutcome.INTERRUPTED));
    return run.perSecond(
        workloads(run, of),
        workload -> {
          Predicate<SeriesKey> its =
              key -> key.workload().equals(workload) && of.covers(key.scenario());
          long served =
              run.whole()
                  .duringLoad(
                      its.and(
                          key ->
                              key.outcome() == IterationOutcome.SUCCEEDED
                                  && SelectedSeries.matches(of, key)));
          if (of.scope() != Selector.Scope.ITERATIONS) {
            return served;
          }
          long count = run.whole().count(its.and(didNotFail));
          // Think time keeps iterations from ending at first, however fast the target is.
          Schedule schedule = run.plan().schedule(workload);
          double warmUp = schedule.profile().bounds().warmUp().toNanos() / 1e9;
          double idle =
              Math.max(0, meanPause(run, its.and(didNotFail)) - warmUp) / run.seconds(schedule);
          // What was served may include a queue that was left from the warm-up.
          return idle < MAX_IDLE && fellBehind(its, schedule)
              ? Math.min((double) count, served / (1 - idle))
              : count;
        });
  }

  private static double meanPause(Measurements run, Predicate<SeriesKey> iterations) {
    long micros =
        run.whole().counts().stream()
            .filter(series -> iterations.test(series.key()))
            .mapToLong(SeriesCount::pausedMicros)
            .sum();
    return micros / 1e6 / Math.max(1, run.whole().count(iterations));
  }

  /** Users wait for the target, so only arrivals can leave it behind. */
  private boolean fellBehind(Predicate<SeriesKey> steps, Schedule workload) {
    return histories.keySet().stream()
        .filter(key -> steps.test(key) && !withUsers.contains(key.workload()))
        .flatMap(
            key ->
                worst(each -> each.equals(key) ? Optional.of(Allowance.NONE) : Optional.empty())
                    .stream())
        .anyMatch(slowdown -> isBehind(slowdown) && slowdown.from() < workload.end() / 1e9);
  }
}
