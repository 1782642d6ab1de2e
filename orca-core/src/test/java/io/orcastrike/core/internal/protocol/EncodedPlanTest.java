package io.orcastrike.core.internal.protocol;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perMinute;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Feeder;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Row;
import io.orcastrike.api.Target;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Workload;
import io.orcastrike.core.internal.load.EncodedThreshold;
import io.orcastrike.core.internal.load.LoadDescription;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import io.orcastrike.result.internal.period.ExcusedPeriods.Span;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncodedPlanTest {
  /** Returns a plan with every setting. Its rows are blank, so that their hash is kept. */
  static Plan plan() {
    Feeder<String> shared = Feeder.of("ids", Collections.nCopies(190, "")).untilUsedUp();
    Feeder<Row> made = Feeder.fromSetUp("made", List::of);
    return Plan.named("all")
        .target("https://shop.example")
        .target("[::1]:80")
        .load(
            "first",
            iterations(50)
                .users(3)
                .rampUp(ofSeconds(2))
                .pacing(ofSeconds(1))
                .newSessionPerIteration())
        .scenario("create", _ -> {})
        .feed(shared)
        .feed(made.once().perUser())
        .load(
            "arrivals",
            arrivalRate(perMinute(0))
                .rampTo(perMinute(100), ofSeconds(10))
                .spike(perMinute(500), ofSeconds(3))
                .hold(ofSeconds(600))
                .poisson()
                .maxInFlight(9, ArrivalRate.WhenFull.QUEUE)
                .warmUp(ofSeconds(4))
                .grace(ofSeconds(7))
                .maxDuration(ofSeconds(500)))
        .startAfter("first")
        .startAfter(ofSeconds(5))
        .scenario("buy", 3, _ -> {})
        .feed(shared)
        .scenario("browse", 2, _ -> {})
        .feed(Feeder.of("ids", Collections.nCopies(4, "")).random().sameOnEveryDrone())
        .scenario("off", 0, _ -> {})
        .feed(Feeder.csv("missing.csv"))
        .load("paced", users(1).rampTo(5, ofSeconds(9)).pacing(ofSeconds(2)))
        .scenario("poll", _ -> {})
        .feed(made)
        .load(
            "idle",
            users(2)
                .hold(ofSeconds(9))
                .pauseBetween(ofSeconds(1), ofSeconds(2))
                .newSessionPerIteration())
        .scenario("read", _ -> {})
        .threshold(Threshold.parse("p95(step pay) < 800 ms"))
        .verify(
            Ledger.named("orders").usingUuids().allowingDuplicates(), ofSeconds(1), (_, _) -> {})
        .finalCheck("stock", _ -> {})
        .disrupt("restart", ofSeconds(60), () -> {})
        .threshold(Threshold.parse("recovery(restart) < 20 s"))
        .build();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "buy", "paced"})
  void keepsTheScheduleAndTheThresholds(String only) {
    Plan plan = plan();
    RunPlan live = run(plan, only);

    Plan decoded = EncodedPlan.of(plan, live::rowCount, _ -> false).decode();

    RunPlan recovered = run(decoded, only);
    assertThat(recovered.canonical()).containsExactlyElementsOf(live.canonical());
    assertThat(recovered.schedules().stream().map(Schedule::planned))
        .containsExactlyElementsOf(live.schedules().stream().map(Schedule::planned).toList());
    assertThat(LoadDescription.of(recovered)).isEqualTo(LoadDescription.of(live));
    assertThat(Inspection.workloads(decoded).stream().map(Workload::profile))
        .containsExactlyElementsOf(
            Inspection.workloads(plan).stream().map(Workload::profile).toList());
    assertThat(Inspection.verifications(decoded).getFirst().ledger().allowsDuplicates()).isTrue();
    assertThat(Inspection.finalChecks(decoded).getFirst().name()).isEqualTo("stock");
  }

  @Test
  void keepsTheDisruptions() {
    Plan plan = plan();
    Plan decoded = EncodedPlan.of(plan, run(plan, "")::rowCount, _ -> false).decode();

    assertThat(run(decoded, "").excused().spans()).containsExactly(new Span(60, 80));
  }

  @Test
  void omitsATargetThatContainsASecret() {
    Plan decoded = EncodedPlan.of(plan(), _ -> 1, it -> it.contains("shop")).decode();

    assertThat(decoded.targets()).containsExactly(Target.of("[::1]:80"));
  }

  @Test
  void encodesAThresholdThatNeverEnds() {
    Threshold endless = Metric.errorRate().below(0.1).until(ofSeconds(Long.MAX_VALUE));

    assertThat(EncodedThreshold.of(endless).decode().until().orElseThrow().toNanos()).isPositive();
  }

  private static RunPlan run(Plan plan, String only) {
    List<String> names = only.isEmpty() ? List.of() : List.of(only);
    PlanOverrides overrides =
        new PlanOverrides(
            7,
            SettingValues.USUAL.with(Setting.SCALE, 2.0).with(Setting.ONLY, names),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            false);
    return RunPlan.of(plan, overrides, EncodedPlanTest.class.getClassLoader());
  }
}
