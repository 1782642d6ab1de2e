package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads the factor by which the worst of the selected steps slowed down. */
record SlowdownReader(Slowdowns slowdowns, Selector of) implements MetricReader {
  @Override
  public Sample whole(Sample seconds, Measurements run) {
    Sample whole = new Sample();
    Optional<Slowdowns.Slowdown> worst = slowdowns.worst(of);
    whole.count = worst.map(Slowdowns.Slowdown::factor).orElse(0.0);
    whole.excused = whole.count - worst.map(Slowdowns.Slowdown::atLeast).orElse(0.0);
    return whole;
  }

  @Override
  public Optional<MetricReading> read(Sample sample, long missing) {
    double factor = sample.count;
    return factor == 0
        ? Optional.empty()
        : Optional.of(
            new MetricReading(factor, factor - sample.excused, factor, Double.POSITIVE_INFINITY));
  }

  @Override
  public OptionalLong onset(Measurements run) {
    return slowdowns.worst(of).stream().mapToLong(worst -> worst.from() + 1L).findAny();
  }

  @Override
  public String explainAbsence(Measurements run) {
    return "no step succeeded often enough to compare its times";
  }

  @Override
  public String explain(Sample whole, Measurements run, boolean passed) {
    return slowdowns
        .worst(of)
        .filter(worst -> !passed)
        .map(
            worst ->
                "%s became slower from %s on, until nine in ten of its calls took about %s s or more"
                    .formatted(
                        Selection.name(worst.step().scenario(), worst.step().name()),
                        Formats.clock(worst.from()),
                        Formats.number(worst.micros() / 1e6, 2)))
        .orElse("");
  }
}
