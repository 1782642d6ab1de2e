package io.orcastrike.core.internal.probe;

import io.orcastrike.api.Cost;
import io.orcastrike.core.internal.probe.ProbeBatch.Increase;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.internal.CostResultData;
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
 * Divides the increases of the target's counters by the iterations between the same readings. An
 * iteration counts half when it starts and half when it ends.
 *
 * <p>That is only an estimate for those that are running when the warm-up ends, since their work
 * may come before or after a pause. The error cancels out if as many are running when counting
 * ends. So a steady load is counted only until its last start, and any other until it has drained.
 * If too much of the error may remain, as it does when journeys are long compared with the run, the
 * cost is unknown.
 *
 * <p>Used by one thread at a time.
 */
public final class CostHistory {
  /** Far more than arrive while the drones' data is on its way. */
  private static final int MAX_WAITING = 100_000;

  /** The share by which partly done iterations may put a cost off at worst. */
  private static final double MAX_DOUBT = 0.1;

  private final TargetHistory load;
  private final int measuredFrom;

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
  public CostHistory(TargetHistory load, int measuredFrom) {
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
      results(ProbeTotals.NONE).stream()
          .filter(CostResultData::coversRun)
          .forEach(cost -> waiting.removeIf(each -> each.name().equals(cost.name())));
    }
    waiting.stream().filter(each -> each.from() < load.seconds()).forEach(this::count);
    waiting.clear();
  }

  /** Counts the increases that will count however the load goes on. */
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
        && (increase.from() >= measuredFrom || measuredFrom == 0 || increase.amount() == 0)) {
      double from = Math.max(measuredFrom, increase.from());
      ratio.add(increase.amount(), load.iterations(from, increase.to()));
      ratio.from = Math.min(ratio.from, from);
      ratio.to = Math.max(ratio.to, increase.to());
    }
  }

  private Ratio ratio(Increase increase) {
    return costs
        .computeIfAbsent(increase.name(), name -> new HashMap<>())
        .computeIfAbsent(increase.source(), source -> new Ratio());
  }

  /** Returns the costs so far. One that is unknown has a coverage of 0. */
  public List<CostResult> results(ProbeTotals totals) {
    double all = load.iterations(measuredFrom, load.seconds());
    List<CostResult> results = new ArrayList<>();
    costs.forEach(
        (name, bySource) -> {
          List<Ratio> ratios = List.copyOf(bySource.values());
          double covered = ratios.stream().mapToDouble(each -> each.iterations).min().orElse(0);
          if (covered > 0 && !totals.lacksProcess() && ratios.stream().noneMatch(this::isInDoubt)) {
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

  /** Returns the second of the run at which the counting of a cost ended. */
  double countedUntil(String name) {
    return costs.getOrDefault(name, Map.of()).values().stream()
        .mapToDouble(ratio -> ratio.to)
        .reduce(0, Math::max);
  }

  /** An iteration that is running at the first or last reading may be off by half. */
  private boolean isInDoubt(Ratio ratio) {
    if (ratio.iterations == 0) {
      return false;
    }
    double first = load.running((int) Math.round(ratio.from));
    double last = load.running((int) Math.round(ratio.to));
    // Those at both ends are alike if the load goes on, and had time to reach its mix of ages.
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
