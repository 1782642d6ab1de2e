package io.orcastrike.report.internal.capacity;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrialLengthTest {
  private static final Plan PLAN =
      Plan.named("shop")
          .load("shoppers", arrivalRate(perSecond(75)).hold(ofSeconds(60)))
          .scenario("browse", 8, _ -> {})
          .scenario("checkout", 2, _ -> {})
          .load("robots", arrivalRate(perSecond(25)).hold(ofSeconds(60)))
          .scenario("crawl", _ -> {})
          .load("office", users(5).hold(ofSeconds(60)))
          .scenario("export", _ -> {})
          .build();

  @Test
  void requiresEnoughSamplesForPercentile() {
    Threshold p99 = Metric.p99().below(ofSeconds(1));
    Threshold ofShare = Metric.percentile(99.9).scenario("checkout").below(ofSeconds(1));
    assertThat(minRate(p99)).isCloseTo(10, within(1e-6));
    assertThat(minRate(p99.over(ofSeconds(5)))).isCloseTo(10, within(1e-6));
    assertThat(minRate(ofShare)).isCloseTo(1_000 / 0.15 / 10, within(1e-6));
    assertThat(minRate(p99, ofShare)).isCloseTo(1_000 / 0.15 / 10, within(1e-6));
  }

  @Test
  void requiresNoSamplesForOtherMetrics() {
    assertThat(minRate(Metric.mean().below(ofSeconds(1)))).isZero();
    assertThat(minRate(Metric.percentile(100).below(ofSeconds(1)))).isZero();
    assertThat(minRate(Metric.errorRate().below(0.01))).isZero();
    assertThat(minRate(Metric.p99().scenario("export").below(ofSeconds(1)))).isZero();
  }

  @Test
  void requiresLongerHoldToDetectSlowQueueGrowth() {
    assertThat(overshoot(ofSeconds(30), Metric.p95().below(ofMillis(855)))).isEqualTo(0.03);
    assertThat(overshoot(ofSeconds(30), Metric.max().below(ofSeconds(3)))).isEqualTo(0.1);
    assertThat(overshoot(ofSeconds(30), Metric.mean().below(ofSeconds(3)))).isEqualTo(0.2);
    assertThat(
            overshoot(
                ofSeconds(30), Metric.max().below(ofSeconds(3)), Metric.p95().below(ofMillis(855))))
        .isEqualTo(0.03);
    assertThat(overshoot(ofSeconds(30), Metric.errorRate().below(0.1))).isInfinite();
  }

  @Test
  void needsFewerVisitorsForPercentileOfTheirRequests() {
    assertThat(ofJourneys(Metric.p99().below(ofSeconds(1))).minRate(PLAN))
        .isCloseTo(100.0 / 25 / 20, within(1e-6));
    assertThat(ofJourneys(Metric.p99().iterations().below(ofSeconds(1))).minRate(PLAN))
        .isCloseTo(100.0 / 20, within(1e-6));
  }

  /** At twice the capacity, a visitor is 20 s behind after 20 s: 0.8 s for each request. */
  @Test
  void detectsOverloadLaterWhenRequestsShareTheDelay() {
    assertThat(ofJourneys(Metric.max().eachRequest().below(ofMillis(800))).overshoot())
        .isCloseTo(1, within(1e-6));
    assertThat(ofJourneys(Metric.max().iterations().below(ofSeconds(2))).overshoot())
        .isCloseTo(1, within(1e-6));
  }

  private static TrialLength ofJourneys(Threshold threshold) {
    return new TrialLength(ofSeconds(20), List.of(threshold), new Journey(ofSeconds(100), 25));
  }

  private static double minRate(Threshold... thresholds) {
    return new TrialLength(ofSeconds(10), List.of(thresholds), Journey.BRIEF).minRate(PLAN);
  }

  private static double overshoot(Duration hold, Threshold... thresholds) {
    return new TrialLength(hold, List.of(thresholds), Journey.BRIEF).overshoot();
  }
}
