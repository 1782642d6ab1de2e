package io.orcastrike.core.internal.load;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Arrivals of a workload that starts late, or while its run is steered: number n is due where
 *
 * <pre>
 *   F(t) = ∫₀ᵗ f(s)·λ(s) ds
 * </pre>
 *
 * reaches the number's point. The factor f is constant in each piece between two changes, so with Λ
 * = ∫λ
 *
 * <pre>
 *   F(t) = Fᵢ + fᵢ·(Λ(t) − Λ(tᵢ)),  Fᵢ₊₁ = F(tᵢ₊₁)
 * </pre>
 *
 * and so a point p of that piece is due at
 *
 * <pre>
 *   t = Λ⁻¹(Λ(tᵢ) + (p − Fᵢ)/fᵢ)
 * </pre>
 *
 * For evenly spaced arrivals p = n. For a Poisson process the points are those of one of rate 1,
 * and the time change makes of them one of rate f·λ. Which numbers belong to a piece is decided in
 * whole nanoseconds, by their due times without the change that begins it: so those due before a
 * change keep their due times for ever, and all others are due at its instant or later.
 *
 * <p>Immutable.
 */
final class SteeredArrivals implements Arrivals {
  private final PlannedArrivals plan;
  private final RateCurve curve;

  /** When the workload starts, in nanoseconds from T0. Until then, λ is 0. */
  private final long offset;

  /** The change that begins each piece. The first piece is the load as planned. */
  private final List<LoadChange> pieces;

  /** The first number of each piece. */
  private final long[] first;

  /** F at the start of each piece. */
  private final double[] count;

  private final long total;

  /** Applies a run's changes, which must be in order. */
  SteeredArrivals(PlannedArrivals plan, long offset, List<LoadChange> changes) {
    this.plan = plan;
    this.curve = plan.curve();
    this.offset = offset;
    this.pieces = Stream.concat(Stream.of(new LoadChange(0, 1)), changes.stream()).toList();
    this.first = new long[pieces.size()];
    this.count = new double[pieces.size()];
    for (int i = 1; i < pieces.size(); i++) {
      long start = pieces.get(i).instant();
      long previous = pieces.get(i - 1).instant();
      if (start < previous) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT, "load change out of order: %,d ns after %,d ns", start, previous));
      }
      first[i] = before(start, i - 1);
      count[i] = countAt(start, i - 1);
    }
    this.total = totalWith(pieces.size() - 1);
  }

  @Override
  public long total() {
    return total;
  }

  @Override
  public long dueNanos(long number) {
    return due(number, pieces.size() - 1);
  }

  /** Returns how many numbers are due before an instant if a piece is the last. */
  private long before(long instant, int last) {
    return Arrivals.before(instant, totalWith(last), number -> due(number, last));
  }

  private long due(long number, int last) {
    int i = last;
    while (first[i] > number) {
      i--;
    }
    LoadChange piece = pieces.get(i);
    double reached = expected(piece.instant()) + (plan.point(number) - count[i]) / piece.factor();
    return Math.max(piece.instant(), offset + Math.round(curve.timeOf(reached) * 1e9));
  }

  /** Returns F at an instant of a piece. */
  private double countAt(long instant, int i) {
    LoadChange piece = pieces.get(i);
    return count[i] + piece.factor() * Math.max(0, expected(instant) - expected(piece.instant()));
  }

  /** Returns the total if the given piece is the last. */
  private long totalWith(int i) {
    return Math.max(first[i], plan.below(countAt(Long.MAX_VALUE, i)));
  }

  private double expected(long nanos) {
    return curve.expected((nanos - offset) / 1e9);
  }
}
