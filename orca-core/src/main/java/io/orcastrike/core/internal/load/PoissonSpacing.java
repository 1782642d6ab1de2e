package io.orcastrike.core.internal.load;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Arrivals of a Poisson process with the curve's rate.
 *
 * <p>In each second of the plan their number is Poisson distributed with the integral of the rate
 * as its mean, and given their number, their points are independent and uniform under the integral
 * (Lewis and Shedler, 1979). Both are drawn from a per-second seed, so a number is found by adding
 * up the seconds before it, once, and drawing its second.
 */
final class PoissonSpacing implements Arrivals {
  private final RateCurve curve;
  private final long seed;

  /** The number of arrivals before each second, and lastly their total. */
  private final long[] before;

  /** The second drawn last: numbers are mostly asked for in order. */
  private volatile Second drawn = new Second(0, new double[0]);

  /** The arrivals of one second, as the values of the integral at which they are due. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Second(long firstNumber, double[] points) {
    boolean has(long number) {
      return number >= firstNumber && number < firstNumber + points.length;
    }
  }

  PoissonSpacing(RateCurve curve, long seed) {
    this.curve = curve;
    this.seed = seed;
    int seconds = (int) Math.ceil(curve.seconds());
    this.before = new long[seconds + 1];
    for (int i = 0; i < seconds; i++) {
      before[i + 1] = before[i] + PoissonNumbers.draw(random(i), expectedIn(i));
    }
  }

  @Override
  public long total() {
    return before[before.length - 1];
  }

  @Override
  public long dueNanos(long number) {
    Second second = drawn;
    if (!second.has(number)) {
      second = draw(secondOf(number));
      drawn = second;
    }
    return Math.round(curve.timeOf(second.points[(int) (number - second.firstNumber)]) * 1e9);
  }

  private int secondOf(long number) {
    int low = 0;
    int high = before.length - 2;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (before[middle + 1] > number) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private Second draw(int second) {
    SplittableRandom random = random(second);
    double start = curve.expected(second);
    double expected = expectedIn(second);
    double[] points = new double[(int) PoissonNumbers.draw(random, expected)];
    for (int i = 0; i < points.length; i++) {
      points[i] = start + random.nextDouble() * expected;
    }
    Arrays.sort(points);
    return new Second(before[second], points);
  }

  private double expectedIn(int second) {
    return curve.expected(second + 1) - curve.expected(second);
  }

  private SplittableRandom random(int second) {
    return new SplittableRandom(Seeds.fold(seed, second));
  }
}
