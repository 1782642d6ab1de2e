package io.orcastrike.core.internal.verdict;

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
    return Sample.of(result.failed(), result.passed() + result.failed());
  }

  @Override
  public Optional<MetricReading> read(Sample sample, long missing) {
    double passed = sample.total - sample.count;
    double all = sample.total + missing;
    return sample.total == 0
        ? Optional.empty()
        : Optional.of(
            new MetricReading(
                passed / sample.total, passed / all, (passed + missing) / all, sample.count));
  }

  @Override
  public boolean failsAtOnce(double bound) {
    return bound == 1;
  }
}
