package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.result.FailurePeriod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;

/** A failure has the period in which the service was in trouble, and says if it recovered. */
@Tag("slow")
class FailurePeriodsTest extends Cases {
  private static final Threshold TIME =
      p95().eachRequest().below(ofMillis(500)).over(ofSeconds(10));
  private static final Threshold ERRORS = errorRate().below(0.01);

  /** When the work that waits at the service will be done. */
  private double busyUntil;

  @Case
  void rampPastTheCapacityFailsFromThereDespiteAColdRequest(int drones) throws Exception {
    // The ramp passes 50 a second at 00:12, and the queue has grown to 400 ms at 00:15.5.
    plan.load("api", arrivalRate(perSecond(10)).rampTo(perSecond(90), ofSeconds(24)))
        .scenario("call", it -> call(it, "catalog", it.number() == 0 ? 800 : waitFor(50) + 100))
        .threshold(p95().below(ofMillis(500)))
        .threshold(ERRORS);

    FailurePeriod period = period(drones, Kind.LATENCY);
    assertThat(period.from()).isBetween(ofSeconds(15), ofSeconds(16));
    assertThat(period.arrivalRate()).isBetween(60.0, 66.0);
    assertThat(period.until()).isEmpty();
    assertThat(period.recovered()).isFalse();
  }

  @Case
  void lateAutoscalerRecovers(int drones) throws Exception {
    // The ramp passes 30 a second at 00:05. Of the 130 requests that wait at 00:14, the last late
    // one is answered two seconds later.
    plan.load(
            "api",
            arrivalRate(perSecond(10)).rampTo(perSecond(50), ofSeconds(10)).hold(ofSeconds(18)))
        .scenario("call", it -> call(it, "catalog", waitForAutoscaler() + 100))
        .threshold(TIME)
        .threshold(ERRORS);

    FailurePeriod period = period(drones, Kind.LATENCY);
    assertThat(period.from()).isBetween(ofSeconds(7), ofSeconds(8));
    assertThat(period.until()).hasValue(ofSeconds(17));
    assertThat(period.recovered()).isTrue();
  }

  @Case
  void cacheThatWarmsFailsOnlyAtFirst(int drones) throws Exception {
    Map<Integer, Double> cachedAt = new ConcurrentHashMap<>();
    plan.load("api", open(20, 24))
        .scenario(
            "look",
            it -> {
              double ready = cachedAt.computeIfAbsent(it.random().nextInt(60), _ -> now() + 0.7);
              call(it, "product", ready < now() ? 10 : 700);
            })
        .threshold(TIME)
        .threshold(ERRORS);

    FailurePeriod period = period(drones, Kind.LATENCY);
    // The share of misses, e^(-t/3), falls below 5% after 9 s.
    assertThat(period.from()).isZero();
    assertThat(period.until().orElseThrow()).isBetween(ofSeconds(7), ofSeconds(12));
    assertThat(period.recovered()).isTrue();
  }

  @Case
  void deploymentRecoversWhichOnlyTheEndOfTheRunShows(int drones) throws Exception {
    List<FailurePeriod> live = new ArrayList<>();
    run.watch(progress -> progress.thresholds().get(1).period().ifPresent(live::add));
    plan.load("shoppers", users(20).hold(ofSeconds(22)))
        .scenario("browse", it -> browse(it, () -> now() > 10 && now() < 13.2))
        .threshold(TIME)
        .threshold(ERRORS);

    FailurePeriod period = period(drones, Kind.ERROR_RATE);
    assertThat(period.from()).hasSeconds(10);
    assertThat(period.until()).hasValue(ofSeconds(14));
    assertThat(period.users()).isEqualTo(20);
    assertThat(period.recovered()).isTrue();
    assertThat(live.getFirst().until()).isEmpty();
    assertThat(live.getLast().until()).hasValue(ofSeconds(14));
    assertThat(live).noneMatch(FailurePeriod::recovered);
  }

  @Case
  void expiredTokenFailsToTheEnd(int drones) throws Exception {
    plan.load("shoppers", users(20).hold(ofSeconds(20)))
        .scenario("browse", it -> browse(it, () -> now() > 12))
        .threshold(TIME)
        .threshold(ERRORS);

    FailurePeriod period = period(drones, Kind.ERROR_RATE);
    assertThat(period.from()).hasSeconds(12);
    assertThat(period.until()).isEmpty();
    assertThat(period.recovered()).isFalse();
  }

  @Case
  void serviceThatHangsAfterAnOutageHasNotRecovered(int drones) throws Exception {
    plan.load("shoppers", users(20).hold(ofSeconds(22)))
        .scenario(
            "browse",
            it -> {
              call(it, "catalog", now() > 20 ? 3_600_000 : now() < 4 ? 900 : 30);
              it.pause(ofMillis(500));
            })
        .threshold(TIME);

    FailurePeriod period = period(drones, Kind.LATENCY);
    assertThat(period.until().orElseThrow()).isLessThanOrEqualTo(ofSeconds(5));
    assertThat(period.recovered()).isFalse();
  }

  @Case
  void workloadThatFailsUntilItEndsHasNotRecovered(int drones) throws Exception {
    plan.load("import", open(20, 10))
        .scenario("upload", it -> call(it, "upload", 30, now() > 5))
        .load("api", open(20, 30))
        .scenario("call", it -> call(it, "catalog", 30))
        .threshold(errorRate().scenario("upload").below(0.01));

    FailurePeriod period = period(drones, Kind.ERROR_RATE);
    assertThat(period.from()).hasSeconds(5);
    assertThat(period.arrivalRate()).isEqualTo(40);
    assertThat(period.recovered()).isFalse();
  }

  private FailurePeriod period(int drones, Kind kind) throws Exception {
    return failed(assertFails(drones, kind)).getFirst().period().orElseThrow();
  }

  private void browse(Iteration it, BooleanSupplier fails) throws Exception {
    for (String page : List.of("catalog", "product")) {
      call(it, page, 30, fails.getAsBoolean());
      it.pause(ofMillis(300), ofMillis(700));
    }
  }

  /** Returns for how many milliseconds a request waits at a service with this capacity. */
  private synchronized long waitFor(double perSecond) {
    double start = Math.max(now(), busyUntil);
    busyUntil = start + 1 / perSecond;
    return Math.round(1e3 * (start - now()));
  }

  private synchronized long waitForAutoscaler() {
    return waitFor(Math.max(now(), busyUntil) < 14 ? 30 : 100);
  }
}
