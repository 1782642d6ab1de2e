package io.orcastrike.testkit;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import java.time.Duration;
import java.util.Optional;
import org.assertj.core.api.AbstractDoubleAssert;
import org.assertj.core.api.AbstractDurationAssert;
import org.assertj.core.api.AbstractLongAssert;
import org.assertj.core.api.Assertions;

/**
 * Assertions on the {@linkplain Stats figures} of requests, a step or iterations, excluding
 * warm-up. They are those that a threshold judges. An assertion on a time, an error rate or a
 * throughput without data fails.
 *
 * <p>Used by one thread at a time.
 */
@Experimental
public final class StatsAssert {
  private final RunReport report;
  private final Stats stats;
  private final String scenario;
  private final String subject;

  /** The scenario and the subject name the figures in messages. */
  StatsAssert(RunReport report, Stats stats, String scenario, String subject) {
    this.report = report;
    this.stats = stats;
    this.scenario = scenario;
    this.subject = subject;
  }

  /**
   * Selects the requests, groups or phases of that name, whatever group they are in. A phase's name
   * is like {@code catalog > first byte}. A group stands for a request of the same name inside it.
   */
  public StatsAssert step(String name) {
    return new StatsAssert(report, stats.step(name), scenario, "step \"%s\"".formatted(name));
  }

  /** Selects whole iterations instead of requests. */
  public StatsAssert iterations() {
    return new StatsAssert(report, stats.iterations(), scenario, "iterations");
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
    return time("p" + Formats.exact(percent), stats.percentile(percent));
  }

  /** Begins assertions on the mean. */
  public AbstractDurationAssert<?> mean() {
    return time("mean", stats.mean());
  }

  /** Begins assertions on the longest time. */
  public AbstractDurationAssert<?> max() {
    return time("max", stats.max());
  }

  /** Begins assertions on how many ended, in whatever way; 0 for a name that was not recorded. */
  public AbstractLongAssert<?> count() {
    return Assertions.assertThat(stats.count()).as(() -> description("count"));
  }

  /** Begins assertions on the share, 0 to 1, that failed. */
  public AbstractDoubleAssert<?> errorRate() {
    double rate = stats.errorRate().orElseThrow(this::noData);
    return Assertions.assertThat(rate)
        .as(() -> description(ReportDescription.percent(rate) + " error rate"));
  }

  /** Begins assertions on the successes per second. */
  public AbstractDoubleAssert<?> throughput() {
    return Assertions.assertThat(stats.throughput().orElseThrow(this::noData))
        .as(() -> description("throughput"));
  }

  /** Verifies that at least one ran and none failed. */
  public StatsAssert hasNoErrors() {
    errorRate().isZero();
    return this;
  }

  private AbstractDurationAssert<?> time(String what, Optional<Duration> time) {
    return Assertions.assertThat(time.orElseThrow(this::noData)).as(() -> description(what));
  }

  private AssertionError noData() {
    return new AssertionError(
        "no measurements for %s of %s; available: %s%n%s"
            .formatted(
                subject,
                scenario,
                ReportDescription.measured(report),
                ReportDescription.of(report)));
  }

  private String description(String what) {
    return "%s of %s of %s in %s".formatted(what, subject, scenario, ReportDescription.of(report));
  }
}
