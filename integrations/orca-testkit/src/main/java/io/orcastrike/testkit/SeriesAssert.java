package io.orcastrike.testkit;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.assertj.core.api.AbstractDoubleAssert;
import org.assertj.core.api.AbstractDurationAssert;
import org.assertj.core.api.AbstractLongAssert;
import org.assertj.core.api.Assertions;

/**
 * Assertions on the measurements of iterations, all requests or a step, excluding warm-up. Times
 * cover successes only. For iterations and all requests, they are response times.
 *
 * <p>Used by one thread at a time.
 */
public final class SeriesAssert {
  private final RunReport report;
  private final Optional<String> scenario;
  private final Subject subject;
  private final boolean service;

  /**
   * The series to read within a scenario.
   *
   * @param prefix what precedes the scenario's name in messages
   */
  private record Subject(String prefix, Predicate<SeriesKey> keys) {}

  /** Selects the iterations of a scenario, or of all. */
  SeriesAssert(RunReport report, Optional<String> scenario) {
    this(report, scenario, new Subject("", SeriesKey::isIteration), false);
  }

  private SeriesAssert(
      RunReport report, Optional<String> scenario, Subject subject, boolean service) {
    this.report = report;
    this.scenario = scenario;
    this.subject = subject;
    this.service = service;
  }

  /**
   * Selects the requests, groups or phases of that name, whatever group they are in. A phase's name
   * is like {@code catalog > first byte}.
   */
  public SeriesAssert step(String name) {
    Subject step =
        new Subject(
            "step \"%s\" of ".formatted(name),
            key -> !key.hasResponseTimes() && key.step().equals(name));
    return new SeriesAssert(report, scenario, step, true);
  }

  /** Selects all requests together. */
  public SeriesAssert allRequests() {
    Subject all = new Subject("all requests of ", key -> key.kind() == SeriesKey.Kind.ALL_REQUESTS);
    return new SeriesAssert(report, scenario, all, false);
  }

  /** Switches to service times, measured from the actual start instead of the due time. */
  public SeriesAssert service() {
    return new SeriesAssert(report, scenario, subject, true);
  }

  /** Begins assertions on the median. */
  public AbstractDurationAssert<?> p50() {
    return percentile(50);
  }

  /** Begins assertions on the 90th percentile. */
  public AbstractDurationAssert<?> p90() {
    return percentile(90);
  }

  /** Begins assertions on the 95th percentile. */
  public AbstractDurationAssert<?> p95() {
    return percentile(95);
  }

  /** Begins assertions on the 99th percentile. */
  public AbstractDurationAssert<?> p99() {
    return percentile(99);
  }

  /**
   * Begins assertions on a percentile.
   *
   * @param percent above 0, at most 100, such as 99.9
   */
  public AbstractDurationAssert<?> percentile(double percent) {
    return time("p" + Formats.exact(percent), times -> times.percentile(percent).orElseThrow());
  }

  /** Begins assertions on the mean. */
  public AbstractDurationAssert<?> mean() {
    return time("mean", times -> Math.round(times.mean().orElseThrow()));
  }

  /** Begins assertions on the longest time. */
  public AbstractDurationAssert<?> max() {
    return time("max", times -> times.max().orElseThrow());
  }

  /** Begins assertions on how many ended, in whatever way. */
  public AbstractLongAssert<?> count() {
    return Assertions.assertThat(count(IterationOutcome.values())).as(() -> description("count"));
  }

  /** Begins assertions on the share, 0 to 1, that failed. */
  public AbstractDoubleAssert<?> errorRate() {
    double all = count(IterationOutcome.SUCCEEDED, IterationOutcome.FAILED);
    requireData(all > 0);
    double rate = count(IterationOutcome.FAILED) / all;
    return Assertions.assertThat(rate)
        .as(() -> description(ReportDescription.percent(rate) + " error rate"));
  }

  /** Verifies that at least one ran and none failed. */
  public SeriesAssert hasNoErrors() {
    errorRate().isZero();
    return this;
  }

  private AbstractDurationAssert<?> time(String what, Function<Distribution, Long> micros) {
    Distribution times =
        report.series().stream()
            .filter(series -> matches(series.key(), IterationOutcome.SUCCEEDED))
            .map(series -> service ? series.service() : series.judged())
            .reduce(Distribution.EMPTY, Distribution::plus);
    requireData(!times.isEmpty());
    return Assertions.assertThat(Duration.ofNanos(micros.apply(times) * 1_000))
        .as(() -> description(what));
  }

  private long count(IterationOutcome... outcomes) {
    long count = 0;
    for (IterationOutcome outcome : outcomes) {
      count +=
          report.series().stream()
              .filter(series -> matches(series.key(), outcome))
              .mapToLong(SeriesStats::count)
              .sum();
    }
    return count;
  }

  private boolean matches(SeriesKey key, IterationOutcome outcome) {
    return !key.warmUp()
        && key.outcome() == outcome
        && subject.keys.test(key)
        && scenario.map(key.scenario()::equals).orElse(true);
  }

  private void requireData(boolean there) {
    if (!there) {
      throw new AssertionError(
          "no measurements for %s; available: %s%n%s"
              .formatted(name(), ReportDescription.measured(report), ReportDescription.of(report)));
    }
  }

  private String description(String what) {
    String times = service ? "service" : "response";
    return "%s of %s (%s) in %s".formatted(what, name(), times, ReportDescription.of(report));
  }

  private String name() {
    return subject.prefix + scenario.map("scenario \"%s\""::formatted).orElse("all scenarios");
  }
}
