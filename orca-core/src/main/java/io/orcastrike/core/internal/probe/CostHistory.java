package io.orcastrike.core.internal.probe;

import io.orcastrike.api.Cost;
import io.orcastrike.core.internal.probe.ProbeBatch.Increase;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.internal.CostResultData;
import io.orcastrike.result.internal.period.ExcusedPeriods;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * Computes what an iteration costs the target. It divides the increase of a counter between two
 * readings by the number of iterations in that time. An iteration counts half when it starts and
 * half when it ends.
 *
 * <p>That is only an estimate for iterations that are running when the warm-up ends, because nobody
 * knows how much of their work is already done. The error cancels out if as many iterations are
 * running when counting ends. So a steady load is counted only until its last iteration starts. Any
 * other load is counted until its last iteration ends.
 *
 * <p>If the remaining error may exceed 10%, the cost is unknown. That happens when iterations are
 * long compared with the run.
 *
 * <p>Used by one thread at a time.
 */
public final class CostHistory {
  /**
   * Limits the memory for waiting increases. Far fewer arrive in the time that the drones' data
   * takes to reach the leader.
   */
  private static final int MAX_WAITING = 100_000;

  /** The largest relative error of a cost that partly finished iterations may cause. */
  private static final double MAX_DOUBT = 0.1;

  private final TargetHistory load;
  private final int measuredFrom;
  private final ExcusedPeriods excused;

  /** Increases whose iterations are not known yet, or that may lie after the last start. */
  private final Deque<Increase> waiting = new ArrayDeque<>();

  /** By name, and then by source. */
  private final Map<String, Map<String, Ratio>> costs =
      new TreeMap<>(
          Comparator.comparingInt(
                  (String name) -> Cost.withId(name).map(Cost::ordinal).orElse(Integer.MAX_VALUE))
              .thenComparing(Comparator.naturalOrder()));

  /**
   * Creates an empty history.
   *
   * @param measuredFrom the second at which the warm-up ends
   */
  public CostHistory(TargetHistory load, int measuredFrom, ExcusedPeriods excused) {
    this.excused = excused;
    this.load = load;
    this.measuredFrom = measuredFrom;
  }

  /** Adds what the probes have recorded. */
  public void add(ProbeBatch batch) {
    batch.increases().stream().limit(MAX_WAITING - waiting.size()).forEach(waiting::add);
    countSettled();
  }

  /** Notes that the load has ended. */
  public void end() {
    countSettled();
    waiting.forEach(this::ratio); // a process with only a late increase lowers the coverage
    if (isSteady()) {
      results(ProbeTotals.none()).stream()
          .filter(CostResultData::coversRun)
          .forEach(cost -> waiting.removeIf(each -> each.name().equals(cost.name())));
    }
    waiting.stream().filter(each -> each.from() < load.seconds()).forEach(this::count);
    waiting.clear();
  }

  /** Counts the increases that are certain to lie before the end of counting. */
  private void countSettled() {
    boolean mayWait = hasShortTail() && waiting.size() < MAX_WAITING / 2;
    int until = mayWait ? load.lastStart() : load.seconds();
    waiting.stream().filter(each -> each.to() <= until).forEach(this::count);
    waiting.removeIf(each -> each.to() <= until);
  }

  /** Tells whether there was a warm-up, and most of the time since lies before the last start. */
  private boolean hasShortTail() {
    return measuredFrom > 0 && load.seconds() - load.lastStart() < load.lastStart() - measuredFrom;
  }

  /** Tells whether counting should end at the last start rather than when nothing is running. */
  private boolean isSteady() {
    long running = load.running(measuredFrom);
    return hasShortTail() && Math.abs(load.running(load.lastStart()) - running) <= running;
  }

