package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.result.CheckResult;
import java.util.Optional;

/** Reads the share of checks that passed. */
record CheckRateReader(String check) implements MetricReader {
  @Override
  public Sample sample(RunPlan plan, GeneratorLag lag, Optional<Breaches> breaches) {
    CheckResult result = lag.second().counts().check(check);
    if (breaches.isPresent() && result.failed() > 0) {
      breaches.get().add(lag.second().number(), Sample.of(result.failed(), result.failed()));
    }
    return sample(result);
  }

  @Override
  public Sample whole(Sample seconds, Measurements run) {
    return sample(run.whole().check(check));
  }

  private static Sample sample(CheckResult result) {
    return Sample.of(result.failed(), result.passed() + result.failed());
  }

  @Override
  public Optional<MetricReading> read(Sample sample, long missing) {
    Sample passed = sample.withShare(sample.total - sample.count, sample.total);
    double known = sample.total / (sample.total + missing);
    return MetricReading.ofShare(passed, sample.total)
        .map(share -> share.ofKnown(known).of((long) sample.count));
  }

  @Override
  public boolean failsAtOnce(double bound) {
    return bound == 1;
  }

  @Override
  public String explain(Sample whole, Measurements run, boolean passed) {
    return passed
        ? ""
        : "check \"%s\" failed %s of %s times"
            .formatted(check, Formats.count((long) whole.count), Formats.count((long) whole.total));
  }
}
