package io.orcastrike.report.internal.capacity;

import static io.orcastrike.report.internal.capacity.TrialsByLoad.orElseInfinite;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.LoadUnit;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Chooses the next load to try, as a pure function of the trials so far.
 *
 * <p>It doubles the load until a trial fails, or halves it until one passes. It then bisects
 * geometrically between the highest load that mostly passed and the lowest that mostly failed, down
 * to the requested precision or to adjacent numbers of users. Trials are noisy, so both ends are
 * repeated. The low end passed every time, and no lower load failed. The high end failed every
 * time, and no higher load passed. A contradicting trial at either end widens the range, and the
 * new gap is searched. This is a simple noisy binary search with repetition and backtracking (U.
 * Feige, P. Raghavan, D. Peleg, E. Upfal, "Computing with noisy information", SIAM J. Comput. 23,
 * 1994).
 *
 * <p>A load that the drones cannot reach limits the search, but is never an end of the range. Nor
 * is one so close to a threshold that the drones' lag decides it.
 *
 * <p>Immutable.
 *
 * @param unit the unit of the loads
 * @param from the load to begin with
 * @param min the lowest load to try
 * @param max the highest load to try
 * @param precision how far apart the ends of the range may be, as a share: 0.05
 * @param repeats how many trials must confirm each end of the range
 * @param maxTrials the maximum number of trials
 */
public record CapacitySearch(
    LoadUnit unit,
    double from,
    double min,
    double max,
    double precision,
    int repeats,
    int maxTrials) {
  /** The highest load that a search tries by default. */
  public static final double DEFAULT_MAX = 10_000_000;

  /** The number of trials that a search may take by default. */
  public static final int DEFAULT_TRIALS = 20;

  /** The most trials that a search can be allowed. */
  public static final int MAX_TRIALS = 200;

  private static final double STEP = 2;

  /** Rounds loads to three digits. The rounding error is below any allowed precision. */
  private static final MathContext DIGITS = new MathContext(3);

  /** Checks the values. */
  public CapacitySearch {
    if (!(min > 0 && min <= from && from <= max) || Double.isInfinite(max)) {
      throw new IllegalArgumentException(
          "loads must satisfy 0 < min <= from <= max, were %s, %s and %s"
              .formatted(Formats.exact(min), Formats.exact(from), Formats.exact(max)));
    }
    if (unit == LoadUnit.USERS && (min % 1 != 0 || from % 1 != 0 || max % 1 != 0)) {
      throw new IllegalArgumentException(
          "users must be whole numbers, were %s to %s, starting at %s"
              .formatted(Formats.exact(min), Formats.exact(max), Formats.exact(from)));
    }
    if (!(precision >= 0.01 && precision <= 1)) {
      throw new IllegalArgumentException("precision must be 1 to 100%, was " + precision * 100);
    }
    if (repeats < 1 || repeats > 20) {
      throw new IllegalArgumentException("repeats must be 1 to 20, was " + repeats);
    }
    if (maxTrials < 1 || maxTrials > MAX_TRIALS) {
      throw new IllegalArgumentException("trials must be 1 to 200, was " + maxTrials);
    }
  }

  /** Returns the load of the next trial, or empty if the search is over. */
  public OptionalDouble next(List<Trial> trials) {
    return trials.size() >= maxTrials ? OptionalDouble.empty() : wanted(new TrialsByLoad(trials));
  }

  /** Returns the outcome of a search that ended after these trials. */
  public SearchOutcome ending(List<Trial> trials) {
    TrialsByLoad tried = new TrialsByLoad(trials);
    if (wanted(tried).isPresent()) {
      return SearchOutcome.UNFINISHED;
    }
    if (tried.low().isPresent() && tried.high().isPresent()) {
      return SearchOutcome.FOUND;
    }
    if (tried.isLimited()) {
      return SearchOutcome.LIMITED_BY_ORCA;
    }
    if (tried.everFailed().isEmpty()) {
      return SearchOutcome.NEVER_FAILED;
    }
    return tried.everPassed().isEmpty() ? SearchOutcome.NEVER_PASSED : SearchOutcome.MIXED;
  }

  /**
   * Returns the capacity that these trials show.
   *
   * @param thresholds the thresholds to meet
   */
  public Capacity conclude(List<String> thresholds, List<Trial> trials) {
    TrialsByLoad tried = new TrialsByLoad(trials);
    return new CapacityData(thresholds, unit, tried.low(), tried.high(), trials);
  }

  /** Returns the load from the first rule that proposes one, ignoring the limit on trials. */
  private OptionalDouble wanted(TrialsByLoad tried) {
    double reach = orElseInfinite(tried.outOfReach());
    double top = Math.min(reach, orElseInfinite(tried.mostlyFailed()));
    OptionalDouble bottom = tried.mostlyPassed(top);
    double everFailed = Math.min(reach, orElseInfinite(tried.everFailed()));
    OptionalDouble low = tried.low();
    double high = Math.min(reach, orElseInfinite(tried.high()));
    return Stream.<Supplier<OptionalDouble>>of(
            () -> tried.none() ? OptionalDouble.of(from) : tried.open(),
            () -> bottom.isPresent() ? between(bottom.getAsDouble(), top) : below(top),
            () -> low.isPresent() ? between(low.getAsDouble(), everFailed) : below(everFailed),
            () ->
                tried.everPassed().isPresent()
                    ? between(tried.everPassed().getAsDouble(), high)
                    : none(),
            () -> low.isPresent() && tried.at(low.getAsDouble()).passed() < repeats ? low : none(),
            () -> tried.high().stream().filter(load -> tried.at(load).failed() < repeats).findAny())
        .map(Supplier::get)
        .filter(OptionalDouble::isPresent)
        .findFirst()
        .orElse(none());
  }

  /**
   * Returns a load between two that are too far apart, or a higher one if there is no upper bound.
   */
  private OptionalDouble between(double lower, double upper) {
    if (Double.isInfinite(upper)) {
      return lower < max ? OptionalDouble.of(Math.min(max, rounded(lower * STEP))) : none();
    }
    double middle = rounded(Math.sqrt(lower * upper));
    return upper / lower > 1 + precision + 1e-9 && lower < middle && middle < upper
        ? OptionalDouble.of(middle)
        : none();
  }

  private OptionalDouble below(double load) {
    return load > min ? OptionalDouble.of(Math.max(min, rounded(load / STEP))) : none();
  }

  private double rounded(double load) {
    double rounded = new BigDecimal(load).round(DIGITS).doubleValue();
    return unit == LoadUnit.USERS ? Math.rint(rounded) : rounded;
  }

  private static OptionalDouble none() {
    return OptionalDouble.empty();
  }
}