  /**
   * Without a warm-up, counting begins at the last reading before the load. Otherwise it begins at
   * the first one after the warm-up, or at the warm-up's end if the counter stood still then.
   */
  private void count(Increase increase) {
    Ratio ratio = ratio(increase);
    if (increase.to() > measuredFrom
        && !excused.overlap(increase.from(), increase.to())
        && (increase.from() >= measuredFrom || measuredFrom == 0 || increase.amount() == 0)) {
      double from = Math.max(measuredFrom, increase.from());
      ratio.add(increase.amount(), load.iterations(from, increase.to()));
      ratio.from = Math.min(ratio.from, from);
      ratio.to = Math.max(ratio.to, increase.to());
    }
  }

  private Ratio ratio(Increase increase) {
    return costs
        .computeIfAbsent(increase.name(), _ -> new HashMap<>())
        .computeIfAbsent(increase.source(), _ -> new Ratio());
  }

  /** Returns the costs so far. One that is unknown has a coverage of 0. */
  public List<CostResult> results(ProbeTotals totals) {
    double all =
        load.iterations(measuredFrom, load.seconds())
            - excused.spans().stream()
                .mapToDouble(each -> load.iterations(each.from(), each.until()))
                .sum();
    List<CostResult> results = new ArrayList<>();
    costs.forEach(
        (name, bySource) -> {
          List<Ratio> ratios = List.copyOf(bySource.values());
          double covered = ratios.stream().mapToDouble(each -> each.iterations).min().orElse(0);
          boolean isPartial = totals.partialCosts().containsKey(name);
          if (covered > 0 && !isPartial && ratios.stream().noneMatch(this::isInDoubt)) {
            results.add(
                new CostResultData(
                    name,
                    OptionalDouble.of(Math.max(0, ratios.stream().mapToDouble(Ratio::value).sum())),
                    standardError(ratios),
                    Math.min(1, covered / all),
                    totals.methods().getOrDefault(name, List.of())));
          } else {
            results.add(
                new CostResultData(
                    name, OptionalDouble.empty(), OptionalDouble.empty(), 0, List.of()));
          }
        });
    return results;
  }

  private static OptionalDouble standardError(List<Ratio> ratios) {
    return ratios.stream().allMatch(each -> each.periods < 2)
        ? OptionalDouble.empty()
        : OptionalDouble.of(Math.sqrt(ratios.stream().mapToDouble(Ratio::variance).sum()));
  }

  /** Returns for each cost the second of the run at which its counting ended. */
  public Map<String, Double> countedUntil() {
    Map<String, Double> until = new HashMap<>();
    costs.forEach(
        (name, ratios) -> ratios.values().forEach(each -> until.merge(name, each.to, Math::max)));
    return until;
  }

  /**
   * Tells whether the cost may be wrong by more than {@link #MAX_DOUBT}. Each iteration that is
   * running at the first or the last reading may be miscounted by half an iteration.
   */
  private boolean isInDoubt(Ratio ratio) {
    if (ratio.iterations == 0) {
      return false;
    }
    double first = load.running((int) Math.round(ratio.from));
    double last = load.running((int) Math.round(ratio.to));
    // The errors at both ends cancel out only if the load was still steady at the last reading, and
    // only for as many iterations as had time to start before the first reading.
    double startedBefore = ratio.from * ratio.iterations / (ratio.to - ratio.from);
    double alike =
        ratio.to <= load.lastStart() + 1 ? Math.min(Math.min(first, last), startedBefore) : 0;
    return (Math.max(first, last) - alike) / 2 > MAX_DOUBT * ratio.iterations;
  }

  /** The ratio estimator over periods; see Cochran, Sampling Techniques, 3rd edition, 6.3. */
  private static final class Ratio {
    double from = Double.POSITIVE_INFINITY;
    double to;
    long periods;
    double amount;
    double iterations;
    double amountSquares;
    double iterationSquares;
    double products;

    void add(double increase, double between) {
      periods++;
      amount += increase;
      iterations += between;
      amountSquares += increase * increase;
      iterationSquares += between * between;
      products += increase * between;
    }

    double value() {
      return amount / iterations;
    }

    double variance() {
      double residuals =
          amountSquares - 2 * value() * products + value() * value() * iterationSquares;
      return periods < 2
          ? 0
          : Math.max(0, residuals) * periods / (periods - 1) / (iterations * iterations);
    }
  }
}
