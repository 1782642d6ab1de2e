package io.orcastrike.report.compare;

import io.orcastrike.result.RunReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The runs of successive builds, which set a level for each cost, time and other figure.
 *
 * <p>The level is the value that a new run is compared with. It is the best median of any nine
 * consecutive runs. So a few unusually fast runs do not lower it, and an improvement lowers it once
 * it has lasted five runs. A service that gets slightly slower with each build does not raise it.
 *
 * <p>Runs before an increase of the load no longer count for the level. Nor do runs before an
 * accepted run that is worse than the level. The {@link Allowance} comes from all runs. {@code
 * BaselineYearTest} measures how often this rule and its constants are wrong.
 */
final class History {
  static final int RUNS_PER_LEVEL = 9;

  /**
   * The level of a figure.
   *
   * @param run the index of the run whose value it is
   * @param peers the indexes of the runs of which that is the median
   * @param changes the sizes of the changes from run to run, as logarithms of ratios
   */
  record Level(int run, List<Integer> peers, List<Double> changes) {}

  private final List<RunReport> runs;
  private final Set<String> accepted;
  private final int firstAtLoad;
  private final boolean mayDrift;

  /**
   * @param runs the oldest first
   * @param accepted the ids of the accepted runs
   * @param mayDrift whether they are of successive builds, and not repeats of one
   */
  History(List<RunReport> runs, Set<String> accepted, boolean mayDrift) {
    this.mayDrift = mayDrift;
    this.runs = runs;
    this.accepted = accepted;
    int first = runs.size() - 1;
    while (first > 0 && OfferedLoad.rises(runs.get(first - 1), runs.get(first)).isEmpty()) {
      first--;
    }
    this.firstAtLoad = first;
  }

  /** Returns the last accepted run and those after it, or else all runs. */
  List<RunReport> sinceAccepted() {
    int first = IntStream.range(0, runs.size()).filter(this::isAccepted).max().orElse(0);
    return runs.subList(first, runs.size());
  }

  /**
   * Returns the level of a figure, unless no run at the current load has it.
   *
   * @param values one for each run, the higher the worse; NaN where a run lacks the figure
   */
  Optional<Level> level(double[] values) {
    List<Integer> known =
        IntStream.range(0, values.length)
            .filter(run -> Double.isFinite(values[run]))
            .boxed()
            .toList();
    int from = (int) known.stream().filter(run -> run < firstAtLoad).count();
    if (from == known.size()) {
      return Optional.empty();
    }
    for (int at = from + 1; at < known.size(); at++) {
      int run = known.get(at);
      if (isAccepted(run) && values[run] > values[median(best(known.subList(from, at), values))]) {
        from = at;
      }
    }
    List<Integer> peers = best(known.subList(from, known.size()), values);
    return Optional.of(new Level(median(peers), peers, changes(known, values)));
  }

  /**
   * Returns the index of the oldest run with a figure since the last accepted one, as long as those
   * runs are too few for a level that a gradual slowdown cannot raise.
   *
   * @param values as for {@link #level}
   */
  OptionalInt anchor(double[] values) {
    int first = Math.max(firstAtLoad, runs.size() - sinceAccepted().size());
    int[] known =
        IntStream.range(first, values.length).filter(run -> Double.isFinite(values[run])).toArray();
    return mayDrift && known.length < RUNS_PER_LEVEL
        ? IntStream.of(known).findFirst()
        : OptionalInt.empty();
  }

  /** Returns the runs in a row that have the lowest median, sorted by value. */
  private static List<Integer> best(List<Integer> runs, double[] values) {
    Comparator<Integer> byValue = Comparator.comparingDouble(run -> values[run]);
    int length = Math.min(RUNS_PER_LEVEL, runs.size());
    return IntStream.rangeClosed(0, runs.size() - length)
        .mapToObj(from -> runs.subList(from, from + length).stream().sorted(byValue).toList())
        .min(Comparator.comparing(History::median, byValue))
        .orElseThrow();
  }

  /**
   * Returns the middle run. Of two middle runs it takes the worse, so that one unusually fast run
   * out of two does not set the level.
   */
  private static int median(List<Integer> sorted) {
    return sorted.get(sorted.size() / 2);
  }

  /** Leaves out the changes that were accepted, since they are not due to chance. */
  private List<Double> changes(List<Integer> known, double[] values) {
    return IntStream.range(1, known.size())
        .filter(at -> !isAccepted(known.get(at)))
        .mapToObj(at -> change(values[known.get(at - 1)], values[known.get(at)]))
        .toList();
  }

  private static double change(double from, double to) {
    return from == to ? 0 : Math.abs(Math.log(to / from));
  }

  /** Returns the median of the later runs that have a figure; of two middle ones, the better. */
  static <T> Optional<T> judged(List<T> later, ToDoubleFunction<T> figure) {
    List<T> known =
        later.stream()
            .filter(run -> !Double.isNaN(figure.applyAsDouble(run)))
            .sorted(Comparator.comparingDouble(figure))
            .toList();
    return known.stream().skip((known.size() - 1) / 2).findFirst();
  }

  private boolean isAccepted(int run) {
    return accepted.contains(runs.get(run).info().runId());
  }
}
