package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.verdict.StepHistory.Allowance;
import io.orcastrike.result.SeriesKey;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Reads the factor by which the worst step slowed down.
 *
 * @param allowances selects the steps, as in {@link Slowdowns#worst}
 */
record SlowdownReader(Slowdowns slowdowns, Function<SeriesKey, Optional<Allowance>> allowances)
    implements MetricReader {
  static SlowdownReader of(Slowdowns slowdowns, Selector of) {
    return new SlowdownReader(
        slowdowns,
        key -> Selection.covers(of, key) ? Optional.of(Allowance.NONE) : Optional.empty());
  }

  @Override
  public Sample sample(RunPlan plan, GeneratorLag lag, Optional<Breaches> breaches) {
    return new Sample();
  }

  @Override
  public Sample whole(Sample seconds, Measurements run) {
    Sample whole = new Sample();
    slowdowns
        .worst(allowances)
        .ifPresent(
            worst -> {
              whole.count = worst.factor();
              whole.excused = worst.factor() - worst.atLeast();
            });
    return whole;
  }

  @Override
  public Optional<MetricReading> read(Sample sample, long missing) {
    return sample.count == 0
        ? Optional.empty()
        : Optional.of(
            new MetricReading(
                sample.count,
                sample.count - sample.excused,
                sample.count,
                Double.POSITIVE_INFINITY));
  }

  @Override
  public OptionalLong onset(Measurements run) {
    return slowdowns.worst(allowances).stream().mapToLong(slowdowns::onset).findAny();
  }

  @Override
  public String explain(Sample whole, Measurements run, boolean passed) {
    return passed ? "" : slowdowns.worst(allowances).map(SlowdownReader::describe).orElse("");
  }

  private static String describe(StepHistory.Slowdown worst) {
    return "%s slowed to %s s; from %s to %s the target served %s/s%s"
        .formatted(
            Selection.name(worst.step().scenario(), worst.step().step()),
            Formats.number(worst.micros() / 1e6, 2),
            Formats.clock(worst.from()),
            Formats.clock(worst.to()),
            Formats.number(worst.served()),
            worst.started() - worst.served() < 0.1
                ? ""
                : " of " + Formats.number(worst.started()) + "/s");
  }
}
