package io.orcastrike.report.internal.capacity;

import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.result.Load;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Random;

/**
 * A target with a known capacity, which varies slightly from trial to trial.
 *
 * @param capacity per second
 * @param noise the standard deviation of the capacity's logarithm
 * @param mishap the share of trials that fail for unrelated reasons
 * @param reach the rate beyond which trials are invalid
 * @param random the source of the variation
 */
record SimulatedTarget(double capacity, double noise, double mishap, double reach, Random random) {
  /** A target that is the same in every trial. */
  static SimulatedTarget of(double capacity) {
    return new SimulatedTarget(capacity, 0, 0, Double.POSITIVE_INFINITY, new Random(1));
  }

  SimulatedTarget reachedUpTo(double rate) {
    return new SimulatedTarget(capacity, noise, mishap, rate, random);
  }

  /** Returns the trials of a search, in order. */
  List<Trial> trials(CapacitySearch search) {
    List<Trial> trials = new ArrayList<>();
    for (OptionalDouble next = search.next(trials); next.isPresent(); next = search.next(trials)) {
      trials.add(trial(next.getAsDouble()));
    }
    return trials;
  }

  private TrialData trial(double rate) {
    double now = capacity * Math.exp(noise * random.nextGaussian());
    boolean broken = rate > now | random.nextDouble() < mishap;
    Outcome outcome = broken ? Outcome.FAILED : Outcome.PASSED;
    return trial(rate, rate > reach ? Outcome.INVALID : outcome);
  }

  static TrialData trial(double rate, Outcome outcome) {

    return TrialDataBuilder.builder()
        .load(rate)
        .offered(Load.NONE.with(rate, 0))
        .achieved(OptionalDouble.of(rate))
        .p50Micros(OptionalLong.of(1))
        .p95Micros(OptionalLong.of(2))
        .p99Micros(OptionalLong.of(3))
        .outcome(outcome)
        .runId("run")
        .build();
  }
}
