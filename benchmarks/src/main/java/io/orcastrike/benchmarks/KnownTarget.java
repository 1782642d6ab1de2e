package io.orcastrike.benchmarks;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A target whose latencies are known. An iteration takes 10 ms and a time of a logarithmic normal
 * distribution with 40 ms at p50, spread evenly among its steps. All of it goes up and down by 3%
 * in slow waves, which each run has of its own.
 *
 * <p>Used by one thread at a time.
 */
final class KnownTarget {
  private static final double FIXED_NANOS = 10e6;
  private static final double RANDOM_NANOS = 40e6;
  private static final double SPREAD = 0.4;
  private static final double WAVES = 0.03;
  private static final double SLOWEST_TENTH = 1.2816;
  private static final double SECOND = 1e9;

  private final int steps;
  private double slowStep = 1;
  private double slower = 1;
  private double tail = 1;
  private double leak;
  private double errors;
  private boolean crowded;

  /**
   * How an iteration went.
   *
   * @param dueNanos when it began, from the start of the run
   * @param stepNanos how long each step took
   */
  record Answer(long dueNanos, List<Long> stepNanos, boolean failed) {
    long nanos() {
      return stepNanos.stream().mapToLong(Long::longValue).sum();
    }
  }

  KnownTarget(int steps) {
    this.steps = steps;
  }

  /** Makes the first step take longer. */
  KnownTarget slowStep(double factor) {
    slowStep = factor;
    return this;
  }

  /** Makes everything take longer. */
  KnownTarget slower(double factor) {
    slower = factor;
    return this;
  }

  /** Makes the slowest tenth take longer: p95 rises by the factor, p50 does not. */
  KnownTarget tail(double factor) {
    tail = factor;
    return this;
  }

  /** Makes everything take longer by a share with each second of the run. */
  KnownTarget leak(double aSecond) {
    leak = aSecond;
    return this;
  }

  /** Lets a share of the iterations fail, after a millisecond. */
  KnownTarget errors(double share) {
    errors = share;
    return this;
  }

  /** Serves one iteration at a time for each 5 that come in a second; others wait in line. */
  KnownTarget crowded() {
    crowded = true;
    return this;
  }

  /** Returns how a run goes with so many iterations a second, evenly. */
  List<Answer> answers(int rate, int seconds, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    double[] periods = random.doubles(3, 15, 60).toArray();
    double[] phases = random.doubles(3, 0, 2 * Math.PI).toArray();
    long[] freeAt = new long[crowded ? Math.max(1, rate / 5) : rate * seconds];
    List<Answer> answers = new ArrayList<>();
    for (int n = 0; n < rate * seconds; n++) {
      double second = (double) n / rate;
      long due = Math.round(second * SECOND);
      if (random.nextDouble() < errors) {
        answers.add(new Answer(due, List.of(1_000_000L), true));
      } else {
        long[] took = took(level(second, periods, phases), random.nextGaussian());
        int slot = n % freeAt.length;
        long waited = Math.max(0, freeAt[slot] - due);
        took[0] += waited;
        Answer answer = new Answer(due, Arrays.stream(took).boxed().toList(), false);
        freeAt[slot] = due + answer.nanos();
        answers.add(answer);
      }
    }
    return answers;
  }

  private long[] took(double level, double deviation) {
    double nanos =
        level
            * (deviation > SLOWEST_TENTH ? tail : 1)
            * (FIXED_NANOS + RANDOM_NANOS * Math.exp(SPREAD * deviation));
    long[] took = new long[steps];
    Arrays.fill(took, Math.round(nanos / steps));
    took[0] = Math.round(slowStep * nanos / steps);
    return took;
  }

  private double level(double second, double[] periods, double[] phases) {
    double sum = 0;
    for (int i = 0; i < periods.length; i++) {
      sum += Math.sin(2 * Math.PI * second / periods[i] + phases[i]);
    }
    double waves = 1 + WAVES * sum * Math.sqrt(2.0 / periods.length);
    return slower * waves * Math.pow(1 + leak, second);
  }
}
